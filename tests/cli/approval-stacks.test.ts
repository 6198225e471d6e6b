// The stack that a printed allow entry names, and the runs in which that entry then holds.

import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join, resolve } from "node:path";
import { expect, test } from "vitest";
import { runCliIn, runCliWith, terraformPlan } from "../support/run-cli.js";

const PLAN = JSON.stringify(
  terraformPlan({
    "aws_db_instance.main": { actions: ["delete"], before: { engine: "mysql" }, after: null },
  }),
);

const APPROVAL = {
  address: "aws_db_instance.main",
  action: "delete",
  reason: "Planned",
  until: "2099-01-31",
};

/** `ENV` stands for the environment, and `TEMP` for a directory outside the repository. */
type Job = [directory: string, plan: string, args?: string];

/** Runs a job in a fresh checkout. */
function run([directory, plan, args = plan]: Job, environment: string, entries: object[]) {
  const base = mkdtempSync(join(tmpdir(), "whyreplace-"));
  const filled = (text: string) => text.replaceAll("ENV", environment).replaceAll("TEMP", join(base, "temp"));
  try {
    const cwd = join(base, "checkout", filled(directory));
    const [file, allow] = [resolve(cwd, filled(plan)), join(base, "allow.json")];
    for (const each of [join(base, "checkout", ".git"), cwd, dirname(file)])
      mkdirSync(each, { recursive: true });
    writeFileSync(file, PLAN);
    writeFileSync(allow, JSON.stringify(entries));

    const words = [...args.split(" ").map(filled), "--fail-on", "stateful", "--allow", allow];
    return runCliIn(cwd, words, { input: PLAN });
  } finally {
    rmSync(base, { recursive: true });
  }
}

const printedStack = (job: Job) => /\{"stack": "([^"]*)"/.exec(run(job, "staging", []).stdout)?.[1];

test.each<[string, Job, string]>([
  ["a path", [".", "envs/ENV/tfplan"], "envs/staging"],
  ["a plan in the working directory", ["envs/ENV", "tfplan"], "envs/staging"],
  ["standard input", ["envs/ENV", "tfplan", "-"], "envs/staging"],
  ["a plan outside the repository", ["envs/ENV", "TEMP/tfplan"], "envs/staging"],
  ["--stacks", [".", "envs/ENV/tfplan", "--stacks envs/ENV/tfplan"], "envs/staging"],
  ["a directory", [".", "envs/ENV/tfplan", "envs"], "envs/staging"],
  ["a baseline", [".", "envs/ENV/tfplan", "envs/ENV/tfplan envs/ENV/tfplan"], "envs/staging"],
  ["Terragrunt's cache", ["envs/ENV/.terragrunt-cache/a/b/db", "tfplan"], "envs/staging"],
  ["a file that is named after its environment", [".", "TEMP/ENV.tfplan"], "staging"],
  ["a directory outside the repository", ["envs/ENV", "TEMP/db/tfplan.json", "TEMP"], "envs/staging/db"],
])("the entry for %s approves only its own environment", (_, job, stack) => {
  expect(printedStack(job)).toBe(stack);

  const statuses = ["staging", "prod"].map((each) => run(job, each, [{ ...APPROVAL, stack }]).status);
  expect(statuses).toEqual([0, 1]);
});

test("a generic name at the root names no stack", () => {
  expect(run([".", "tfplan"], "staging", []).stdout).toContain('{"address": "aws_db_instance.main"');
});

test.each<[string | undefined, Job, number]>([
  [undefined, [".", "envs/ENV/tfplan"], 0],
  ["default", [".", "envs/ENV/tfplan"], 0],
  ["prod", [".", "envs/ENV/tfplan", "envs"], 0],
  ["prod", [".", "envs/ENV/tfplan"], 1],
  ["envs", [".", "envs/ENV/tfplan"], 1],
])("the stack %s must be the path or the report's name, exactly: %j", (stack, job, status) => {
  expect(run(job, "prod", [{ ...APPROVAL, stack }]).status).toBe(status);
});

test("an entry for a stack that this run lacks is not called unused", () => {
  const other = { ...APPROVAL, address: "aws_db_instance.other", stack: "envs/staging" };
  const unused = (environment: string) =>
    run([".", "envs/ENV/tfplan"], environment, [other]).stderr.includes("can be removed");

  expect(["staging", "prod"].map(unused)).toEqual([true, false]);
});

test.each<[string, number]>([
  ["plans", 0],
  ["plans/approved.json plans/prod.json plans/rules.json", 0],
  ["plans/approved.json plans/prod.json", 0],
  ["plans/approved.json", 2],
])("the files of --allow and --rules are no plans in: %s", (paths, status) => {
  const files = {
    "plans/prod.json": PLAN,
    "plans/approved.json": JSON.stringify([APPROVAL]),
    "plans/rules.json": "{}",
  };
  const flags = "--fail-on stateful --expect-stacks 1 --allow ./plans/approved.json --rules plans/rules.json";

  expect(runCliWith(files, `${paths} ${flags}`.split(" ")).status).toBe(status);
});
