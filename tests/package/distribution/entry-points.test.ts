// Each entry point of the packed package loads, with `import` and with `require`.
/** @module-tag smoke */

import { spawnSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { packed } from "../../support/packed.js";

const PROJECT = packed().folder;
const require = createRequire(join(PROJECT, "program.js"));

describe("require", () => {
  test("needs no init, and takes the provider facts", () => {
    const { facts } = require("whyreplace/provider-facts");
    const options = { type: "aws_db_instance", facts };
    const { verdict } = require("whyreplace").compare({ db_name: "a" }, { db_name: "b" }, options);
    expect(verdict.replaces).toEqual(["db_name"]);
  });

  test("has diff", () => {
    const options = { rules: { "*": { name: "immutable" } }, oldIs: "inputs" };
    expect(require("whyreplace").diff({ name: "a" }, { name: "b" }, options).action).toBe("replace");
  });

  test("has the catalog", () => {
    expect(require("whyreplace/catalogue").CATALOGUE).toEqual(require("whyreplace").catalogue());
  });

  test("renders HTML", () => {
    const report = require("whyreplace").compare({ a: 1 }, { a: 2 });
    expect(require("whyreplace/html").toHtml(report, { title: "Staging" })).toContain("<title>Staging");
  });
});

describe("the module whyreplace/diff", () => {
  const PRINT_ACTION =
    'console.log(diff({ n: "3" }, { n: 3 }, { rules: { "*": { n: "immutable" } }, oldIs: "inputs" }).action);';
  const PRINTS_REPLACE = { status: 0, stdout: "replace\n" };
  const AS_MODULE = "--input-type=module";

  /** Starts a new process, in which the module is not loaded yet. */
  function node(...args: string[]) {
    const { status, stdout, stderr } = spawnSync(process.execPath, args, { cwd: PROJECT, encoding: "utf8" });
    return { status, stdout, stderr };
  }

  test("shares Pulumi's marker for unknown values with the main module", () => {
    const marker = "04da6b54-80e4-46f7-96ec-b56ff0331ba9";
    expect(require("whyreplace/diff").unknown()).toBe(marker);
    expect(require("whyreplace").unknown()).toBe(marker);
  });

  test("needs no init with require", () => {
    const program = `const { diff } = require("whyreplace/diff"); ${PRINT_ACTION}`;
    expect(node("--eval", program)).toMatchObject(PRINTS_REPLACE);
  });

  test.each([
    ["import", []],
    ["module", ["--conditions=module"]],
    ["workerd", ["--conditions=workerd"]],
  ])("needs no init with the export condition %s", (_, flags) => {
    const program = `import { diff } from "whyreplace/diff"; ${PRINT_ACTION}`;
    expect(node(AS_MODULE, ...flags, "--eval", program)).toMatchObject(PRINTS_REPLACE);
  });

  test.each([
    ["no source", ""],
    ["a file URL", "url"],
    ["bytes", "bytes"],
    ["a response", 'new Response(bytes, { headers: { "content-type": "application/wasm" } })'],
    ["a compiled module", "await WebAssembly.compile(bytes)"],
  ])("starts from init with %s", (_, source) => {
    const program = `import { readFileSync } from "node:fs";
      import { diff, init } from "whyreplace/diff";
      const url = new URL(import.meta.resolve("whyreplace/diff.wasm"));
      const bytes = readFileSync(url);
      await init(${source});
      await init();
      ${PRINT_ACTION}`;
    expect(node(AS_MODULE, "--eval", program)).toMatchObject(PRINTS_REPLACE);
  });

  test("has a valid diff.wasm", () => {
    expect(WebAssembly.validate(readFileSync(require.resolve("whyreplace/diff.wasm")))).toBe(true);
  });
});
