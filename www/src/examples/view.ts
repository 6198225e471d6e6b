import { html } from "lit";
import { menu, region } from "../ui/fields.js";
import { showIf, type View } from "../ui/text.js";
import type { Example } from "./examples.js";

/** The examples that are shown first. */
const FEATURED = ["spurious", "database", "modules", "terraform-text", "pulumi", "cloudformation"];

type Load = (example: Example) => void;

export const examplesMenu = (examples: readonly Example[], load: Load): View =>
  showIf(examples.length > 0, menu("Examples", "plain", cards(examples, load)));

export function emptyView(examples: readonly Example[], load: Load, start?: View): View {
  const content = html`${start ?? html`<h2>Paste two documents or a plan anywhere</h2>`}
    <p class="note">Your input stays in this tab and is cleared when you reload.</p>
    ${cards(examples, load, "Examples")}`;
  return region("Get started", "empty", content);
}

function cards(examples: readonly Example[], load: Load, heading?: string): View {
  const featured = FEATURED.flatMap((id) => examples.filter((example) => example.id === id));
  const others = examples.filter((example) => !featured.includes(example));
  const more = html`<details class="more-examples"><summary class="group">More examples</summary>${groups(others, load)}</details>`;
  return [groups(featured, load, heading), showIf(others.length > 0, more)];
}

function groups(examples: readonly Example[], load: Load, heading?: string): View {
  const card = (example: Example) => html`<li>
    <button class="card" data-example=${example.id} @click=${() => load(example)}>
      <b>${example.name}</b> <span>${example.description}</span>
    </button>
  </li>`;
  return [...new Set(examples.map(({ group }) => group))].map(
    (group) => html`<p class="group">${heading ?? group}</p>
      <ul class="cards" aria-label=${group}>${examples.filter((example) => example.group === group).map(card)}</ul>`,
  );
}
