// Filters, groups and paginates the resources of a plan.

import type { ListItem } from "../report/types.js";

export const LIST_PAGE_SIZE = 100;
/** The number of similar resources from which they share a row. */
const MIN_GROUP_SIZE = 4;

/** The label of each filter. Shared links store the keys. */
export const FILTERS = {
  changes: "All changes",
  delete: "Destroy",
  replace: "Replace",
  update: "Update",
  create: "Create",
  import: "Import",
  forget: "Remove from state",
  move: "Move",
  defer: "Deferred",
  read: "Read",
  "no-op": "Unchanged",
  drift: "Drift",
  outputs: "Outputs",
};
export type Filter = keyof typeof FILTERS;

export interface ListState {
  filter: Filter;
  /** Words that must all occur in the stack, address or type. */
  query: string;
  page: number;
  /** The keys of the groups whose resources have their own rows. */
  expanded: readonly (string | null)[];
}

export const INITIAL_STATE: ListState = { filter: "changes", query: "", page: 0, expanded: [] };

export interface ListRow {
  item: ListItem;
  similar: ListItem[];
}

export const hasChange = ({ totals }: ListItem): boolean => totals.length > 0;

/** The filters that include a resource, broadest first. */
export function filtersOf(item: ListItem): [Filter, ...Filter[]] {
  if (item.section !== "resources") return [item.section];
  return hasChange(item) ? ["changes", ...item.totals] : [item.action];
}

export class Listing {
  /** The number of search matches for each filter. */
  readonly counts: Partial<Record<Filter, number>> = {};
  readonly matches: ListItem[];
  readonly rows: ListRow[];
  readonly page: number;
  readonly pageRows: ListRow[];

  constructor(
    readonly items: readonly ListItem[],
    readonly state = INITIAL_STATE,
  ) {
    const words = state.query.toLowerCase().split(/\s+/);
    const found = items.filter(({ stack, address, name, type }) => {
      const text = state.query && `${stack} ${address} ${name} ${type}`.toLowerCase();
      return words.every((word) => text.includes(word));
    });
    for (const item of found) {
      for (const filter of filtersOf(item)) this.counts[filter] = (this.counts[filter] ?? 0) + 1;
    }
    this.matches = found.filter((item) => filtersOf(item).includes(state.filter));
    this.rows = groupSimilar(this.matches, ({ groupKey }) =>
      state.expanded.includes(groupKey) ? null : groupKey,
    );
    this.page = Math.max(0, Math.min(state.page, Math.ceil(this.rows.length / LIST_PAGE_SIZE) - 1));
    this.pageRows = this.rows.slice(this.page * LIST_PAGE_SIZE, (this.page + 1) * LIST_PAGE_SIZE);
  }

  with(change: Partial<ListState>): Listing {
    return new Listing(this.items, { ...this.state, ...change });
  }

  indexOf(id: number | null): number {
    return this.rows.findIndex(({ item }) => item.id === id);
  }

  /** Returns a listing in which one of `items` has its own row on the current page. */
  showing(item: ListItem): Listing {
    let listing: Listing = this.matches.includes(item)
      ? this
      : this.with({ query: "", filter: filtersOf(item)[0] });
    if (listing.indexOf(item.id) < 0)
      listing = listing.with({ expanded: [...this.state.expanded, item.groupKey] });
    const page = Math.floor(listing.indexOf(item.id) / LIST_PAGE_SIZE);
    return page === listing.page ? listing : listing.with({ page });
  }
}

/** Merges items with the same key into the first of them, if there are enough. A null key is never merged. */
export function groupSimilar<Item>(
  items: readonly Item[],
  keyOf: (item: Item) => string | null,
): { item: Item; similar: Item[] }[] {
  const groups = new Map<string | null, Item[]>();
  const members = items.map((item) => {
    const key = keyOf(item);
    const group = groups.get(key) ?? [];
    if (key !== null) groups.set(key, group);
    group.push(item);
    return { item, group };
  });
  return members
    .filter(({ item, group }) => group.length < MIN_GROUP_SIZE || item === group[0])
    .map(({ item, group }) => ({ item, similar: group.length < MIN_GROUP_SIZE ? [] : group.slice(1) }));
}
