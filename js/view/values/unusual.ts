// Ranks the values of a group, so that a limit does not hide an outlier.

import { countBy, sumBy } from "../../text/collections.js";

/** Values are compared by their first words only. */
const MAX_WORDS = 200;

interface RankedValue {
  path: string;
  text: string;
}

/**
 * Puts first the items that have a rare attribute, or a rare value apart from its digits: one `PowerUserAccess` among many
 * `ReadOnlyAccess`. Ties go by the words that most values share: `0.0.0.0/0` lacks those of `10.1.7.0/24`.
 */
export function unusualFirst<Item extends { resources: unknown[] }>(
  items: Item[],
  valuesOf: (item: Item) => RankedValue[],
): Item[] {
  const described = items.map((item) => ({
    item,
    values: valuesOf(item).map(({ path, text }) => ({
      path,
      form: `${path}\n${text.replace(/\d+/g, "0")}`,
      words: text.split(/\W+/, MAX_WORDS).map((word, index) => `${path}\n${index}\n${word}`),
    })),
  }));

  const all = described.flatMap(({ values }) => values);
  const pathCounts = countBy(all.map(({ path }) => path));
  const formCounts = countBy(all.map(({ form }) => form));
  const wordCounts = countBy(all.flatMap(({ words }) => words));

  // For each path, the count of its most frequent form, or of its absence.
  const usual = new Map([...pathCounts].map(([path, count]) => [path, items.length - count]));
  for (const { path, form } of all)
    usual.set(path, Math.max(usual.get(path) ?? 0, formCounts.get(form) ?? 0));

  const shareOf = (path: string, form: string) => (formCounts.get(form) ?? 0) / (usual.get(path) ?? 1);
  const isCommon = (word: string) => Number((wordCounts.get(word) ?? 0) > items.length / 2);
  const scored = described.map(({ item, values }) => ({
    item,
    lowestShare: values.reduce((lowest, { path, form }) => Math.min(lowest, shareOf(path, form)), 1),
    commonWords: sumBy(values, ({ words }) => sumBy(words, isCommon)),
  }));

  scored.sort(
    (a, b) =>
      a.lowestShare - b.lowestShare ||
      a.commonWords - b.commonWords ||
      a.item.resources.length - b.item.resources.length,
  );
  return scored.map(({ item }) => item);
}
