// Selects the attributes of a resource that a report shows, and counts the others.

import { mainFindings } from "../../bridge/source.js";
import type { AttributeValue } from "../../generated/types.js";
import { happensTo } from "../../model/actions.js";
import { type Difference, diagnosisOf, differencesOf } from "../../model/differences.js";
import { isCleared, isTypeMismatch } from "../../model/labels.js";
import type { Resource } from "../../model/report.js";
import { groupBy } from "../../text/collections.js";
import { configuredPath } from "../../text/names.js";
import { limitOf } from "../limits.js";
import type { ChangeView, HiddenCount } from "../types.js";
import {
  type AttributeOptions,
  attributeView,
  expandGroup,
  securityAt,
  symbolOf,
  valueRow,
} from "./attribute.js";
import { blockOf } from "./grants.js";

const HIDDEN_TEXT = {
  overflow: "over the limit",
  computed: "known after apply",
  default: "default or read-only",
  empty: "empty or unset",
  equivalent: "likely equivalent",
  ignored: "ignored by rule",
  sensitive: "not comparable",
  mirrored: "mirroring tags",
  destroyed: "of destroyed resources",
  repeated: "following from the edit",
} satisfies Record<HiddenCount["reason"], string>;

/** The differences of a resource, or the values of one that is created or destroyed. */
export function diffOf(
  resource: Resource,
  options: AttributeOptions,
): Pick<ChangeView, "attributes" | "hidden"> {
  const hasDiff = ["update", "replace", "import"].includes(happensTo(resource).action);
  return hasDiff ? attributesOf(resource, options) : valuesOf(resource, options);
}

function valuesOf(resource: Resource, options: AttributeOptions): Pick<ChangeView, "attributes" | "hidden"> {
  const isCreated = happensTo(resource).action === "create";
  const reasonOf = ({ value, origin }: AttributeValue): HiddenCount["reason"] | null => {
    if (options.verbose) return null;
    if (value.type === "unknown") return "computed";
    return origin === "set" ? null : "default";
  };
  const byReason = groupBy(resource.values, reasonOf);
  const wanted = byReason.get(null) ?? [];
  const securityOf = ({ path }: AttributeValue) => (isCreated ? securityAt(resource, path) : undefined);
  const weakening = new Set(wanted.filter((each) => securityOf(each)?.mayWeaken));
  // A rule's ports and protocol are beside its address range.
  const blocks = new Set([...weakening].map(({ path }) => blockOf(path)).filter((block) => block !== ""));
  const optional = topLevelFirst(wanted)
    .filter((each) => !weakening.has(each) && !blocks.has(blockOf(each.path)))
    .sort((a, b) => Number(!securityOf(a)) - Number(!securityOf(b)));
  const dropped = new Set(optional.slice(limitOf(isCreated ? "createdValues" : "values", options)));
  const shown = wanted.filter((value) => !dropped.has(value));
  return {
    attributes: shown.map((each) => valueRow(each, isCreated, options, isCreated ? resource : undefined)),
    hidden: hiddenCounts(byReason, wanted.length - shown.length),
  };
}

