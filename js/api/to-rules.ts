// Writes accepted suggestions as a rule set.

import { ANY_TYPE, mergeRules } from "../bridge/rules.js";
import type { Finding, Group, Suggestion } from "../generated/types.js";
import type { PlainReport, Resource } from "../model/report.js";
import { withOthers } from "../model/resources.js";

/** A suggestion to accept, or its finding or group. Items without a suggestion are skipped. */
export type Accepted = Suggestion | Finding | Group;

/**
 * Returns accepted suggestions as the text of a rule set, in acceptance order with one rule per path.
 *
 * In a plan, a rule is written under the resource type if all resources of that type agree on it, and under
 * individual addresses otherwise.
 *
 * A finding or group whose suggestion has the grade `ask` is skipped. To accept such a suggestion, pass
 * `finding.suggestion` itself.
 *
 * ```js
 * const topic = compare(old, now);
 * toRules(topic, topic.findings); // '{\n  "*": {\n    "partitions": "integer"\n  }\n}\n'
 * ```
 */
export function toRules(report: PlainReport, accepted: readonly Accepted[]): string {
  const { ownerOf, all } = ownersOf(report);
  const taken = accepted.flatMap((item) => {
    const suggestion = suggestionOf(item);
    const needsConsent = suggestion?.grade === "ask" && suggestion !== item;
    return suggestion === null || needsConsent ? [] : [{ suggestion, owner: ownerOf(item) }];
  });
  const agreed = agreement(taken, all);
  const rules = taken.flatMap(({ suggestion, owner }) =>
    rulesOf(suggestion).map(({ path, rule }) => {
      const name = owner.address === "" || agreed(owner.type, path) ? owner.type : owner.address;
      return { [name]: { [path]: rule } };
    }),
  );
  return `${mergeRules("{}", rules)}\n`;
}

/** The resource that a suggestion belongs to. It has no address if it is not in the report. */
interface Owner {
  type: string;
  address: string;
}

/** A suggestion and its resource. */
interface Owned {
  suggestion: Suggestion;
  owner: Owner;
}

const suggestionOf = (item: Accepted): Suggestion | null => ("suggestion" in item ? item.suggestion : item);

const rulesOf = (suggestion: Suggestion) => [suggestion, ...suggestion.inside];

/**
 * Maps accepted items to their resources and lists all suggestions. Skips lazy fields if there is only one
 * resource.
 */
function ownersOf(report: PlainReport): {
  ownerOf(item: Accepted): Owner;
  all: Owned[];
} {
  const every = withOthers(report);
  const types = new Set(every.map(({ type }) => type || ANY_TYPE));
  const [only = ANY_TYPE] = types;
  const unknown = { type: types.size <= 1 ? only : ANY_TYPE, address: "" };
  if (every.length <= 1) return { ownerOf: () => unknown, all: [] };
  const owners = new Map<Accepted, Owner>();
  const all: Owned[] = [];
  for (const { resource, item } of every.flatMap(itemsOf)) {
    const owner = { type: resource.type || ANY_TYPE, address: resource.address };
    owners.set(item, owner);
    if (item.suggestion === null) continue;
    owners.set(item.suggestion, owner);
    all.push({ suggestion: item.suggestion, owner });
  }
  return { ownerOf: (item) => owners.get(item) ?? unknown, all };
}

function itemsOf(resource: Resource): { resource: Resource; item: Finding | Group }[] {
  return [...resource.findings, ...resource.groups].map((item) => ({ resource, item }));
}

/** Whether all resources of a type agree on the suggested keywords for a path. */
function agreement(taken: readonly Owned[], all: readonly Owned[]): (type: string, path: string) => boolean {
  const statements = new Set(taken.map(statement));
  const words = new Map<string, Map<string, string[]>>();
  const add = ({ suggestion, owner }: Owned, isTaken: boolean) => {
    for (const { path, rule } of rulesOf(suggestion)) {
      const place = entry(words, keyOf(owner.type, path), () => new Map<string, string[]>());
      const there = entry(place, owner.address, (): string[] => []);
      if (isTaken) there.push(...rule.filter((word) => !there.includes(word)));
    }
  };
  for (const each of taken) add(each, true);
  // A suggestion counts as accepted if an identical one was accepted for a resource of the type. Any other is
  // recorded without keywords, so its resource disagrees with those that have some.
  for (const each of all) add(each, statements.has(statement(each)));
  const isOne = (place: Map<string, string[]>) =>
    new Set([...place.values()].map((each) => JSON.stringify(each))).size <= 1;
  const agreed = new Set([...words].filter(([, place]) => isOne(place)).map(([key]) => key));
  return (type, path) => agreed.has(keyOf(type, path));
}

const keyOf = (type: string, path: string) => JSON.stringify([type, path]);

/** Identifies a suggestion by its rules, ignoring its outcome. */
function statement({ suggestion: { grade, path, rule, sameIf, inside }, owner: { type } }: Owned): string {
  return JSON.stringify([type, grade, path, rule, sameIf, inside]);
}

/** Returns the value for a key, inserting one if it is missing. */
function entry<Key, Value>(map: Map<Key, Value>, key: Key, make: () => Value): Value {
  const value = map.get(key) ?? make();
  map.set(key, value);
  return value;
}
