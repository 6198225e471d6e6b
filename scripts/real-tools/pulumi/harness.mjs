// @ts-check
// The harness of one part of `npm run check -- pulumi`. A part is a folder with a `check.mjs`:
//
//   export async function check(harness) {
//     const project = harness.project();
//     project.copy(new URL("program", import.meta.url));
//     await project.output("pulumi stack init dev && pulumi up --yes");
//
//     const preview = await project.output("pulumi preview --json");
//     harness.law("nothing is left to change", JSON.parse(preview).changeSummary, { same: 2 });
//     harness.record("clean", preview);
//   }

import { mkdtempSync, realpathSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { inspect, isDeepStrictEqual } from "node:util";
import { gzipSync } from "node:zlib";
import { output, root } from "../../process.mjs";
import { OFFLINE, Project } from "./project.mjs";

/** @typedef {typeof import("../../../js/index.js")} Library */

/** @type {() => string} */
export function pulumiVersion() {
  const version = output("pulumi", ["version"], { env: OFFLINE });
  if (version === undefined)
    throw new Error("`pulumi` is not on PATH. Install it from https://www.pulumi.com/docs/install/.");
  return version;
}

/** @type {() => void} */
export function requirePythonSdk() {
  if (output("python3", ["-c", "import pulumi"]) === undefined)
    throw new Error("`python3` cannot import Pulumi's SDK. Run `pip install pulumi`.");
}

/**
 * The built package, with its provider facts.
 * @type {() => Promise<Library & { facts: import("../../../js/index.js").ProviderFacts }>}
 */
export async function builtPackage() {
  const library = await import(new URL("../../../dist/package/index.js", import.meta.url).href);
  const { facts } = await import(new URL("../../../dist/package/provider-facts.js", import.meta.url).href);
  await library.init();
  return { ...library, facts };
}

export class Harness {
  held = 0;
  broken = 0;
  /** @type {string[]} */
  #folders = [];
  /** @type {Record<string, unknown>} */
  #recordings = {};

  /** @param {string} part */
  constructor(part) {
    this.part = part;
  }

  /**
   * Creates an empty, temporary project. It can import the `node_modules` of the folder that it is `under`.
   * @type {(options?: { env?: import("./project.mjs").Variables, under?: string }) => Project}
   */
  project({ env = {}, under = tmpdir() } = {}) {
    const folder = realpathSync(mkdtempSync(join(under, "whyreplace-pulumi-")));
    this.#folders.push(folder);
    return new Project(folder, env);
  }

  /** @type {(title: string, actual: unknown, expected: unknown) => void} */
  law(title, actual, expected) {
    if (isDeepStrictEqual(actual, expected)) {
      this.held++;
      return;
    }

    this.broken++;
    console.log(`FAIL ${this.part}: ${title}: got ${inspect(actual)}, expected ${inspect(expected)}`);
  }

  /**
   * Adds a JSON value to the sample that `npm test` replays.
   * @type {(name: string, value: unknown) => void}
   */
  record(name, value) {
    this.#recordings[name] = value;
  }

  saveRecordings() {
    if (Object.keys(this.#recordings).length === 0) return;

    let json = JSON.stringify(this.#recordings);
    for (const folder of this.#folders) json = json.replaceAll(folder, "/project");
    writeFileSync(join(root, `tests/corpus/real-tools/pulumi-${this.part}.json.gz`), gzipSync(json));
  }

  removeProjects() {
    for (const folder of this.#folders) rmSync(folder, { recursive: true, force: true });
  }
}
