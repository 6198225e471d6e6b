// Decides when settings end. They belong to one resource, which is recognized by the keys of its documents.

import type { PairKeys } from "#package/generated/boundary.js";
import { DEFAULT_INPUTS, type Inputs, SETTINGS } from "../engine/inputs.js";
import { SIDES, type Side } from "../report/types.js";

export type SettingValues = Pick<Inputs, (typeof SETTINGS)[number]>;

/** It is immutable, so that undo can restore it. */
export interface SettingsScope {
  /** Settings that persist across resources: rules that the user wrote or loaded, and those that a script set. */
  readonly lasting: SettingValues;
  /** The resource that was compared last. */
  readonly resource?: PairKeys | undefined;
  /** Its settings. One that has changed since was chosen for the next resource. */
  readonly used?: SettingValues | undefined;
  /** If the resource is an example, the documents that have not been replaced. */
  readonly exampleSides?: readonly Side[] | undefined;
  /** The settings of the previous resource, which the user can restore. */
  readonly ended?: Partial<SettingValues> | undefined;
}

export const settingValues = ({
  rules,
  type,
  oldIs,
  rulesApplied,
  dialect,
  options,
}: Inputs): SettingValues => ({
  rules,
  type,
  oldIs,
  rulesApplied,
  dialect,
  options,
});

export const NEW_SCOPE: SettingsScope = { lasting: settingValues(DEFAULT_INPUTS) };

export const withLasting = (scope: SettingsScope, settings: Partial<SettingValues>): SettingsScope => ({
  ...scope,
  lasting: { ...scope.lasting, ...settings },
});

/** The documents that have mostly other keys than the resource, or state another type. */
function foreignSides(
  { resource, exampleSides }: SettingsScope,
  { keys, statedType }: PairKeys,
): readonly Side[] {
  if (resource === undefined) return [];
  if (statedType && resource.statedType && statedType !== resource.statedType) return SIDES;

  const known = new Set(resource.keys.map(({ path }) => path));
  const knownShare = (some: PairKeys["keys"]) =>
    some.filter(({ path }) => known.has(path)).length / some.length;

  // A side is foreign if less than half of its keys are known. Exactly half can be chance, as with `name` in
  // a document of two keys. It is then foreign if the known resource is only an example, or if less than half
  // of the keys of the two sides together are known.
  return SIDES.filter((side) => {
    const share = knownShare(keys.filter((key) => (side === "old" ? key.isInOld : key.isInNew)));
    return share < 0.5 || (share === 0.5 && (exampleSides !== undefined || knownShare(keys) < 0.5));
  });
}

export const isOtherResource = (scope: SettingsScope, compared: PairKeys): boolean =>
  foreignSides(scope, compared).length === SIDES.length;

/** Follows the resource through edits, but not through the state between two pastes. */
export function afterComparison(scope: SettingsScope, compared: PairKeys, inputs: Inputs): SettingsScope {
  if (compared.keys.length === 0 || foreignSides(scope, compared).length > 0) return scope;

  // Do not update an example's keys, so that the example also ends if they are edited one by one.
  if (scope.exampleSides && scope.resource) return scope;

  // Keep the previous type if the pair states none, as between two pastes, when its documents' types differ.
  const resource = { ...compared, statedType: compared.statedType ?? scope.resource?.statedType ?? null };
  return { ...scope, resource, used: scope.exampleSides ? scope.used : settingValues(inputs) };
}

/** The settings that change when the resource ends, with their next values. Answers in the table always end. */
export function endingSettings({ lasting, used }: SettingsScope, inputs: Inputs): Partial<SettingValues> {
  const ending = SETTINGS.filter((name) => {
    const isOfResource = name === "rules" || inputs[name] === used?.[name];
    return isOfResource && JSON.stringify(inputs[name]) !== JSON.stringify(lasting[name]);
  });
  return Object.fromEntries(ending.map((name) => [name, lasting[name]]));
}
