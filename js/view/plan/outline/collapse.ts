// Collapses resources whose names differ only in instance keys or numbers: `module.svc*.aws_sqs_queue.main[*]`.

import type { Resource } from "../../../model/report.js";
import { groupBy, type NonEmpty } from "../../../text/collections.js";
import { INSTANCE_KEY } from "../../../text/names.js";
import { limitOf } from "../../limits.js";
import type { ResourceSet } from "../../types.js";
import { displayName, resourceHeading } from "../resource/labels.js";

const KEY = new RegExp(`(${INSTANCE_KEY.source})`);
const KEY_OR_NUMBER = new RegExp(`(${INSTANCE_KEY.source}|\\d+)`);

/** The number of different resources from which they share a line. Instances of one resource always do. */
export const MIN_COLLAPSED = 4;

/** The resources of each result have the same stack, action and data loss. A construct stays apart, to keep its logical ID. */
export function collapse(resources: readonly Resource[]): NonEmpty<Resource>[] {
  const by = (pattern: RegExp, all: readonly Resource[]) => {
    const keyOf = (resource: Resource) => {
      const { name, logicalId, label, symbol, dataLoss } = resourceHeading(resource);
      const fixed = name.split(pattern).filter((_, index) => index % 2 === 0);
      return JSON.stringify([resource.stack, resource.type, fixed, logicalId, label, symbol, dataLoss]);
    };
    return [...groupBy(all, keyOf).values()];
  };
  return by(KEY_OR_NUMBER, resources).flatMap((all) => (all.length >= MIN_COLLAPSED ? [all] : by(KEY, all)));
}

/** Describes one result of {@link collapse}. */
export function resourceSet(resources: NonEmpty<Resource>, qualified = false): ResourceSet {
  const names = resources.map((resource) => displayName(resource, qualified).split(KEY_OR_NUMBER));
  const [first = []] = names;
  const varies = first.map((part, index) => names.some((parts) => parts[index] !== part));
  const wildcard = (part: string) => (part.startsWith("[") ? "[*]" : "*");
  const keyOf = (parts: string[]) =>
    parts.flatMap((part, index) => (varies[index] ? part.replace(/^\[(.*)\]$/s, "$1") : [])).join("/");
  return {
    ...resourceHeading(resources[0], qualified),
    name: first.map((part, index) => (varies[index] ? wildcard(part) : part)).join(""),
    count: resources.length,
    keys: varies.includes(true) ? names.slice(0, limitOf("related", {})).map(keyOf) : [],
  };
}
