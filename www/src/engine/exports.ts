// Generates the exports of a session. They all start from its redacted report.

import type { Comparison } from "whyreplace";
import { mergeRules, RuleError, toPython, toRules, toTypeScript } from "whyreplace";
import { topLevelKeysOf } from "#package/bridge/source.js";
import { keyedElementsOf } from "#package/codegen/elements.js";
import { forecastOf } from "#package/codegen/forecast.js";
import { materialOf } from "#package/codegen/material.js";
import { packageExport, untriedSource } from "#package/codegen/package/export.js";
import { withIgnored } from "#package/codegen/package/ignored.js";
import { planFor } from "#package/codegen/plan.js";
import { PYTHON } from "#package/codegen/python.js";
import { TYPESCRIPT } from "#package/codegen/typescript.js";
import { differencesIn, supportedSuggestions } from "#package/model/differences.js";
import { manifestTypesOf } from "#package/model/manifest-types.js";
import type { Report } from "#package/model/report.js";
import { isPlan, isWholePlan, resourcesOf } from "#package/model/resources.js";
import { code, enumerate, fromMarkup, rich } from "#package/view/rich-text.js";
import type { RichText } from "#package/view/types.js";
import { exportedMarkdown } from "../report/assumption.js";
import { DisplayError } from "../report/errors.js";
import { CODE_PREVIEW_LENGTH, exportedText, prettyJson } from "../report/export.js";
import { type ExportedText, NO_SELECTION } from "../report/types.js";
import { withIgnoreRules } from "./ignore-rules.js";
import { pairOptions, type Settings } from "./inputs.js";
import { withManifestType } from "./manifest-target.js";
import { editInPlace, extensionOf } from "./rule-comments.js";
import { editRules, parseRules, type RuleTarget } from "./rule-edits.js";
import type { Session } from "./session.js";
import { sourceParts } from "./source-parts.js";
import { type ExportTarget, lackingOptions, statedOptions } from "./stated-options.js";

export type ExportKind = "package" | "typescript" | "python" | "rules" | "markdown" | "report";

const INVALID_RULES = "Fix the error in the rules first. Without them, an export could show their secrets.";
const IGNORE_RULES = "Written as `ignore`, in place of the other rules at or below each path:";
const ONLY_RULES = "Only the rules below can force a replacement.";
const NO_OBJECTS =
  "No code can be generated: Old and New must be objects with the properties of one resource.";

export function exportOf(
  session: Session,
  kind: ExportKind,
  withSuggestions: boolean,
  assumption?: RichText,
): ExportedText {
  if (session.fallbackRules !== undefined) throw new DisplayError(INVALID_RULES);

  const report = session.redacted;
  if (kind === "markdown") return exportedText(exportedMarkdown(report, assumption));
  if (kind === "report") return exportedText(prettyJson(report));

  const rules = exportedRules(session, withSuggestions);
  if (kind === "rules" || isWholePlan(report)) return ruleFile(session, rules);
  if (!isPlan(report) && !areObjects(report)) throw new DisplayError(NO_OBJECTS);

  try {
    const openLists = openListsOf(report, kind, rules);
    if (openLists.size > 0) return { ...exportedText(""), openLists };

    const lacks = lacksOf(session, kind === "package" ? kind : "provider");
    const source = kind === "package" ? packageCode(session, rules) : providerCode(report, kind, rules);
    return { ...source, summary: [ONLY_RULES], lacks };
  } catch (error) {
    throw error instanceof RuleError ? new DisplayError(error.message) : error;
  }
}

const languageOf = (kind: ExportKind) => (kind === "python" ? PYTHON : TYPESCRIPT);

/** The lists about which the code would ask. In the npm module, provider facts and ignored paths are ordinary rules. */
function openListsOf(report: Report, kind: ExportKind, rules: string): Map<string, string[]> {
  const material = materialOf(rules, isPlan(report) ? undefined : report);
  if (kind === "package") {
    const applying = withIgnored(material.rules, material.ignoreChanges);
    material.rules = applying.map((rule) => ({ ...rule, isFallback: false }));
  }
  return keyedElementsOf(planFor(languageOf(kind), material).root).unstated;
}

function ruleFile(session: Session, rules: string): ExportedText {
  const { settings, redacted: report } = session;
  const { ignoreChanges: all = [] } = settings;
  const options = pairOptions({ ...session.redactedSettings, rules });
  const { rules: ignoring, ignoreChanges = [] } =
    isPlan(report) || all.length === 0
      ? options
      : withIgnoreRules(report, options, parseRules(rules, targetOf(settings, report)).section);
  const written = all.filter((path) => !ignoreChanges.includes(path));

  const { text, losesComments } = editInPlace(settings.rules, () => ignoring);
  return {
    ...exportedText(text),
    extension: extensionOf(text),
    losesComments,
    summary: written.length > 0 ? rich`${fromMarkup(IGNORE_RULES)} ${enumerate(written, code)}.` : undefined,
    lacks: lacksOf(session, "rules", { ...settings, ignoreChanges }),
  };
}

function packageCode({ redacted: report, presenter }: Session, rules: string): ExportedText {
  if (isPlan(report)) return exportedText(untriedSource(rules));

  const { outcomes = [], question = [] } = presenter.result(NO_SELECTION).pair ?? {};
  const { source, run } = packageExport(rules, report, { action: outcomes.at(-1)?.action, question });
  return { ...exportedText(source), run };
}

function providerCode(report: Report, kind: ExportKind, rules: string): ExportedText {
  const [generate, language] = [kind === "python" ? toPython : toTypeScript, languageOf(kind)];
  const comparison = isPlan(report) ? undefined : report;
  const source = exportedText(generate(rules, comparison), CODE_PREVIEW_LENGTH);
  const forecast = comparison && forecastOf(language, rules, comparison);
  return { ...source, parts: sourceParts(language, source.text), forecast };
}

/** No option applies to a plan. */
function lacksOf(session: Session, target: ExportTarget, settings = session.settings): string | undefined {
  if (isPlan(session.report)) return undefined;

  const options = statedOptions(settings, session.report.conclusion, session.hasDismissedType());
  return lackingOptions(target, options, settings.type);
}

function exportedRules(session: Session, withSuggestions: boolean): string {
  const { settings, redacted: report } = session;
  if (!withSuggestions) return settings.rules;
  if (isPlan(report) || !report.conclusion?.inferred) return suggestedRules(settings, report);

  // The exported code lacks the facts of an inferred type, so take the suggestions from a comparison
  // without inference. Those include the rules that the facts made unnecessary.
  const untyped = session.decide({ ...session.redactedSettings, typeInference: false });
  try {
    return suggestedRules(settings, untyped);
  } finally {
    untyped.dispose();
  }
}

function suggestedRules(settings: Settings, report: Report): string {
  const suggestions = resourcesOf(report).flatMap((resource) =>
    supportedSuggestions(differencesIn(resource)),
  );
  if (isPlan(report)) return mergeRules(settings.rules, [toRules(report, suggestions)]);

  return editRules(settings.rules, targetOf(settings, report), { suggestions });
}

const targetOf = ({ rules, type = "" }: Settings, report: Comparison): RuleTarget =>
  withManifestType({ type, address: null }, rules, manifestTypesOf(report));

/** Two lists or scalars have values but no keys, and one of them differs from an object as a whole. */
function areObjects(report: Comparison): boolean {
  const { findings, counts } = report;
  const hasKeys = topLevelKeysOf(report).keys.length > 0;
  const areEmpty = Object.values(counts).every((count) => count === 0);
  return (hasKeys || areEmpty) && findings.every(({ steps }) => steps.length > 0);
}
