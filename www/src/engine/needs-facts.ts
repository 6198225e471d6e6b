// Decides whether an input needs the provider facts, which are a large download.

import { isStream } from "#package/model/line-diff.js";
import type { Comparison, Report } from "#package/model/report.js";
import { isPlan } from "#package/model/resources.js";
import { NO_RULES, pairOptions, type Settings } from "./inputs.js";

/** The prefixes of all types in the facts, such as `aws_`, `aws:` and `AWS::`. A test checks them against the tables. */
const PROVIDERS =
  /^(?:alexa|aws|aws-native|awscc|azure|azurerm|docker|gcp|google|helm|(?:pulumi-)?kubernetes|null|random|terraform|tls)[_:]/i;

/** With these, documents without a type, or with a custom one, get the same report as with the real facts. */
export const EMPTY_FACTS: NonNullable<Settings["facts"]> = { tables: {}, schemas: "" };

/** Whether a type is given that the facts cannot have. */
export const isCustomType = (type = ""): boolean => type !== "" && !PROVIDERS.test(type);

/** `report` is the result without the real facts. */
export function needsFacts(report: Report, settings: Settings): boolean {
  const { providerFacts, infersType, rules, type } = settings;
  if (isPlan(report)) return report.format !== "refused";
  if (providerFacts === false) return false;
  if (isStream(report)) return true;
  // Without a type, inference needs the facts even if there are rules: a fitting type masks sensitive values.
  if (infersType && (!type || rules === NO_RULES)) return true;
  if (isCustomType(type)) return statesType(report, settings);
  return Boolean(report.coverage?.type);
}

/** A manifest gets the facts for its kind under any given type, but a report names only the given one. */
function statesType(report: Comparison, { type: _given, ...settings }: Settings): boolean {
  const untyped = report.decide(
    pairOptions({ ...settings, rules: NO_RULES, facts: EMPTY_FACTS, infersType: false }),
  );
  const stated = untyped.coverage?.type;
  untyped.dispose();
  return Boolean(stated);
}
