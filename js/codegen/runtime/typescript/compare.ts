// Walks two values along the tree of rules, as crates/resource-diff does.

import {
  child,
  computed,
  convert,
  DELETE_FIRST,
  forItems,
  ownRule,
  REPLACE,
  type Relation,
  type Rule,
  SAME,
  UNDECIDED,
  UPDATE,
  writeOnly,
} from "./rule.js";
import {
  isContainer,
  isEmpty,
  isNull,
  isObject,
  isUnknown,
  member,
  type Props,
  respelled,
} from "./values.js";

/** Return the action that the difference between two values requires. */
export function compare(old: unknown, now: unknown, outer: Rule): number {
  if (outer.ignoreChanges || isExcused(old, now, outer)) return SAME;
  if (isUnknown(old) || isUnknown(now)) return actionFor(old, now, outer);
  if (outer.same?.some((holds) => holds(old, now))) return SAME;

  const [before, after] = [convert(old, outer), convert(now, outer)];
  const isJson = (text: unknown, value: unknown) => typeof text === "string" && isContainer(value);
  const rule = isJson(old, before) || isJson(now, after) ? inJson(old, outer) : { ...outer };
  const action = rule.oneOrMany?.judge(old, [before, after], rule);
  if (action !== undefined) return action;

  // If the default stands for one side, the value is set or removed with all its keys.
  if (rule.strictDefault && !(old && now)) [rule.scope, rule.extraKeys] = [[], []];
  if (isObject(before) && isObject(after)) {
    const matched = rule.ignoreKeyCase ? respelled(before, Object.keys(after)) : before;
    return worstOf([...compareKeys(matched, after, rule).values()], rule);
  }
  if (Array.isArray(before) && Array.isArray(after)) return compareLists(before, after, rule);
  return before === after ? SAME : actionFor(old, now, rule);
}

/** In a JSON string, null is a value, and the state does not name the inputs. */
function inJson(old: unknown, rule: Rule): Rule {
  const isUnnamed = typeof old === "string" && isContainer(rule.names) && !isEmpty(rule.names);
  return { ...rule, pulumi: false, names: isUnnamed || rule.names };
}

/** Check whether a scope keyword excuses a difference. */
export function isExcused(old: unknown, now: unknown, rule: Rule): boolean {
  const emptyValues = old === undefined || now === undefined ? [] : (rule.emptyValues ?? []);
  const [before, after] = [old, now].map((side) => (emptyValues.includes(side) ? undefined : side));
  // If the state names its inputs, a key that one side lacks is an edit.
  const unused: Relation[] = rule.names === undefined ? [] : [computed, writeOnly];
  if (rule.seesAdded) unused.push(writeOnly);
  return (rule.scope ?? []).some((applies) => !unused.includes(applies) && applies(before, after));
}

/** Return the action for each key that changed. */
export function compareKeys(old: Props, now: Props, rule: Rule): Map<string, number> {
  const actions = new Map<string, number>();
  for (const key of Object.keys({ ...now, ...old })) {
    // Pulumi ignores null and its own metadata.
    if (rule.pulumi && (key === "__defaults" || key === "__internal")) continue;
    const values = [member(old, key), member(now, key)];
    const [before, after] = rule.pulumi ? values.map((value) => value ?? undefined) : values;

    const inner = child(rule, key);
    if (after === undefined && (isExtra(key, rule) || hasOnlyExtraKeys(before, inner))) continue;
    if (inner.optional && isNull(after) && isKept(before, inner)) continue;
    const action = compare(before, after, inner);
    if (action !== SAME) actions.set(key, action);
  }
  return actions;
}

export function compareLists(old: unknown[], now: unknown[], rule: Rule): number {
  return (rule.list?.judge ?? compareItems)(old, now, rule);
}

/** Compare two lists by position. Normalizers never excuse an added or removed element. */
export function compareItems(old: unknown[], now: unknown[], rule: Rule, judge = compare): number {
  const actions = (old.length < now.length ? now : old).map((_, index) => {
    const [before, after] = [old[index], now[index]];
    const inner = child(forItems(rule, after, before), index);
    if (before !== undefined && after !== undefined) return judge(before, after, inner);
    return isExcused(before, after, inner) ? SAME : actionFor(before, after, inner);
  });
  return worstOf(actions, rule);
}

/** Combine the actions for a value's parts. If one part has no order, neither has the whole. */
function worstOf(actions: number[], rule: Rule): number {
  if (typeof rule.cost === "function" && actions.includes(UNDECIDED)) return UNDECIDED;
  return actions.reduce((a, b) => Math.max(a, b), SAME);
}

/** Return the action for a value that changed. */
export function actionFor(old: unknown, now: unknown, rule: Rule): number {
  if (isLeftToService(now, rule)) return UPDATE;

  const cost = rule.replaceOnChanges ? "immutable" : rule.cost;
  const action = typeof cost === "function" ? cost(old, now, rule) : UPDATE;
  if (action === UNDECIDED) return UNDECIDED;

  const own = cost === "immutable" || action === REPLACE ? [rule] : [];
  const causes = [...own, ...(rule.members?.(old, now, rule) ?? [])];
  if (causes.length === 0) return UPDATE;
  if (causes.every(({ inexact }) => inexact) && !isUnknown(now)) return UNDECIDED;
  return [rule, ...causes].some((each) => each.unique || each.deleteFirst) ? DELETE_FIRST : REPLACE;
}

/** Removing an input that the service can set replaces only inside an immutable value. */
function isLeftToService(now: unknown, rule: Rule): boolean {
  if (rule.names === undefined || !rule.scope?.includes(computed)) return false;
  if (rule.inheritsCost && rule.cost === "immutable") return false;
  return now === undefined || rule.emptyValues?.includes(now) || (now === null && !!rule.optional);
}

/** Check whether a value remains if the new inputs omit it. */
export function isKept(value: unknown, rule: Rule): boolean {
  const isComputed = rule.names === undefined && rule.scope?.includes(computed);
  return isComputed || (rule.optional?.(value, rule) ?? false);
}

/** Check whether a key is ignored when only the old value has it. */
export function isExtra(key: string, rule: Rule): boolean {
  const patterns = ownRule(rule, key).scope ? [] : (rule.extraKeys ?? []);
  return patterns.some((pattern) => new RegExp(`^${pattern}$`, "s").test(key));
}

/** Check whether a map holds only keys that a pattern ignores. A bare * does not count. */
export function hasOnlyExtraKeys(value: unknown, rule: Rule): boolean {
  const extraKeys = (rule.extraKeys ?? []).filter((pattern) => pattern !== ".*");
  const keys = isObject(value) ? Object.keys(value) : [];
  return keys.length > 0 && keys.every((key) => isExtra(key, { ...rule, extraKeys }));
}
