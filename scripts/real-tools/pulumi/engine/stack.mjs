// @ts-check
// One scenario's program with its mock provider.

import { spawn } from "node:child_process";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { fileURLToPath } from "node:url";
import { root } from "../../../process.mjs";

const PROVIDER = fileURLToPath(new URL("provider.py", import.meta.url));
const PAGES_WITH_RECIPES = ["docs/ci-systems.md", "docs/pulumi.md"];

const PREVIEWS = {
  json: "pulumi preview --json",
  steps: "pulumi preview --json --show-replacement-steps",
  events: "PULUMI_ENABLE_STREAMING_JSON_PREVIEW=true pulumi preview --json",
  diff: "pulumi preview --diff --color always 2>&1",
  diffStdout: "pulumi preview --diff",
  text: "pulumi preview",
};

/** @typedef {keyof typeof PREVIEWS} Form */
/** @typedef {Record<string, string[]>} Calls The provider's operations in order, by resource name. */
/** @typedef {Record<string, string>} Edits By resource name. Each program says how it applies them. */

export class Stack {
  #project;
  #provider;

  /**
   * @param {import("../harness.mjs").Harness} harness
   * @param {string} scenario A function in program/__main__.py.
   */
  constructor(harness, scenario) {
    this.#project = harness.project({ env: { SCENARIO: scenario, VERSION: "new" } });
    this.#project.copy(new URL("program", import.meta.url));
    const cwd = this.#project.folder;
    this.#provider = spawn("python3", [PROVIDER], { cwd, stdio: ["pipe", "pipe", "inherit"] });
  }

  async connect() {
    for await (const port of createInterface(this.#provider.stdout)) {
      Object.assign(this.#project.env, { PULUMI_DEBUG_PROVIDERS: `aws:${port}` });
      return;
    }
    throw new Error("the mock provider did not start");
  }

  close() {
    this.#provider.stdin.end();
  }

  /**
   * Deploys the old version to a new stack. Later commands run the new version there.
   * @type {(name: string) => Promise<void>}
   */
  async deploy(name) {
    await this.#project.output(`pulumi stack init ${name}; VERSION=old pulumi up --yes --skip-preview`);
  }

  /** @type {<F extends Form>(forms: F[], options?: { flags?: string, fails?: boolean }) => Promise<Record<F, string>>} */
  async previews(forms, { flags = "", fails = false } = {}) {
    const previews = [];
    for (const form of forms) {
      const output = await this.#project.output(`${fails ? "!" : ""} ${PREVIEWS[form]} ${flags}`);
      previews.push([form, withoutLocalPaths(output, form)]);
    }
    return Object.fromEntries(previews);
  }

  /** @type {(options?: { flags?: string, edits?: Edits }) => Promise<{ calls: Calls, log: string }>} */
  async up({ flags = "--skip-preview", edits = {} } = {}) {
    this.#project.write("calls", "");
    const log = await this.#project.output(`pulumi up --yes ${flags}`, { EDITS: JSON.stringify(edits) });

    /** @type {Calls} */
    const calls = {};
    for (const [, name = "", operation = ""] of this.#project.read("calls").matchAll(/(\S+) (\S+)/g))
      calls[name] = [...(calls[name] ?? []), operation];
    return { calls, log };
  }

  async failToDelete() {
    await this.#project.output("touch in-use && ! pulumi up --yes --skip-preview && rm in-use");
  }

  /**
   * The distinct exit codes of the manual's gate recipes.
   * @type {() => Promise<(number | null)[]>}
   */
  async recipeCodes() {
    const codes = new Set();
    for (const page of PAGES_WITH_RECIPES) {
      const recipes = gateRecipes(readFileSync(join(root, page), "utf8"));
      for (const recipe of recipes) codes.add((await this.#project.run(recipe)).status);
    }
    return [...codes];
  }
}

/**
 * The code blocks that gate a preview.
 * @type {(markdown: string) => string[]}
 */
export function gateRecipes(markdown) {
  const blocks = [...markdown.matchAll(/^```\w*\n(.*?)^```/gms)].map(([, code = ""]) => code);
  return blocks.filter((code) => code.includes("pulumi preview") && code.includes("fail-on"));
}

/**
 * Python's tracebacks and the states in JSON name the files of this machine.
 * @type {(output: string, form: Form) => string}
 */
function withoutLocalPaths(output, form) {
  const text = output.replace(/(File \\*")\/[^"]*\//g, "$1");
  if (form !== "json" && form !== "steps") return text;

  const omitted = ["sourcePosition", "stackTrace"];
  return JSON.stringify(JSON.parse(text), (key, value) => (omitted.includes(key) ? undefined : value));
}
