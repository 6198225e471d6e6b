// The entry point of `whyreplace/element`. It adds slots, code blocks and lazy loading, and leaves the host
// page's events alone.

import { html, type PropertyValues, unsafeCSS } from "lit";
import styles from "./element.css?inline";
import { DEFAULT_INPUTS, DOCUMENTS, hasInput, type Inputs } from "./engine/inputs.js";
import type { InputName } from "./input/host-values.js";
import { type Markup, readMarkup, SLOTS, type SlotName, type Supplied } from "./input/markup.js";
import type { View } from "./ui/text.js";
import { WhyReplace } from "./why-replace.js";

const UNREAD_BLOCK = html`<slot></slot>
  <p class="note">This block needs the lines <code>// old</code> and <code>// new</code>, or <code>// plan</code>, then optionally <code>// rules</code>.</p>`;

class EmbeddedWhyReplace extends WhyReplace {
  static override readonly styles = [WhyReplace.styles, unsafeCSS(styles)];

  /** The markup as it was last read, so that an unchanged text does not overwrite the user's edits. */
  #markup: Markup = { texts: {}, hasUnreadBlock: false };
  /** The inputs that a script has set since the markup did. They stay if their markup is removed. */
  readonly #fromScript = new Set<string>();
  /** The HTML parser may add the children after the element. */
  readonly #childObserver = new MutationObserver(() => this.#readMarkup());
  #viewportObserver: IntersectionObserver | undefined;
  /** Undefined until the first update. */
  #supplied: Supplied | undefined;

  override attributeChangedCallback(name: string, old: string | null, value: string | null): void {
    const slot = SLOTS.find((each) => each === name);
    if (slot === undefined) super.attributeChangedCallback(name, old, value);
    else this.#readMarkup(value ? slot : undefined);
  }

  override connectedCallback(): void {
    if (this.getAttribute("loading") === "lazy") {
      this.#viewportObserver = new IntersectionObserver(
        (entries) => entries.some(({ isIntersecting }) => isIntersecting) && this.#start(),
        { rootMargin: "400px" },
      );
      this.#viewportObserver.observe(this);
    } else this.#start();
  }

  override disconnectedCallback(): void {
    super.disconnectedCallback();
    this.#viewportObserver?.disconnect();
    this.#childObserver.disconnect();
  }

  /** Handles its own events, and any paste while it has the focus: outside a field, a browser may target the body. */
  protected override handles(event: Event): boolean {
    if (event.defaultPrevented) return false;
    if (event.composedPath().includes(this)) return true;
    return event.type === "paste" && Boolean(this.shadowRoot?.activeElement);
  }

  protected override willUpdate(changed: PropertyValues): void {
    // Read a code block no earlier, because Lit only now applies the properties that were set before the
    // element was defined.
    if (this.#supplied === undefined) {
      const isSet = (name: keyof Inputs) => this.#fromScript.has(name) && this[name] !== DEFAULT_INPUTS[name];
      this.#supplied = { documents: DOCUMENTS.some(isSet), rules: isSet("rules") };
      this.#readMarkup();
    }
    super.willUpdate(changed);
  }

  /** A code block that cannot be read stays visible, so that the page keeps its example. */
  protected override render(): View {
    const isBlank = !hasInput(this) && this.inputError === undefined;
    return this.#markup.hasUnreadBlock && isBlank ? UNREAD_BLOCK : super.render();
  }

  protected override setInput(name: InputName, value: unknown): void {
    // Apply the changes to the children that came before this one, which the observer would report after it.
    if (this.#childObserver.takeRecords().length > 0) this.#readMarkup();

    this.#fromScript.add(name);
    super.setInput(name, value);
  }

  #start(): void {
    this.#viewportObserver?.disconnect();
    super.connectedCallback();
    this.#readMarkup();
    this.#childObserver.observe(this, { subtree: true, childList: true, characterData: true });
  }

  /** Applies the texts that have changed. An attribute that was `assigned` applies even if its text is the same. */
  #readMarkup(assigned?: SlotName): void {
    const previous = this.#markup.texts;
    this.#markup = readMarkup(this, this.#supplied ?? { documents: true, rules: true });
    this.requestUpdate();

    for (const name of SLOTS) {
      const text = this.#markup.texts[name];
      if (text === previous[name] && name !== assigned) continue;
      if (text === undefined && this.#fromScript.has(name)) continue;

      this.#fromScript.delete(name);
      if (name === "precomputed") this.precomputed = text;
      else super.setInput(name, text);
    }
  }
}

if (customElements.get("why-replace") === undefined) customElements.define("why-replace", EmbeddedWhyReplace);
