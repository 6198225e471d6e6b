import { checkRuleSet } from "../bridge/valid-rules.js";
import type { RuleSet } from "../model/options.js";
import type { SpelledRules } from "../model/spelled-rules.js";

export { RuleError } from "../model/rule-error.js";

/**
 * Validates a rule set and returns it. Call it once at startup, so that a typo stops a tool before it compares anything.
 * A misspelled keyword in a literal is also a type error.
 *
 * ```js
 * const rules = defineRules({ topic: { partitions: ["integer", "increase-only"] } });
 * ```
 *
 * @throws RuleError for a rule set that `diff` refuses, with the same message.
 */
export function defineRules<Rules extends RuleSet | string | Uint8Array, Word extends string = string>(
  rules: Rules & (SpelledRules<Word> | string | ArrayBufferView),
): Rules {
  checkRuleSet(rules);
  return rules;
}
