// Every advice rule has its two tests in this folder.

import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";

const RULES = "src/plan/advice/rules";
/** `advise` only chooses among the rules of its file. */
const RULE =
  /^(?:pub )?fn (?!advise\b)(\w+)\((?:\w+: &\w+|subject: &Subject, [^)]*(?:Advice>|PlanCause))\) -> Option<Advice>/gm;

const read = (folder: string, name: string) => readFileSync(join(folder, name), "utf8");

test("the rules in the core are the rules with tests", () => {
  const rules = readdirSync(RULES)
    .filter((name) => name !== "mod.rs")
    .flatMap((name) =>
      [...read(RULES, name).matchAll(RULE)].map(([, rule]) => `${name.replace(".rs", "")}::${rule}`),
    );
  const tested = readdirSync(import.meta.dirname)
    .filter((name) => name.endsWith(".test.ts"))
    .flatMap((name) => read(import.meta.dirname, name).match(/(?<=^ {2}")\w+::\w+(?=": )/gm) ?? []);
  expect(rules.length).toBeGreaterThan(0);
  expect([...new Set(tested)].sort()).toEqual(rules.sort());
});
