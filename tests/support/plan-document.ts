import type { PlanDocument } from "../../www/src/report/document.js";
import type { DocumentEntry } from "../../www/src/report/document-types.js";

/** The entries of all batches. */
export function entriesOf(document: PlanDocument, from: number | null = 0): DocumentEntry[] {
  if (from === null) return [];

  const { entries, next } = document.batch(from);
  return [...entries, ...entriesOf(document, next)];
}
