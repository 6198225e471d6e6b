// Builds a resource's state from its inputs and a response, and selects the part that diff compares.

import { compare } from "./compare.js";
import {
  canonical,
  child,
  computed,
  forSingle,
  ownRule,
  type Resource,
  type Rule,
  SAME,
  writeOnly,
} from "./rule.js";
import {
  isAsset,
  isContainer,
  isNull,
  isObject,
  type Key,
  member,
  objectOf,
  type Props,
  respelled,
  serialize,
  storable,
  withoutEngineKeys,
  withoutKeys,
} from "./values.js";

/** Return the properties that diff compares. */
export function comparable(props: object, root: Resource): Props {
  return withoutEngineKeys(storable(props), root.engineKeys ?? []);
}

/** Return the part of the state that was or now is an input. */
export function inputPart(olds: object, news: object, root: Resource): Props {
  const names = member(olds, "_inputKeys");
  if (names === undefined) return withoutKeys(olds, ["_earlierValues"]);

  const [old, now] = [olds, news].map((side) => root.wrapper?.inputs(side) ?? side);
  const given = inResponseOrder(now, now, withOnlyInputKeys(old, names, root), root, false);
  const part = withOnlyInputKeys(old, names, root, given) as Props;
  return root.wrapper?.restored(olds, part) ?? part;
}

/** Check whether outputs() wrote a state. */
export function hasInputKeys(olds: object): boolean {
  return member(olds, "_inputKeys") !== undefined;
}

/** Prepare a response. If it includes the old state, _earlierValues has lost its secret mark. */
export function liveState(response: object, inputs: unknown[]): Props {
  return spelledLike(withoutKeys(storable(response), ["_earlierValues"]), keysIn(inputs)) as Props;
}

/** Return the keys of some values as one tree, in which the elements of each list are merged. */
function keysIn(values: unknown[]): Props {
  if (values.some(Array.isArray)) return keysIn(values.flat());
  const objects = values.filter(isObject);
  const inner = (key: string) => keysIn(objects.map((each) => member(each, key)));
  return objectOf(objects.flatMap(Object.keys), inner);
}

/** Give each key the letter case of its input. Pulumi would not encrypt a secret under another. */
function spelledLike(live: unknown, keys: Props = {}): unknown {
  if (Array.isArray(live)) return live.map((item) => spelledLike(item, keys));
  if (!isObject(live)) return live;

  const members = respelled(live, Object.keys(keys));
  return objectOf(Object.keys(members), (key) => spelledLike(members[key], member(keys, key)));
}

/** Copy the shape of an input. Each value becomes whether the service returned it. */
export function namesIn(input: unknown, returned: unknown, outer: Rule): unknown {
  const rule = forSingle(outer, input);
  const live = keepsInput(input, rule) ? undefined : returned;
  if (isAsset(input)) return !isNull(live);

  const inner = (key: Key) => namesIn(member(input, key), member(live, key), child(rule, key));
  if (Array.isArray(input) && isNull(live)) return input.map((_, at) => inner(at));
  if (Array.isArray(input) && Array.isArray(live)) {
    return input.map((item, at) => (item === null ? null : inner(at)));
  }
  if (isObject(input) && (isObject(live) || isNull(live))) {
    return objectOf(Object.keys(input), inner);
  }
  return !isNull(live) || live === input;
}

/** Add the inputs that the service did not return. A missing list element stays missing. */
export function withUnreturnedInputs(
  live: unknown,
  input: unknown,
  names: unknown,
  outer: Rule,
): unknown {
  if (isNull(names)) return live;
  const rule = forSingle(outer, input);
  if (keepsInput(input, rule)) return input;
  if (isNull(live)) return isUnreturned(names) ? input : live;

  const inner = (key: Key) =>
    withUnreturnedInputs(
      member(live, key),
      member(input, key),
      member(names, key),
      child(rule, key),
    );
  if (Array.isArray(live)) return live.map((item, at) => (item === null ? null : inner(at)));
  if (!isObject(live) || !isObject(names)) return live;
  return objectOf(Object.keys({ ...live, ...names }), inner);
}

/** Check that the service returned no part of an input. */
function isUnreturned(names: unknown): boolean {
  return isContainer(names) ? Object.values(names).every(isUnreturned) : names === false;
}

/** Check whether the state holds an input instead of what the service returns for it. */
function keepsInput(input: unknown, rule: Rule): boolean {
  const itemRules = Array.isArray(input) ? input.map((_, at) => ownRule(rule, at)) : [];
  return [rule, ...itemRules].some(({ scope }) => scope?.includes(writeOnly));
}

/** Drop the keys that neither the previous nor the present inputs have. */
export function withOnlyInputKeys(
  old: unknown,
  names: unknown,
  outer: Rule,
  given?: unknown,
): unknown {
  if (typeof names === "boolean" || names === null) return old;
  const rule = forSingle(outer, old);
  let now = outer.oneOrMany && isObject(old) && Array.isArray(given) ? given[0] : given;
  if ((outer.ignoreKeyCase || rule.ignoreKeyCase) && isObject(old) && isObject(now)) {
    now = { ...now, ...respelled(now, Object.keys(old)) };
  }

  const inner = (key: Key) =>
    withOnlyInputKeys(member(old, key), member(names, key), ownRule(rule, key), member(now, key));
  if (Array.isArray(old)) return old.map((_, at) => inner(at));
  const inputs = [names, now].filter(isObject);
  return isObject(old) && inputs.length > 0 ? objectOf(inputs.flatMap(Object.keys), inner) : old;
}

