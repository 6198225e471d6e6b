// Shortens the updates in Pulumi's table, which names the changed keys but has no values.

import type { DiffRow } from "../../../generated/types.js";
import { happensTo } from "../../../model/actions.js";
import { lacksValues } from "../../../model/labels.js";
import type { Resource } from "../../../model/report.js";
import { hasKeyTable } from "../../../tools/index.js";
import type { ChangeView } from "../../types.js";
import { symbolOf } from "../../values/attribute.js";
import { displayPath } from "../../values/json-format.js";
import type { ChangeOptions } from "../outline/options.js";
import type { ChangeGroup } from "../outline/outline.js";
import { displayName } from "../resource/labels.js";

/** Whether the keys are all that a report can say: no risk, and no cause other than the keys themselves. */
export function hasOnlyKeys(resource: Resource): boolean {
  const { action, certainty } = happensTo(resource);
  const { impact, securityChanges, because, previousAddress } = resource;
  if (action !== "update" || certainty === "possible" || previousAddress !== null) return false;
  if (impact.dataLoss !== "no" || securityChanges.length > 0) return false;

  const { rows } = resource;
  return rows.length > 0 && rows.every(lacksValues) && because.every(({ event }) => event === "value-hidden");
}

/** The line starts with `~`, so only the other signs are repeated. */
const signedKey = (row: DiffRow): string => symbolOf(row).replace("~", "") + displayPath(row.label);

export function withKeyLines(view: ChangeView, group: ChangeGroup, options: ChangeOptions): ChangeView {
  const isCandidate = hasKeyTable(options.tool) && !options.verbose && !group.isEdit && view.cascade === null;
  if (!isCandidate || !group.roots.every(hasOnlyKeys)) return view;

  const keyLines = group.roots.map((resource) => ({
    name: displayName(resource, options.qualified ?? false),
    keys: resource.rows.map(signedKey),
  }));
  return { ...view, cause: [], advice: [], keyLines };
}
