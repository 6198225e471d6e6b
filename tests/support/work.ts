// Measures work independently of the machine, as the number of blocks entered in the module and its scripts.

import { spawnSync } from "node:child_process";
import { readFileSync, writeFileSync } from "node:fs";
import { Session } from "node:inspector/promises";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { setFlagsFromString } from "node:v8";
import binaryen from "binaryen";
import { afterAll } from "vitest";
import { type Package, packed } from "./packed.js";

type DiffPackage = typeof import("whyreplace/diff");
type Diff = DiffPackage["diff"];

/** The WebAssembly features that the build enables. */
const FEATURES = [
  "MutableGlobals",
  "NontrappingFPToInt",
  "SignExt",
  "BulkMemory",
  "BulkMemoryOpt",
  "SIMD128",
  "ReferenceTypes",
  "Multivalue",
] as const;

/** The package with a module that counts function calls and loop iterations. */
export interface CountedPackage {
  whyreplace: Package;
  /** Returns the work done since the previous call. */
  taken(): Promise<number>;
  /** The same, for the module and the scripts separately. */
  takenByPart(): Promise<{ core: number; scripts: number }>;
}

export async function countedPackage(): Promise<CountedPackage> {
  const { folder, load } = packed();
  const installed = join(folder, "node_modules", "whyreplace", "dist", "package");
  const { report, entered } = counter();
  const counted = new WebAssembly.Module(reporting(readFileSync(join(installed, "whyreplace.wasm"))));
  const session = new Session();
  session.connect();
  // Coverage can omit a function once V8 has optimized it, and that depends on when the compiler's thread finishes.
  setFlagsFromString("--no-maglev --no-turbofan");
  // Both would slow down the worker's later test files.
  afterAll(() => {
    session.disconnect();
    setFlagsFromString("--maglev --turbofan");
  });
  await session.post("Profiler.enable");
  await session.post("Profiler.startPreciseCoverage", { callCount: true, detailed: true });
  const whyreplace = await load();
  await whileCounting(report, () => whyreplace.init(counted));

  async function takenByPart() {
    const { result } = await session.post("Profiler.takePreciseCoverage");
    const scripts = result.filter(({ url }) => url.includes("/whyreplace/dist/package/"));
    const blocks = scripts.flatMap(({ functions }) => functions.flatMap(({ ranges }) => ranges));
    const work = { core: entered.value, scripts: blocks.reduce((sum, { count }) => sum + count, 0) };
    entered.value = 0;
    return work;
  }

  return { whyreplace, takenByPart, taken: () => takenByPart().then(({ core, scripts }) => core + scripts) };
}

/** Returns a function that calls the packed `diff`, and returns its action and the work of its module. */
export async function countedDiff(): Promise<
  (...args: Parameters<Diff>) => { action: string; work: number }
> {
  const installed = join(packed().folder, "node_modules", "whyreplace", "dist", "package");
  const { report, entered } = counter();
  const counted = new WebAssembly.Module(reporting(readFileSync(join(installed, "diff.wasm"))));
  const entry = pathToFileURL(join(installed, "diff.js")).href;
  const { diff, init }: DiffPackage = await import(/* @vite-ignore */ entry);
  await whileCounting(report, () => init(counted));

  return (...args) => {
    entered.value = 0;
    const { action } = diff(...args);
    return { action, work: entered.value };
  };
}

/** Returns a function that runs the packed CLI on some files, and returns the work of its module. */
export function countedCli(): (files: Record<string, string>) => number {
  const { folder } = packed();
  const installed = join(folder, "node_modules", "whyreplace", "dist", "package");
  const module = join(installed, "whyreplace.wasm");
  writeFileSync(module, reporting(readFileSync(module)));
  const hook = new URL("counting-hook.mjs", import.meta.url).href;

  return (files) => {
    for (const [name, text] of Object.entries(files)) writeFileSync(join(folder, name), text);

    const args = ["--import", hook, join(installed, "cli.js"), ...Object.keys(files)];
    const { status, stderr, output } = spawnSync(process.execPath, args, {
      cwd: folder,
      env: {},
      encoding: "utf8",
      stdio: ["ignore", "ignore", "pipe", "pipe"],
    });
    if (status !== 0) throw new Error(stderr);
    return Number(output[3]);
  };
}

/** A counter in WebAssembly, which is much cheaper to call than one in JavaScript. */
function counter(): { report: () => void; entered: WebAssembly.Global } {
  const module = binaryen.parseText(`(module
    (global $entered (export "entered") (mut f64) (f64.const 0))
    (func (export "report") (param i32) (global.set $entered (f64.add (global.get $entered) (f64.const 1)))))`);
  const { exports } = new WebAssembly.Instance(new WebAssembly.Module(new Uint8Array(module.emitBinary())));
  return exports as ReturnType<typeof counter>;
}

/** The module with a call of `log_execution` in front of each function and loop. */
function reporting(bytes: Uint8Array): Uint8Array<ArrayBuffer> {
  const features = FEATURES.reduce<number>((all, name) => all | binaryen.Features[name], 0);
  const module = binaryen.readBinary(bytes, features);
  module.runPasses(["log-execution"]);
  return new Uint8Array(module.emitBinary());
}

/** Adds the counter to the module's imports, which the bindings do not know about. */
async function whileCounting(report: () => void, start: () => Promise<void>): Promise<void> {
  const { instantiate } = WebAssembly;
  const withReport = (module: WebAssembly.Module, imports: WebAssembly.Imports) => {
    const all = Object.entries(imports).map(([name, given]) => [name, { ...given, log_execution: report }]);
    return instantiate(module, Object.fromEntries(all));
  };
  WebAssembly.instantiate = withReport as typeof instantiate;
  await start();
  WebAssembly.instantiate = instantiate;
}
