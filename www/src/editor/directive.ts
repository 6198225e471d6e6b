// Mounts an editor in an element, which shows plain text until CodeMirror has loaded.

import { type ElementPart, type LitElement, noChange } from "lit";
import { AsyncDirective, directive } from "lit/async-directive.js";
import type { Editor } from "./editor.js";
import type { EditorOptions } from "./types.js";

const editors = new WeakMap<Element, Editor>();
let loaded: typeof Editor | undefined;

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
      element.textContent = loaded ? "" : options.text;
      if (loaded) editors.set(element, new loaded(element, owner.renderRoot as ShadowRoot, options));
      else if (!options.isDeferred) void load().then(() => owner.requestUpdate());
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
async function load(): Promise<void> {
  await new Promise((resolve) => requestAnimationFrame(() => setTimeout(resolve)));
  loaded = (await import("./editor.js")).Editor;
}

export const editor = directive(EditorDirective);

/** The editor that contains an element. */
export const editorAt = (element: Element | null): Editor | undefined =>
  editors.get(element?.closest(".editor") ?? document.body);
