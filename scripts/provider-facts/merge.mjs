// @ts-check
// Merges the facts of two releases of a provider, so that forcing is definite only where both agree:
//
//   older                  newest                   merged
//   disk       !           disk                     disk       ?
//     size                   size       !             size       !
//     label                  label                    label      ?
//
// It takes facts instead of table rows, because a row omits plain nested strings and an inherited `!`.

import { holdsSecret, mayForce } from "./describe.mjs";
import { sortByKey } from "./table.mjs";

/**
 * @typedef {import("./describe.mjs").Fact} Fact
 * @typedef {import("./describe.mjs").TypeFacts} TypeFacts
 */

/**
 * A type that only one release has keeps its facts.
 *
 * @param {Map<string, TypeFacts>} older
 * @param {Map<string, TypeFacts>} newest
 * @returns {Map<string, TypeFacts>}
 */
export function mergeReleases(older, newest) {
  const merged = new Map(newest);
  for (const [type, { sdk, facts }] of older) {
    const other = newest.get(type);
    merged.set(type, { sdk, facts: other ? mergeAttributes(facts, other.facts) : facts });
  }
  return merged;
}

/**
 * Merges the attributes of a type or a block that both releases have.
 *
 * @param {Fact[]} older
 * @param {Fact[]} newest
 * @returns {Fact[]}
 */
function mergeAttributes(older, newest) {
  const pairs = Map.groupBy([...older, ...newest], ({ name }) => name);
  return sortByKey(pairs).map(([, facts]) =>
    (facts.length === 1 ? facts.map(optional) : facts).reduce(mergeFact),
  );
}

/**
 * The documents of a release that lacks an attribute do not have it. If it were required, they would no longer fit
 * their type, whose secrets would then not be masked.
 *
 * @param {Fact} fact
 * @returns {Fact}
 */
const optional = (fact) => (fact.presence === "r" ? { ...fact, presence: "" } : fact);

/**
 * What omitting an attribute means is the older release's: merging that would make unchanged resources read as
 * changed. If the older release requires the attribute, only the newest one can omit it, and so decides.
 *
 * @param {Fact} older
 * @param {Fact} newest
 * @returns {Pick<Fact, "presence" | "default">}
 */
function mergeOmission(older, newest) {
  const { presence, default: value } = older.presence === "r" ? newest : older;
  return { presence, default: value };
}

/**
 * @param {Fact} older
 * @param {Fact} newest
 * @returns {Fact}
 */
function mergeFact(older, newest) {
  const merged = {
    ...older,
    ...mergeOmission(older, newest),
    cost: mergeCost(older.cost, newest.cost),
    sensitive: older.sensitive || newest.sensitive,
    isLenient: older.isLenient || newest.isLenient,
  };
  if (older.children) return { ...merged, children: mergeAttributes(childrenOf(older), childrenOf(newest)) };

  // If a leaf has become a block, it stays a leaf, and answers for that block's contents.
  return {
    ...merged,
    cost: merged.cost || (mayForce(newest) ? "?" : ""),
    sensitive: merged.sensitive || holdsSecret(newest),
  };
}

/**
 * @param {string} older
 * @param {string} newest
 * @returns {string}
 */
function mergeCost(older, newest) {
  if (older === newest) return older;
  const bothForceOnLength = [older, newest].every((cost) => /[!#]/.test(cost));
  return bothForceOnLength ? "#?" : "?";
}

/**
 * A block's attributes, with the `!` that they inherit from it.
 *
 * @param {Fact} block
 * @returns {Fact[]}
 */
function childrenOf({ cost, children = [] }) {
  if (cost !== "!") return children;
  return children.map((child) => (child.presence === "x" ? child : { ...child, cost }));
}
