// @ts-check
// Seeded numbers, and words that do not repeat, for generated scenarios.

/** @typedef {{ below(limit: number): number, word(): string }} Random */

const WORDS =
  `amber birch cedar delta ember fjord grove heron inlet juniper kelp larch maple north onyx pine quartz reef slate tarn
  umber vale willow xenon yarrow zephyr aspen basalt coral dune elder flint garnet hazel indigo jasper`.split(
    /\s+/,
  );

/** @type {(seed: number) => Random} */
export function randomOf(seed) {
  let state = Math.imul(seed, 0x9e3779b1) >>> 0;
  /** @param {number} limit */
  const below = (limit) => {
    state = (Math.imul(state, 1664525) + 1013904223) >>> 0;
    return Math.floor((state / 2 ** 32) * limit);
  };
  const unused = [...WORDS];
  return { below, word: () => unused.splice(below(unused.length), 1).join() };
}
