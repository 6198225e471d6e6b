// The state of the resource list.

import type { SharedView } from "whyreplace";
import { qualifiedName } from "#package/stacks.js";
import type { ItemCause, ListItem } from "../report/types.js";
import type { Context } from "../ui/context.js";
import { number } from "../ui/text.js";
import { FILTERS, type Filter, Listing, type ListState } from "./listing.js";

/** Causes are loaded in small batches, because other queries wait for each batch. */
const CAUSE_BATCH_SIZE = 20;

export class PlanController {
  listing = new Listing([]);
  /** The causes loaded so far, by resource ID. */
  causes = new Map<number, ItemCause>();

  constructor(readonly context: Context) {}

  get selectedIndex(): number {
    return this.listing.indexOf(this.context.analysis.selection.resource);
  }

  /** Lists a new result. `view` is the position stored in a shared link. */
  show(items: readonly ListItem[], view: SharedView = {}): void {
    const isNewPlan = this.context.analysis.selection.resource === null;
    let listing = new Listing(items, isNewPlan ? undefined : this.listing.state);
    const linkedFilter = Object.hasOwn(FILTERS, view.filter ?? "") ? (view.filter as Filter) : undefined;
    const filter =
      linkedFilter ?? (["changes", "outputs", "drift"] as const).find((name) => listing.counts[name]);
    if ((isNewPlan || linkedFilter) && filter && filter !== listing.state.filter)
      listing = listing.with({ filter });
    this.causes = new Map();
    this.#setListing(listing);
    if (view.resource === undefined) return;
    const isLinked = ({ stack, address }: ListItem) =>
      view.resource === address || view.resource === qualifiedName(stack, address);
    void this.select(listing.matches.find(isLinked) ?? items.find(isLinked));
  }

  update(change: Partial<ListState>): void {
    this.#setListing(this.listing.with({ page: 0, ...change }));
    const { matches, items } = this.listing;
    this.context.announcer.announce(`Showing ${number(matches.length)} of ${number(items.length)}`);
  }

  toggleFilter(filter: Filter): void {
    if (this.listing.items.length === 0) return;
    this.update({ filter: this.listing.state.filter === filter ? "changes" : filter });
  }

  async select(item: ListItem | undefined): Promise<void> {
    if (item === undefined) return;
    const selecting = this.context.analysis.selectResource(item.id);
    this.#setListing(this.listing.showing(item));
    (await this.context.navigation.find(`#item-${item.id}`))?.scrollIntoView({ block: "nearest" });
    await selecting;
  }

  /** Selects another resource in the stack of the current one. */
  goTo(address: string): void {
    const stack = this.context.analysis.result?.detail?.resource.stack;
    void this.context.navigation.to("#list");
    void this.select(this.listing.items.find((item) => item.stack === stack && item.address === address));
  }

  step(distance: number): void {
    const { rows } = this.listing;
    void this.context.navigation.to("#list");
    void this.select(rows[Math.max(0, Math.min(this.selectedIndex + distance, rows.length - 1))]?.item);
  }

  #setListing(listing: Listing): void {
    if (listing === this.listing) return;
    this.listing = listing;
    // Stacks are listed in input order, so the first row may not be the most dangerous.
    const first = listing.pageRows.find(({ item }) => item.dataLoss === "yes") ?? listing.pageRows[0];
    if (first && this.selectedIndex < 0) void this.context.analysis.selectResource(first.item.id);
    this.context.host.requestUpdate();
    void this.#loadCauses(listing);
  }

  /** Loads the visible rows first, then the destructive changes grouped under them, to count the avoidable ones. */
  async #loadCauses(listing: Listing): Promise<void> {
    const { analysis, host } = this.context;
    const { version } = analysis;
    const grouped = listing.pageRows.flatMap(({ item, similar }) => (item.destructive ? similar : []));
    const items = [...listing.pageRows.map(({ item }) => item), ...grouped];
    const ids = items.map(({ id }) => id).filter((id) => !this.causes.has(id));
    for (let from = 0; from < ids.length; from += CAUSE_BATCH_SIZE) {
      const causes = await analysis
        .query("causes", ids.slice(from, from + CAUSE_BATCH_SIZE))
        .catch(() => null);
      if (causes === null || listing !== this.listing || version !== analysis.version) return;
      for (const [id, cause] of causes) this.causes.set(id, cause);
      if (from < listing.pageRows.length || from + CAUSE_BATCH_SIZE >= ids.length) host.requestUpdate();
    }
  }
}
