// An answer rewords the verdict above the table. The rows must stay under the pointer, whatever its new
// height.

import type { ReactiveController } from "lit";
import type { Context } from "../ui/context.js";

export class TableAnchor implements ReactiveController {
  /** The table in which the user acted last, unless they have acted elsewhere since. */
  #table: Element | undefined;
  /** Where it was before the current update. */
  #top: number | undefined;
  #renderedPair: unknown;
  #showsProgress = false;
  #documentsVersion = -1;
  #width = 0;
  #listeners: AbortController | undefined;

  constructor(private readonly context: Context) {}

  hostConnected(): void {
    this.#width = innerWidth;
    this.#listeners = new AbortController();
    const options = { signal: this.#listeners.signal, capture: true };
    for (const type of ["click", "change", "keydown"])
      this.context.host.renderRoot.addEventListener(type, (event) => this.#onAction(event), options);
    addEventListener("resize", () => this.#onResize(), options);
  }

  hostDisconnected(): void {
    this.#listeners?.abort();
  }

  hostUpdate(): void {
    const { result, version, slowTasks } = this.context.analysis;
    if (version !== this.#documentsVersion) {
      this.#documentsVersion = version;
      this.#table = undefined;
      this.#removePadding();
    }

    const isNewResult = result?.pair !== this.#renderedPair;
    this.#renderedPair = result?.pair;

    // A slow analysis shows a progress bar above the table,
    // so also hold the table in place when that toggles.
    const showsProgress = this.context.host.ownsPage && slowTasks.size > 0;
    const togglesProgress = showsProgress !== this.#showsProgress;
    this.#showsProgress = showsProgress;

    this.#top = isNewResult || togglesProgress ? this.#table?.getBoundingClientRect().top : undefined;
  }

  hostUpdated(): void {
    const [table, top, verdict] = [this.#table, this.#top, this.#verdict];
    if (!table?.isConnected || top === undefined || verdict === null) return;

    const shift = () => table.getBoundingClientRect().top - top;
    if (this.context.host.ownsPage) scrollPageBy(shift());

    // If the table has still moved up, as where the page cannot or must not scroll,
    // pad the verdict to undo that.
    if (shift() < -1) verdict.style.minHeight = `${verdict.offsetHeight - shift()}px`;
  }

  get #verdict(): HTMLElement | null {
    return this.context.host.renderRoot.querySelector(".pair .verdict");
  }

  #onAction({ target }: Event): void {
    this.#table = (target as Element).closest(".pair table") ?? undefined;
  }

  /** A phone's toolbar changes the height while the user scrolls, which rewraps nothing. */
  #onResize(): void {
    if (innerWidth !== this.#width) this.#removePadding();
    this.#width = innerWidth;
  }

  #removePadding(): void {
    this.#verdict?.style.removeProperty("min-height");
    if (this.context.host.ownsPage) document.documentElement.style.removeProperty("min-height");
  }
}

/** Lengthens a page that is too short to scroll that far. */
function scrollPageBy(distance: number): void {
  if (distance > 0) document.documentElement.style.minHeight = `${scrollY + innerHeight + distance}px`;
  scrollBy(0, distance);
}
