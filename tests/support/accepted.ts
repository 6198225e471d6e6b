// Follows a report's suggestions as a user would: `toRules` writes them, and the report is decided again.

import { type Comparison, type Grade, type Options, type Plan, type Suggestion, toRules } from "whyreplace";
import { mergeRules } from "#package/bridge/rules.js";

type Suggesting = readonly { suggestion: Suggestion | null }[];

const GRADES: readonly Grade[] = ["certain", "likely", "ask"];

export const suggestionsUpTo = (most: Grade, items: Suggesting): Suggestion[] =>
  items
    .flatMap(({ suggestion }) => suggestion ?? [])
    .filter(({ grade }) => GRADES.indexOf(grade) <= GRADES.indexOf(most));

/** `options` are those of the report. The result is for a provider that applies the rules. */
export function afterAccepting<Kind extends Comparison | Plan>(
  report: Kind,
  suggestions: readonly Suggestion[],
  options: Options = {},
): Kind {
  const own = typeof options.rules === "string" ? options.rules : JSON.stringify(options.rules ?? {});
  const rules = mergeRules(own, [JSON.parse(toRules(report, suggestions))]);
  return report.decide({
    ...options,
    rules,
    ...(report.format === "pair" && { rulesApplied: true }),
  }) as Kind;
}

/** The action on two documents once their suggestions up to a grade are accepted. */
export const actionWith = (most: Grade, report: Comparison, options?: Options) =>
  afterAccepting(report, suggestionsUpTo(most, report.findings), options).verdict.action;
