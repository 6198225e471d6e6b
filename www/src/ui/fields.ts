// Form controls and containers.

import { html, nothing } from "lit";
import type { View } from "./text.js";

export const inputValue = (event: Event): string => (event.target as HTMLInputElement).value;

export const button = (label: View, onClick: () => unknown, className = "small"): View =>
  html`<button class=${className} @click=${onClick}>${label}</button>`;

/** A button that opens a list of buttons. It closes before an item's action, so that a dialog returns the focus to it. */
export function menu(label: string, className: string, items: View): View {
  const close = ({ currentTarget }: Event) => {
    const menu = (currentTarget as HTMLElement).closest("details");
    menu?.removeAttribute("open");
    menu?.querySelector("summary")?.focus();
  };
  const onClick = (event: Event) => (event.target as HTMLElement).closest("button") && close(event);
  const onFocusOut = ({ currentTarget, relatedTarget }: FocusEvent) => {
    const menu = currentTarget as HTMLDetailsElement;
    if (relatedTarget instanceof Node && !menu.contains(relatedTarget)) menu.open = false;
  };
  return html`<details class="menu" data-menu=${label} @focusout=${onFocusOut}
    @keydown=${(event: KeyboardEvent) => event.key === "Escape" && close(event)}>
    <summary class="${className} disclosure">${label}</summary>
    <div class="popup" @click=${{ handleEvent: onClick, capture: true }}>${items}</div>
  </details>`;
}

/** A stop for F6. It is not a landmark, because a page with several elements would repeat each one. */
export function region(label: string, className: string, content: View, part?: string): View {
  return html`<section role="group" class=${className} data-region tabindex="-1" aria-label=${label}
    part=${part ?? nothing}>${content}</section>`;
}

export function filePicker(id: string, name: string, label: string, onPick: (files: File[]) => void): View {
  const pick = (event: Event) => {
    const input = event.target as HTMLInputElement;
    onPick([...(input.files ?? [])]);
    // Lets the same file be chosen again.
    input.value = "";
  };
  return html`<label class="plain file"
    >${label}<input type="file" multiple id=${id} aria-label="${name}: ${label}" @change=${pick}></label>`;
}

export function select<Value extends string>(
  id: string,
  labels: Record<Value, string>,
  selected: string,
  onChange: (value: Value) => void,
): View {
  const options = Object.entries(labels).map(
    ([value, label]) => html`<option value=${value} .selected=${value === selected}>${label}</option>`,
  );
  return html`<select id=${id} @change=${(event: Event) => onChange(inputValue(event) as Value)}>${options}</select>`;
}

export function checkbox(
  id: string,
  label: string,
  checked: boolean,
  onChange: (checked: boolean) => void,
): View {
  return html`<label class="switch">
    <input type="checkbox" id=${id} .checked=${checked} @change=${() => onChange(!checked)}> ${label}
  </label>`;
}
