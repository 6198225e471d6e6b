// Sensitive marks in state files, and secrets that only one of several inputs marks.

import { expect, test } from "vitest";
import { compare, comparePlans, fromFragment, review, toFragment, toMarkdown, toText } from "whyreplace";
import { runCli, terraformPlan } from "../../support/run-cli.js";

const resource = (name: string, pin: string) => ({
  type: "store",
  name,
  instances: [{ attributes: { pin }, sensitive_attributes: [[{ type: "get_attr", value: "pin" }]] }],
});

const STATES: Record<string, (secret: string) => object> = {
  attribute: (secret) => ({ lineage: "a", resources: [resource("a", secret)] }),
  "reordered resources": (secret) => ({
    lineage: "a",
    resources: (secret.endsWith("1") ? ["a", "b"] : ["c", "b", "a"]).map((name) => resource(name, secret)),
  }),
  "wrapped state": (secret) => ({
    workspace: "prod",
    state: { serial: 1, resources: [resource("a", secret)] },
  }),
  "one resource": (secret) => resource("a", secret),
  output: (value) => ({ lineage: "a", outputs: { pin: { value, sensitive: true } } }),
  "output marked on one side": (value) => ({
    lineage: "a",
    outputs: { pin: { value, sensitive: value.endsWith("1") } },
  }),
  "terraform output -json": (value) => ({ pin: { sensitive: true, type: "string", value } }),
  "pulumi config --json": (value) => ({ "app:seed": { value, secret: true } }),
  "pulumi config get --json": (value) => ({ secret: true, value }),
  "pulumi config marked on one side": (value) => ({ "app:seed": { value, secret: value.endsWith("1") } }),
  "structured pulumi config": (pin) => ({
    "app:users": { value: JSON.stringify([{ pin }]), objectValue: [{ pin }], secret: true },
  }),
  "terraform show -json": (pin) => ({
    format_version: "1.0",
    values: {
      root_module: {
        child_modules: [
          { resources: [{ values: { users: [{ pin }] }, sensitive_values: { users: [{ pin: true }] } }] },
        ],
      },
    },
  }),
};

// Three characters are too few to be recognized by content, so the marks themselves must work.
test.each(Object.entries(STATES))("%s is masked in every output", async (_, state) => {
  const report = compare(state("zq1"), state("zq2"));
  const outputs = [
    report,
    report.changedProperties,
    report.findings.map(({ id }) => report.detail(id)),
    toText(report),
    toMarkdown(report),
    await fromFragment(await toFragment({ report: report.toJSON() })),
  ];
  expect(report.findings.some(({ old }) => old?.masked === "declared")).toBe(true);
  expect(JSON.stringify(outputs)).not.toContain("zq");
});

test.each([
  ['"secret": true', false],
  ['"secret"\n:\ttrue', false],
  [String.raw`"\u0073ecret": true`, false],
  [String.raw`"sens\u0069tive": true`, false],
  ['"secret": false', true],
])("a value marked %j and its copy are shown: %s", (mark, isShown) => {
  const config = (value: string) =>
    `{"app:seed": {"value": "${value}", ${mark}}, "app:url": {"value": "https://host/${value}"}}`;
  const report = compare(config("canary-before"), config("canary-after"));
  expect(toText(report, { verbose: true }).includes("canary")).toBe(isShown);
});

test("a secret that one plan marks is masked in the other", () => {
  const plan = (isMarked: boolean) =>
    terraformPlan({
      "store.main": {
        actions: ["delete", "create"],
        before: { pin: "canary-before" },
        after: { pin: "canary-after" },
        before_sensitive: { pin: isMarked },
        after_sensitive: { pin: isMarked },
        replace_paths: [["pin"]],
      },
    });
  expect(toText(review(plan(false)))).toContain("canary");
  for (const isFirstMarked of [true, false]) {
    const [old, now] = [plan(isFirstMarked), plan(!isFirstMarked)];
    const { status, stdout } = runCli(old, now, "--json");
    expect(status).toBe(0);
    expect(stdout + JSON.stringify(comparePlans(review(old), review(now)))).not.toContain("canary");
  }
});
