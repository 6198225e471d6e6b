// Serializes only the rules that apply to one type, so that the cost of a call does not depend on the size of the rule set.
//
// The entries are read on every call, because the caller may change its rules in between.

import { type EncodedDocument, encoded, isObjectInput } from "./documents.js";
import { isPlainData, isPlainObject } from "./encode.js";
import { isSameData } from "./same-data.js";

export type RuleObject = Readonly<Record<string, unknown>>;

/** Unless `mayNarrow` holds, the rule set is passed whole, so that the core sees what is wrong with it. */
export function encodedRules(
  rules: unknown,
  type: string | undefined,
  mayNarrow: (rules: RuleObject, type: string) => boolean,
): EncodedDocument {
  if (!isPlainObject(rules)) return encodedRuleSet(rules);
  if (type === undefined || !mayNarrow(rules, type)) return cachedText("", rules, undefined, () => rules);

  const entry = (name: string) => (Object.hasOwn(rules, name) ? rules[name] : undefined);
  const narrowed = () => {
    const names = ["*", type].filter((name) => Object.hasOwn(rules, name));
    return Object.fromEntries(names.map((name) => [name, rules[name]]));
  };
  return cachedText(type, entry(type), entry("*"), narrowed);
}

/** @throws TypeError for an undefined rule. JSON omits it, so a mistyped constant would turn a replacement into an update. */
export function encodedRuleSet(rules: unknown): EncodedDocument {
  for (const [type, paths] of isObjectInput(rules) ? Object.entries(rules as object) : []) {
    if (paths === undefined) throw undefinedRule(type);
    for (const path in paths) if (paths[path] === undefined) throw undefinedRule(type, path);
  }
  return encoded(rules, "rules");
}

function undefinedRule(...keys: string[]): TypeError {
  const location = keys.map((key) => `[${JSON.stringify(key)}]`).join("");
  return new TypeError(`rules${location} is undefined; give it keywords or [], or omit it`);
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

  const text = encodedRuleSet(ruleSet());
  if (serialized.size >= MAX_CACHED_TYPES) serialized.clear();
  if (isPlainData([own, general]))
    serialized.set(type, { text, ...JSON.parse(JSON.stringify({ own, general })) });
  return text;
}
