// The fields of a table row that depend on whether it belongs to a plan or to two documents.

import type { DiffRow } from "whyreplace";
import { conclusionOf, possiblyWriteOnly } from "#package/model/conclusion.js";
import { isServerSet } from "#package/model/differences.js";
import { isSettledByTrial } from "#package/model/effects.js";
import { isOmitted } from "#package/model/labels.js";
import type { Resource } from "#package/model/report.js";
import { isNamedByFix } from "#package/view/values/advised-rows.js";
import { hasDiagnosis } from "#package/view/values/attribute.js";
import { foldedRows } from "#package/view/values/attributes.js";
import { displayPath } from "#package/view/values/json-format.js";
import type { ListedRow } from "./lines.js";
import { nestingOf } from "./nesting.js";
import type { Row } from "./types.js";

type RowPlacer = (line: ListedRow) => Partial<Row>;

/** A row forces replacement as `planned`, whatever the rules say. It is collapsed if the closed row hides it. */
export function placeInPlan(resource: Resource, planned: Resource): RowPlacer {
  const withoutRules = planned === resource ? [] : planned.rows;
  const causes = withoutRules.filter(({ forcesReplace }) => forcesReplace);
  const labels = new Set(withoutRules.map(({ label }) => label));
  const forcing = new Set(causes.map(({ label }) => label));
  // A rule can merge the rows inside a list or string into one, which forces replacement if any of them did.
  const forcingOwners = new Set(causes.map(({ within }) => within));
  const isAdvised = (row: DiffRow) => isNamedByFix(row, resource);
  const shown = new Set(foldedRows(resource, {}, { limit: Infinity, isAdvised }).shown);

  return ({ row }) => ({
    forcesReplace: labels.has(row.label)
      ? forcing.has(row.label)
      : forcingOwners.has(row.path) || row.forcesReplace,
    collapsed: !shown.has(row),
    isOrdinary: !hasDiagnosis(row) && !isOmitted(row),
  });
}

export function placeInPair(resource: Resource): RowPlacer {
  const conclusion = conclusionOf(resource);
  const onlyInNew = possiblyWriteOnly(conclusion);

  return ({ row, source, effect, isEngineKey = false, isMoot = false, isSchemaDetail = false }) => ({
    nesting: nestingOf(displayPath(row.label)),
    isOnlyInNew: onlyInNew.has(row.path),
    embeddedIn: row.embeddedIn,
    forcesAsPart: row.effect?.isOfWhole === true,
    isEngineKey,
    collapsed: isServerSet(source),
    isMoot: isMoot || isSettledByTrial(row),
    ...(isSettledByTrial(row) && { suggestion: null }),
    isSchemaDetail,
    effect,
  });
}
