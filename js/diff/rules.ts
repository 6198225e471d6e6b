// Keeps parsed rules in the module, so that a repeated call does not parse them again.

import { isPlainObject } from "../bridge/encode.js";
import { encodedRuleSet, encodedRules, type RuleObject } from "../bridge/type-rules.js";
import type { RulesHandle } from "../wasm/diff.js";
import { runtime } from "./module.js";

export interface LoadedRules {
  handle: RulesHandle;
  /** Whether their text has the word `stable`, as a keyword or in a path. */
  mayHaveStable: boolean;
}

/** Beyond either limit, the cache starts over. That bounds the memory if every call has other rules. */
const MAX_CACHED_TEXTS = 4096;
const MAX_CACHED_LENGTH = 2_000_000;

const emptyCache = () => ({ entries: new Map<string, LoadedRules>(), length: 0, instance: runtime.instance });
let cache = emptyCache();

/** The rule objects that were valid as a whole when they were first passed. */
const checked = new WeakSet<object>();

/**
 * Returns the parsed rules for a type. Use them at once, because the next call can free them.
 *
 * @throws TypeError if a rule is invalid.
 */
export function rulesFor(rules: RuleObject, type: string | undefined): LoadedRules {
  if (!checked.has(rules)) {
    parsed(encodedRuleSet(rules) as string);
    checked.add(rules);
  }

  // For a type without an entry, the module gets the whole set, and refuses if that names other types.
  return parsed(encodedRules(rules, type, hasEntry) as string);
}

const hasEntry = (rules: RuleObject, type: string): boolean =>
  Object.hasOwn(rules, type) && isPlainObject(rules[type]);

function parsed(text: string): LoadedRules {
  // A trap discards the module's memory, and with it everything that the handles point to.
  if (cache.instance !== runtime.instance) cache = emptyCache();
  const known = cache.entries.get(text);
  if (known !== undefined) return known;

  const handle = runtime.call(({ RulesHandle }) => new RulesHandle(runtime.buffer(text)));
  const refusal = handle.refusal();
  if (refusal !== undefined) {
    handle.free();
    throw new TypeError(refusal);
  }

  const rules = { handle, mayHaveStable: text.includes("stable") };
  remember(text, rules);
  return rules;
}

function remember(text: string, rules: LoadedRules): void {
  if (cache.entries.size >= MAX_CACHED_TEXTS || cache.length > MAX_CACHED_LENGTH) {
    for (const { handle } of cache.entries.values()) handle.free();
    cache = emptyCache();
  }
  cache.entries.set(text, rules);
  cache.length += text.length;
}
