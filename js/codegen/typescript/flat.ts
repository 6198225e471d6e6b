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
  const names = changed(withoutEngineKeys(olds), withoutEngineKeys(news));
  const replaces = names.filter((name) => IMMUTABLE.includes(name)).sort();  @!direction
  const [old, now] = [normalize(inputsIn(olds, news)), normalize(news)];  @direction @!wrapper
  const [old, now] = unwrappedSides(olds, news).map(normalize);  @direction @wrapper
  const forcesReplacement = (name: string) =>  @direction
    (INCREASE_ONLY.includes(name) && !grows(member(old, name), member(now, name))) ||  @increase
    (DECREASE_ONLY.includes(name) && !grows(member(now, name), member(old, name))) ||  @decrease
    IMMUTABLE.includes(name);  @direction
  const replaces = names.filter(forcesReplacement).sort();  @direction
  const unchanged = propertiesOf(olds).filter((name) => !names.includes(name));  @stable
  const stables = STABLE.filter((name) => unchanged.includes(name));  @stable
  const isUnique = replaces.some((name) => UNIQUE.includes(name));  @unique
  const changes = names.length > 0;
  return { changes, replaces, $STABLES, deleteBeforeReplace: $DELETES_FIRST };
}`;

export const FLAT = [
  `
/** Return the names of the properties that changed. */
export function changed(old: object, now: object): string[] {
  const [before, after] = [normalize(inputsIn(old, now)), normalize(now)];  @!wrapper
  const [before, after] = unwrappedSides(old, now).map(normalize);  @wrapper
  const names = Object.keys(hasInputKeys(old) ? { ...after, ...before } : { ...after });  @state
  const names = Object.keys({ ...after, ...before });  @!state
  return names.filter((name) => !isSame(member(before, name), member(after, name)));  @!computed
  const isComputed = (name: string) => !hasInputKeys(old) && SET_BY_SERVICE.includes(name);  @computed
  return names.filter(  @computed
    (name) => !isSame(member(before, name), member(after, name), isComputed(name)),  @computed
  );  @computed
}`,
];
