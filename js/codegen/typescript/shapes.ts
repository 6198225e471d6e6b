// TypeScript templates that refuse a forcing rule that cannot match. ../shapes.ts lists what they check.

export const SHAPE_HELPERS = [
  `
/** A key or an index, or null for each element. */
type Step = Key | null;`,
  `
type Needed = [path: [string, ...Step[]], shape: string, value: string, rule: string];`,
  `
/** Throw if an edit would update only because a forcing rule's path does not fit the value. */
function checkShapes(olds: object, news: object, actions: Map<string, number>): void {
  const needed: Needed[] = $SHAPES;
  const [old, now] = [inputsIn(olds, news), news];  @!wrapper
  const [old, now] = unwrappedSides(olds, news);  @wrapper
  const last = {{wrapper:unwrappedSides(olds, {})[0]}}{{!wrapper:inputsIn(olds, {})}};
  for (const [[name, ...path], shape, value, rule] of needed) {
    const [before, after] = [member(old, name), member(now, name)];
    const entries = earlierValues(olds).filter(([key]) => key === name);
    const displaced = entries.map(([, each]) => withAdopted(each, before, after));
    const [earlier, own] = [[before, member(last, name), ...displaced], child(rules(), name)];
    if (actions.get(name) !== UPDATE || !isPlain([after, earlier])) continue;
    if (earlier.some((each) => compare(each, after, own) !== UPDATE)) continue;

    const fits = (each: unknown) =>
      isContainer(each) && shape.includes(Array.isArray(each) ? "list" : "object");
    if (path.reduce(valuesAt, [after, ...earlier]).some(fits)) continue;
    if (!hasEditAt(earlier, [after], path, own)) continue;
    throw new Error(
      rule + " forces replacement but cannot match, because " + value + " is not " + shape + ". " +
        "Select elements with [*] and keys with .*, or give a JSON string the rule json. " +
        "If that value can have either shape, give it the rule mutable.",
    );
  }
}`,
  `
/** Check that no unknown value, secret or asset hides a shape. */
function isPlain(value: unknown): boolean {
  if (!isContainer(value)) return !isUnknown(value);
  return !isAsset(value) && Object.values(value).every(isPlain);
}`,
  `
/** Return the children that a step selects, with undefined for one that is or may be missing. */
function valuesAt(values: unknown[], step: Step): unknown[] {
  if (step === null) return [undefined, ...values.filter(Array.isArray).flat()];
  const isList = typeof step === "number";
  return values.map((each) => (Array.isArray(each) === isList ? member(each, step) : undefined));
}`,
  `
/** Check whether a path has a new value that equals no old one, however elements are paired. */
function hasEditAt(old: unknown[], now: unknown[], [step, ...rest]: Step[], rule: Rule): boolean {
  const isNew = (value: unknown) =>
    !isEmpty(value) && old.every((each) => compare(each, value, rule) !== SAME);
  const isScalar = (value: unknown) => !isContainer(value) && !isEmpty(value);  @order
  if ({{set,keyed:(}}{{set:rule.set}}{{set,keyed: || }}{{keyed:rule.keyed}}{{set,keyed:)}} && [...old, ...now].some(isScalar)) return false;  @order
  if (step === undefined) return now.some(isNew);
  const [before, after] = [valuesAt(old, step), valuesAt(now.filter(isNew), step)];
  return hasEditAt(before, after, rest, child(rule, step ?? 0));
}`,
];
