// Finds the keys of the question about what only Old has, including those that the user has answered.

import type { Comparison } from "whyreplace";
import { manifestTypesOf } from "#package/model/manifest-types.js";
import { withWildcards } from "#package/text/path-syntax.js";
import { openKeyViews } from "#package/view/pair/open-keys.js";
import { unlistedKeys } from "../report/presenter.js";
import type { QuestionKey } from "../report/types.js";
import { pairOptions, type Settings } from "./inputs.js";
import { MASKING_KEYWORDS, scalarArgument } from "./keywords.js";
import { withManifestType } from "./manifest-target.js";
import { filterKeywords, parseRules } from "./rule-edits.js";

const onlyMasks = (keywords: readonly string[]): string[] =>
  keywords.filter((keyword) => MASKING_KEYWORDS.includes(keyword));

/** An answered key is no longer open, so this compares again without the rules for the keys that are not compared. */
export function questionKeys(report: Comparison, settings: Settings): QuestionKey[] {
  const kinds = ["ignored", "unmanaged"] as const;
  const skipped = new Set(
    kinds.flatMap((kind) => unlistedKeys(report, 0, kind, report.counts[kind]).map(({ path }) => path)),
  );

  const paths = [...skipped].flatMap((path) => [path, withWildcards(path)]);
  const given = { type: settings.type ?? "", address: null };
  const target = withManifestType(given, settings.rules, manifestTypesOf(report));
  const { section } = parseRules(settings.rules, target);
  const rules = filterKeywords(settings.rules, section, paths, onlyMasks);

  // Once the keys count as removed, an inferred type skips those that it computes. Mark them separately, so
  // that they are not taken for the user's answer that the service sets them.
  const byType = new Set(settings.oldIs === "inputs" ? report.conclusion.inferred?.unset : []);
  const keysOf = (comparison: Comparison) => {
    const views = openKeyViews(comparison, {});
    const texts = new Map(
      views.length > 0 ? comparison.findings.map(({ path, old }) => [path, old?.text]) : [],
    );
    return views.map((key) => {
      const isSkipped = key.paths.every((path) => skipped.has(path));
      const isComputedByType = isSkipped && key.paths.some((path) => byType.has(path));
      const [text, ...others] = new Set(key.paths.map((path) => texts.get(path) ?? undefined));
      const value = others.length === 0 ? scalarArgument(text) : undefined;
      return { ...key, value, isComputed: isSkipped && !isComputedByType, isComputedByType };
    });
  };

  const hasAnswers = rules !== settings.rules || settings.oldIs !== undefined;
  if (!hasAnswers) return keysOf(report);

  const unanswered = report.decide({ ...pairOptions(settings), rules, oldIs: undefined });
  try {
    return keysOf(unanswered);
  } finally {
    unanswered.dispose();
  }
}
