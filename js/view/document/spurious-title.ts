// The title of a card whose change is spurious, such as "Spurious replacement: a type mismatch in `partitions`".

import { isTypeMismatch } from "../../model/labels.js";
import type { Resource } from "../../model/report.js";
import { covers } from "../../model/rows.js";
import { headingOf } from "../captions.js";
import { causingPaths, spuriousLabel } from "../plan/change/because.js";
import { rich } from "../rich-text.js";
import type { ChangeView, RichText } from "../types.js";

/** Null unless the view's assessment calls the change spurious. */
export function spuriousTitle(roots: readonly [Resource, ...Resource[]], view: ChangeView): RichText | null {
  const [root] = roots;
  const label = view.assessment.length > 0 ? spuriousLabel(root) : null;
  if (label === null) return null;

  // If the cause names an edit, drift or a guess, show it instead of the paths, which say less.
  if (!view.causeIsInDiff) return rich`${label}. ${headingOf(view)}`;

  const finding = roots.every(differsOnlyInType) ? "a type mismatch" : "equivalent values";
  return rich`${label}: ${finding} in ${causingPaths(root)}`;
}

function differsOnlyInType(resource: Resource): boolean {
  const paths = resource.because.flatMap(({ path }) => path ?? []);
  const rows = resource.rows.filter((row) =>
    paths.some((path) => covers(path, row.path) || covers(row.path, path)),
  );
  return rows.length > 0 && rows.every(isTypeMismatch);
}
