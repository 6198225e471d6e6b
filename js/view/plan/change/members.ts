// Splits the values of a group into those that all its resources share, and those that differ.

import { isDestroyed } from "../../../model/impact.js";
import type { PlanCause, Resource } from "../../../model/report.js";
import { countBy, emptyList, groupBy, type NonEmpty, sumBy } from "../../../text/collections.js";
import { shortAddress } from "../../../text/names.js";
import { limitOf } from "../../limits.js";
import { code, joinRich, plainText, rich } from "../../rich-text.js";
import { hasOwnSentences, holdersOf } from "../../template/access.js";
import type { AttributeView, ChangeView, MemberView, RichText, ViewOptions } from "../../types.js";
import { diffOf } from "../../values/attributes.js";
import { spanText } from "../../values/display.js";
import { type Substitution, substitutionOf } from "../../values/fold.js";
import { foldedCount, totalFolded } from "../../values/folded.js";
import { unusualFirst } from "../../values/unusual.js";
import { collapse, resourceSet } from "../outline/collapse.js";
import { byGroupingKey } from "../outline/grouping-keys.js";
import { candidatesOf } from "../outline/sketch.js";
import { mayLoseData, objectNameOf, resourceHeading } from "../resource/labels.js";
import { mayWeaken } from "../resource/security.js";
import { becauseText } from "./because.js";

/** The part of a change that can differ within its group. Equal variants have equal keys. */
export interface Variant extends Pick<ChangeView, "attributes" | "folded"> {
  key: string;
  note: RichText;
}

/** A variant and the resources that have it. */
interface VariantGroup extends Variant {
  resources: Resource[];
}

export const moveNote = ({ previousAddress }: Resource): RichText =>
  previousAddress === null ? [] : rich`Moved from ${code(shortAddress(previousAddress))}.`;

/** The substitutions in a cause and the forcing rows. A `Name` tag often repeats them. */
function substitutionsOf(resource: Resource, cause: PlanCause): Substitution[] {
  const forcing = resource.rows.filter(({ forcesReplace }) => forcesReplace).slice(0, limitOf("related", {}));
  if (forcing.length === 0) return [];
  return [
    ...substitutionOf(cause.old, cause.new),
    ...forcing.flatMap((row) => substitutionOf(row.old?.text, row.new?.text)),
  ];
}

/** Under the heading of a `cause`, the rows that only repeat it are folded. */
export function variantReader(options: ViewOptions, cause?: PlanCause): (resource: Resource) => Variant {
  const read = byGroupingKey("edit", (resource): Variant => {
    const diff = diffOf(resource, options, { substitutions: cause && substitutionsOf(resource, cause) });
    return { ...diff, key: JSON.stringify(diff.attributes), note: [] };
  });

  return (resource) => {
    const isRenamed = resource.because[0]?.event === "renamed";
    const variant = read(resource);
    // A resource that hides changes over the limit gets its own key:
    // they may differ although its rows are equal.
    const overflow = variant.folded.find(({ reason }) => reason === "overflow");
    if (!isRenamed && resource.previousAddress === null && !overflow) return variant;

    const note = joinRich([
      isRenamed ? rich`${becauseText(resource)}.` : [],
      moveNote(resource),
      overflow ? [`(${overflow.text})`] : [],
    ]);
    return { ...variant, key: variant.key + plainText(note) + (overflow ? resource.id : ""), note };
  };
}

/**
 * Splits the rows of a group into the `attributes` that all roots share, and `members` with the rest.
 *
 * With a `reader`, the roots need not be similar: those that can lose data or weaken security come first, and even
 * a single one is a member.
 */
