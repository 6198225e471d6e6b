// How a type's rule for a path combines with one that it inherits, as from `*`. In each family, its own keywords win.
//
//   inherited   wanted      own
//   immutable   ignore      ignore
//   ignore      immutable   immutable, optional

import { describeKeyword, keywordName } from "./keywords.js";

/** `secret` neither overrides a scope keyword nor yields to one. */
const familyOf = (keyword: string) => (keyword === "secret" ? keyword : describeKeyword(keyword)?.family);

const inFamily = (keywords: readonly string[], family: ReturnType<typeof familyOf>): string[] =>
  keywords.filter((keyword) => familyOf(keyword) === family);

const isIgnored = (keywords: readonly string[]): boolean => keywords.map(keywordName).includes("ignore");

/** The keywords that apply. An inherited cost has no effect on a path that is ignored. */
export function withInherited(own: readonly string[], inherited: readonly string[]): string[] {
  const overridden = [...own.map(familyOf), ...(isIgnored(own) ? ["cost"] : [])];
  return [...own, ...inherited.filter((keyword) => !overridden.includes(familyOf(keyword)))];
}

/** The next own keywords. None can cancel an inherited normalizer, flag or `secret`. */
export function overriding(
  wanted: readonly string[],
  own: readonly string[],
  inherited: readonly string[],
): string[] {
  const cancels = (family: "cost" | "scope") =>
    inFamily(inherited, family).length > 0 && inFamily(wanted, family).length === 0;
  const losesInheritedCost =
    cancels("cost") && inFamily(own, "cost").length === 0 && !isIgnored([...own, ...wanted]);

  // A bare `optional` has only ended the inherited scope, as `ignore` now does.
  const dropsOptional = isIgnored(wanted) && inFamily(inherited, "scope").length > 0;
  const next = wanted.filter((keyword) => !(dropsOptional && keyword === "optional"));

  const isInherited = (keyword: string) =>
    !own.includes(keyword) &&
    inFamily(next, familyOf(keyword)).join() === inFamily(inherited, familyOf(keyword)).join();
  return [
    ...next.filter((keyword) => !isInherited(keyword)),
    ...(losesInheritedCost ? ["mutable"] : []),
    ...(cancels("scope") ? ["optional"] : []),
  ];
}
