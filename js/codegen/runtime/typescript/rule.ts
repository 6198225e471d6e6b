// The tree of rules, and how a rule passes to a value's children.
//
// A keyword that needs more than a line or two is a value in the tree, such as `list: asSet()`. The
// evaluator calls that value and never names it, so a module without the keyword lacks its code.

import {
  type Convert,
  isContainer,
  isObject,
  type Key,
  member,
  objectOf,
  type Props,
} from "./values.js";

export type Relation = (old: unknown, now: unknown) => boolean;

export type Judge<Value, Result = number> = (old: Value, now: Value, rule: Rule) => Result;

/** The keywords for one value. */
export type Rule = {
  cost?: "mutable" | "immutable" | Judge<unknown>;
  form?: Convert;
  same?: Relation[];
  scope?: Relation[];
  list?: Pairing;
  oneOrMany?: Reshaping;
  ignoreKeyCase?: Convert;
  optional?: (value: unknown, rule: Rule) => boolean;
  extraKeys?: string[];
  /** The values that count as an omitted key. */
  emptyValues?: unknown[];
  default?: unknown;
  strictDefault?: boolean;
  version?: boolean;
  size?: boolean;
  unique?: boolean;
  deleteFirst?: boolean;
  stable?: boolean;
  replaceOnChanges?: boolean;
  ignoreChanges?: boolean;
  pulumi?: boolean;
  /** Whether an unsupported rule could prevent a replacement. */
  inexact?: boolean;
  /** The rules for named keys, indexes and elements, for other elements, and for the rest. */
  keys?: Record<string, Rule>;
  at?: Record<number, Rule>;
  named?: Record<string, Rule>;
  each?: Rule;
  others?: Rule;
  single?: Rule;
  /** The rules that force replacement inside a value that changes as a whole. */
  members?: Judge<unknown, Rule[]>;
  /** Which of those count if a keyed element is added or removed. */
  comesAndGoes?: (causes: Rule[]) => Rule[];
  alwaysCounts?: boolean;
  /** This value's part of _inputKeys. Undefined if the state does not name the inputs here. */
  names?: unknown;
  inheritsCost?: boolean;
  /** Whether writeOnly excuses no added value. */
  seesAdded?: boolean;
};

/** How the elements of an unordered list find their partners. */
export type Pairing = {
  key?: string | undefined;
  judge: Judge<unknown[]>;
  partners: Judge<unknown[], number[] | undefined>;
  sorted: (items: unknown[], rule: Rule) => unknown[];
};

/** How a single value stands for a list of one. */
export type Reshaping = {
  judge: (old: unknown, sides: unknown[], rule: Rule) => number | undefined;
  element: (rule: Rule, values: unknown[]) => Rule | undefined;
  like: (value: unknown, live: unknown) => unknown;
  listed: Convert;
};

/** The rule for the whole resource. */
export type Resource = Rule & {
  engineKeys?: string[];
  wrapper?: Wrapper;
  remedies?: string[];
  /** Compares with a state that outputs() did not write. */
  olderStates?: Judge<Props, Map<string, number>>;
  check?: (olds: Props, news: Props, actions: Map<string, number>, root: Resource) => void;
};

/** How a resource leaves the object around it, and how its state goes back. */
export type Wrapper = Record<"inputs" | "response", (props: object) => Props> & {
  /** The inputs' outer key. The package does not unwrap, so it names that for any key inside. */
  key: Key | undefined;
  sides: (old: Props, news: object, isNamed: boolean) => [Props, Props];
  restored: (inputs: object, state: Props) => Props;
};

export const [SAME, UPDATE, UNDECIDED, REPLACE, DELETE_FIRST] = [0, 1, 2, 3, 4];

