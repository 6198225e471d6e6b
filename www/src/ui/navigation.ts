// How the focus gets to what a key, a button or a message is about.

import type { ReactiveController, ReactiveControllerHost } from "lit";
import type { Field } from "../engine/analysis.js";
import { loadLazy } from "../load-lazy.js";
import { fieldOffset } from "../report/excerpt.js";
import type { Problem, Side } from "../report/types.js";
import { focus, pathOf, step } from "./focus.js";

/** The element, as far as its parts look for something in it. */
export interface Page extends ReactiveControllerHost {
  readonly renderRoot: ShadowRoot;
}

export class Navigation implements ReactiveController {
  /** The row that has the focus before an update. */
  #row: string | undefined;

  constructor(private readonly page: Page) {
    page.addController(this);
  }

  hostUpdate() {
    this.#row = this.path;
  }

  /** A row, or a button in it, that goes leaves the focus to what comes in its place. */
  hostUpdated() {
    if (this.#row !== undefined && this.focused === null) void this.toRow(this.#row);
  }

  /** What has the focus in the page. */
  get focused(): Element | null {
    return this.page.renderRoot.activeElement;
  }

  /** The path of the row that has the focus. */
  get path(): string | undefined {
    return pathOf(this.focused?.closest("tbody"));
  }

  /** Goes to the first that a selector finds. */
  to(selector: string) {
    focus(this.#find(selector));
  }

  stepRow(by: 1 | -1) {
    step(this.#rows, this.focused, by);
  }

  /** A region is a group and no landmark: a page with several of these elements would have each landmark several times. */
  stepRegion(by: 1 | -1) {
    step([...this.page.renderRoot.querySelectorAll<HTMLElement>("[data-region]")], this.focused, by, true);
  }

  /** Goes to a row, or to one inside of it. */
  async toRow(path: string | undefined) {
    await this.page.updateComplete;
    const rows = this.#rows.map((row) => ({ row, at: pathOf(row.parentElement) }));
    const inside = () => rows.find(({ at }) => path !== undefined && at?.startsWith(path));
    focus((rows.find(({ at }) => at === path) ?? inside())?.row);
  }

  /** Goes to the field of a document, or to the button of the chip that stands in its place. */
  async toField(side: Side) {
    await this.page.updateComplete;
    focus(this.#find(`#${side}-field`) ?? this.#find(`#${side}-file`));
  }

  /** Marks the place of an error in its field. */
  toError(field: Field, text: string, { range }: Problem) {
    const area = this.#find(`#${field}-field`);
    if (!(area instanceof HTMLTextAreaElement) || range === null) return;
    const { start, end } = range;
    const from = fieldOffset(text, start.offset);
    area.focus();
    area.setSelectionRange(from, Math.max(from + 1, fieldOffset(text, end.offset)));
    const lineHeight = Number.parseFloat(getComputedStyle(area).lineHeight);
    area.scrollTop = Math.max(0, (start.line - 3) * lineHeight);
  }

  /** Shows what was found inside a row. */
  async showInside(path: string) {
    await this.page.updateComplete;
    const row = this.#rows.find(({ parentElement }) => pathOf(parentElement) === path);
    row?.parentElement?.querySelector(".inside")?.scrollIntoView({ block: "nearest" });
  }

  /** A dialog, which no verdict waits for. */
  async dialog(id: string): Promise<HTMLDialogElement> {
    await loadLazy();
    this.page.requestUpdate();
    await this.page.updateComplete;
    return this.#find(`#${id}`) as HTMLDialogElement;
  }

  closeMenu() {
    const menu = this.page.renderRoot.querySelector<HTMLDetailsElement>("details.menu[open]");
    if (menu === null) return;
    menu.open = false;
    focus(menu.querySelector("summary"));
  }

  get #rows(): HTMLElement[] {
    return [...this.page.renderRoot.querySelectorAll<HTMLElement>("tbody.row > tr[tabindex]")];
  }

  #find(selector: string): HTMLElement | null {
    return this.page.renderRoot.querySelector<HTMLElement>(selector);
  }
}
