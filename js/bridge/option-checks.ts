// Validates the names and types of options.

import type { OldIs } from "../generated/types.js";

/** An option's validator and a description of the expected value. */
export type Check = [is: (value: unknown) => boolean, expected: string];

export const oneOf = (...words: string[]): Check => [
  (value) => typeof value === "string" && words.includes(value),
  words.map((word) => `"${word}"`).join(" or "),
];

/** The options that `compare` and `diff` check alike. */
export const TYPE: Check = [(value) => typeof value === "string" && value !== "", "a non-empty string"];
export const OLD_IS: Check = /* @__PURE__ */ oneOf("inputs", "state" satisfies OldIs);
export const REPLACER: Check = [(value) => typeof value === "function", "a function"];

export function checkFields(fields: object, checks: Readonly<Record<string, Check>>, what: string) {
  for (const [name, value] of Object.entries(fields)) {
    const check = Object.hasOwn(checks, name) ? checks[name] : undefined;
    if (check === undefined) throw unknownName(name, what, Object.keys(checks));
    const [is, expected] = check;
    if (value !== undefined && !is(value)) throw new TypeError(`the ${what} "${name}" must be ${expected}`);
  }
}

/** Creates an error that lists the valid names. */
export function unknownName(name: string, what: string, names: readonly string[]) {
  return new TypeError(`unknown ${what} "${name}"; expected one of: ${names.join(", ")}`);
}
