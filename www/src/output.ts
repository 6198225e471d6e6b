// What leaves the page: texts to copy and to save, and links. All of it is loaded behind the first result.

import { nothing } from "lit";
import type { ComparisonController } from "./engine/analysis.js";
import { type Given, NOTHING } from "./engine/inputs.js";
import type { Takeaways } from "./export/controller.js";
import type { Taken } from "./lazy/messages.js";
import { lazy, loadLazy } from "./load-lazy.js";
import type { Resources } from "./plan/listing.js";
import type { Item } from "./report/types.js";
import type { Sharer, Sharing } from "./share/controller.js";
import type { Announcer } from "./ui/announcer.js";
import type { Navigation } from "./ui/navigation.js";

export class OutputPart {
  #takeaways: Takeaways | undefined;
  #sharing: Sharing | undefined;

  constructor(
    private readonly page: Sharer & { readonly readonly: boolean },
    private readonly comparison: ComparisonController,
    private readonly navigation: Navigation,
    private readonly announcer: Announcer,
    /** What of a plan is listed. */
    private readonly resources: () => Resources | undefined,
    /** Begins with what a link brought. */
    private readonly opened: (given: Given) => void,
  ) {}

  /** Texts, ready to copy. */
  takeawaysView() {
    const takeaways = this.#takeaways;
    if (takeaways === undefined) return nothing;
    const change = (change: () => void) => {
      change();
      void this.#show();
    };
    return lazy?.takeawaysView({
      takeaways,
      toggled: (isOpen) => change(() => takeaways.toggle(isOpen)),
      chosen: (choice) => change(() => takeaways.choose(choice)),
      copy: () => void this.copy(takeaways.what),
    });
  }

  /** The dialog for links, and what is said of one that was opened. */
  sharingView() {
    return this.#sharing && lazy?.sharingViews(this.#sharing);
  }

  /** There is another result. */
  renew() {
    this.#takeaways?.renew();
    void this.#show();
  }

  /** Once there is a result, nothing is waited for before the clipboard is asked. */
  async copy(what: Taken, { isSuggested }: { isSuggested?: boolean } = {}) {
    const takeaways = this.#takeaways ?? (await this.#taking());
    this.announcer.tell(await takeaways.copied(what, this.page.renderRoot, isSuggested));
  }

  async share() {
    if (this.page.shareBase === undefined || !this.comparison.isCurrent) return;
    const sharing = await this.#toShare();
    await sharing.show(await this.navigation.dialog("share"));
  }

  /** Opens what a link carries: the part of its address from the `#` on. */
  async open(fragment: string) {
    const sharing = await this.#toShare();
    await sharing.open(fragment);
  }

  /** Which resource of a plan a link names that was just opened. */
  arrive(items: readonly Item[]): Item | undefined {
    return this.#sharing?.arrive(items);
  }

  /** Something else takes the place of what came with a link. */
  leave() {
    this.#sharing?.leave();
  }

  async #taking(): Promise<Takeaways> {
    const { Takeaways } = await loadLazy();
    this.#takeaways ??= new Takeaways(this.comparison, this.page);
    return this.#takeaways;
  }

  async #show() {
    const takeaways = await this.#taking();
    this.page.requestUpdate();
    await takeaways.show();
    this.page.requestUpdate();
  }

  async #toShare(): Promise<Sharing> {
    const { Sharing } = await loadLazy();
    this.#sharing ??= new Sharing(this.page, this.comparison, this.resources, (given) =>
      this.opened({ ...NOTHING, ...given }),
    );
    return this.#sharing;
  }
}
