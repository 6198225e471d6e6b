// The packed package under the export conditions of the documented bundlers. `npm run test:environments` runs the bundlers themselves.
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

/** Text that only the embedded module has. */
const MODULE_TEXT = readFileSync(join(installed, "dist/package/module-text.js"), "utf8").slice(100, 200);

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
    const file = JSON.stringify(join(installed, "dist/package/whyreplace.wasm"));
    const setup = `globalThis.wasm = new WebAssembly.Module(process.getBuiltinModule("node:fs").readFileSync(${file}));`;
    expect(run(setup + code, tmpdir(), AS_MODULE)).toBe("type");
  });

  test("explains that init() needs the module", async () => {
    const code = await workerWith("await init().catch((error) => process.exit(console.log(error.message)))");
    expect(run(code, tmpdir(), AS_MODULE)).toContain('import wasm from "whyreplace/whyreplace.wasm"');
  });

  test("finds the installed module when Node prerenders it", async () => {
    expect(run(await workerWith("await init()"), folder, AS_MODULE)).toBe("type");
  });
});
