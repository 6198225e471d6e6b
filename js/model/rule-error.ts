import type { Diagnostic } from "../generated/types.js";

/** Thrown by `defineRules` and the code generators for a rule set that `diff` refuses. */
export class RuleError extends TypeError {
  override readonly name = "RuleError";
  /** The refused rules. For an object, positions refer to `JSON.stringify(rules)`. */
  readonly diagnostics: readonly Diagnostic[];

  constructor(message: string, diagnostics: readonly Diagnostic[]) {
    super(message);
    this.diagnostics = diagnostics;
  }
}
