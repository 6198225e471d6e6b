// Checks each rule object once in the large module, which afterward sees only the entries for one type.

import type { Diagnostic } from "../generated/types.js";
import { encoded } from "./documents.js";
import { isPlainObject } from "./encode.js";
import { buffer, call, runtime } from "./module.js";
import type { RuleObject } from "./type-rules.js";

/** The rule sets that had no errors when they were first used. */
const valid = /* @__PURE__ */ new WeakSet<object>();
/** A caller may build the same rule set anew for every call. */
let lastChecked = { text: "", isValid: false };

export function areValidRules(rules: RuleObject): boolean {
  if (valid.has(rules)) return true;
  if (!runtime.isStarted()) return false;
  const text = encoded(rules, "rules") as string;
  if (text !== lastChecked.text) {
    const diagnostics = call((module) => module.checkRules(buffer(text)) as Diagnostic[]);
    lastChecked = { text, isValid: diagnostics.every(({ severity }) => severity !== "error") };
  }
  if (lastChecked.isValid) valid.add(rules);
  return lastChecked.isValid;
}

/**
 * Returns the warnings about a type without rules that the core could not give, because it did not see the
 * other types.
 */
export function typeWarnings(rules: unknown, type: string | undefined): Diagnostic[] {
  if (type === undefined || !isPlainObject(rules) || !valid.has(rules)) return [];
  if (Object.hasOwn(rules, type) && rules[type] !== undefined) return [];
  const names = Object.keys(rules).filter((name) => typeof rules[name] === "object");
  const text = JSON.stringify(Object.fromEntries(names.map((name) => [name, {}])));
  return call((module) => module.checkType(buffer(text), type) as Diagnostic[]);
}
