// @ts-check
// No gate on a component passes a preview that replaces a resource inside it, in any format.

import { builtPackage } from "../harness.mjs";
import { typeScriptProject } from "../node-project.mjs";
import { changesIn, trimmed } from "../previews.mjs";

/** @typedef {import("../harness.mjs").Harness} Harness */

const FORMATS = ["--json", "--json --show-sames", "--diff", "--diff --show-sames", "", "--show-sames"];

/** The resources that get a new key, and the steps that follow. */
const EDITS = {
  child: { "orders-table": "replace" },
  grandchild: { "orders-archive": "replace" },
  "component and child": { orders: "update", "orders-table": "replace" },
  outside: { sessions: "replace" },
};

const ORDERS = [
  "orders",
  "shop:index:Store",
  "shop:index:Store orders",
  "urn:pulumi:dev::topics::shop:index:Store::orders",
];

/** @param {Harness} harness */
export async function check(harness) {
  const { review, gate } = await builtPackage();
  const project = typeScriptProject(harness, {});
  project.copy(new URL("index.ts", import.meta.url), "index.ts");
  await project.output("pulumi stack init dev && pulumi up --yes --skip-preview");

  for (const [edit, steps] of Object.entries(EDITS)) {
    const KEYS = JSON.stringify(Object.fromEntries(Object.keys(steps).map((name) => [name, "edited"])));

    for (const format of FORMATS) {
      const preview = await project.output(`pulumi preview --show-replacement-steps ${format}`, { KEYS });
      const title = `${edit} ${format}`.trim();
      const isJson = format.startsWith("--json");
      if (isJson) harness.law(`${title}: the steps`, changesIn(preview), steps);
      harness.record(title, isJson ? JSON.stringify(trimmed(preview)) : preview);

      if (edit === "outside") continue;
      const plan = review(preview);
      const passing = ORDERS.filter(
        (pattern) => gate(plan, { failOn: ["destroy"], only: [pattern] }).result === "passed",
      );
      harness.law(`${title}: the patterns that pass`, passing, []);
    }
  }
}
