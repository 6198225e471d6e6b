// Explains one resource, or a group of similar ones. This reads findings and fixes, so call it only for rows that are shown.

import { happensTo, isAvoidable, isPast, modifiesObject } from "../actions.js";
import type { Tool } from "../generated/types.js";
import { isLost } from "../impact.js";
import type { Resource } from "../report.js";
import { shortAddress } from "../tools/names.js";
import { type AdviceOptions, adviceFor } from "./advice.js";
import type { AttributeOptions } from "./attribute.js";
import { attributesOf } from "./attributes.js";
import { assessmentText, causeText, hasProbableCause, isOwnAttribute } from "./cause.js";
import { emptyList, truncate } from "./collections.js";
import { resourceHeading } from "./heading.js";
import { impactText } from "./impact.js";
import { limitOf } from "./limits.js";
import type { CascadeGroup } from "./outline.js";
import { code, enumerate, rich } from "./rich-text.js";
import type { ChangeView, RichText } from "./types.js";

export interface ChangeOptions extends AttributeOptions, AdviceOptions {
  /** The tool of the resource's stack. */
  tool?: Tool | undefined;
  /** Whether names include their stack. */
  qualified?: boolean;
}

export const changeView = (root: Resource, options: ChangeOptions = {}): ChangeView =>
  groupView([{ root, dependents: [] }], true, options);

export function groupView(group: CascadeGroup, sameValues: boolean, options: ChangeOptions): ChangeView {
  const [{ root }, ...similar] = group;
  const heading = (resource: Resource) => resourceHeading(resource, options.qualified);
  const isModified = modifiesObject(root);
  const diff = diffOf(root, options);
  const limit = limitOf("related", options);
  const dependents = group
    .flatMap((cascade) => cascade.dependents)
    .sort((a, b) => Number(isLost(b)) - Number(isLost(a)));
  return {
    ...heading(root),
    ...diff,
    cause: causeText(root),
    causeIsInDiff:
      root.because.length > 0 &&
      root.because.every((cause) => isOwnAttribute(cause) && cause.by === "local" && !cause.probable) &&
      diff.attributes.some(
        ({ forcesReplacement }) => forcesReplacement || happensTo(root).action === "update",
      ),
    causeIsProbable: hasProbableCause(root),
    impact: impactText(root),
    avoidable: isModified && isAvoidable(root),
    assessment: isModified ? assessmentText(root) : [],
    notes: notesOf(root, options.tool),
    advice: isModified || happensTo(root).action === "forget" ? adviceFor(group, options) : [],
    similar: truncate(similar, limit, (cascade) => heading(cascade.root)),
    sameValues,
    dependents: truncate(dependents, limit, (resource) => ({
      ...heading(resource),
      cause: causeText(resource),
      via: enumerate(
        resource.because.flatMap(({ path }) => path || []),
        code,
      ),
    })),
  };
}

/** Describes a resource that changed outside the tool. */
export function driftView(resource: Resource, options: ChangeOptions = {}): ChangeView {
  return {
    ...resourceHeading(resource, options.qualified),
    ...diffOf(resource, options),
    label: happensTo(resource).action === "delete" ? "deleted" : "drifted",
    destructive: false,
    dataLoss: "no",
    cause: [],
    causeIsInDiff: true,
    causeIsProbable: false,
    impact: [],
    avoidable: false,
    assessment: [],
    notes: [],
    advice: [],
    similar: emptyList(),
    sameValues: true,
    dependents: emptyList(),
  };
}

export function diffOf(
  resource: Resource,
  options: AttributeOptions,
): Pick<ChangeView, "attributes" | "hidden"> {
  const hasDiff = ["update", "replace", "import"].includes(happensTo(resource).action);
  return hasDiff ? attributesOf(resource, options) : { attributes: [], hidden: [] };
}

function notesOf(resource: Resource, tool: Tool | undefined): RichText[] {
  const { previousAddress, deferred, because } = resource;
  const { action, reasons } = happensTo(resource);
  const notes: RichText[] = [];
  if (previousAddress !== null) notes.push(rich`Moved from ${code(shortAddress(previousAddress))}.`);
  if (deferred !== null) notes.push(rich`Deferred to a later run: ${code(deferred)}.`);
  if (isPast(resource)) return notes;
  if (action === "replace" && reasons.includes("forget") && resource.atStake === null)
    notes.push(["The old object is removed from state, not destroyed."]);
  if (
    action === "import" &&
    tool?.strictImports &&
    resource.findings.some((finding) => finding.class === "real")
  )
    notes.push(["The import will fail until the configuration matches the existing object."]);
  if (
    action === "update" &&
    because.every(isOwnAttribute) &&
    because.some(({ by }) => by === "remote") &&
    !resource.fixes.some(({ recurring }) => recurring)
  )
    notes.push(["Applying reverts this drift."]);
  return notes;
}
