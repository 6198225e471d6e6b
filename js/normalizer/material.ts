// Collects the generator's inputs as plain data, so that the page can generate code without calling the
// core.

import type { OldIs, ShownValue } from "../generated/types.js";
import { optionsOf } from "../lazy-report.js";
import type { RuleSet } from "../options.js";
import type { ChangedProperty, Comparison } from "../report.js";
import { rulesIn } from "../rules.js";
import { rulesFor, type WrittenRule } from "./rules.js";

export interface Material {
  rules: WrittenRule[];
  /** With `"state"`, only configured properties are compared. */
  oldIs: OldIs;
  /** Non-sensitive properties that differed, for the generated test. */
  differing: Differing[];
}

/** A property that differed. */
export interface Differing extends Pick<ChangedProperty, "property" | "oldValue" | "newValue"> {
  /** Whether it has really changed. */
  isChanged: boolean;
}

/**
 * Returns the applicable rules and the comparison's differences.
 *
 * @throws TypeError if the rules are invalid, or cover several types and no comparison is given.
 */
export function materialOf(rules: RuleSet | string | Uint8Array, comparison?: Comparison): Material {
  return {
    rules: rulesFor(rules, comparison?.type),
    oldIs: (comparison && optionsOf(comparison).oldIs) ?? "inputs",
    differing: comparison === undefined ? [] : differingIn(comparison, rules),
  };
}

/** Pulumi serializes a dynamic provider into this property, including any credentials that its code captures. */
const PROVIDER_CODE = "__provider";

function differingIn(comparison: Comparison, rules: RuleSet | string | Uint8Array): Differing[] {
  const unmasked = unmaskedProperties(comparison, rules);
  const shown = [...settledProperties(comparison), ...comparison.changedProperties].filter(
    ({ property }) =>
      property !== PROVIDER_CODE && unmasked.has(property) && !hasLongNumber(comparison, property),
  );
  if (shown.length === 0) return [];
  const decided = comparison.decide({ type: comparison.type || undefined, rules });
  const remaining = new Set(decided.changedProperties.map(({ property }) => property));
  decided.dispose();
  return shown.map((change) => ({ ...change, isChanged: remaining.has(change.property) }));
}

/**
 * Returns the differing properties that neither rule set marks as secret, for any type. Ignores `reveal`,
 * because generated tests get committed.
 */
function unmaskedProperties(comparison: Comparison, rules: RuleSet | string | Uint8Array): Set<string> {
  const { rules: own = "{}" } = optionsOf(comparison);
  const types = [own, rules].flatMap((each) => rulesIn(each) ?? []);
  const secret = types
    .flatMap((each) => each.rules)
    .filter(({ words }) => words.some((word) => /^secret(?![\w-])/.test(word)));
  const masks = { "*": Object.fromEntries(secret.map(({ path }) => [path, "secret"])) };
  const masked = comparison.decide({ type: comparison.type || undefined, rules: masks });
  const shown = masked.changedProperties.filter((change) => "oldValue" in change || "newValue" in change);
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
