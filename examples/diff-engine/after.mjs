// The same diff engine with whyreplace: rules describe the cloud API and replace the comparison code.

import { compare } from "whyreplace";
import { replacer, rules } from "./rules.mjs";
import { printPlan } from "./world.mjs";

function diff(resource, actual) {
  // The engine needs the values of sensitive properties too. It is printPlan's job to hide them.
  const options = { type: resource?.type, rules, replacer, oldIs: "state", reveal: ["*"] };
  // Null stands for a resource that does not exist; undefined would throw.
  const { verdict, changedProperties } = compare(actual ?? null, resource ?? null, options);
  return { action: verdict.action, changes: changedProperties };
}

printPlan(diff);
