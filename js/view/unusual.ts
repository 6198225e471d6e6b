// Ranks the values of a group, so that a limit does not hide an outlier.

import { sumBy } from "./collections.js";
import type { AttributeView } from "./types.js";
import { spanText } from "./values.js";

/** Values are compared by their first words only. */
const MAX_WORDS = 200;

export function countBy(keys: readonly string[]): Map<string, number> {
  const counts = new Map<string, number>();
  for (const key of keys) counts.set(key, (counts.get(key) ?? 0) + 1);
  return counts;
}

const textOf = ({ old, new: now }: AttributeView): string => spanText((now ?? old)?.spans ?? []);

/**
 * Puts first the items that have a rare attribute, or a rare value apart from its digits: one `PowerUserAccess` among many
 * `ReadOnlyAccess`. Ties go by the words that most values share: `0.0.0.0/0` lacks those of `10.1.7.0/24`.
 */
export function unusualFirst<Item extends { attributes: AttributeView[]; resources: unknown[] }>(
  items: Item[],
): Item[] {
  const formOf = (row: AttributeView) => `${row.path}\n${textOf(row).replace(/\d+/g, "0")}`;
  const wordsOf = (row: AttributeView) =>
    textOf(row)
      .split(/\W+/, MAX_WORDS)
      .map((word, index) => `${row.path}\n${index}\n${word}`);
  const rows = items.flatMap(({ attributes }) => attributes);
  const paths = countBy(rows.map(({ path }) => path));
  const forms = countBy(rows.map(formOf));
  const words = countBy(rows.flatMap(wordsOf));
  // For each path, the count of its most frequent form, or of its absence.
  const usual = new Map([...paths].map(([path, count]) => [path, items.length - count]));
  for (const row of rows)
    usual.set(row.path, Math.max(usual.get(row.path) ?? 0, forms.get(formOf(row)) ?? 0));
  const shareOf = (row: AttributeView) => (forms.get(formOf(row)) ?? 0) / (usual.get(row.path) ?? 1);
  return items
    .map((item) => ({
      item,
      share: item.attributes.reduce((share, row) => Math.min(share, shareOf(row)), 1),
      shared: sumBy(item.attributes.flatMap(wordsOf), (word) =>
        Number((words.get(word) ?? 0) > items.length / 2),
      ),
    }))
    .sort(
      (a, b) => a.share - b.share || a.shared - b.shared || a.item.resources.length - b.item.resources.length,
    )
    .map(({ item }) => item);
}