/** Top-level attributes identify an object better than the contents of its blocks do. */
function topLevelFirst(values: readonly AttributeValue[]): AttributeValue[] {
  const isNested = ({ path }: AttributeValue) => Number(/[.[]/.test(path));
  return [...values].sort((a, b) => isNested(a) - isNested(b));
}

const hiddenCounts = (
  byReason: ReadonlyMap<HiddenCount["reason"] | null, unknown[]>,
  overflow: number,
  consequences = 0,
): HiddenCount[] =>
  (Object.keys(HIDDEN_TEXT) as HiddenCount["reason"][]).flatMap((reason) => {
    const unlisted = reason === "overflow" ? overflow : reason === "computed" ? consequences : 0;
    const count = unlisted + (byReason.get(reason)?.length ?? 0);
    return count === 0 ? [] : hiddenCount(reason, count);
  });

export const hiddenCount = (reason: HiddenCount["reason"], count: number): HiddenCount => ({
  reason,
  count,
  text: `${count} ${HIDDEN_TEXT[reason]}`,
});

export function attributesOf(
  resource: Resource,
  options: AttributeOptions,
  collapse = !options.verbose,
): Pick<ChangeView, "attributes" | "hidden"> {
  const classify = classifierOf(resource);
  const [findings, consequences] = collapse ? mainFindings(resource) : [resource.findings, 0];
  const differences = differencesOf({ findings, groups: resource.groups });
  const byReason = groupBy(differences, (difference) => (collapse ? classify(difference) : null));
  const wanted = (byReason.get(null) ?? []).flatMap((difference) => expandGroup(difference, options));
  const shown = withinLimit(wanted, limitOf("attributes", options), resource);
  const hidden = hiddenCounts(byReason, wanted.length - shown.length, consequences);
  return { attributes: shown.map((difference) => attributeView(difference, options, resource)), hidden };
}

/** Keeps every addition, removal, security setting and cause of replacement, and up to `limit` modifications, preferring real ones. */
export function withinLimit(
  differences: readonly Difference[],
  limit: number,
  resource?: Resource,
): Difference[] {
  const isReal = (difference: Difference) => Number(diagnosisOf(difference).reallyChanges === "yes");
  const optional = differences.filter(
    (each) => !each.forcesReplace && symbolOf(diagnosisOf(each)) === "~" && !securityAt(resource, each.path),
  );
  const dropped = new Set(optional.sort((a, b) => isReal(b) - isReal(a)).slice(limit));
  return differences.filter((difference) => !dropped.has(difference));
}

export const isShownByDefault = (difference: Difference, resource: Resource): boolean =>
  classifierOf(resource)(difference) === null;

/** Returns the reason to collapse a difference, or null to show it. */
type Classifier = (difference: Difference) => HiddenCount["reason"] | null;

const classifiers = /* @__PURE__ */ new WeakMap<Resource, Classifier>();

function classifierOf(resource: Resource): Classifier {
  const classifier = classifiers.get(resource) ?? createClassifier(resource);
  classifiers.set(resource, classifier);
  return classifier;
}

function createClassifier(resource: Resource): Classifier {
  const causes = new Set(resource.because.map(({ path }) => path));
  const byPath = new Map(mainFindings(resource)[0].map((finding) => [finding.path, finding]));
  const isReplaced = happensTo(resource).action === "replace";
  const shortenedSettings = resource.securityChanges.filter((setting) =>
    [...byPath.values()].some(
      ({ kind, path }) => kind === "delete" && path.replace(/\[\d+\]$/, "") === setting.path,
    ),
  );
  const isMirror = ({ path, finding }: Difference) => {
    const original = byPath.get(configuredPath(path) ?? path);
    if (original === undefined || finding === undefined || original.path === path) return false;
    return original.old?.text === finding.old?.text && original.new?.text === finding.new?.text;
  };
  return (difference) => {
    const diagnosis = diagnosisOf(difference);
    if (causes.has(difference.path)) return null;
    // A rule that looks removed may be another one, whose source is unknown.
    const isInElement = (setting: { path: string }) => difference.path.startsWith(`${setting.path}[`);
    if (diagnosis.new?.type === "unknown" && shortenedSettings.some(isInElement)) return null;
    if (difference.finding?.consequence) return "computed";
    if (difference.forcesReplace) return null;
    if (difference.class === "ignored") return "ignored";
    if (isMirror(difference)) return "mirrored";
    if ((isReplaced || diagnosis.old?.text === '""') && isUnsetZero(difference)) return "empty";
    if (isCleared(diagnosis) && !isTypeMismatch(diagnosis)) return "equivalent";
    if (diagnosis.old !== null && difference.class === "masked" && diagnosis.reallyChanges !== "yes")
      return "sensitive";
    return diagnosis.new?.type === "unknown" ? "computed" : null;
  };
}

/** State records unset attributes as `""`, `false`, `0` or `[]`, and a replacement plans each of them as null again. */
function isUnsetZero(difference: Difference): boolean {
  const { cause, reallyChanges, old, new: now } = diagnosisOf(difference);
  if (reallyChanges === "yes") return false;
  if (cause === "null-missing") return true;
  return (
    now?.type === "null" &&
    (cause === "empty" || (cause === "default" && ["false", "0"].includes(old?.text ?? "")))
  );
}
