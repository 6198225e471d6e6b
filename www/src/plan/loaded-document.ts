// The cards and rows that the page has received. A card that changes is replaced, so that the others need not be rendered again.

import { groupBy } from "#package/text/collections.js";
import type { CardView, RowView } from "#package/view/document/types.js";
import type { DocumentBatch, DocumentEntry } from "../report/document-types.js";

export interface LoadedCard {
  view: CardView;
  entries: readonly DocumentEntry[];
}

export class LoadedDocument {
  readonly cards = new Map<string, LoadedCard>();
  readonly entries = new Map<number, DocumentEntry>();
  /** Where the next batch starts. Null once all have arrived. */
  next: number | null = null;

  add({ cards, entries, next }: DocumentBatch): void {
    for (const view of cards)
      this.cards.set(view.id, { view, entries: this.cards.get(view.id)?.entries ?? [] });
    for (const entry of entries) this.entries.set(entry.id, entry);

    for (const [id, added] of groupBy(entries, ({ card }) => card)) {
      const card = this.cards.get(id);
      if (card) this.cards.set(id, { ...card, entries: [...card.entries, ...added] });
    }
    this.next = next;
  }

  /** Fills in rows that were loaded on request. */
  addRows(rows: readonly RowView[]): void {
    for (const row of rows) {
      const entry = this.entries.get(row.id);
      const card = entry && this.cards.get(entry.card);
      if (entry === undefined || card === undefined) continue;

      entry.row = row;
      this.cards.set(entry.card, { ...card });
    }
  }
}
