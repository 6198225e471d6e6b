// Reads the rules that a generated provider implements. See src/pair/review/generator_rules.rs.

import type { GeneratorRules } from "../generated/boundary.js";
import type { RuleSet } from "../model/options.js";
import type { Comparison } from "../model/report.js";
import { encoded } from "./documents.js";
import { buffer, call } from "./module.js";
import { handleOf } from "./source.js";

export const generatorRulesOf = (comparison: Comparison): GeneratorRules =>
  handleOf(comparison).use((held) => held.generatorRules());

/** @throws TypeError if the rules cover several types. */
export function generatorRulesIn(rules: RuleSet | string | Uint8Array): GeneratorRules {
  const text = encoded(rules, "rules");
  const result = call((module) => module.generatorRules(buffer(text)));
  if ("Err" in result) throw new TypeError(result.Err);
  return result.Ok;
}
