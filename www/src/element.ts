// The entry point of `whyreplace/element`. It adds slots, code blocks and lazy loading, and leaves the host
// page's events alone.

import { html, type PropertyValues, unsafeCSS } from "lit";
import styles from "./element.css?inline";
import { DOCUMENTS, hasInput, NO_RULES } from "./engine/inputs.js";
import { type BlockInputs, blocksIn, inputsOfBlocks, textOfBlock } from "./input/code-block.js";
import { withoutIndentation } from "./input/host-values.js";
import type { View } from "./ui/text.js";
import { WhyReplace } from "./why-replace.js";

const SLOTS = [...DOCUMENTS, "rules", "precomputed"] as const;

type SlotName = (typeof SLOTS)[number];

const UNREAD_BLOCK = html`<slot></slot>
  <p class="note">This block needs the lines <code>// old</code> and <code>// new</code>, or <code>// plan</code>, then optionally <code>// rules</code>.</p>`;

class EmbeddedWhyReplace extends WhyReplace {
  static override readonly styles = [WhyReplace.styles, unsafeCSS(styles)];

  /** The text last read for each input, so that an unchanged one does not overwrite the user's edits. */
  readonly #texts = new Map<SlotName, string>();
  /** The HTML parser may add the children after the element. */
  readonly #childObserver = new MutationObserver(() => this.#readChildren());
  #viewportObserver: IntersectionObserver | undefined;
  /** Which inputs the element had at its first update, and so takes from no code block. */
  #supplied: { documents: boolean; rules: boolean } | undefined;
  #hasUnreadBlock = false;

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
      const hasRules = this.hasAttribute("rules") || (this.rules ?? NO_RULES) !== NO_RULES;
      this.#supplied = { documents: this.#hasDocuments(), rules: hasRules };
      this.#readBlock();
    }
    super.willUpdate(changed);
  }

  /** A code block that cannot be read stays visible, so that the page keeps its example. */
  protected override render(): View {
    return this.#hasUnreadBlock && !hasInput(this) ? UNREAD_BLOCK : super.render();
  }

  #start(): void {
    this.#viewportObserver?.disconnect();
    super.connectedCallback();
    this.#readChildren();
    this.#childObserver.observe(this, { subtree: true, childList: true, characterData: true });
  }

  #readChildren(): void {
    for (const name of SLOTS) {
      const slot = this.#slot(name);
      if (slot !== null) this.#setText(name, slot.textContent ?? "");
    }
    this.#readBlock();
  }

  #readBlock(): void {
    const supplied = this.#supplied;
    if (supplied === undefined) return;

    const hasOtherDocuments = supplied.documents || DOCUMENTS.some((name) => this.#slot(name));
    const blocks = hasOtherDocuments ? [] : blocksIn(this);
    const inputs = inputsOfBlocks(blocks.map(textOfBlock));
    this.#hasUnreadBlock = blocks.length > 0 && inputs === undefined;
    this.requestUpdate();

    const hasOtherRules = supplied.rules || this.#slot("rules") !== null;
    for (const [name, text] of Object.entries(inputs ?? {}))
      if (name !== "rules" || !hasOtherRules) this.#setText(name as keyof BlockInputs, text);
  }

  /** Frameworks assign null or undefined to an input that they leave out. */
  #hasDocuments(): boolean {
    return DOCUMENTS.some((name) => Boolean(this[name]));
  }

  #slot(name: SlotName): Element | null {
    return this.querySelector(`:scope > [slot="${name}"]`);
  }

  #setText(name: SlotName, indented: string): void {
    const text = withoutIndentation(indented);
    if (text === this.#texts.get(name)) return;

    this.#texts.set(name, text);
    this[name] = text;
  }
}

if (customElements.get("why-replace") === undefined) customElements.define("why-replace", EmbeddedWhyReplace);
