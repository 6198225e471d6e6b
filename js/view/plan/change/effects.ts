// Summarizes what a group of changes does to its resources and their data.

import { isInTemplate } from "../../../model/actions.js";
import { isLost } from "../../../model/impact.js";
import type { Resource } from "../../../model/report.js";
import { groupBy, groupRunsBy, type NonEmpty } from "../../../text/collections.js";
import { typeNames } from "../../../text/names.js";
import { setName } from "../../captions.js";
import { code, enumerate, rich } from "../../rich-text.js";
import type { EffectsView, RichText } from "../../types.js";
import { resourceSet } from "../outline/collapse.js";
import { type ChangeGroup, membersOf } from "../outline/outline.js";
import { dataRisk, impactKey, impactText, sharesImpact } from "../resource/impact.js";
import { actionLabel, nameList, unusualOrderOf } from "../resource/labels.js";
import { mayWeaken } from "../resource/security.js";

/** More resources with one action are only counted, because their rows name them. */
const MAX_SUBJECTS = 2;

/** `sets` are the collapsed roots. */
export function effectsView(
  group: ChangeGroup,
  sets: readonly NonEmpty<Resource>[],
  qualified = false,
): EffectsView {
  const members = membersOf(group);
  const byVerb = groupBy(sets, ([first]) => actionLabel(first, "statement"));
  const actions: EffectsView["actions"] = [...byVerb].map(([verb, same]) => {
    // State an unusual order of replacement only if all these resources share it. Otherwise their rows do.
    const [order, ...others] = new Set(same.map(([first]) => unusualOrderOf(first)));
    return { verb, ...(others.length === 0 && order && { order }), subject: subjectOf(same, qualified) };
  });
  if (group.created.length > 0) actions.push({ verb: "creates", subject: createdSubject(group, qualified) });
  return {
    resources: members.map(({ id }) => id),
    actions,
    namesAll: sets.length <= MAX_SUBJECTS,
    destroyedTypes: typeNames(members.filter(isLost)).filter(Boolean),
    data: dataEffects(group, qualified),
    mayWeaken: members.some(mayWeaken),
  };
}

function subjectOf(sets: NonEmpty<NonEmpty<Resource>>, qualified: boolean): RichText {
  if (sets.length <= MAX_SUBJECTS) return enumerate(sets, (set) => setName(resourceSet(set, qualified)));

  const all = sets.flat();
  const [[first]] = sets;
  const hasOneType = isInTemplate(first) && all.every(({ type }) => type === first.type);
  return hasOneType ? rich`${all.length} ${code(first.type)} resources` : rich`${all.length} resources`;
}

/** Names the created resources. A group that is headed by an edit already lists them, so it gets only their count. */
function createdSubject({ created, isEdit }: ChangeGroup, qualified: boolean): RichText {
  if (isEdit) return rich`${created.length}`;
  return enumerate(created, (each) => setName(resourceSet([each], qualified)));
}

const isStateful = ({ atStake }: Resource): boolean =>
  atStake !== null && atStake.holdsData !== "no" && atStake.caveat !== "with-parent";

export const hasDataEffects = ({ roots, dependents }: ChangeGroup): boolean =>
  roots.some(isStateful) || dependents.some(isStateful);

function dataEffects({ roots, dependents }: ChangeGroup, qualified: boolean): EffectsView["data"] {
  // An edit does not cause the loss that any deployment risks.
  const caused = roots[0].followsLatestValue
    ? dependents
    : dependents.filter((each) => !each.followsLatestValue);
  const byAction = groupBy([...roots, ...caused].filter(isStateful), ({ happens }) => happens?.action);
  const groups = [...byAction.values()].flatMap((all) => [
    ...groupRunsBy(all, impactKey, sharesImpact).values(),
  ]);
  const isWholeGroup = groups.length === 1 && roots.every(isStateful) && !dependents.some(isLost);
  return groups
    .sort(([a], [b]) => dataRisk(b) - dataRisk(a))
    .map((all) => ({ names: isWholeGroup ? [] : nameList(all, qualified), text: impactText(all[0]) }));
}
