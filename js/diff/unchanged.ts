// Remembers the module's answers for equal documents, so that an unchanged resource is not serialized.

import type { Diff } from "../generated/types.js";
import type { LoadedRules } from "./rules.js";

/** Beyond either limit, the cache starts over. That bounds the memory if every call has another shape. */
const MAX_ANSWERS = 4096;
const MAX_SHAPES_LENGTH = 2_000_000;

const emptyCache = () => ({ answers: new WeakMap<LoadedRules, Map<string, Diff>>(), count: 0, length: 0 });
let cache = /* @__PURE__ */ emptyCache();

/**
 * Returns the result for a document that equals its old version, and holds none of Pulumi's markers. Only the
 * first of each shape is passed to `decide`. If that throws, nothing is stored.
 */
export function unchangedDiff(
  document: object,
  rules: LoadedRules,
  type: string | undefined,
  decide: () => Diff,
): Diff {
  const shape = shapeOf(document, rules, type);
  const known = cache.answers.get(rules)?.get(shape);
  if (known !== undefined) return copyOf(known);

  const result = decide();
  remember(rules, shape, copyOf(result));
  return result;
}

/**
 * Everything but the rules on which the result depends. `stables` lists keys of the document. `oldIs` matters
 * only for keys that differ.
 */
function shapeOf(document: object, { mayHaveStable }: LoadedRules, type = ""): string {
  if (!mayHaveStable) return type;

  const keys = Object.keys(document).filter((key) => Reflect.get(document, key) !== undefined);
  return JSON.stringify([type, keys]);
}

function remember(rules: LoadedRules, shape: string, result: Diff): void {
  if (cache.count >= MAX_ANSWERS || cache.length > MAX_SHAPES_LENGTH) cache = emptyCache();

  const answers = cache.answers.get(rules) ?? new Map<string, Diff>();
  cache.answers.set(rules, answers.set(shape, result));
  cache.count += 1;
  cache.length += shape.length;
}

/** The caller may modify its result. `structuredClone` would cost more than the comparison. */
const copyOf = (result: Diff): Diff => ({
  action: result.action,
  atLeast: result.atLeast,
  changes: result.changes,
  changedKeys: result.changedKeys.slice(),
  replaces: result.replaces.slice(),
  deleteBeforeReplace: result.deleteBeforeReplace,
  unrepaired: [],
  stables: result.stables.slice(),
  typeMismatches: result.typeMismatches.slice(),
});
