// Maps key presses to shortcuts, and lists the shortcuts in a dialog.

import { html } from "lit";
import { checkbox } from "../ui/fields.js";
import type { View } from "../ui/text.js";

/** A description, and the action for each of its keys. */
export type Shortcut = [description: string, actions: Record<string, () => unknown>];
export type Key = Pick<KeyboardEvent, "key" | "altKey" | "ctrlKey" | "metaKey" | "shiftKey">;
export type Focus = "text" | "select" | "page";

const TEXT_FIELD =
  "textarea, input:not([type=checkbox], [type=radio], [type=file]), [contenteditable]:not([contenteditable=false])";

/**
 * Whether an event started in an element that matches a selector. Unlike `target.closest()`, this works after an earlier listener
 * has detached the target, as an editor does with its placeholder.
 */
export const isWithin = (event: Event, selector: string): boolean =>
  event.composedPath().some((node) => node instanceof Element && node.matches(selector));

export function focusOf(event: Event): Focus {
  if (isWithin(event, TEXT_FIELD)) return "text";
  return isWithin(event, "select") ? "select" : "page";
}

/** The name of a key press, such as `j` or `Ctrl+Z`. Undefined if the focused control needs the key. */
export function keyName(event: Key, focus: Focus, singleKeys: boolean): string | undefined {
  const { key, altKey } = event;
  const control = event.ctrlKey || event.metaKey;
  const shift = event.shiftKey ? "Shift+" : "";
  if (key === "F6") return `${shift}F6`;
  // Alt is a shortcut only with Enter, because with other keys it types a character on some keyboards.
  if (altKey) return key === "Enter" && !control ? "Alt+Enter" : undefined;
  if (control && key === "Enter") return "Ctrl+Enter";
  if (control) return focus === "text" ? undefined : `Ctrl+${shift}${key.toUpperCase()}`;
  return focus === "page" && singleKeys && key.length === 1 ? key : undefined;
}

/** Whether a key press types a character into a text field. AltGr is reported as Ctrl+Alt. */
export function isTyping(event: KeyboardEvent): boolean {
  const isCommand = event.metaKey || (event.ctrlKey && !event.altKey);
  return event.key?.length === 1 && !isCommand && focusOf(event) === "text";
}

/** The name that a shortcut has on the reader's keyboard. */
function keyLabel(name: string): string {
  const isApple = /^(?:Mac|iP)/.test(navigator.platform);
  return isApple ? name.replace("Ctrl+", "Cmd+").replace("Alt+", "Option+") : name;
}

export function helpDialog(
  shortcuts: readonly Shortcut[],
  singleKeys: boolean,
  onChange: (singleKeys: boolean) => void,
): View {
  const entry = (keys: string[], text: string) =>
    html`<dt><kbd>${keys.map(keyLabel).join(" / ")}</kbd></dt><dd>${text}</dd>`;
  return html`<dialog id="help" aria-labelledby="help-name">
    <h2 id="help-name" tabindex="-1">Keyboard shortcuts</h2>
    <dl>
      ${shortcuts.map(([description, actions]) => entry(Object.keys(actions), description))}
      ${entry(["Enter"], "Open or close a resource")}
      ${entry(["Esc"], "Close a dialog or menu")}
    </dl>
    ${checkbox("letters", "Use single-key shortcuts outside text fields", singleKeys, onChange)}
    <form method="dialog"><button>Close</button></form>
  </dialog>`;
}
