// Applies report migration and deprecated aliases to the content of share links.

import type { OldIs } from "../generated/types.js";
import type { PlainReport } from "../model/report.js";
import { aliasReport } from "./aliases.js";
import { InvalidReport, migrateReport } from "./migrate.js";

interface LinkContent {
  report?: PlainReport;
  oldIs?: OldIs;
  olds?: OldIs;
}

/** Drops the aliases of a report, which would only lengthen the link. */
export function compactLink<Content extends LinkContent>(content: Content): Content {
  return mapReport(content, (report) => migrateReport(JSON.parse(JSON.stringify(report))));
}

/** Makes decoded content readable under the names of every release. */
export function migrateLink<Content extends LinkContent>(content: Content): Content {
  const value = content.oldIs ?? content.olds;
  if (value !== undefined) {
    // Define both names. The one that the link lacks is not enumerable,
    // so a round trip returns an equal object.
    const property = { value, writable: true, configurable: true };
    Object.defineProperties(content, { oldIs: property, olds: property });
  }
  return mapReport(content, (report) => aliasReport(migrateReport(report)));
}

/** A link may carry any object as its report. A malformed one is rejected when it is rendered. */
function mapReport<Content extends LinkContent>(
  content: Content,
  map: (report: PlainReport) => PlainReport,
): Content {
  if (content.report === undefined) return content;
  try {
    return { ...content, report: map(content.report) };
  } catch (error) {
    if (error instanceof InvalidReport) return content;
    throw error;
  }
}
