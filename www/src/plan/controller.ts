// A plan as it is shown: its verdict, the list of its resources, and which of them is looked at.

import { html, type TemplateResult, unsafeCSS } from "lit";
import type { ComparisonController } from "../engine/analysis.js";
import { type Filter, TEXT } from "../messages.js";
import type { Item, PlanAnswer } from "../report/types.js";
import type { RowsView } from "../rules/controls.js";
import type { Announcer } from "../ui/announcer.js";
import { copyText } from "../ui/clipboard.js";
import { focus } from "../ui/focus.js";
import type { Page } from "../ui/navigation.js";
import type { Decided } from "../ui/tone.js";
import { planDetail } from "./detail.js";
import { planDifferences } from "./differences.js";
import { list } from "./list.js";
import { changesNothing, Resources } from "./listing.js";
import styles from "./plan.css?inline";
import { planOpening } from "./summary.js";

/** So narrow, the list stands above what is said. */
const NARROW = 900;

interface PlanPage extends Page {
  readonly clientWidth: number;
}

export class PlanPart {
  resources = new Resources();

  constructor(
    private readonly host: PlanPage,
    private readonly comparison: ComparisonController,
    private readonly announcer: Announcer,
  ) {
    const { styleSheet } = unsafeCSS(styles);
    if (styleSheet !== undefined) host.renderRoot.adoptedStyleSheets.push(styleSheet);
  }

  get items(): readonly Item[] {
    return this.comparison.answer?.plan?.items ?? [];
  }

  /** Another plan is listed from its beginning. */
  renew() {
    this.resources = new Resources();
  }

  /** What the plan does, the list, and beside it what is said of one resource. */
  view(plan: PlanAnswer, staleness: string | null, detail: unknown): TemplateResult {
    const { resources } = this;
    const opening = { plan, resources, staleness, filtered: (filter: Filter) => this.#filter(filter) };
    if (plan.items.every(({ action }) => changesNothing(action))) return planOpening(opening, false);
    return html`${planOpening(opening)} <div class="whole"><div class="plan">${this.#list()} ${detail}</div></div>`;
  }

  /** What is said of the resource that is shown. */
  detail(answer: Decided, table: RowsView, below: unknown): TemplateResult {
    const row = this.resources.rows(this.items).find(({ item }) => item.id === answer.resource.id);
    return planDetail({
      answer,
      alike: row?.alike.map(({ address }) => address) ?? [],
      differences: planDifferences(table),
      below,
      go: (address) => this.goTo(address),
      copy: (text) => void copyText(text, this.host.renderRoot, this.announcer),
    });
  }

  #list() {
    const { items, resources, comparison } = this;
    const { chosen, whys } = comparison;
    return list({
      items,
      resources,
      chosen,
      whys,
      choose: (item) => this.choose(item),
      open: async (item) => {
        await this.choose(item);
        if (this.host.clientWidth < NARROW) this.#enter();
      },
      enter: () => this.#enter(),
      toList: () => this.#focus("#list"),
      searched: (query) => this.#relist({ query, page: 0 }),
      turned: (page) => this.#relist({ page }),
    });
  }

  /** Another decision: what is to be known of it, and to be heard unless what changed was told. */
  decided(plan: PlanAnswer, isTold: boolean) {
    this.resources.begin(plan.items);
    if (!isTold) this.announcer.announce(plainText(plan.opening.slice(0, 2).join(" ")));
    void this.#listed();
  }

  /** What is to be known of the resources that are listed; one of them is always shown. */
  async #listed() {
    const { resources, items, comparison } = this;
    const listed = resources.shown(items);
    // The most dangerous one that has a cause to show.
    const hasCause = ({ stake, replaces, reasons }: Item) =>
      stake > 0 || replaces.length + reasons.length > 0;
    const first = listed.find(({ item }) => hasCause(item)) ?? listed[0];
    const isListed = resources.rows(items).some(({ item }) => item.id === comparison.chosen);
    if (first !== undefined && !isListed) void comparison.choose(first.item.id);
    // What is seen comes first; of the others of a row it is only told how many need not change.
    await comparison.explain(listed.map(({ item }) => item.id));
    if (resources.shown(items)[0] !== listed[0]) return;
    const all = listed.flatMap(({ item, alike }) => (item.isLost ? [item, ...alike] : [item]));
    await comparison.explain(all.map(({ id }) => id));
  }

  /** Lists what a filter lets through, or all again. */
  listOnly(filter: Filter) {
    if (this.items.length > 0) this.#filter(this.resources.filter === filter ? "changes" : filter);
  }

  /** Shows a resource, and where it stands in the list. */
  async choose(item: Item) {
    const { host, resources, items } = this;
    const [first] = resources.shown(items);
    resources.reveal(items, item);
    if (resources.shown(items)[0] !== first) void this.#listed();
    const chosen = this.comparison.choose(item.id);
    host.requestUpdate();
    await host.updateComplete;
    host.renderRoot.querySelector(`#item-${item.id}`)?.scrollIntoView({ block: "nearest" });
    await chosen;
  }

  goTo(address: string) {
    const stack = this.items.find(({ id }) => id === this.comparison.chosen)?.stack;
    const item = this.items.find((item) => item.stack === stack && item.address === address);
    if (item === undefined) return;
    // The link that had the focus goes.
    this.#focus("#list");
    void this.choose(item);
  }

  /** Chooses among the resources that are listed. */
  step(by: 1 | -1) {
    const rows = this.resources.rows(this.items);
    const index = rows.findIndex(({ item }) => item.id === this.comparison.chosen);
    const row = rows[Math.max(0, index + by)];
    if (row !== undefined) void this.choose(row.item);
    this.#focus("#list");
  }

  #enter() {
    this.#focus(".detail .verdict");
  }

  #focus(selector: string) {
    focus(this.host.renderRoot.querySelector<HTMLElement>(selector));
  }

  #filter(filter: Filter) {
    this.#relist({ filter, page: 0 });
  }

  /** Changes which resources are listed. */
  #relist(change: Partial<Pick<Resources, "filter" | "query" | "page">>) {
    Object.assign(this.resources, change);
    this.host.requestUpdate();
    this.announcer.announce(TEXT.listed(this.resources.matching(this.items).length, this.items.length));
    void this.#listed();
  }
}

/** A sentence without the marks of what it quotes. */
const plainText = (text: string) => text.replaceAll("`", "");
