// Removes the source ranges of hidden values, which reveal their length. A report with a handle keeps them, to mark the values in an editor.

import type { ShownValue } from "../generated/types.js";
import type { ComparedResource } from "./report.js";

type Change = Partial<Record<"old" | "new" | "remote", ShownValue | null>>;
type Changes = Pick<ComparedResource, "findings" | "groups" | "rows">;

const SIDES = ["old", "new", "remote"] as const;

/** Returns a copy of a resource or a comparison, with all lazy fields read. */
export const withoutHiddenRanges = <Kind extends Changes>(resource: Kind): Kind => ({
  ...resource,
  findings: resource.findings.map(withoutRanges),
  groups: resource.groups.map(withoutRanges),
  rows: resource.rows.map(withoutRanges),
});

function withoutRanges<Kind extends Change>(change: Kind): Kind {
  let saved = change;
  for (const side of SIDES) {
    const value = change[side];
    if (value?.masked && value.range) saved = { ...saved, [side]: { ...value, range: null } };
  }
  return saved;
}
