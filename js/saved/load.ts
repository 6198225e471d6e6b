// Completes a stored report for display, so that no view needs to know which release wrote it.

import { hasHandle } from "../bridge/source.js";
import type { Conclusion, Finding, Group, Suggestion } from "../generated/types.js";
import { recordBuckets } from "../model/buckets.js";
import type { ComparedPlans } from "../model/compared-plans.js";
import { fieldsOfObjects } from "../model/gravest.js";
import type { ComparedResource, PlainComparison, PlainReport, Resource } from "../model/report.js";
import { isPlan } from "../model/resources.js";
import { addDisplayNames } from "../model/stacks.js";
import { SCHEMA } from "../model/version.js";
import { rootCauses } from "./causes.js";
import { derivedConclusion } from "./conclusion.js";
import { rowsWithEffects } from "./effects.js";
import { withStandingRisks } from "./latest-values.js";
import { checkSchema, migrateReport, migrateResource } from "./migrate.js";
import { withPrintedVerdict } from "./outcomes.js";
import { withParents } from "./parents.js";
import { withClassifications } from "./templates.js";

/** @throws InvalidReport for a malformed report, RangeError for a newer schema. */
export const loadReport = (stored: unknown): PlainReport => completeReport(migrateReport(stored));

/** Loads one resource that was stored apart from its plan. */
export const loadResource = (stored: Resource): Resource =>
  hasHandle(stored) ? stored : migrateResource(stored);

export function loadComparedPlans(stored: ComparedPlans): ComparedPlans {
  checkSchema(stored);
  const losses = stored.losses.map((loss) => ({
    ...loss,
    old: loss.old && loadResource(loss.old),
    new: loss.new && loadResource(loss.new),
  }));
  const newChanges = stored.newChanges.map(loadResource);
  const causes = stored.causes ?? rootCauses([...losses.flatMap((loss) => loss.new ?? []), ...newChanges]);
  return { ...stored, losses, newChanges, causes };
}

type StoredOutcome = Pick<Resource, "happens" | "verdict">;

/** The first 0.1.0 calls `happens` `stated`. */
export const loadOutcome = (stored: StoredOutcome): StoredOutcome => ({
  verdict: stored.verdict,
  happens: stored.happens ?? Reflect.get(stored, "stated"),
});

/** The first 0.1.0 calls a suggestion `proposal`. */
export const loadSuggestion = (stored: Finding | Group): Suggestion | null =>
  stored.suggestion ?? Reflect.get(stored, "proposal") ?? null;

/** Adds to a migrated report what its release did not store. */
export function completeReport(migrated: PlainReport): PlainReport {
  if (hasHandle(migrated)) return migrated;

  const report = withConclusions(migrated);
  if (!isPlan(report)) return report;

  const classified = withClassifications(report);
  const plan = report.version === undefined ? withParents(withStandingRisks(classified)) : classified;
  addDisplayNames(plan);
  recordBuckets(plan.resources);
  return plan;
}

/** Gives two documents, or each resource of a diff log, the verdict, fix and row effects that older reports lack. */
function withConclusions(report: PlainReport): PlainReport {
  if (report.format === "refused") return report;
  if (!isPlan(report)) {
    const objects = report.objects?.map((object) => ({ ...object, report: currentPair(object.report) }));
    const whole = { ...currentPair(report), ...(objects && { objects }) };
    // Releases up to 0.21.0 stored the outcomes of comparing all objects as one document.
    return objects && report.version === undefined ? { ...whole, ...fieldsOfObjects(whole) } : whole;
  }
  return report.format === "diff-log" ? { ...report, resources: report.resources.map(concluded) } : report;
}

const currentPair = (stored: PlainComparison): PlainComparison =>
  stored.schema === SCHEMA ? concluded(stored) : { ...withPrintedVerdict(concluded(stored)), schema: SCHEMA };

function concluded<Compared extends ComparedResource>(
  resource: Compared,
): Compared & { conclusion: Conclusion } {
  const conclusion = resource.conclusion ?? derivedConclusion(resource);
  return { ...resource, conclusion, rows: rowsWithEffects(resource, conclusion) };
}
