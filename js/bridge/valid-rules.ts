// Refuses the rule sets that `diff` refuses. The large module checks each rule object once, and afterward sees
// only the entries for one type.

import { REFUSED_RULE_CODES } from "../generated/refusals.js";
import type { Diagnostic } from "../generated/types.js";
import { RuleError } from "../model/rule-error.js";
import { type EncodedDocument, isObjectInput } from "./documents.js";
import { isPlainObject } from "./encode.js";
import { buffer, call, runtime } from "./module.js";
import { encodedRuleSet, type RuleObject } from "./type-rules.js";

export function refusedRules(text: EncodedDocument): Diagnostic[] {
  const diagnostics = call((module) => module.checkRules(buffer(text)));
  return diagnostics.filter(
    ({ severity, code }) => severity === "error" || REFUSED_RULE_CODES.includes(code),
  );
}

/** @throws RuleError with the message of `diff`. For a text, the position follows it. */
export function checkRuleSet(rules: unknown): void {
  const text = encodedRuleSet(rules);
  const refused = refusedRules(text);
  const [first] = refused;
  if (first === undefined) return;

  const message = call((module) => module.ruleRefusal(buffer(text))) ?? `rules: ${first.message}`;
  const start = isObjectInput(rules) ? undefined : first.range?.start;
  throw new RuleError(start ? `${message} (line ${start.line}, column ${start.column})` : message, refused);
}

/** The rule sets that were accepted when they were first used. */
const valid = /* @__PURE__ */ new WeakSet<object>();
/** A caller may build the same rule set anew for every call. */
let lastChecked = { text: "", isValid: false };

export function areValidRules(rules: RuleObject): boolean {
  if (valid.has(rules)) return true;
  if (!runtime.isStarted()) return false;
  const text = encodedRuleSet(rules) as string;
  if (text !== lastChecked.text) lastChecked = { text, isValid: refusedRules(text).length === 0 };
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
  return call((module) => module.checkType(buffer(text), type));
}
