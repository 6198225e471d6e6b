// Names Pulumi's components and default providers in one line each. It says nothing about the cloud: their children are judged separately.

import { happensTo, hasNoCloudObject, isPast } from "../../../model/actions.js";
import type { Resource } from "../../../model/report.js";
import { groupBy } from "../../../text/collections.js";
import { addressParts } from "../../../text/names.js";
import { pluralize } from "../../../text/strings.js";
import { code, joinRich, rich } from "../../rich-text.js";
import type { RichText } from "../../types.js";
import { actionTerms, displayName } from "../resource/labels.js";

const STACK = "pulumi:pulumi:Stack";

/** Whether a resource has neither a cloud object nor an input to show. */
export function isOnlyNamed(resource: Resource): boolean {
  if (!hasNoCloudObject(resource) || resource.previousAddress !== null) return false;

  const hasNewInputs =
    resource.isComponent && happensTo(resource).action === "create" && resource.values.length > 0;
  return !hasNewInputs && resource.rows.length === 0;
}

function nounOf({ isComponent, type }: Resource): string {
  if (type === STACK) return "stack";
  return isComponent ? "component" : "default provider";
}

function participleOf(resource: Resource): string {
  const { action } = happensTo(resource);
  return action === "delete" || action === "forget" ? "removed" : actionTerms(action).past;
}

/** For example "2 components are removed: `orders-link`, `mail-link`." */
export function componentLines(resources: readonly Resource[]): RichText[] {
  const groups = groupBy(resources, (resource) => `${nounOf(resource)} ${participleOf(resource)}`);

  return [...groups.values()].map((group) => {
    const [first] = group;
    const [one, many] = isPast(first) ? ["was", "were"] : ["is", "are"];
    const subject = `${pluralize(group.length, nounOf(first))} ${group.length === 1 ? one : many}`;
    return rich`${subject} ${participleOf(first)}: ${joinRich(namesOf(group).map(code), ", ")}.`;
  });
}

/** The bare names, unless they do not tell the resources apart. */
function namesOf(resources: readonly Resource[]): string[] {
  const bare = resources.map(({ address }) => addressParts(address).name.replace(/^.*::/s, ""));
  const areEnough = new Set(bare).size === bare.length && resources.every(({ isComponent }) => isComponent);
  return areEnough ? bare : resources.map((resource) => displayName(resource, false));
}
