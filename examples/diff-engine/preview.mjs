// @ts-check
// The tool's preview command: it prints the report, writes a comment and a page, and applies a gate.

import { writeFile } from "node:fs/promises";
import { gate, review, toMarkdown, toText } from "whyreplace";
import { toHtml } from "whyreplace/html";
import { facts } from "whyreplace/provider-facts";
import { plan } from "./planner.mjs";
import { replacer, rules } from "./rules.mjs";
import { ACTUAL, DEPLOYED_TYPES, DESIRED, LAST_INPUTS } from "./world.mjs";

// The edit under review: the network gets another address range.
const desired = DESIRED.map((each) => (each.type === "Vpc" ? { ...each, cidr: "10.1.0.0/16" } : each));
const deployed = new Map(
  Object.entries(DEPLOYED_TYPES).map(([id, type]) => [
    id,
    { type, inputs: Reflect.get(LAST_INPUTS, id), live: Reflect.get(ACTUAL, id) },
  ]),
);

const report = review(plan(desired, deployed), { rules, replacer, facts });
const outcome = gate(report, { failOn: ["stateful"] });

process.stdout.write(toText(report, { columns: 100, gate: outcome }));
await writeFile("plan.md", toMarkdown(report, { title: "Staging", gate: outcome }));
await writeFile("plan.html", toHtml(report, { title: "Staging", gate: outcome }));
if (outcome.result !== "passed") process.exitCode = 1;