/** Order an input's lists, or their names, like the returned ones. Null fills the gaps. */
export function inResponseOrder(
  unordered: unknown,
  inputs: unknown,
  response: unknown,
  outer: Rule,
  mayMove = true,
): unknown {
  const [value, input] = [unordered, inputs].map(
    (each) => outer.oneOrMany?.like(each, response) ?? each,
  );
  const rule = forSingle(outer, input);
  if (keepsInput(input, rule)) return value;

  const inner = (from: Key, to: Key) =>
    inResponseOrder(
      member(value, from),
      member(input, from),
      member(response, to),
      child(rule, to),
      mayMove,
    );
  if (Array.isArray(value) && Array.isArray(input) && Array.isArray(response)) {
    const partners = partnersOf(response, input, rule, mayMove);
    return partners.map((from, to) => (from < 0 ? null : inner(from, to)));
  }
  if (!isObject(value)) return value;

  const keys = Object.keys(value).filter((key) => !isOmitted(value[key], child(rule, key)));
  return objectOf(keys, (key) => inner(key, key));
}

/** Check whether an input's value means that its key is not set. */
function isOmitted(value: unknown, rule: Rule): boolean {
  const isNullUnset = rule.pulumi || (rule.optional && rule.scope?.includes(computed));
  return Boolean((value === null && isNullUnset) || rule.emptyValues?.includes(value));
}

/** Find the index of each returned element's input, or -1. No two may swap passwords. */
function partnersOf(live: unknown[], input: unknown[], rule: Rule, mayMove: boolean): number[] {
  const byPosition = live.map((_, at) => (at < input.length ? at : -1));
  const hasParts = (item: unknown, at: number) =>
    isContainer(item) || ownRule(rule, at).scope?.length;
  if (!input.some(hasParts)) return byPosition;

  const partners = rule.list?.partners(live, input, rule);
  if (partners) return partners;
  return mayMove && isReordered(live, input, rule) ? live.map(() => -1) : byPosition;
}

/** Check whether a returned element fits another input better than the one at its position. */
function isReordered(live: unknown[], input: unknown[], rule: Rule): boolean {
  const [found, sent] = contentKeys(live, input, rule);
  const score = (i: number, j: number) =>
    i < live.length && j < input.length ? likeness(live[i], input[j], child(rule, i)) : -Infinity;

  // An element that equals the input at its position fits nowhere better.
  const differs = (at: number) => found[at] !== sent[at] || found[at] === "";
  const others = [...input.keys()].filter(differs);
  const hasMoved = (i: number) =>
    others.some((j) => i !== j && score(i, j) > score(i, i) && score(i, j) > score(j, j));
  return [...live.keys()].filter(differs).some(hasMoved);
}

/** Return a text for each element. It has the values at the keys that both lists use. */
export function contentKeys(live: unknown[], input: unknown[], rule: Rule): [string[], string[]] {
  const reduced = (items: unknown[], keys: Props) =>
    items.map((item, at) => withKeys(item, keys, child(rule, at)));
  const textOf = (item: unknown, at: number) => serialize(canonical(item, child(rule, at))) ?? "";
  const returned = reduced(live, keysIn(input));
  return [returned.map(textOf), reduced(input, keysIn(returned)).map(textOf)];
}

/** Keep the members that a tree of keys names, unless they are null or write-only. */
function withKeys(value: unknown, keys: unknown, rule: Rule): unknown {
  if (isNull(value) || keys === undefined || keepsInput(value, rule)) return undefined;
  if (Array.isArray(value)) return value.map((item, at) => withKeys(item, keys, child(rule, at)));
  const inner = (key: string) => withKeys(member(value, key), member(keys, key), child(rule, key));
  return isObject(value) ? objectOf(Object.keys(value), inner) : value;
}

/** Count the input values that the service returned unchanged. A mismatch outweighs them all. */
export function likeness(live: unknown, input: unknown, outer: Rule): number {
  const rule = forSingle(outer, input, live);
  if (isNull(live) || isNull(input) || keepsInput(input, rule)) return 0;

  const sum = (scores: number[]) => scores.reduce((a, b) => a + b, 0);
  const inner = (key: Key) => likeness(member(live, key), member(input, key), child(rule, key));
  if (isObject(live) && isObject(input)) return sum(Object.keys(input).map(inner));
  if (Array.isArray(live) && Array.isArray(input) && live.length === input.length) {
    const best = (item: unknown) =>
      Math.max(...live.map((each) => likeness(each, item, child(rule, 0))));
    return sum(rule.list ? input.map(best) : input.map((_, at) => inner(at)));
  }
  return compare(live, input, rule) === SAME ? 1 : MISMATCH;
}

export const MISMATCH = -1_000_000;
