// Converts saved Terraform plans with `show -json`. The archive is not decoded here, because its sensitive marks are incomplete.

import { spawnSync } from "node:child_process";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { basename, join, resolve } from "node:path";
import { displayName, readInput } from "./documents.js";
import { UserError } from "./exit.js";
import { io } from "./io.js";
import { MAX_BYTES } from "./limits.js";
import { printMessages } from "./terminal.js";
import { workingDirectories } from "./working-directory.js";

interface SavedPlan {
  noun: string;
  /** The programs to try, in order. */
  executables: readonly string[];
  /** How to convert it by hand. */
  advice: string;
}

const ARCHIVE: SavedPlan = {
  noun: "binary plan",
  executables: ["terraform", "tofu"],
  advice:
    "Run `terraform show -json FILE > plan.json` in the initialized directory, with the version that created the plan.",
};

const ENCRYPTED: SavedPlan = {
  noun: "encrypted OpenTofu plan",
  executables: ["tofu"],
  advice:
    "Set TF_ENCRYPTION and any key variables as for the plan, or run `tofu show -json FILE > plan.json` where the key is available.",
};

const BOOKMARK: SavedPlan = {
  noun: "saved HCP Terraform plan",
  executables: ["terraform", "tofu"],
  advice:
    "The file only names a remote run. Run `terraform show -json FILE > plan.json` in the initialized directory, with a token that can read the run's JSON plan.",
};

/** The number of leading bytes that identify a saved plan. An envelope starts with the metadata of its keys. */
export const SIGNATURE_BYTES = 65_536;

const bufferOf = (bytes: Uint8Array): Buffer => Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length);

const isZip = (bytes: Uint8Array): boolean => String.fromCharCode(...bytes.subarray(0, 4)) === "PK\x03\x04";

/** Whether a file that starts with these bytes must go through `readPlan`. */
export const mayBeSavedPlan = (bytes: Uint8Array): boolean =>
  isZip(bytes) ||
  ['"encrypted_data"', '"remote_plan_format"'].some((key) =>
    bufferOf(bytes.subarray(0, SIGNATURE_BYTES)).includes(key),
  );

/** Reads a file, converting it to JSON if it is a saved plan. `executable` overrides the programs to try. */
export async function readPlan(file: string, executable: string | undefined): Promise<Uint8Array> {
  const bytes = await readInput(file);
  const saved = mayBeSavedPlan(bytes) ? savedPlan(bufferOf(bytes), displayName(file)) : undefined;
  if (saved === undefined) return bytes;

  // The input may be a pipe or compressed, so the command gets a private copy.
  const directory = mkdtempSync(join(tmpdir(), "whyreplace-"));
  try {
    const copy = join(directory, "tfplan");
    const outputs = join(directory, "outputs");
    writeFileSync(copy, bytes);
    writeFileSync(outputs, "");

    // The wrappers of setup-terraform and setup-opentofu copy the unredacted plan to GITHUB_OUTPUT, or print
    // it again if that is unset. Point it to a temporary file.
    const env = { ...io.env, GITHUB_OUTPUT: outputs };
    const executables = executable ? [executable] : executablesOn(process.platform, saved.executables);
    return showJson(file, copy, env, { ...saved, executables });
  } finally {
    rmSync(directory, { recursive: true });
  }
}

/** On Windows, setup-terraform and setup-opentofu rename the program to `NAME-bin.exe`, and leave a wrapper script that cannot be spawned. */
export const executablesOn = (platform: NodeJS.Platform, names: readonly string[]): readonly string[] =>
  platform === "win32" ? names.flatMap((name) => [name, `${name}-bin`]) : names;

function savedPlan(bytes: Buffer, name: string): SavedPlan | undefined {
  if (isZip(bytes)) {
    if (bytes.includes("tfconfig/")) return ARCHIVE;
    throw new UserError(`${name}: this ZIP archive is not a saved plan. Unzip it first.`);
  }
  const document = parseObject(bytes);
  if ("remote_plan_format" in document && "run_id" in document) return BOOKMARK;
  if (!("encrypted_data" in document && "encryption_version" in document)) return undefined;
  if (!("lineage" in document)) return ENCRYPTED;
  throw new UserError(`${name}: this OpenTofu state is encrypted. Export it with \`tofu show -json\`.`);
}

function parseObject(bytes: Buffer): object {
  try {
    return Object(JSON.parse(new TextDecoder().decode(bytes)));
  } catch {
    // Treat invalid JSON as an empty object. The core later reports the syntax error, with a position.
    return {};
  }
}

/**
 * Runs `show -json` on `copy`, a copy of the saved plan `file`, with each executable in each candidate directory.
 * Returns the first successful output.
 */
function showJson(file: string, copy: string, env: NodeJS.ProcessEnv, saved: SavedPlan): Uint8Array {
  const failures = new Set<string>();
  const installed = new Set(saved.executables);

  for (const cwd of workingDirectories(file, env)) {
    for (const name of installed) {
      const program = name === basename(name) ? name : resolve(name);
      const { error, status, stdout, stderr } = spawnSync(program, ["show", "-json", "-no-color", copy], {
        cwd,
        env,
        maxBuffer: MAX_BYTES,
      });
      if (error === undefined && status === 0) {
        printMessages([
          `note: ${displayName(file)}: converted the ${saved.noun} with \`${name} show -json\`.`,
        ]);
        return stdout;
      }

      if (isMissing(error)) installed.delete(name);
      const place = isMissing(error) || cwd === "." ? "" : ` (in ${cwd})`;
      failures.add(`${name}${place}: ${failureReason(error, String(stderr)) ?? `exit code ${status}`}`);
    }
    if (installed.size === 0) break;
  }

  throw new UserError(
    [`${displayName(file)}: cannot convert the ${saved.noun}.`, ...failures, saved.advice].join("\n"),
  );
}

const isMissing = (error: NodeJS.ErrnoException | undefined): boolean => error?.code === "ENOENT";

/** Keeps only the title of Terraform's error, because the details can quote the configuration. */
function failureReason(error: NodeJS.ErrnoException | undefined, stderr: string): string | undefined {
  if (isMissing(error)) return "command not found";
  if (error?.code === "ENOBUFS") return "the output exceeds the size limit";
  return error?.message ?? /Error: (.*)/.exec(stderr)?.[1];
}