/** Return the rule for a key or index, with what it inherits. */
export function child(rule: Rule, step: Key): Rule {
  const { cost, replaceOnChanges, unique, deleteFirst, stable, inexact } = rule;
  const { extraKeys, pulumi, seesAdded, members } = rule;
  // The scope ends at lists and optional values.
  const scope = typeof step === "number" || rule.optional ? [] : rule.scope;
  const own = ownRule(rule, step);
  const found = { names: namesAt(rule, step), inheritsCost: own.cost === undefined };
  const costs = { cost, replaceOnChanges, unique, deleteFirst, stable, inexact };
  return Object.assign(costs, { scope, extraKeys, pulumi, seesAdded, members }, own, found) as Rule;
}

export function ownRule(rule: Rule, step: Key): Rule {
  if (typeof step === "number") return rule.at?.[step] ?? rule.each ?? rule.others ?? {};
  return member<Rule>(rule.keys, step) ?? rule.others ?? {};
}

/** Return the names for a key or index. A returned value that is stored whole has none inside. */
function namesAt(rule: Rule, step: Key): unknown {
  const isOwnInput = rule.names === false && rule.scope?.includes(writeOnly);
  const names = member(rule.names, step);
  if (names === null || !(isOwnInput || isContainer(rule.names))) return undefined;
  return names ?? {};
}

/** Return a list's rule for an element that a rule may select by its key. */
export function forItems(rule: Rule, ...items: unknown[]): Rule {
  const names = items.filter(isObject).map((item) => member(item, rule.list?.key ?? ""));
  const selected = names.map((name) => typeof name === "string" && member<Rule>(rule.named, name));
  const own = selected.find(Boolean);
  return own ? { ...rule, each: own } : rule;
}

/** Return the rule for values that may stand for a list of one. */
export function forSingle(rule: Rule, ...values: unknown[]): Rule {
  return rule.oneOrMany?.element(rule, values) ?? rule;
}

/** Check whether a rule, or one inside it, passes a test. */
export function hasRule(rule: Rule | undefined, test: (rule: Rule) => unknown): boolean {
  if (rule === undefined) return false;
  const selected = [rule.keys, rule.at, rule.named].flatMap((each) => Object.values(each ?? {}));
  const inner = [...selected, rule.each, rule.others, rule.single];
  return Boolean(test(rule)) || inner.some((each) => hasRule(each, test));
}

/** Return the elements or members of a value. They inherit neither its cost nor its scope. */
export function partsOf(value: unknown, outer: Rule): [part: unknown, own: Rule, key?: string][] {
  const whole = typeof value === "string" ? convert(value, outer) : value;
  const rule: Rule = { ...outer, cost: "mutable", scope: [] };
  if (whole !== value && isContainer(whole)) rule.pulumi = false;

  const element = forSingle(rule, whole);
  if (element !== rule) return [[whole, element]];
  if (Array.isArray(whole)) return whole.map((item, at) => [item, child(forItems(rule, item), at)]);
  const members = Object.entries(isObject(whole) ? whole : {});
  return members.map(([key, part]) => [part, child(rule, key), key]);
}

export function convert(value: unknown, rule: Rule): unknown {
  return rule.form ? rule.form(value) : value;
}

/** Return a copy of the value with the normalizers applied. */
export function canonical(given: unknown, rule: Rule): unknown {
  const forms = [rule.form, rule.oneOrMany?.listed, rule.ignoreKeyCase];
  const value = forms.reduce((each, form) => (form ? form(each) : each), given);
  if (Array.isArray(value)) {
    const items = value.map((item, index) => canonical(item, ownRule(rule, index)));
    return rule.list?.sorted(items, rule) ?? items;
  }
  if (!isObject(value)) return value;

  const isCompared = (key: string) => !child(rule, key).scope?.includes(ignore);
  const keys = Object.keys({ ...value, ...rule.keys }).filter(isCompared);
  return objectOf(keys, (key) => canonical(member(value, key), ownRule(rule, key)));
}

/** Ignore every difference. */
export function ignore(): boolean {
  return true;
}

/** Ignore a value that only the cloud API sets. */
export function computed(_old: unknown, now: unknown): boolean {
  return now === undefined;
}

/** Ignore a value that the cloud API never returns. */
export function writeOnly(old: unknown): boolean {
  return old === undefined;
}
