// The published declarations of `whyreplace/diff` accept valid calls, and reject mistakes.

import { spawnSync } from "node:child_process";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { toolPath } from "../../../scripts/process.mjs";
import { packed } from "../../support/packed.js";

const PROGRAM = `import type { RuleSet } from "whyreplace";
import { diff, init, unknown } from "whyreplace/diff";
import type { Diff, DiffOptions, RulesFor, TypeMismatch } from "whyreplace/diff";

interface Topic { name: string }
declare const old: Topic;
declare const keyword: string;
declare const rules: RuleSet;

const topic = { name: ["case-insensitive", "immutable"] } satisfies RulesFor<Topic>;
const options: DiffOptions = { rules: { topic }, type: "topic", oldIs: "state" };

export const started: Promise<void> = init();
export const result: Diff = diff(old, { name: unknown() }, options);
export const mismatches: TypeMismatch[] = result.typeMismatches;
diff(old, old, { rules, oldIs: "inputs" });
diff(old, old, { rules: { "*": { name: keyword, env: "keyed(name)" } }, oldIs: "inputs" });

// @ts-expect-error A misspelled keyword.
diff(old, old, { rules: { "*": { name: "imutable" } }, oldIs: "inputs" });
// @ts-expect-error A misspelled keyword in a list.
diff(old, old, { rules: { "*": { name: ["interger", "immutable"] } }, oldIs: "inputs" });
// @ts-expect-error No oldIs.
diff(old, old, { rules });
// @ts-expect-error An option of compare.
diff(old, old, { rules, oldIs: "inputs", ignoreChanges: [] });
// @ts-expect-error A null document.
diff(null, old, options);
// @ts-expect-error Text in place of an object.
diff(old, "{}", options);
`;

test("a program compiles as an ES module and as CommonJS, without the types of Node or a browser", () => {
  const { folder } = packed();
  const files = ["program.mts", "program.cts"];
  const compilerOptions = { module: "nodenext", lib: ["es2022"], types: [], strict: true, noEmit: true };
  for (const file of files) writeFileSync(join(folder, file), PROGRAM);
  writeFileSync(join(folder, "tsconfig.json"), JSON.stringify({ compilerOptions, files }));

  const args = [toolPath("typescript", "tsc"), "--project", folder];
  const { status, stdout } = spawnSync(process.execPath, args, { encoding: "utf8" });
  expect({ status, stdout }).toEqual({ status: 0, stdout: "" });
});
