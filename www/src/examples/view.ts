import { html } from "lit";
import { region } from "../ui/fields.js";
import { showIf, type View } from "../ui/text.js";
import type { Example } from "./examples.js";

export function examplesMenu(examples: readonly Example[], load: (example: Example) => void): View {
  const close = ({ target }: Event) => {
    const menu = (target as HTMLElement).closest("details");
    menu?.removeAttribute("open");
    menu?.querySelector("summary")?.focus();
  };
  const onFocusOut = ({ currentTarget, relatedTarget }: FocusEvent) => {
    const menu = currentTarget as HTMLDetailsElement;
    if (relatedTarget instanceof Node && !menu.contains(relatedTarget)) menu.open = false;
  };
  const menu = html`<details class="menu" @focusout=${onFocusOut}
    @keydown=${(event: KeyboardEvent) => event.key === "Escape" && close(event)}>
    <summary class="button small">Examples</summary>
    <div @click=${close}>${cards(examples, load)}</div>
  </details>`;
  return showIf(examples.length > 0, menu);
}

export function emptyView(examples: readonly Example[], load: (example: Example) => void): View {
  const content = html`<h2>Paste a plan or two documents${showIf(examples.length > 0, ", or try an example")}</h2>
    <p>Your input stays in this tab and is cleared when you reload.</p>
    ${cards(examples, load)}`;
  return region("Get started", "empty", content);
}

function cards(examples: readonly Example[], load: (example: Example) => void): View {
  const card = (example: Example) => html`<li>
    <button class="card" data-example=${example.id} @click=${() => load(example)}>
      <b>${example.name}</b> <span>${example.description}</span>
    </button>
  </li>`;
  return [...new Set(examples.map(({ group }) => group))].map(
    (group) => html`<p class="group">${group}</p>
      <ul class="cards" aria-label=${group}>${examples.filter((example) => example.group === group).map(card)}</ul>`,
  );
}
