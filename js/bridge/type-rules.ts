// Serializes only the rules that apply to one type, so that the cost of a call does not depend on the size of the rule set.
//
// The entries are read on every call, because the caller may change its rules in between.

import type { Diagnostic } from "../generated/types.js";
import { type EncodedDocument, encoded } from "./documents.js";
import { isPlainData, isPlainObject } from "./encode.js";
import { buffer, call, isStarted } from "./module.js";
import { isSameData } from "./same-data.js";

type RuleObject = Readonly<Record<string, unknown>>;

/** The rule sets that had no errors when they were first used. */
const valid = /* @__PURE__ */ new WeakSet<object>();
/** A caller may build the same rule set anew for every call. */
let lastChecked = { text: "", isValid: false };

/** An invalid rule set is passed whole, so that the core reports its errors and assumes the worst. */
export function encodedRules(rules: unknown, type: string | undefined): EncodedDocument {
  if (!isPlainObject(rules)) return encoded(rules, "rules");
  if (type === undefined || !isValid(rules)) return cachedText("", rules, undefined, () => rules);

  const entry = (name: string) => (Object.hasOwn(rules, name) ? rules[name] : undefined);
  const [general, own] = [entry("*"), entry(type)];
  return cachedText(type, own, general, () => ({ "*": general, [type]: own }));
}

/** The text that a type's rules had last, and copies of the entries that gave it. */
interface SerializedRules {
  text: EncodedDocument;
  own: unknown;
  general: unknown;
}

const MAX_CACHED_TYPES = 4096;
const serialized = /* @__PURE__ */ new Map<string, SerializedRules>();

/** Comparing the entries with their copies is cheaper than serializing and hashing them again. */
function cachedText(
  type: string,
  own: unknown,
  general: unknown,
  ruleSet: () => RuleObject,
): EncodedDocument {
  const last = serialized.get(type);
  if (last && isSameData(last.own, own) && isSameData(last.general, general)) return last.text;

  const text = encoded(ruleSet(), "rules");
  if (serialized.size >= MAX_CACHED_TYPES) serialized.clear();
  if (isPlainData([own, general]))
    serialized.set(type, { text, ...JSON.parse(JSON.stringify({ own, general })) });
  return text;
}

function isValid(rules: RuleObject): boolean {
  if (valid.has(rules)) return true;
  if (!isStarted()) return false;
  const text = encoded(rules, "rules") as string;
  if (text !== lastChecked.text) {
    const diagnostics = call((module) => module.checkRules(buffer(text)) as Diagnostic[]);
    lastChecked = { text, isValid: diagnostics.every(({ severity }) => severity !== "error") };
  }
  if (lastChecked.isValid) valid.add(rules);
  return lastChecked.isValid;
}

/** Returns the warnings about a type without rules that the core could not give, because it did not see the other types. */
export function typeWarnings(rules: unknown, type: string | undefined): Diagnostic[] {
  if (type === undefined || !isPlainObject(rules) || !valid.has(rules)) return [];
  if (Object.hasOwn(rules, type) && rules[type] !== undefined) return [];
  const names = Object.keys(rules).filter((name) => typeof rules[name] === "object");
  const text = JSON.stringify(Object.fromEntries(names.map((name) => [name, {}])));
  return call((module) => module.checkType(buffer(text), type) as Diagnostic[]);
}
