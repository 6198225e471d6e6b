// The undo, the next step and the gate for the output of `helm diff`.

import { describe, expect, test } from "vitest";
import { runCliWith } from "../../support/run-cli.js";

const object = (kind: string, ...lines: string[]) =>
  [`shop, web, ${kind} has changed:`, ...lines, ""].join("\n");
const run = (objects: string[], ...args: string[]) =>
  runCliWith({ "helm.diff": objects.join("") }, ["helm.diff", ...args]);

const RELABELED = object(
  "Deployment (apps)",
  "  spec:",
  "    selector:",
  "      matchLabels:",
  "-       app: web",
  "+       app: site",
  "    template:",
  "      metadata:",
  "        labels:",
  "-         app: web",
  "+         app: site",
);
const SELECTOR = object("Service (v1)", "  spec:", "    selector:", "-     app: web", "+     app: site");
const AFFINITY = object(
  "Service (v1)",
  "  spec:",
  "    selector:",
  "      tier: front",
  "+   sessionAffinity: ClientIP",
);
const CUT_SERVICE = object("Service (v1)", "...", "-     app: web", "+     app: site");
const CUSTOM = object("Kiln (pottery.example)", "  spec:", "-   glaze: red", "+   glaze: blue");

describe("an undo", () => {
  function undone(...objects: string[]): string[] {
    const [first] = JSON.parse(run(objects, "--json").stdout).objects;
    expect(first.report.conclusion.expected.verdict).toBe("replace");
    return first.report.conclusion.fix.edits.map(({ path }: { path: string }) => path);
  }

  test.each([
    ["changes its selector", SELECTOR],
    ["may change its selector", CUT_SERVICE],
    ["keeps its selector", AFFINITY],
    ["is new", "shop, site, Service (v1) has been added:\n+ spec:\n+   selector:\n+     app: site\n"],
  ])("of pod labels is withheld if a Service %s", (_, service) => {
    expect(undone(RELABELED, service)).toEqual([]);
  });

  test("of another key is given beside a changed selector", () => {
    const renamed = object("StatefulSet (apps)", "  spec:", "-   serviceName: web", "+   serviceName: site");
    expect(undone(renamed, SELECTOR)).toEqual(["spec.serviceName"]);
  });
});

test.each([
  ["missing lines", [CUT_SERVICE], "--context"],
  ["missing lines beside an unknown kind", [CUSTOM, CUT_SERVICE], "--context"],
  ["an unknown kind", [CUSTOM], "--dry-run"],
])("there is one next step for %s, which promises no verdict", (_, objects, option) => {
  expect(run(objects).stdout.match(/--context|--dry-run|definite/g)).toEqual([option]);
});

test.each([
  ["replace", 2],
  ["replace,update", 1],
])("--fail-on %s does not ask for rules", (conditions, status) => {
  const result = run([AFFINITY], "--fail-on", conditions);
  expect(result.status).toBe(status);
  expect(result.stderr).not.toContain("--rules");
});
