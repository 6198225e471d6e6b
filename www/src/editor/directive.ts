// Mounts an editor in an element, which shows plain text until the first result is painted.

import { type ElementPart, type LitElement, noChange } from "lit";
import { AsyncDirective, directive } from "lit/async-directive.js";
import { Editor } from "./editor.js";
import type { EditorOptions } from "./types.js";

const editors = new WeakMap<Element, Editor>();
let isReady = false;

class EditorDirective extends AsyncDirective {
  #element: Element | undefined;

  render(_options: EditorOptions): unknown {
    return noChange;
  }

  override update({ element, options: { host } = {} }: ElementPart, [options]: [EditorOptions]): unknown {
    const owner = host as LitElement;
    this.#element = element;
    if (editors.has(element)) editors.get(element)?.update(options);
    else {
      element.textContent = isReady ? "" : options.text;
      if (isReady) editors.set(element, new Editor(element, owner.renderRoot as ShadowRoot, options));
      else if (!options.isDeferred) void becomeReady().then(() => owner.requestUpdate());
    }
    return noChange;
  }

  protected override disconnected(): void {
    if (this.#element === undefined) return;
    editors.get(this.#element)?.destroy();
    editors.delete(this.#element);
  }
}

/** Lets the browser paint the current frame first. */
async function becomeReady(): Promise<void> {
  await new Promise((resolve) => requestAnimationFrame(() => setTimeout(resolve)));
  isReady = true;
}

export const editor = directive(EditorDirective);

/** The editor that contains an element. */
export const editorAt = (element: Element | null): Editor | undefined =>
  editors.get(element?.closest(".editor") ?? document.body);
