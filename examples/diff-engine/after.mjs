// The same diff engine with whyreplace: rules describe the cloud API and replace the comparison code.

import { diff } from "whyreplace/diff";
import { replacer, rules } from "./rules.mjs";
import { LAST_INPUTS, printPlan } from "./world.mjs";

function decide(resource, actual) {
  if (!actual) return { action: "create", changes: [] };
  if (!resource) return { action: "delete", changes: [] };

  const options = { type: resource.type, rules, replacer, live: actual };
  const { action, changedKeys, replaces } = diff(LAST_INPUTS[resource.id], resource, options);
  const changes = changedKeys.map((property) => ({
    property,
    oldValue: actual[property],
    newValue: resource[property],
    action: replaces.includes(property) ? "replace" : "update",
  }));
  return { action, changes };
}

printPlan(decide);
