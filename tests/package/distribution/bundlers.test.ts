// The packed package under the export conditions of the documented bundlers. `npm run check -- environments` runs the bundlers themselves.
/** @module-tag smoke */

import { execFileSync } from "node:child_process";
import { mkdtempSync, readFileSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { basename, join } from "node:path";
import { build, type Rolldown } from "vite";
import { describe, expect, test } from "vitest";
import { packed } from "../../support/packed.js";

type Target = string | { [condition: string]: Target };

const { folder } = packed();
const installed = join(folder, "node_modules", "whyreplace");
const { exports }: { exports: Record<string, Target> } = JSON.parse(
  readFileSync(join(installed, "package.json"), "utf8"),
);

/** Each tool's conditions, and the entry point that it must get. */
const TOOLS: [tool: string, conditions: string[], entry: string][] = [
  ["Node, import", ["node", "import"], "index.js"],
  ["Node, require", ["node", "require"], "index.cjs"],
  ["Jest with jsdom", ["browser", "require"], "index.cjs"],
  ["Bun", ["bun", "node", "import"], "index.js"],
  ["Deno", ["deno", "node", "import"], "index.js"],
  ["Vite, Rollup, esbuild and webpack", ["module", "browser", "import"], "index.js"],
  ["esbuild and webpack, require", ["module", "browser", "require"], "index.js"],
  ["webpack for a web worker", ["webpack", "module", "worker", "browser", "import"], "index.js"],
  ["esbuild with custom conditions", ["worker", "browser", "import"], "index.js"],
  ["bundlers for Node", ["module", "node", "import"], "node-bundle.js"],
  ["bundlers for Node, require", ["module", "node", "require"], "node-bundle.js"],
  ["Wrangler", ["workerd", "worker", "browser", "import"], "workerd.js"],
  ["Wrangler, require", ["workerd", "worker", "browser", "require"], "workerd.js"],
  ["Vite for Cloudflare", ["workerd", "worker", "module", "browser", "import"], "workerd.js"],
];

/** Takes the first matching condition at each level. Unlike Node, Vite 5 to 7 do not backtrack from a branch without a match. */
function resolved(target: Target | undefined, conditions: string[]): string {
  if (typeof target === "string") return target;
  if (target === undefined) throw new Error(`no target for ${conditions.join(", ")}`);
  const match = Object.keys(target).find((name) => name === "default" || conditions.includes(name));
  return resolved(target[match ?? ""], conditions);
}

/** Builds a program with Vite, and returns the output files. */
async function bundle(source: string, conditions: string[], { ssr = false, codeSplitting = false } = {}) {
  const input = join(mkdtempSync(join(folder, "program-")), "program.js");
  writeFileSync(input, source);
  const result = await build({
    configFile: false,
    root: folder,
    logLevel: "error",
    resolve: { conditions },
    ssr: { noExternal: true, resolve: { conditions } },
    build: { ssr, write: false, minify: false, rolldownOptions: { input, output: { codeSplitting } } },
  });
  return (result as Rolldown.RolldownOutput).output;
}

/** Returns the output of a script that runs in `cwd`. */
function run(script: string, cwd = folder, ...flags: string[]): string {
  return execFileSync(process.execPath, flags, { cwd, input: script, encoding: "utf8" }).trim();
}

const AS_MODULE = "--input-type=module";
const IMPORT = 'import { compare, init } from "whyreplace";';
const PRINT = 'console.log(compare({ n: "6" }, { n: 6 }).findings[0].cause);';
const WORKER = ["workerd", "worker", "browser"];

/** Returns text that only this embedded module has. */
const excerptOf = (file: string) =>
  readFileSync(join(installed, "dist/package", file), "utf8").slice(100, 200);
const MODULE_TEXT = excerptOf("module-text.js");

/** Returns a statement that compiles a module into `globalThis.wasm`, as a Worker's import would. */
function compileStatement(name: string): string {
  const file = JSON.stringify(join(installed, "dist/package", name));
  return `globalThis.wasm = new WebAssembly.Module(process.getBuiltinModule("node:fs").readFileSync(${file}));`;
}

describe("export conditions", () => {
  test.each(TOOLS)("every export resolves for %s", (_, conditions, entry) => {
    expect(basename(resolved(exports["."], conditions))).toBe(entry);
    for (const [name, target] of Object.entries(exports)) {
      const file = resolved(target, conditions);
      expect(readFileSync(join(installed, file)).length, name).toBeGreaterThan(0);
      if (file.endsWith(".json")) continue;
      const types = resolved(target, ["types", ...conditions]);
      expect(readFileSync(join(installed, types), "utf8"), name).toContain("export");
      expect(types).toMatch(/\.d\.c?ts$/);
    }
  });

  test("all entry points export the same names", () => {
    const script = `for (const name of ["index", "node-bundle", "workerd"])
      console.log(Object.keys(await import("./node_modules/whyreplace/dist/package/" + name + ".js")).join());`;
    expect(new Set(run(script, folder, AS_MODULE).split("\n")).size).toBe(1);
  });

  test.each(["catalogue", "cloudformation-schemas", "provider-facts"])(
    "whyreplace/%s has a CommonJS copy with the same content",
    (name) => {
      const script = `import("whyreplace/${name}").then((imported) =>
        console.log(require("node:util").isDeepStrictEqual({ ...imported }, { ...require("whyreplace/${name}") })));`;
      expect(run(script, folder, "--no-experimental-require-module")).toBe("true");
    },
  );
});

describe("bundles", () => {
  test("Vite emits the embedded module and no .wasm file", async () => {
    const files = await bundle(`${IMPORT} await init(); ${PRINT}`, ["module", "browser"], {
      codeSplitting: true,
    });
    expect(files.map(({ name }) => name).sort()).toEqual(["module-text", "program"]);
  });

  test.each([
    ["a browser", ["module", "browser"], false],
    ["Node", ["module", "node"], true],
    ["a Worker", WORKER, false],
  ])("a bundle for %s has the provider facts only if it imports them", async (_, conditions, ssr) => {
    const tables = [/aws_db_instance(?:\t|\\t)/, /AWS::SQS::Queue\|/];
    const tablesIn = async (source: string) => {
      const [{ code }] = await bundle(source, conditions, { ssr });
      return tables.map((table) => table.test(code));
    };
    expect(await tablesIn(`${IMPORT} ${PRINT}`)).toEqual([false, false]);
    const withFacts = 'import { facts } from "whyreplace/provider-facts"; console.log(facts);';
    expect(await tablesIn(withFacts)).toEqual([true, true]);
  });

  test("a web worker's bundle embeds the module", async () => {
    const [{ code }] = await bundle(`${IMPORT} await init(); ${PRINT}`, ["worker", "module", "browser"]);
    expect(code.includes(MODULE_TEXT)).toBe(true);
  });
});

describe("a Cloudflare Worker's bundle", () => {
  const workerWith = async (setup: string) =>
    (await bundle(`${IMPORT} ${setup}; ${PRINT}`, WORKER, { ssr: true }))[0].code;

  test("runs the module that it is given, and embeds no other", async () => {
    const code = await workerWith("await init(globalThis.wasm)");
    expect(code.includes(MODULE_TEXT)).toBe(false);
    expect(run(compileStatement("whyreplace.wasm") + code, tmpdir(), AS_MODULE)).toBe("type");
  });

  test("explains that init() needs the module", async () => {
    const code = await workerWith("await init().catch((error) => process.exit(console.log(error.message)))");
    expect(run(code, tmpdir(), AS_MODULE)).toContain('import wasm from "whyreplace/whyreplace.wasm"');
  });

  test("finds the installed module when Node prerenders it", async () => {
    expect(run(await workerWith("await init()"), folder, AS_MODULE)).toBe("type");
  });
});

describe("whyreplace/diff", () => {
  const IMPORT_DIFF = 'import { diff, init } from "whyreplace/diff";';
  const DECIDE = 'console.log(diff({ n: "6" }, { n: 6 }, { rules: {}, oldIs: "inputs" }).action);';

  /** The counterpart of each entry point of `whyreplace`. */
  const ENTRIES: Record<string, string> = {
    "index.js": "diff.js",
    "index.cjs": "diff.cjs",
    "node-bundle.js": "diff-node-bundle.js",
    "workerd.js": "diff-workerd.js",
  };

  /** Text that identifies each part of the package in a bundle. */
  const PARTS = {
    "small module": excerptOf("diff-text.js"),
    "large module": MODULE_TEXT,
    "large module's loader": "whyreplace.wasm",
    results: "changedProperties",
    reports: "known after apply",
  };
  const partsIn = (code: string) =>
    Object.entries(PARTS).flatMap(([part, text]) => (code.includes(text) ? part : []));

  const workerWith = async (setup: string) =>
    (await bundle(`${IMPORT_DIFF} ${setup}; ${DECIDE}`, WORKER, { ssr: true }))[0].code;

  test.each(TOOLS)("resolves for %s", (_, conditions, entry) => {
    expect(basename(resolved(exports["./diff"], conditions))).toBe(ENTRIES[entry]);
  });

  test.each(Object.values(ENTRIES))("%s has exactly three exports", (entry) => {
    const script = `const entry = require("./node_modules/whyreplace/dist/package/${entry}");
      console.log(JSON.stringify(Object.keys(entry).sort()));`;
    expect(JSON.parse(run(script))).toEqual(["diff", "init", "secret", "unknown"]);
  });

  test.each([
    ["import", IMPORT_DIFF, AS_MODULE],
    ["require", 'const { diff } = require("whyreplace/diff");', "--no-experimental-require-module"],
  ])("needs no init() in Node, with %s", (_, load, flag) => {
    expect(run(`${load} ${DECIDE}`, folder, flag)).toBe("update");
  });

  test.each([
    ["a browser", ["module", "browser"], false, "await init();"],
    ["Node", ["module", "node"], true, ""],
  ])("a bundle for %s runs on the small module alone", async (_, conditions, ssr, setup) => {
    const [{ code }, ...otherFiles] = await bundle(`${IMPORT_DIFF} ${setup} ${DECIDE}`, conditions, { ssr });

    expect(otherFiles).toEqual([]);
    expect(partsIn(code)).toEqual(["small module"]);
    expect(run(code, tmpdir(), AS_MODULE)).toBe("update");
  });

  test("a bundle with both entry points has every part", async () => {
    const source = `import * as all from "whyreplace"; ${IMPORT_DIFF} console.log(all, diff, init);`;
    const [{ code }] = await bundle(source, ["module", "browser"]);
    expect(partsIn(code)).toEqual(Object.keys(PARTS));
  });

  test("a Worker runs the module that it is given, and embeds none", async () => {
    const code = await workerWith("await init(globalThis.wasm)");
    expect(partsIn(code)).toEqual([]);
    expect(run(compileStatement("diff.wasm") + code, tmpdir(), AS_MODULE)).toBe("update");
  });

  test("a Worker explains that init() needs the module", async () => {
    const code = await workerWith("await init().catch((error) => process.exit(console.log(error.message)))");
    expect(run(code, tmpdir(), AS_MODULE)).toContain('import wasm from "whyreplace/diff.wasm"');
  });

  test("a Worker finds the installed module when Node prerenders it", async () => {
    expect(run(await workerWith("await init()"), folder, AS_MODULE)).toBe("update");
  });
});
