// Selects the differences that the generated test contains.

import { rulesIn } from "../bridge/rules.js";
import { optionsOf } from "../bridge/source.js";
import type { Finding, ShownValue } from "../generated/types.js";
import type { ChangedProperty, Comparison } from "../model/report.js";

/** A property that differed. */
export interface Differing extends Pick<ChangedProperty, "property" | "oldValue" | "newValue"> {
  /** Whether it has really changed. */
  isChanged: boolean;
}

/** Returns the differing properties that are safe to commit. `decided` is the comparison under the generated rules. */
export function differingIn(comparison: Comparison, decided: Comparison): Differing[] {
  const unmasked = unmaskedProperties(comparison, decided);
  const remaining = new Set(decided.changedProperties.map(({ property }) => property));
  const differing = [...settledProperties(comparison), ...comparison.changedProperties];
  return differing
    .map((change) => ({ ...change, isChanged: remaining.has(change.property) }))
    .filter(({ property }) => unmasked.has(property))
    .filter(({ property }) => !hasLongNumber(comparison, property) && !mayBeServerSet(decided, property));
}

/** Whether a property differs only in keys that the new side lacks. Nothing tells if the user removed them. */
function mayBeServerSet({ findings }: Comparison, property: string): boolean {
  const isOnlyOld = ({ kind, steps }: Finding) => kind === "delete" && typeof steps.at(-1) === "string";
  const own = findings.filter((finding) => finding.steps[0] === property);
  const effective = own.filter((finding) => finding.class !== "spurious");
  return own.length === 0 || (effective.length > 0 && effective.every(isOnlyOld));
}

/**
 * Returns the differing properties that neither rule set marks as secret, for any type. Ignores `reveal`,
 * because generated tests get committed.
 */
function unmaskedProperties(comparison: Comparison, decided: Comparison): Set<string> {
  const types = [comparison, decided].flatMap((each) => rulesIn(optionsOf(each).rules ?? "{}") ?? []);
  const secret = types
    .flatMap((each) => each.rules)
    .filter(({ words }) => words.some((word) => /^(?:secret|hashed)(?![\w-])/.test(word)));
  const masks = { "*": Object.fromEntries(secret.map(({ path }) => [path, "secret"])) };
  const { facts } = optionsOf(comparison);
  const masked = comparison.decide({ type: comparison.type || undefined, rules: masks, facts });
  const shown = masked.changedProperties.filter((change) => !change.masked);
  masked.dispose();
  return new Set(shown.map(({ property }) => property));
}

/** Returns the properties that the comparison's rules already treat as equivalent. */
function settledProperties({
  findings,
}: Comparison): Pick<ChangedProperty, "property" | "oldValue" | "newValue">[] {
  const value = (name: "oldValue" | "newValue", side: ShownValue | null) =>
    side === null ? {} : { [name]: JSON.parse(side.text ?? "null") as unknown };
  return findings.flatMap(({ class: is, steps: [property, ...inside], old, new: now }) => {
    const isShown = [old, now].every((side) => side === null || side.text !== null);
    if (is !== "spurious" || typeof property !== "string" || inside.length > 0 || !isShown) return [];
    return [{ property, ...value("oldValue", old), ...value("newValue", now) }];
  });
}

/** Whether a number that differs may have more digits than JavaScript keeps. */
function hasLongNumber({ findings }: Comparison, property: string): boolean {
  const values = findings.flatMap(({ steps, old, new: now }) => (steps[0] === property ? [old, now] : []));
  return values.some((value) => value?.type === "number" && /(?:\d\D?){16}|e/i.test(value.text ?? ""));
}
