// A text area that takes typing and pastes until the editor's code has loaded.

import type { EditorOptions } from "./types.js";

export class PlainEditor {
  readonly area = document.createElement("textarea");
  #options: EditorOptions;

  constructor(parent: Element, options: EditorOptions) {
    const { area } = this;
    this.#options = options;
    area.value = options.text;
    // Spell checking may send text to a server.
    area.spellcheck = false;

    area.oninput = (event) => {
      const { inputType, data } = event as InputEvent;
      this.#options.onInput(area.value, inputType === "insertText" && data === area.value);
    };
    area.onblur = () => this.#options.onBlur();
    area.onpaste = (event) => {
      if (event.clipboardData && this.#options.onPaste(area, event.clipboardData)) event.preventDefault();
    };

    this.update(options);
    parent.replaceChildren(area);
  }

  update(options: EditorOptions): void {
    const { area } = this;
    const isReplaced = options.text !== this.#options.text && options.text !== area.value;
    if (isReplaced) area.value = options.text;
    this.#options = options;

    area.placeholder = options.placeholder;
    area.rows = options.text.split("\n").length;
    // Do not copy the ID to this text area: code that finds the ID expects the full editor,
    // to select a range.
    const { id: _, ...attributes } = options.attributes;
    for (const [name, value] of Object.entries(attributes)) area.setAttribute(name, value);
  }

  /** Returns the selection if the text area had the focus. */
  remove(): [start: number, end: number] | undefined {
    const { area } = this;
    const hasFocus = (area.getRootNode() as ShadowRoot).activeElement === area;
    area.onblur = null;
    area.remove();
    return hasFocus ? [area.selectionStart, area.selectionEnd] : undefined;
  }
}
