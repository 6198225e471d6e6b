import { warnOfIgnoredCosts } from "../bridge/rule-warnings.js";
import { checkRules } from "../bridge/rules.js";
import type { Diagnostic } from "../generated/types.js";
import type { RuleSet } from "../model/options.js";
import type { SpelledRules } from "../model/spelled-rules.js";
import { diagnosticLine } from "../render/text/diagnostics.js";

/** Thrown by {@link defineRules} for an invalid rule set. */
export class RuleError extends Error {
  override readonly name = "RuleError";
  /** The errors. For an object, positions refer to `JSON.stringify(rules)`. */
  readonly diagnostics: readonly Diagnostic[];

  constructor(diagnostics: readonly Diagnostic[]) {
    super(diagnostics.map((diagnostic) => diagnosticLine(diagnostic, "rules")).join("\n"));
    this.diagnostics = diagnostics;
  }
}

/**
 * Validates a rule set and returns it. Call it once at startup, so that a typo stops a provider before it compares anything:
 * `compare` and `review` report invalid rules only in `diagnostics`. A misspelled keyword in a literal is also a type error.
 *
 * ```js
 * const rules = defineRules({ topic: { partitions: ["integer", "increase-only"] } });
 * ```
 *
 * It calls `console.warn`, once per message, if `ignore` cancels a rule that forces replacement.
 *
 * @throws RuleError if a rule is invalid.
 */
export function defineRules<Rules extends RuleSet | string | Uint8Array, Word extends string = string>(
  rules: Rules & (SpelledRules<Word> | string | ArrayBufferView),
): Rules {
  const diagnostics = checkRules(rules);
  const errors = diagnostics.filter(({ severity }) => severity === "error");
  if (errors.length > 0) throw new RuleError(errors);

  warnOfIgnoredCosts(diagnostics);
  return rules;
}
