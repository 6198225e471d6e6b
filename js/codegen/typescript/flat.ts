// TypeScript templates for rules that only name top-level properties.

export const FLAT_RULES = `
/** Normalize properties so that equivalent values compare equal. */
export function normalize(props: object): Props {
  props = withoutKeys(props, IGNORED);  @form @ignore
  return convertValues(props, $TABLE);  @form
  return withoutKeys(props, IGNORED);  @!form @ignore
  return { ...props };  @!form @!ignore
}`;

export const FLAT_DIFF = `
/** Tell Pulumi whether to update or replace the resource. */
export async function diff(_id: string, olds: object, news: object) {
  const [old, now] = [comparable(olds), comparable(news)];
  const names = changed(old, now);
  const forcing = replacing(withDates(old, news) as Props, now);
  const replaces = forcing.filter((name) => isEdited(olds, now, name));
  if (isGuess(old, now, replaces)) throw undecided(replaces);  @direction
  const unchanged = propertiesOf(olds).filter((name) => !names.includes(name));  @stable
  const stables = STABLE.filter((name) => unchanged.includes(name));  @stable
  const inputs = unwrapped(now, INPUT_WRAPPER);  @unique @inputWrapper
  const isSet = (name: string) => hasScalar(member({{inputWrapper:inputs}}{{!inputWrapper:now}}, name));  @unique
  const collides = UNIQUE.some((name) => replaces.includes(name) || isSet(name));  @unique
  const deletesFirst = replaces.length > 0 && collides;  @unique @!deleteFirst
  const deletesFirst = replaces.some((name) => {{unique:collides || }}DELETE_FIRST.includes(name));  @deleteFirst
  const changes = names.length > 0;
  return { changes, replaces, $STABLES, deleteBeforeReplace: $DELETES_FIRST };
}`;

export const FLAT = [
  `
/** Return the names of the properties that changed. */
export function changed(old: object, now: object): string[] {
  const [before, after] = normalizedSides(old, now);
  const names = Object.keys(hasInputKeys(old) ? { ...after, ...before } : { ...after });  @state
  const names = Object.keys({ ...after, ...before });  @!state
  return names.filter((name) => !isSame(member(before, name), member(after, name)));  @!computed
  const isComputed = (name: string) => !hasInputKeys(old) && SET_BY_SERVICE.includes(name);  @computed
  return names.filter(  @computed
    (name) => !isSame(member(before, name), member(after, name), isComputed(name)),  @computed
  );  @computed
}`,
];

export const FLAT_HELPERS = [
  `
/** Return the two sides to compare. */
function normalizedSides(olds: object, news: object): Props[] {
  return {{wrapper:unwrappedSides(olds, news)}}{{!wrapper:[inputsIn(olds, news), news]}}.map(normalize);
}`,
  `
/** Check whether a replacement rests only on values that have no clear order. */
function isGuess(olds: object, news: object, replaces: string[]): boolean {
  const [old, now] = normalizedSides(olds, news);
  const isUnclear = (name: string) =>
    !IMMUTABLE.includes(name) && lacksOrder(member(old, name), member(now, name));
  return replaces.length > 0 && replaces.every(isUnclear);
}`,
  `
/** Check whether a value is or contains a scalar other than null. */
function hasScalar(value: unknown): boolean {
  return isContainer(value) ? Object.values(value).some(hasScalar) : !isNull(value);
}`,
];
