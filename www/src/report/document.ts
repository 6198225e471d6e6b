// Serves a plan's document in batches, so that its first screen appears before the other rows are built.

import type { PlainPlan, Resource } from "#package/model/report.js";
import { qualifiedName } from "#package/model/stacks.js";
import { countBy } from "#package/text/collections.js";
import { StackCards } from "#package/view/document/cards.js";
import { contentsOf } from "#package/view/document/contents.js";
import { type RiskList, riskList } from "#package/view/document/risk-list.js";
import type { CardView, RowSlot, RowView } from "#package/view/document/types.js";
import type { OutlinedStack } from "#package/view/plan/outline/stacks.js";
import { stackRank, stacksOf } from "#package/view/plan/outline/stacks.js";
import { type PlanHeading, planHeading } from "#package/view/report.js";
import type {
  DocumentBatch,
  DocumentEntry,
  DocumentOverview,
  Filter,
  SearchResult,
} from "./document-types.js";
import { filtersByResource } from "./filters.js";
import { PlanSearch } from "./search.js";

const FIRST_BATCH_ROWS = 25;
const BATCH_ROWS = 50;
/** After this many rows, routine updates and creations load on request. */
const MAX_AUTOMATIC_ROWS = 3_000;

/** A card, or one of its rows. */
interface DocumentItem {
  card: CardView;
  slot?: RowSlot;
}

export class PlanDocument {
  readonly #stacks: OutlinedStack[];
  readonly #heading: PlanHeading;
  readonly #risks: RiskList;
  readonly #cards: StackCards[];
  readonly #filters: Map<Resource, Filter[]>;
  readonly #search: PlanSearch;
  readonly #unread: Iterator<DocumentItem>;
  readonly #items: DocumentItem[] = [];

  constructor(plan: PlainPlan, maxAutomaticRows = MAX_AUTOMATIC_ROWS, { isStored = false } = {}) {
    this.#stacks = stacksOf(plan, { surface: "page", isStored }).sort(
      (a, b) => stackRank(a.heading) - stackRank(b.heading),
    );
    this.#heading = planHeading(plan, this.#stacks, { isStored });
    this.#risks = riskList(plan, this.#heading);
    this.#cards = this.#stacks.map((stack, index) => new StackCards(stack, index, this.#risks.risksOfRow));

    this.#filters = filtersByResource(plan, this.#stacks);
    this.#search = new PlanSearch(plan);
    this.#unread = itemsOf(this.#cards, maxAutomaticRows);
  }

  overview(): DocumentOverview {
    return {
      ...this.#heading,
      riskList: this.#risks.view,
      stacks: this.#stacks.map((stack) => stack.heading),
      contents: this.#cards.map(({ sections }) => contentsOf(sections)),
      filterCounts: Object.fromEntries(countBy([...this.#filters.values()].flat())),
      firstBatch: this.batch(0),
    };
  }

  batch(from: number): DocumentBatch {
    const cards: CardView[] = [];
    const entries: DocumentEntry[] = [];
    let room = from === 0 ? FIRST_BATCH_ROWS : BATCH_ROWS;

    for (let index = from; ; index++) {
      const item = this.#itemAt(index);
      if (item === undefined) {
        void this.#search.prepare(this.#filters.keys());
        return { cards, entries, next: null };
      }
      if (room === 0) return { cards, entries, next: index };

      const { card, slot } = item;
      if (slot === undefined) {
        cards.push(card);
        continue;
      }

      const row = slot.loading === "on-request" ? null : slot.build();
      entries.push({
        id: slot.resource.id,
        card: card.id,
        filters: this.#filters.get(slot.resource) ?? [],
        row,
      });
      if (row !== null) room--;
    }
  }

  /** Builds rows that their batch left out. */
  rows(ids: readonly number[]): RowView[] {
    const wanted = new Set(ids);
    const rows: RowView[] = [];
    for (let index = 0; rows.length < wanted.size; index++) {
      const item = this.#itemAt(index);
      if (item === undefined) break;
      if (item.slot && wanted.has(item.slot.resource.id)) rows.push(item.slot.build());
    }
    return rows;
  }

  search(query: string, budgetMs?: number): SearchResult {
    return this.#search.find(this.#filters.keys(), query, budgetMs);
  }

  /** The ID of the resource at an address. The filter tells a resource from its drift. */
  locate(name: string, filter: Filter): number | undefined {
    const named = [...this.#filters.keys()].filter(
      ({ stack, address }) => name === address || name === qualifiedName(stack, address),
    );
    const firstWith = (wanted: Filter) => named.find((each) => this.#filters.get(each)?.includes(wanted));
    return (firstWith(filter) ?? firstWith("changes") ?? firstWith("drift") ?? named[0])?.id;
  }

  #itemAt(index: number): DocumentItem | undefined {
    while (this.#items.length <= index) {
      const { done, value } = this.#unread.next();
      if (done) return undefined;
      this.#items.push(value);
    }
    return this.#items[index];
  }
}

export type DocumentQueries = Pick<PlanDocument, "batch" | "rows" | "search" | "locate">;

/** The queries that the worker and a saved report both answer. */
export const documentQueries = (document: () => PlanDocument): DocumentQueries => ({
  batch: (from) => document().batch(from),
  rows: (ids) => document().rows(ids),
  search: (query, budgetMs) => document().search(query, budgetMs),
  locate: (name, filter) => document().locate(name, filter),
});

function* itemsOf(stacks: readonly StackCards[], maxAutomaticRows: number): Generator<DocumentItem> {
  let rows = 0;
  for (const stack of stacks) {
    for (const { card, slots } of stack.parts()) {
      yield { card };
      for (const slot of slots) {
        if (slot.loading !== "on-request") rows++;
        const isPutOff = slot.loading === "routine" && rows > maxAutomaticRows;
        yield { card, slot: isPutOff ? { ...slot, loading: "on-request" } : slot };
      }
    }
  }
}
