// Which resources of a plan the list shows: those that change for one cause stand in one row.

import type { Action } from "whyreplace";
import type { Filter } from "../messages.js";
import type { Item } from "../report/types.js";

/** How many rows are listed at a time: the list stays quick however many there are. */
export const LIST_PAGE = 100;

/** Resources from which on those that are alike stand in one row. */
const ALIKE = 4;

const isPlanned = ({ section }: Item) => section === "resources";
export const changesNothing = (action: Action) => action === "no-op" || action === "read";
const does = (action: Action) => (item: Item) => isPlanned(item) && item.action === action;

/** What can be listed, in the order in which it can be chosen. */
export const FILTERS = {
  changes: (item: Item) => isPlanned(item) && !changesNothing(item.action),
  delete: does("delete"),
  replace: does("replace"),
  update: does("update"),
  create: does("create"),
  import: does("import"),
  forget: does("forget"),
  read: does("read"),
  "no-op": does("no-op"),
  drift: ({ section }: Item) => section === "drift",
  outputs: ({ section }: Item) => section === "outputs",
} satisfies Record<Filter, (item: Item) => boolean>;
export const FILTER_NAMES = Object.keys(FILTERS) as Filter[];

/** A resource, and those that change alike and have no rows of their own. */
export interface ListRow {
  item: Item;
  alike: readonly Item[];
}

export class Resources {
  filter: Filter = "changes";
  /** What is looked for in addresses and types: all of the words. */
  query = "";
  page = 0;
  /** What those have in common that were unfolded. */
  readonly #unfolded = new Set<string>();
  #found: { items: readonly Item[]; query: string; lists: Map<Filter, Item[]> } | undefined;
  #rows: { of: readonly Item[]; unfolded: number; rows: ListRow[] } | undefined;

  /** Resources that the search finds and a filter lets through, by default the one in force. */
  matching(items: readonly Item[], filter = this.filter): Item[] {
    return this.#lists(items).get(filter) ?? [];
  }

  /** Lists what else changes where no resource does. */
  begin(items: readonly Item[]) {
    if (this.filter !== "changes" || items.some(FILTERS.changes)) return;
    this.filter = (["outputs", "drift"] as const).find((name) => items.some(FILTERS[name])) ?? "changes";
  }

  /** The same as rows. */
  rows(items: readonly Item[]): ListRow[] {
    const of = this.matching(items);
    const unfolded = this.#unfolded.size;
    if (this.#rows?.of !== of || this.#rows.unfolded !== unfolded) {
      this.#rows = { of, unfolded, rows: this.#folded(of) };
    }
    return this.#rows.rows;
  }

  /** The page that is open: the last one, if the list has become shorter. */
  pageOf(items: readonly Item[]): number {
    const last = Math.ceil(this.rows(items).length / LIST_PAGE) - 1;
    return Math.max(0, Math.min(this.page, last));
  }

  /** Those on the page that is open. */
  shown(items: readonly Item[]): ListRow[] {
    const from = this.pageOf(items) * LIST_PAGE;
    return this.rows(items).slice(from, from + LIST_PAGE);
  }

  /** Gives those that are alike rows of their own. */
  unfold(item: Item) {
    this.#unfolded.add(commonOf(item));
  }

  /** Lets a resource be seen, whatever is looked for. */
  reveal(items: readonly Item[], item: Item) {
    if (!this.matching(items).includes(item)) {
      this.query = "";
      this.filter = FILTER_NAMES.find((filter) => FILTERS[filter](item)) ?? "changes";
    }
    if (!this.rows(items).some((row) => row.item === item)) this.unfold(item);
    this.page = Math.floor(this.rows(items).findIndex((row) => row.item === item) / LIST_PAGE);
  }

  #folded(items: readonly Item[]): ListRow[] {
    const groups = new Map<string, Item[]>();
    const grouped = items.map((item) => {
      const common = commonOf(item);
      const group = (this.#unfolded.has(common) ? undefined : groups.get(common)) ?? [];
      group.push(item);
      groups.set(common, group);
      return { item, group };
    });
    return grouped.flatMap(({ item, group }): ListRow[] => {
      if (group.length < ALIKE) return [{ item, alike: [] }];
      return item === group[0] ? [{ item, alike: group.slice(1) }] : [];
    });
  }

  #lists(items: readonly Item[]): Map<Filter, Item[]> {
    const { query } = this;
    if (this.#found?.items !== items || this.#found.query !== query) {
      const words = query.toLowerCase().split(/\s+/);
      const has = ({ stack = "", address, type }: Item) => {
        const text = `${stack} ${address} ${type}`.toLowerCase();
        return words.every((word) => text.includes(word));
      };
      const found = items.filter(has);
      const lists = new Map(FILTER_NAMES.map((name) => [name, found.filter(FILTERS[name])] as const));
      this.#found = { items, query, lists };
    }
    return this.#found.lists;
  }
}

/** What those have in common that stand in one row: what happens, and the cause as far as it is known at once. */
function commonOf(item: Item): string {
  const { section, address, type, action, stake, replaces, reasons, causedBy } = item;
  // What holds data is told by itself, and so is an update, of which the cause is not known yet.
  const isAlone = stake > 0 || (action === "update" && causedBy === null);
  return JSON.stringify([
    item.stack,
    section,
    type,
    action,
    replaces,
    reasons,
    causedBy,
    isAlone ? address : "",
  ]);
}