export function groupValues(
  roots: NonEmpty<Resource>,
  options: ViewOptions & { qualified?: boolean },
  reader?: (resource: Resource) => Variant,
): Pick<ChangeView, "attributes" | "folded" | "members" | "variants"> {
  if (roots.length === 1 && !reader)
    return { ...diffOf(roots[0], options), members: emptyList(), variants: 1 };

  const variantOf = reader ?? variantReader(withJoinedHolders(roots, options));
  const candidates = roots.some(hasOwnSentences) ? undefined : candidatesOf(roots);
  // In a large group, compute the rows only of the candidates and, if `reader` is given, of every root that
  // may weaken security.
  const examined = candidates
    ? [...new Set([...candidates.resources, ...(reader ? roots.filter(mayWeaken) : [])])]
    : roots;
  const entries = examined.map((resource) => ({ resource, variant: variantOf(resource) }));
  const variants = distinctVariants(entries);

  const isInAll = inAllVariants(variants);
  const isShared = (row: AttributeView) => isInAll(row) && !candidates?.varies(row.path);
  const shared = variantOf(roots[0]).attributes.filter(isShared);

  const ranked = unusualFirst(withoutRows(variants, isShared), ({ attributes }) =>
    attributes.map(rankedValue),
  );
  const members = memberViews(reader ? riskiestFirst(ranked) : ranked, shared, options);
  const items = reader ? members : withoutCommonType(members, roots);

  return {
    attributes: shared,
    folded: totalFolded(entries.flatMap(({ variant }) => variant.folded)),
    members: { items, omitted: roots.length - sumBy(items, ({ count }) => count) },
    variants: candidates?.variants ?? variants.length,
  };
}

/** Makes the sentences of different holders comparable. */
export const ANY_HOLDER = ["*"];

/** If changes differ only in whose access they set, one sentence names all holders. */
function withJoinedHolders(roots: NonEmpty<Resource>, options: ViewOptions): ViewOptions {
  if (!roots.every((root) => holdersOf(root).length > 0)) return options;

  const variantOf = variantReader({ ...options, holders: ANY_HOLDER });
  const { key } = variantOf(roots[0]);
  if (!roots.every((root) => variantOf(root).key === key)) return options;
  return { ...options, holders: [...new Set(roots.flatMap(holdersOf))] };
}

function distinctVariants(entries: readonly { resource: Resource; variant: Variant }[]): VariantGroup[] {
  const byKey = groupBy(entries, ({ variant }) => variant.key);
  return [...byKey.values()].map((all) => ({
    ...all[0].variant,
    resources: all.map(({ resource }) => resource),
  }));
}

function inAllVariants(variants: readonly VariantGroup[]): (row: AttributeView) => boolean {
  const uses = countBy(variants.flatMap(({ attributes }) => [...new Set(attributes.map(rowKey))]));
  return (row) => uses.get(rowKey(row)) === variants.length;
}

const withoutRows = (
  variants: readonly VariantGroup[],
  isDropped: (row: AttributeView) => boolean,
): VariantGroup[] =>
  variants.map((each) => ({ ...each, attributes: each.attributes.filter((row) => !isDropped(row)) }));

/** The title of similar changes has their type, if there is only one. */
function withoutCommonType(members: MemberView[], roots: NonEmpty<Resource>): MemberView[] {
  const hasOneType = roots.every(({ type }) => type === roots[0].type);
  return hasOneType ? members.map(({ type: _, ...member }) => member) : members;
}

function riskiestFirst(variants: Iterable<VariantGroup>): VariantGroup[] {
  const risk = ({ resources }: VariantGroup) =>
    2 * Number(resources.some((each) => mayLoseData(resourceHeading(each)))) +
    Number(resources.some(mayWeaken));
  return [...variants].sort((a, b) => risk(b) - risk(a));
}

/** Lists the resources of each variant, up to the limits on members and their rows. A destroyed one keeps its name without its rows. */
function memberViews(
  variants: Iterable<VariantGroup>,
  shared: readonly AttributeView[],
  options: ViewOptions & { qualified?: boolean },
): MemberView[] {
  const items: MemberView[] = [];
  for (const { resources, attributes, note } of variants) {
    const room = limitOf("members", options) - items.length;
    const rows = sumBy(items, (item) => item.attributes.length);
    const fits = rows < limitOf("memberRows", options) || attributes.length === 0;
    if (room <= 0 || !(fits || resources.some(isDestroyed))) break;

    const cut = rich`(${foldedCount("overflow", attributes.length).text})`;
    const shown = fits ? { attributes, note } : { attributes: [], note: joinRich([note, cut]) };
    for (const all of collapse(resources).slice(0, room))
      items.push({
        ...resourceSet(all, options.qualified),
        ...objectNameOf(all, [...shown.attributes, ...shared]),
        ...shown,
      });
  }
  return items;
}

const rankedValue = ({ path, old, new: now }: AttributeView) => ({
  path,
  text: spanText((now ?? old)?.spans ?? []),
});

const rowKey = (row: AttributeView): string => JSON.stringify(row);
