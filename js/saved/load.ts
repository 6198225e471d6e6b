// Completes a stored report for display, so that no view needs to know which release wrote it.

import { isLive } from "../bridge/source.js";
import { recordBuckets } from "../model/buckets.js";
import type { ComparedResource, PlainReport } from "../model/report.js";
import { isPlan } from "../model/resources.js";
import { addDisplayNames } from "../model/stacks.js";
import { derivedConclusion } from "./conclusion.js";
import { rowsWithEffects } from "./effects.js";
import { migrateReport } from "./migrate.js";
import { withClassifications } from "./templates.js";

export const loadReport = (stored: unknown): PlainReport => completeReport(migrateReport(stored));

/** Adds to a migrated report what its release did not store. */
export function completeReport(migrated: PlainReport): PlainReport {
  const report = withConclusions(migrated);
  if (!isPlan(report) || isLive(report)) return report;

  const plan = withClassifications(report);
  addDisplayNames(plan);
  recordBuckets(plan.resources);
  return plan;
}

/** Gives two documents, or each resource of a diff log, the verdict, fix and row effects that older reports lack. */
function withConclusions(report: PlainReport): PlainReport {
  if (isLive(report) || report.format === "refused") return report;
  if (!isPlan(report)) {
    const objects = report.objects?.map((object) => ({ ...object, report: concluded(object.report) }));
    return { ...concluded(report), ...(objects && { objects }) };
  }
  return report.format === "diff-log" ? { ...report, resources: report.resources.map(concluded) } : report;
}

function concluded<Compared extends ComparedResource>(resource: Compared): Compared {
  const conclusion = resource.conclusion ?? derivedConclusion(resource);
  return { ...resource, conclusion, rows: rowsWithEffects(resource, conclusion) };
}
