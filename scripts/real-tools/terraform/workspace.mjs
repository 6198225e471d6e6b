// @ts-check
// Runs Terraform or OpenTofu on a scenario. Every result is cached on disk by its inputs, so a second run repeats only what changed.

import { execFileSync, spawnSync } from "node:child_process";
import { createHash } from "node:crypto";
import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { delimiter, dirname, join } from "node:path";

const { TERRAFORM_BINARIES, TERRAFORM_SCENARIO_CACHE } = process.env;
const CACHE = TERRAFORM_SCENARIO_CACHE ?? join(tmpdir(), "whyreplace-terraform-scenarios");
const BINARIES = TERRAFORM_BINARIES?.split(delimiter) ?? ["terraform", "tofu"];
const STATE = "terraform.tfstate";
const env = { ...process.env, TF_IN_AUTOMATION: "1", TF_CLI_ARGS: "-no-color", CHECKPOINT_DISABLE: "1" };

/** @typedef {{ binary: string, title: string }} Tool The executable, and its name with its version. */
/** @typedef {Record<string, string>} Files */

export const installedTools = () => BINARIES.flatMap(toolOf);

/** @type {(binary: string) => Tool[]} */
function toolOf(binary) {
  const { stdout } = spawnSync(binary, ["version"], {
    encoding: "utf8",
    env,
  });
  const [title] = /^(?:Terraform|OpenTofu) v\S+/m.exec(stdout ?? "") ?? [];
  if (title === undefined) console.log(`skipped: ${binary} is not installed`);
  return title === undefined ? [] : [{ binary, title }];
}

/**
 * Returns the state after an apply.
 * @type {(tool: Tool, files: Files) => string}
 */
export const applied = (tool, files) =>
  cached(tool, files, [["apply", "-auto-approve"]], (folder) => readFileSync(join(folder, STATE), "utf8"));

/**
 * Returns the plan as JSON, after running `commands`. Throws with the tool's error.
 * @type {(tool: Tool, files: Files, state: string, commands?: string[][]) => string}
 */
export const planned = (tool, files, state, commands = []) =>
  cached(
    tool,
    { ...files, [STATE]: state },
    [...commands, ["plan", "-out=plan"], ["show", "-json", "plan"]],
    (_, stdout) => stdout,
  );

/**
 * Returns the plan as text. Throws with the tool's error.
 * @type {(tool: Tool, files: Files, state: string) => string}
 */
export const printed = (tool, files, state) =>
  cached(tool, { ...files, [STATE]: state }, [["plan"]], (_, stdout) => stdout);

/** @type {(tool: Tool, files: Files, commands: string[][], read: (folder: string, stdout: string) => string) => string} */
function cached({ binary, title }, files, commands, read) {
  const entry = join(
    CACHE,
    createHash("sha256")
      .update(JSON.stringify([title, files, commands]))
      .digest("hex"),
  );
  if (existsSync(entry)) return readFileSync(entry, "utf8");
  mkdirSync(CACHE, { recursive: true });
  const cwd = mkdtempSync(join(CACHE, "run-"));
  try {
    for (const [name, text] of Object.entries(files)) {
      mkdirSync(dirname(join(cwd, name)), { recursive: true });
      writeFileSync(join(cwd, name), text);
    }
    const outputs = [["providers.tf" in files ? "init" : "get"], ...commands].map((args) =>
      execFileSync(binary, args, { cwd, env, encoding: "utf8", stdio: "pipe", maxBuffer: 2 ** 28 }),
    );
    const result = read(cwd, outputs.at(-1) ?? "");
    writeFileSync(entry, result);
    return result;
  } finally {
    rmSync(cwd, { recursive: true, force: true });
  }
}
