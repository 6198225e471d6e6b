// The resources of a plan as a list under headings: the search and the list are one stop of the Tab key each.

import { html, nothing, type TemplateResult } from "lit";
import { repeat } from "lit/directives/repeat.js";
import { addressParts } from "#package/tools/names.js";
import { ACTION_GLYPH, FILTER, number, TEXT } from "../messages.js";
import type { Item, Why } from "../report/types.js";
import { breakable, marked, sentence } from "../ui/text.js";
import { TONE } from "../ui/tone.js";
import { LIST_PAGE, type ListRow, type Resources } from "./listing.js";

/** So far the keys for a page go in the list. */
const PAGE_KEYS = 10;

export interface List {
  items: readonly Item[];
  resources: Resources;
  chosen: number | null;
  whys: ReadonlyMap<number, Why>;
  choose(item: Item): void;
  /** Chooses with the mouse. */
  open(item: Item): void;
  /** Goes to what is said about the chosen one. */
  enter(): void;
  /** Goes to the list. */
  toList(): void;
  searched(query: string): void;
  turned(page: number): void;
}

export function list(view: List): TemplateResult {
  const { items, resources, chosen } = view;
  const rows = resources.rows(items);
  const shown = resources.shown(items);
  const hidden = items.length - resources.matching(items).length;
  return html`<section role="group" class="resources" aria-label="Resources">
    <input
      id="search"
      type="search"
      placeholder="Search addresses and types"
      aria-label="Search addresses and types"
      spellcheck="false"
      autocomplete="off"
      data-gramm="false"
      .value=${resources.query}
      @input=${(event: Event) => view.searched((event.target as HTMLInputElement).value)}
      @keydown=${(event: KeyboardEvent) => {
        if (event.key !== "ArrowDown" && event.key !== "Enter") return;
        view.toList();
        event.preventDefault();
      }}
    />
    <div
      id="list"
      data-region
      part="list"
      role="listbox"
      tabindex="0"
      aria-label="Resources"
      aria-activedescendant=${shown.some(({ item }) => item.id === chosen) ? `item-${chosen}` : nothing}
      @click=${(event: Event) => {
        const option = (event.target as HTMLElement).closest("[role=option]");
        const row = shown.find(({ item }) => `item-${item.id}` === option?.id);
        if (row !== undefined) view.open(row.item);
      }}
      @keydown=${(event: KeyboardEvent) => keyPressed(view, rows, event)}
    >
      ${groupsOf(shown).map(({ name, rows: inGroup }) => group(view, name, inGroup, rows))}
    </div>
    ${rows.length === 0 ? html`<p class="waiting">${TEXT.noneListed(resources.query)}</p>` : nothing}
    ${rows.length > LIST_PAGE ? pages(view, shown.length, rows.length) : nothing}
    ${hidden > 0 ? html`<p class="note">${TEXT.notListed(hidden, resources.query)}</p>` : nothing}
  </section>`;
}

function keyPressed({ chosen, choose, enter }: List, rows: readonly ListRow[], event: KeyboardEvent) {
  if (event.altKey || event.ctrlKey || event.metaKey) return;
  const index = rows.findIndex(({ item }) => item.id === chosen);
  const last = rows.length - 1;
  const to = {
    ArrowDown: index + 1,
    ArrowUp: index - 1,
    PageDown: index + PAGE_KEYS,
    PageUp: index - PAGE_KEYS,
    Home: 0,
    End: last,
  }[event.key];
  const row = rows[Math.max(0, Math.min(to ?? -1, last))];
  if (event.key === "Enter") enter();
  else if (to === undefined) return;
  else if (row !== undefined) choose(row.item);
  event.preventDefault();
}

/** Rows under one heading. */
interface ListGroup {
  name: string;
  rows: ListRow[];
}

/** The rows stand in the order of danger, so that each heading comes once but for a page's end. */
function groupsOf(rows: readonly ListRow[]): ListGroup[] {
  const groups: ListGroup[] = [];
  for (const row of rows) {
    const name = headingOf(row.item);
    const last = groups.at(-1);
    if (last?.name === name) last.rows.push(row);
    else groups.push({ name, rows: [row] });
  }
  return groups;
}

const headingOf = ({ section, action, stake }: Item) =>
  section !== "resources" ? FILTER[section] : stake > 0 ? "holds data" : FILTER[action];

function group(view: List, name: string, rows: readonly ListRow[], all: readonly ListRow[]): TemplateResult {
  return html`<p class="heading" aria-hidden="true">${name}</p>
    <ul role="group" aria-label=${name}>
      ${repeat(
        rows,
        ({ item }) => item.id,
        (row) => option(view, row, all),
      )}
    </ul>`;
}

function option({ chosen, whys }: List, row: ListRow, all: readonly ListRow[]): TemplateResult {
  const { item, alike } = row;
  const { module, name } = addressParts(item.address);
  const context = [item.stack, module].filter(Boolean).join(" · ");
  return html`<li
    id="item-${item.id}"
    role="option"
    class=${TONE[item.action]}
    aria-selected=${item.id === chosen}
    aria-posinset=${all.indexOf(row) + 1}
    aria-setsize=${all.length}
  >
    ${context === "" ? nothing : html`<small class="module" dir="auto">${marked(context)}</small>`}
    <span class="sign ${item.action}" aria-hidden="true">${ACTION_GLYPH[item.action]}</span>
    <code class="name" dir="auto" title=${item.address}>${breakable(name)}</code>
    ${alike.length === 0 ? nothing : html`<span class="alike">and ${number(alike.length)} more</span>`}
    <small class="because" dir="auto">${avoidable(row, whys)}${because(item, whys.get(item.id))}</small>
  </li>`;
}

/** How many of a row need not change; nothing until that is known of all. */
function avoidable({ item, alike }: ListRow, whys: List["whys"]) {
  const all = [item, ...alike];
  const known = all.flatMap(({ id }) => whys.get(id) ?? []);
  const count = known.filter(({ isAvoidable }) => isAvoidable).length;
  if (count === 0 || known.length < all.length) return nothing;
  const which = count === all.length ? "" : `${number(count)} of ${number(all.length)} `;
  return html`<span class="badge avoidable">${which}avoidable</span> `;
}

/** Why it changes: in few words at once, and in better ones as soon as they are known. */
function because(item: Item, why: Why | undefined) {
  const { replaces, causedBy, deposed, isSettled } = item;
  const settled = isSettled ? html`<span class="badge settled">the same by your rules</span> ` : nothing;
  const old = deposed === null ? "" : `deposed ${deposed}: `;
  if (why !== undefined) return [settled, old, ...sentence(why.because, "")];
  if (causedBy !== null) return [settled, old, "because of ", ...marked(causedBy)];
  return [settled, old, ...marked(replaces.join(", "))];
}

/** Which part of a long list is open, and the ways to the others. */
function pages({ items, resources, turned }: List, count: number, all: number) {
  const page = resources.pageOf(items);
  const from = page * LIST_PAGE;
  return html`<p class="pages">
    <button class="small" aria-disabled=${page === 0} @click=${() => turned(page - 1)}>Earlier</button>
    ${TEXT.page(from + 1, from + count, all)}
    <button class="small" aria-disabled=${from + count >= all} @click=${() => turned(page + 1)}>Later</button>
  </p>`;
}
