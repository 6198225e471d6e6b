// TypeScript templates that tell the user's edit from the service's, because only an edit replaces.
//
// The service returns "example.com." for the immutable input "Example.com". The state keeps the response, and
// remembers the value that it displaced:
//
//   { name: "example.com.", _earlierValues: secret([["name", "Example.com"]]) }
//
// A key replaces only if it would against the state and against each earlier value. Otherwise it updates.
// A member of an object that the user set to the state's value is no edit, whatever its earlier value was.
// An entry without a value stands for a missing key. A refresh appends, because Pulumi does not tell `read`
// that the user adopted a value. An update starts afresh. A harmless change is remembered too: after a list
// vanishes and returns with other elements, only the first value shows that the user edited nothing.
//
// Without an `update` method, Pulumi's update erases the state, and no edit can be told. A refresh does not
// change that, so it leaves the entry ["_inputKeys"] as a mark. The refusal is in `isEdited`, which the guide's route
// with the package calls too.

export const IS_EDITED = `
/** Check that an input would force replacement even if the service had not changed it. */
export function isEdited(olds: object, news: object, name: string): boolean {
  const [old, now] = [inputsIn(olds, news), news];  @!wrapper
  const [old, now] = unwrappedSides(olds, news);  @wrapper
  const entries = earlierValues(olds).filter(([key]) => key === name);
  const states: object[] = entries.map(([, value]) => {
    const state = { [name]: withAdopted(value, member(old, name), member(now, name)) };
    const names = {{writeOnly:namesIn(state, state, rules())}}{{!writeOnly:{ [name]: true }}};
    return hasInputKeys(olds) ? { ...state, _inputKeys: names } : state;
  });
  // If the state does not name the inputs inside a value, the service may have added a key there.  @reshapes
  states.push({ ...olds, _inputKeys: withoutWholeValues(member(olds, "_inputKeys")) });  @reshapes
  const forces = (state: object) => replacing(comparable(state), comparable(news)).includes(name);
  const isEdit = states.every(forces);
  if (isEdit && isErased(olds)) throw erasedState(name);
  return isEdit;
}`;

export const EDIT_HELPERS = [
  `
type Earlier = [string, unknown?];`,
  `
/** Remember each value that the service changed, if its key can force replacement. */
function recordOfEarlier(state: Props, before: Props, known: Earlier[]): Props {
  const entryOf = (name: string) =>
    member(before, name) === undefined ? [name] : [name, before[name]];
  const forcing = [...IMMUTABLE{{increase:, ...INCREASE_ONLY}}{{decrease:, ...DECREASE_ONLY}}];  @!tree @direction
  const names = changed(state, before).filter((name) => {{direction:forcing}}{{!direction:IMMUTABLE}}.includes(name));  @!tree
  const names = changed(state, before).filter((name) => canReplace(child(rules(), name)));  @tree
  const value = [...known, ...names.map(entryOf)];
  if (value.length === 0) return {};

  // This is Pulumi's mark for a secret. Without it, a copy of a secret input is not encrypted.
  const secret = { "4dabf18193072939515e22adb298388d": "1b47061264138c4ac30d75fd1eb44270", value };
  return { _earlierValues: secret };
}`,
  `
/** Check whether a rule, or one inside it, can force replacement. */
function canReplace(rule: Rule | undefined): boolean {
  if (rule === undefined) return false;
  if ((rule.cost ?? "mutable") !== "mutable"{{replaceOnChanges: || rule.replaceOnChanges}}) return true;
  const selected = [rule.keys{{at:, rule.at}}{{named:, rule.named}}].flatMap((each) => Object.values(each ?? {}));
  return [...selected, rule.each, rule.others{{single:, rule.single}}].some(canReplace);
}`,
  `
/** Return the names and values that a state remembers. Pulumi passes them without the mark. */
function earlierValues(olds: object): Earlier[] {
  const record = member(olds, "_earlierValues");
  return (member(record, "value") ?? record ?? []) as Earlier[];
}`,
  `
/** Check whether a state has only Pulumi's own keys, or had before a refresh. */
function isErased(olds: object): boolean {
  if (earlierValues(olds).some(([name]) => name === "_inputKeys")) return true;
  return "__provider" in olds && Object.keys(olds).every((name) => name.startsWith("__"));
}`,
  `
/** Return the error for a replacement that would rest on an erased state. */
function erasedState(name: string): Error {
  const sentences = [
    "Cannot tell whether to replace the resource for " + name + ".",
    "If the provider lacks an update method, an update has erased the state.",
    "Add one that returns outputs(news, response).",
    "To restore the state, undo any edits, and run pulumi up once",
    "with a diff that only returns { changes: true }.",
  ];
  return new Error(sentences.join(" "));
}`,
  `
/** Update an earlier value with the members in which the inputs now agree with the state. */
function withAdopted(earlier: unknown, old: unknown, now: unknown): unknown {
  if (isSame(old, now)) return now;
  if (!isObject(earlier) || !isObject(old) || !isObject(now)) return earlier;

  const inner = (key: Key) => withAdopted(member(earlier, key), member(old, key), member(now, key));
  return objectOf(Object.keys({ ...earlier, ...now }), inner);
}`,
  `
/** Change _inputKeys so that only the present inputs count in a value that it names whole. */
function withoutWholeValues(names: unknown): unknown {
  if (Array.isArray(names)) return names.map(withoutWholeValues);
  if (isObject(names)) return objectOf(Object.keys(names), (key) => withoutWholeValues(names[key]));
  return names === true ? [] : names;
}`,
  `
/** Fill in each Date that an older module stored as {}, so that it updates but does not replace. */
function withDates(old: unknown, now: unknown): unknown {
  if (now instanceof Date && isSame(old, {})) return now.toJSON();
  const inner = (key: Key) => withDates(member(old, key), member(now, key));
  if (Array.isArray(old)) return old.map((_, at) => inner(at));
  return isObject(old) ? objectOf(Object.keys(old), inner) : old;
}`,
  `
/** Return the names of the properties whose difference forces replacement. */
function replacing(olds: object, news: object): string[] {
  const forcing = [...compareProps(olds, news)].filter(([, action]) => action > UPDATE);  @tree
  return forcing.map(([name]) => name).sort();  @tree
  return changed(olds, news).filter((name) => IMMUTABLE.includes(name)).sort();  @!tree @!direction
  const [old, now] = normalizedSides(olds, news);  @!tree @direction
  const forcesReplacement = (name: string) =>  @!tree @direction
    (INCREASE_ONLY.includes(name) && !grows(member(old, name), member(now, name))) ||  @increase
    (DECREASE_ONLY.includes(name) && !grows(member(now, name), member(old, name))) ||  @decrease
    IMMUTABLE.includes(name);  @!tree @direction
  return changed(olds, news).filter(forcesReplacement).sort();  @!tree @direction
}`,
  `
/** Return the error for a replacement that would rest on a guess. */
function undecided(names: string[]): Error {
  const sentences = [
    "Cannot tell whether to replace the resource for " + names.join(", ") + ".",
    "If the module's header lists its rule as unsupported, rewrite that, or use whyreplace/diff.",  @inexact
    "If its order is unclear, add a rule: number, quantity, version-prefix or null-is-missing.",  @direction
    "If you edited the elements of a set, give that list the rule keyed.",  @pairings
  ];
  return new Error(sentences.join(" "));
}`,
];
