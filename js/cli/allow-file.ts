// Reads and validates the files of --allow.

import { compare } from "../api/index.js";
import { buffer, call } from "../bridge/module.js";
import { intendedField } from "../gate/approval-keys.js";
import { APPROVAL_FIELDS } from "../gate/approvals.js";
import type { Range } from "../generated/types.js";
import type { Approval } from "../model/gate.js";
import { diagnosticLine } from "../render/text/diagnostics.js";
import { decodeLossy } from "../text/encoding.js";
import { displayName, readInput } from "./documents.js";
import { UserError } from "./exit.js";
import { printMessages } from "./terminal.js";

export interface FiledApproval extends Approval {
  /** The allow file that lists it. */
  file: string;
}

/** An entry as it is written. Earlier releases allowed any annotation in `deposed`. */
type ParsedApproval = Omit<Approval, "deposed"> & { deposed?: unknown };

/** Reads and merges allow files. Throws on the first invalid entry. */
export async function readAllowFiles(files: readonly string[]): Promise<FiledApproval[]> {
  const lists: FiledApproval[][] = [];
  for (const file of files) {
    const approvals = parseAllowFile(await readInput(file), displayName(file));
    lists.push(approvals.map((approval) => ({ ...approval, file })));
  }
  return lists.flat();
}

/**
 * Parses and validates a list of exceptions. An unknown key is an error if it resembles a field, and otherwise a
 * warning.
 */
function parseAllowFile(bytes: Uint8Array, name: string): Approval[] {
  const list = parseDocument(bytes, name);
  if (!Array.isArray(list)) throw notAListError(bytes, list, name);

  const warnings = new Map<string, string>();
  for (const [index, entry] of list.entries()) {
    const keys = keysOf(entry);
    const unknownKeys = keys.filter(
      (key) => !Object.hasOwn(APPROVAL_FIELDS, key) && !isDeposedKey(entry, key),
    );
    for (const key of unknownKeys) {
      const problem = () =>
        `${name}${keyPosition(bytes, list, [index], key)}: unknown key ${JSON.stringify(key)} in exception ${index + 1}`;
      const field = intendedField(key, keys);
      if (field !== undefined) throw new UserError(`${problem()}; did you mean "${field}"?`);
      if (!warnings.has(key)) warnings.set(key, `warning: ${problem()} does not limit the approval.`);
    }

    for (const [field, [isValid, expected]] of Object.entries(APPROVAL_FIELDS)) {
      if (isValid((entry as Record<string, unknown> | null)?.[field])) continue;
      const position = keys.includes(field) ? keyPosition(bytes, list, [index], field) : "";
      throw new UserError(`${name}${position}: "${field}" of exception ${index + 1} must be ${expected}.`);
    }
  }
  printMessages([...warnings.values()]);

  return (list as ParsedApproval[]).map((entry, index) => ({
    ...entry,
    deposed: deposedKey(bytes, list, index, name),
  }));
}

function notAListError(bytes: Uint8Array, document: unknown, name: string): UserError {
  const expected = "expected a list of exceptions, each an object with address, action, reason, until";
  const [key] = keysOf(document);
  if (key === undefined) return new UserError(`${name}: ${expected}.`);

  const position = keyPosition(bytes, document, [], key);
  return new UserError(`${name}${position}: unexpected top-level key ${JSON.stringify(key)}; ${expected}.`);
}

/** About 2% of the keys have only digits. As a number, `00123456` or `1234e567` would be another key. */
function deposedKey(
  bytes: Uint8Array,
  list: ParsedApproval[],
  index: number,
  name: string,
): string | undefined {
  const deposed = list[index]?.deposed;
  if (typeof deposed !== "number") return typeof deposed === "string" ? deposed : undefined;
  const range = valueRange(bytes, list, [index], "deposed");
  if (!range) throw new UserError(`${name}: "deposed" of exception ${index + 1} must be a string.`);
  return decodeLossy(bytes).slice(range.start.offset, range.end.offset);
}

const isDeposedKey = ({ deposed }: ParsedApproval, key: string): boolean =>
  key === "deposed" && (typeof deposed === "string" || typeof deposed === "number");

const keysOf = (value: unknown): string[] =>
  typeof value === "object" && value !== null && !Array.isArray(value) ? Object.keys(value) : [];

function parseDocument(bytes: Uint8Array, name: string): unknown {
  const result = call((module) => module.toJson(buffer(bytes)));
  if ("Ok" in result) return JSON.parse(result.Ok);
  throw new UserError(result.Err.map((error) => diagnosticLine(error, name)).join("\n"));
}

/** The parser exposes positions only through findings, so this compares the file with a copy that lacks the key. */
function valueRange(
  bytes: Uint8Array,
  document: unknown,
  parent: [index?: number],
  key: string,
): Range | undefined {
  const copy = structuredClone(document) as Record<string, object>;
  Reflect.deleteProperty(parent[0] === undefined ? copy : Object(copy[parent[0]]), key);
  const path = [...parent, key];
  const { findings } = compare(bytes, JSON.stringify(copy));
  return (
    findings.find(({ steps }) => path.every((step, depth) => steps[depth] === step))?.old?.range ?? undefined
  );
}

function keyPosition(bytes: Uint8Array, document: unknown, parent: [index?: number], key: string): string {
  const value = valueRange(bytes, document, parent, key);
  if (!value) return "";
  const before = decodeLossy(bytes).slice(0, value.start.offset);
  const start = before.lastIndexOf(key);
  const lines = (start < 0 ? before : before.slice(0, start).replace(/["']$/, "")).split("\n");
  return `, line ${lines.length}, column ${(lines.at(-1)?.length ?? 0) + 1}`;
}
