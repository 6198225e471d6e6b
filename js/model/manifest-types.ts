// The name under which a rule set has its rules for manifests.

import { objectsOf } from "./line-diff.js";
import type { Report } from "./report.js";
import { isPlan } from "./resources.js";

/** The type tokens of the manifests that a report compares. */
export function manifestTypesOf(report: Report): string[] {
  if (isPlan(report)) return [];

  return [report, ...objectsOf(report).map((object) => object.report)]
    .map(({ coverage }) => coverage?.type ?? "")
    .filter((type) => type.startsWith("kubernetes:"));
}

/** The first name that is the kind or the token of each of these manifests. */
export const nameForManifests = (names: readonly string[], tokens: readonly string[]): string | undefined =>
  tokens.length === 0
    ? undefined
    : names.find((name) => tokens.every((token) => token === name || token.endsWith(`:${name}`)));
