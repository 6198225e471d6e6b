// The types by which a rule set selects its rules for manifests.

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
