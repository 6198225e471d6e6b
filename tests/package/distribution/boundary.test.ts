// Every export of the WebAssembly modules has a TypeScript type, so the type check notices a change in Rust.

import { spawnSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { toolPath } from "../../../scripts/process.mjs";

const DECLARATIONS = ["js/wasm/whyreplace.d.ts", "js/wasm/diff.d.ts"];

test.each(DECLARATIONS)("no export in %s takes or returns `any`", (file) => {
  // `InitOutput` lists the raw exports, which only the generated glue calls.
  const [exports = ""] = readFileSync(file, "utf8").split("export type InitInput");
  const signatures = exports.split("\n").filter((line) => line.endsWith(";"));

  expect(signatures).toContain("export function hasPanicked(): boolean;");
  expect(signatures.filter((line) => /\bany\b/.test(line))).toEqual([]);
});

// The projects set `skipLibCheck`, under which an unknown name in a declaration file silently means `any`.
test("each type that an export names exists", () => {
  const options = [
    "--ignoreConfig",
    "--noEmit",
    "--skipDefaultLibCheck",
    "--module",
    "nodenext",
    "--lib",
    "esnext,dom",
  ];
  const args = [toolPath("typescript", "tsc"), ...options, ...DECLARATIONS];
  const { status, stdout } = spawnSync(process.execPath, args, { encoding: "utf8" });
  expect({ status, stdout }).toEqual({ status: 0, stdout: "" });
});
