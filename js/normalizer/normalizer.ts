// Generates normalizer code from rules, for use in a provider.

import type { RuleSet } from "../options.js";
import type { Comparison } from "../report.js";
import { materialOf } from "./material.js";
import { PYTHON } from "./python.js";
import { normalizerIn } from "./source.js";
import { TYPESCRIPT } from "./typescript.js";

/**
 * Generates a Python module that implements the rules, for use in a custom provider. `normalize(props)`
 * converts properties to canonical form, and `changed(old, new)` lists those that still differ. If the
 * comparison used `oldIs: "state"`, only configured properties are checked. The module requires Python 3.9
 * and has no dependencies.
 *
 * The comparison's resource type selects the rules, and its non-sensitive differences become a test.
 * Unsupported keywords are listed in comments, and their values are compared strictly.
 *
 * ```js
 * const topic = compare('{"retention_ms": "604800000"}', '{"retention_ms": 604800000}');
 * toPython(toRules(topic, topic.findings), topic);
 * ```
 *
 * @throws TypeError if the rules are invalid, or cover several types and no comparison is given.
 */
export function toPython(rules: RuleSet | string | Uint8Array, comparison?: Comparison): string {
  return normalizerIn(PYTHON, materialOf(rules, comparison));
}

/** Like {@link toPython}, but generates a TypeScript module for Node.js. */
export function toTypeScript(rules: RuleSet | string | Uint8Array, comparison?: Comparison): string {
  return normalizerIn(TYPESCRIPT, materialOf(rules, comparison));
}
