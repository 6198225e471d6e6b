// Selects the differences that the generated test contains.

import { buffer, call, optionBuffers } from "../bridge/module.js";
import { checkedOptions } from "../bridge/options.js";
import { rulesIn } from "../bridge/rules.js";
import { optionsOf } from "../bridge/source.js";
import type { Finding, ShownValue } from "../generated/types.js";
import type { Options } from "../model/options.js";
import type { ChangedProperty, Comparison } from "../model/report.js";
import { tokenize } from "../text/json-tree.js";
import type { Unwrapped } from "./wrappers.js";

/** A property that differed. */
export type Differing = Pick<ChangedProperty, "property" | "oldValue" | "newValue">;

/** Returns the differing properties that are safe to commit. `decided` is the comparison under the generated rules. */
export function differingIn(comparison: Comparison, decided: Comparison): Differing[] {
  const unmasked = unmaskedProperties(comparison, decided);
  const differing = [...settledProperties(comparison), ...comparison.changedProperties];
  return differing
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
function settledProperties({ findings }: Comparison): Differing[] {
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
  const tokens = values.flatMap((value) => tokenize(value?.text ?? ""));
  return tokens.some((token) => /^-?\d/.test(token) && /(?:\d\D?){16}|e/i.test(token));
}

/** The two documents of a test. */
export function documentsOf(differing: readonly Differing[]): Unwrapped {
  const sideOf = (side: "oldValue" | "newValue") =>
    Object.fromEntries(
      differing.flatMap((change) => (side in change ? [[change.property, change[side]]] : [])),
    );
  return { old: sideOf("oldValue"), now: sideOf("newValue") };
}

/** The properties that change in a test. Its documents are compared anew, because the originals may have other shapes. */
export function changedBetween(old: object, now: object, options: Options): string[] {
  const json = (document: object) => buffer(JSON.stringify(document));
  const given = checkedOptions(options);
  const handle = call(
    ({ ComparisonHandle }) => new ComparisonHandle(json(old), json(now), true, true, ...optionBuffers(given)),
  );
  try {
    return call(() => handle.changedProperties(0)).map(({ property }) => property);
  } finally {
    handle.free();
  }
}
