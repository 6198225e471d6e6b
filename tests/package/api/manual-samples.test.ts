// The manual's modules, rule files and excerpts, whose results it describes instead of printing them.

import { existsSync, mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { compare, compareManifests, diff, init, toTypeScript } from "whyreplace";
import { facts } from "whyreplace/provider-facts";
import { partsOf } from "../../../scripts/build/documentation.mjs";
import { sample } from "../../../scripts/real-tools/pulumi/samples.mjs";
import { readPlan } from "../../support/corpus.js";
import { printedBy, projectFor, read, root, run } from "../../support/manual.js";
import { runCliIn } from "../../support/run-cli.js";

await init();

const project = projectFor("");
const save = (name: string, content: string) => writeFileSync(join(project, name), content);

/** In place of Pulumi's engine, it sends recorded events. `npm run check -- pulumi` runs the sample with the real one. */
const REPLAYING_SDK = `import recording from "./recording.json" with { type: "json" };

async function preview({ onEvent }) {
  for (const line of recording.events.split("\\n").filter(Boolean)) onEvent(JSON.parse(line));
  if (recording.fails) throw new Error("The preview failed.");
}
export const LocalWorkspace = { selectStack: async () => ({ preview }) };`;

describe("the Automation API sample", () => {
  const { previews, after } = JSON.parse(String(readPlan("real-tools/pulumi-engine.json"))).operations;
  const sdk = "node_modules/@pulumi/pulumi/automation";
  mkdirSync(join(project, sdk), { recursive: true });
  save(`${sdk}/index.js`, REPLAYING_SDK);
  save("preview.mts", sample("docs/plans.md", "LocalWorkspace"));

  test.each([
    { title: "no changes", events: after.events, fails: false, status: 0, says: "Gate passed" },
    { title: "data loss", events: previews.events, fails: false, status: 1, says: "Gate failed" },
    { title: "a late failure", events: after.events, fails: true, status: 1, says: "The preview failed." },
    { title: "no events", events: "", fails: false, status: 1, says: "no events" },
  ])("exits with $status after $title", ({ events, fails, status, says }) => {
    save(`${sdk}/recording.json`, JSON.stringify({ events, fails }));
    expect(run("node preview.mts", project)).toMatchObject({ status, stdout: expect.stringContaining(says) });
  });
});

test("the provider's diff that uses the package replaces only for an edit", () => {
  save("normalize.ts", toTypeScript({ "*": { name: "immutable", size: "integer" } }));
  save(
    "diff.ts",
    sample("docs/generated-code.md", "diff(inputsIn(").replace("./normalize", "./normalize.ts"),
  );
  const program = `import { diff } from "./diff.ts";
    import { outputs } from "./normalize.ts";

    const inputs = { name: "Orders", size: 6 };
    const state = outputs(inputs, { id: "t-1", name: "orders", size: "6" });
    for (const name of ["orders", "Orders", "carts"]) {
      const { changes, replaces } = await diff("t-1", state, { ...inputs, name });
      console.log(changes, replaces);
    }`;
  expect(printedBy(program, project).split("\n")).toEqual(["false []", "true []", "true [ 'name' ]"]);
});

test("decide.ts knows the default, and unwraps a response", () => {
  save("decide.ts", sample("docs/web-page.md", "function decide"));
  const program = `import { decide } from "./decide.ts";

    const last = { name: "a", storage: "file", size: 1 };
    console.log(decide(last, { name: "a", size: 1 }).action);
    console.log(decide(last, { ...last, storage: "memory" }).action);
    console.log(decide(last, last, { config: { ...last, size: 2 } }, { config: last }).changedKeys);`;
  expect(printedBy(program, project).split("\n")).toEqual(["no-op", "replace", "[ 'size' ]"]);
});

describe("rule files", () => {
  test("the reference's rules explain every difference of its example", () => {
    const {
      state,
      new: now,
      rules,
      type,
    } = partsOf({ info: "jsonc", content: sample("docs/rules.md", "// state") }) ?? {};
    const { verdict } = compare(state, now, { rules, type, oldIs: "state", rulesApplied: true });
    expect(verdict.action).toBe("no-op");
  });

  test("a file that names the package's schema still decides", () => {
    const rules = JSON.parse(sample("docs/rules.md", "$schema"));
    expect(existsSync(join(project, rules.$schema))).toBe(true);
    expect(diff({ name: "a" }, { name: "b" }, { rules, type: "topic", oldIs: "inputs" }).action).toBe(
      "replace",
    );
  });

  test("a default excuses only its value in a state that predates the key", () => {
    const rules = JSON.parse(sample("docs/verdicts.md", "default("));
    const actionFor = (value: string) =>
      diff({}, { cleanup_policy: value }, { rules, oldIs: "inputs" }).action;
    expect(["delete", "compact"].map(actionFor)).toEqual(["no-op", "replace"]);
  });

  test("a manifest gets the rules for its kind or type token", () => {
    const manifests = (replicas: number, resizeInUseVolumes: boolean) =>
      JSON.stringify([
        { apiVersion: "apps/v1", kind: "Deployment", metadata: { name: "web" }, spec: { replicas } },
        {
          apiVersion: "postgresql.cnpg.io/v1",
          kind: "Cluster",
          metadata: { name: "db" },
          spec: { storage: { resizeInUseVolumes } },
        },
      ]);
    const rules = sample("docs/kubernetes.md", "spec.replicas");
    const { objects } = compareManifests(manifests(1, true), manifests(2, false), { rules, facts });
    const verdicts = objects?.map(({ report }) => report.conclusion?.expected.verdict);
    expect(verdicts).toEqual(["no-change", "update"]);
  });
});

describe("excerpts of reports", () => {
  const jsonOf = (...args: string[]) => JSON.parse(runCliIn(root, [...args, "--json"]).stdout);

  test("the JSON of two documents", () => {
    const { findings, ...excerpt } = JSON.parse(sample("docs/command-line.md", '"format": "pair"'));
    const report = jsonOf("examples/old.json", "examples/new.json", "--rules", "examples/rules.json");

    expect(report).toMatchObject(excerpt);
    expect(report.findings).toContainEqual(expect.objectContaining(findings[0]));
  });

  test("the JSON of a plan", () => {
    const excerpt = JSON.parse(sample("docs/command-line.md", '"format": "terraform-plan"'));
    const report = jsonOf("examples/modules/plan.json");
    expect({ ...report, resources: report.resources.slice(0, 1) }).toMatchObject(excerpt);
  });

  test("the fix for a renamed construct", () => {
    expect(read("tests/snapshots/reports/cloudformation.txt")).toContain(
      sample("docs/cloudformation.md", "renameLogicalId"),
    );
  });

  test("the move from `count` to `for_each`", () => {
    const queue = (key: string, name: string, action: string) => ({
      address: `aws_sqs_queue.jobs[${key}]`,
      type: "aws_sqs_queue",
      change: {
        actions: [action],
        before: action === "delete" ? { name } : null,
        after: action === "create" ? { name } : null,
      },
    });
    const changes = [
      queue("0", "emails", "delete"),
      queue("1", "orders", "delete"),
      queue('"orders"', "orders", "create"),
    ];
    save("moves.json", JSON.stringify({ format_version: "1.2", resource_changes: changes }));

    const [moved = "no block"] = /^moved \{.*/ms.exec(sample("docs/renames.md", "for_each")) ?? [];
    expect(runCliIn(project, ["moves.json", "--markdown"]).stdout).toContain(moved);
  });
});
