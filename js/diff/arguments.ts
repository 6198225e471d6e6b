// Checks the arguments of `diff`, as far as their JSON would not show a mistake.

import { kindOf } from "../bridge/encode.js";
import { type Check, checkFields, OLD_IS, REPLACER, TYPE } from "../bridge/option-checks.js";
import type { DiffOptions } from "./types.js";

const OPTIONS: Record<keyof DiffOptions, Check> = {
  rules: [(value) => otherKind(value) === undefined, "an object; parse a rule file first"],
  type: TYPE,
  oldIs: OLD_IS,
  replacer: REPLACER,
};

export function checkOptions(options: DiffOptions): void {
  if (otherKind(options) !== undefined)
    throw new TypeError('options must be an object with "rules" and "oldIs"');
  checkFields(options, OPTIONS, "option");

  if (options.rules === undefined)
    throw new TypeError('the option "rules" is required; pass {} if no change forces replacement');
  if (options.oldIs !== "inputs" && options.oldIs !== "state") {
    throw new TypeError(
      'the option "oldIs" is required: "inputs" if old has the previous inputs, or "state" if it has outputs too',
    );
  }
}

/** JSON omits an undefined rule, so a mistyped constant would silently turn a replacement into an update. */
export function checkDefined(rules: object): void {
  for (const [type, paths] of Object.entries(rules)) {
    if (paths === undefined) throw undefinedRule(type);
    for (const path in paths) if (paths[path] === undefined) throw undefinedRule(type, path);
  }
}

function undefinedRule(...keys: string[]): TypeError {
  const location = keys.map((key) => `[${JSON.stringify(key)}]`).join("");
  return new TypeError(`rules${location} is undefined; give it a value, or omit it`);
}

export function checkDocument(document: unknown, name: string): void {
  const kind = otherKind(document);
  if (kind === undefined) return;

  const isMissing = document === null || document === undefined;
  const remedy = isMissing
    ? "handle creation and deletion before calling diff"
    : "pass the parsed properties of one resource";
  throw new TypeError(`${name} must be an object, not ${kind}; ${remedy}`);
}

/** Says what a value is, unless it is an object with properties. */
function otherKind(value: unknown): string | undefined {
  if (typeof value !== "object" || value === null) return kindOf(value);
  if (Array.isArray(value)) return "a list";
  if (ArrayBuffer.isView(value) || value instanceof ArrayBuffer) return "bytes";
  return undefined;
}
