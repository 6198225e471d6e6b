// Keeps the rows that get the focus clear of the filter bar, whose height depends on how it wraps.

import type { LitElement, ReactiveController } from "lit";

export class StickyBar implements ReactiveController {
  readonly #observer = new ResizeObserver(() => this.#publishHeight());
  #bar: HTMLElement | null = null;

  constructor(private readonly host: LitElement) {
    host.addController(this);
  }

  hostUpdated(): void {
    const bar = this.host.renderRoot.querySelector<HTMLElement>(".filter-bar");
    if (bar === this.#bar) return;

    this.#observer.disconnect();
    this.#bar = bar;
    if (bar) this.#observer.observe(bar);
  }

  /** A browser does not scroll to an element that is in the viewport, even if the bar covers it. */
  readonly uncover = ({ target }: FocusEvent): void => {
    const element = target as HTMLElement;
    if (this.#bar === null || element.id === "list" || !element.matches(":focus-visible")) return;

    const isCovered = element.getBoundingClientRect().top < this.#bar.getBoundingClientRect().bottom;
    if (isCovered) element.scrollIntoView({ block: "start" });
  };

  /** Scrolls back to the first row, if the reader is below it. */
  showFirstRow(): void {
    const list = this.host.renderRoot.querySelector("#list");
    if (this.#bar === null || list === null) return;

    const isPast = list.getBoundingClientRect().top < this.#bar.getBoundingClientRect().bottom;
    if (isPast) list.scrollIntoView({ block: "start", behavior: "instant" });
  }

  #publishHeight(): void {
    this.#bar?.parentElement?.style.setProperty("--bar-height", `${this.#bar.offsetHeight}px`);
  }
}
