// Reads input files.

import { createReadStream, fstatSync } from "node:fs";
import { readFile, stat } from "node:fs/promises";
import { checkSize, decompress, readAll } from "../text/bytes.js";
import { UserError } from "./exit.js";
import { io } from "./io.js";
import { MAX_BYTES } from "./limits.js";
import { startProgress, stopProgress } from "./progress.js";

const REASONS: Readonly<Record<string, string>> = {
  ENOENT: "no such file",
  EISDIR: "expected a file, found a directory",
  EACCES: "permission denied",
  EPERM: "permission denied",
};

/** Reads and decompresses a file, or standard input for `-`. */
export async function readInput(file: string): Promise<Uint8Array> {
  try {
    // Hide the progress while reading standard input: the program that feeds it may prompt on this terminal.
    if (file === "-") stopProgress();
    const bytes = await readRaw(file);
    startProgress();
    return await decompress(bytes, MAX_BYTES);
  } catch (error) {
    throw readError(file, error as Error);
  }
}

async function readRaw(file: string): Promise<Uint8Array> {
  if (file === "-") {
    if (io.stdin.fd !== undefined) checkSize(fstatSync(io.stdin.fd).size, MAX_BYTES);
    return readAll(io.stdin, MAX_BYTES);
  }
  const stats = await stat(file);
  checkSize(stats.size, MAX_BYTES);
  // Named pipes and devices do not report a size, so read them as a stream that enforces the limit.
  return stats.isFile() ? readFile(file) : readAll(createReadStream(file), MAX_BYTES);
}

/** The subcommands that users try, and the commands that they mean. */
const USAGE_BY_SUBCOMMAND = new Map([
  ["help", "whyreplace --help"],
  ["version", "whyreplace --version"],
  ["diff", "whyreplace OLD NEW"],
  ["compare", "whyreplace OLD NEW"],
]);

export const readError = (file: string, error: Error): UserError =>
  new UserError(`${displayName(file)}: ${failureReason(error)}.`);

function failureReason(error: NodeJS.ErrnoException): string {
  if (error instanceof RangeError || error.code === "ERR_MEMORY_ALLOCATION_FAILED") return "out of memory";
  if (error.code !== undefined && error.path?.trimStart().startsWith("{"))
    return "expected the name of a file, found JSON. Save it to a file, or pipe it in and pass -";
  if (error.code === "ENOENT" && error.path?.includes("*"))
    return "the shell did not expand this pattern. Pass the directory instead";

  const usage = error.code === "ENOENT" ? USAGE_BY_SUBCOMMAND.get(error.path ?? "") : undefined;
  if (usage !== undefined) return `no such file, and there are no subcommands. Run ${usage}`;

  return REASONS[error.code ?? ""] ?? error.message;
}

export const displayName = (file: string): string => (file === "-" ? "standard input" : file);
