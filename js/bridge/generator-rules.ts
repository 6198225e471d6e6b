// Reads the rules that a generated provider implements. See src/pair/review/generator_rules.rs.

import type { WordDescription } from "../generated/types.js";
import type { RuleSet } from "../model/options.js";
import type { Comparison } from "../model/report.js";
import { encoded } from "./documents.js";
import { buffer, call } from "./module.js";
import { handleOf } from "./source.js";

/** Keys start with a dot, and numbers are list indexes. `[?]` and `?` stand for `[name="PORT"]` and `["aws:*"]`. */
export type PatternStep = `.${string}` | number | "[*]" | "*" | "[?]" | "?";

export interface GeneratorTerm extends Pick<WordDescription, "name" | "family" | "kind"> {
  /** Each is JSON text. */
  arguments: readonly string[];
  /** The keyword's source text. */
  written: string;
}

export interface GeneratorRule {
  path: string;
  /** The copy of a rule for an unwrapped document lacks the steps of the wrapper, which `path` has. */
  steps: readonly PatternStep[];
  terms: readonly GeneratorTerm[];
  /** Whether it is not the user's, but comes from provider facts or the core. */
  isFallback?: boolean;
}

export interface OptionPattern {
  path: string;
  /** Null if the path is invalid. */
  steps: readonly PatternStep[] | null;
}

/** The path to the resource in each document. It is empty if that document is not wrapped. */
export interface Wrappers {
  /** In New. */
  inputs: readonly PatternStep[];
  /** In Old. */
  response: readonly PatternStep[];
  /** Whether all keys beside a wrapper belong to the resource, and not only those that both documents have. */
  isMerged: boolean;
}

export interface GeneratorRules {
  /** In each family of keywords, the first rule that ends at a path wins. */
  rules: GeneratorRule[];
  /** The provider and version whose facts are among the rules. */
  factSource: string | null;
  ignoreChanges: OptionPattern[];
  replaceOnChanges: OptionPattern[];
  wrappers: Wrappers;
}

export const generatorRulesOf = (comparison: Comparison): GeneratorRules =>
  handleOf(comparison).use((held) => held.generatorRules()) as GeneratorRules;

/** @throws TypeError if the rules cover several types. */
export function generatorRulesIn(rules: RuleSet | string | Uint8Array): GeneratorRules {
  const text = encoded(rules, "rules");
  const result = call(
    (module) => module.generatorRules(buffer(text)) as { Ok: GeneratorRules } | { Err: string },
  );
  if ("Err" in result) throw new TypeError(result.Err);
  return result.Ok;
}
