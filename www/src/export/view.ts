import { html, nothing, type TemplateResult } from "lit";
import { LAZY_TEXT, TAKEAWAY, type Taken } from "../lazy/messages.js";
import { TEXT } from "../messages.js";
import { saved } from "../ui/clipboard.js";
import { marked } from "../ui/text.js";
import type { Takeaways } from "./controller.js";

export interface TakeawaysView {
  takeaways: Takeaways;
  toggled(isOpen: boolean): void;
  chosen(change: Parameters<Takeaways["choose"]>[0]): void;
  copy(): void;
}

/** What can be taken along, each text as it will be copied. */
export function takeawaysView(view: TakeawaysView): TemplateResult {
  const { what, all, isOpen, isSuggested, isOfPair, shown } = view.takeaways;
  const names = all.map((what) => TAKEAWAY[what].name).join(", ");
  const title = isOfPair ? "Put it into your provider" : "Export";
  return html`<section role="group" data-region tabindex="-1" aria-label=${title}><details
    class="take"
    .open=${isOpen}
    @toggle=${(event: Event) => view.toggled((event.target as HTMLDetailsElement).open)}
  >
    <summary><h2>${title}</h2> ${isOpen ? nothing : html`<small>${names}</small>`}</summary>
    <div class="bar">
      <div class="tabs" role="tablist" aria-label="What to take" @keydown=${(event: KeyboardEvent) => stepped(view, event)}>
        ${all.map((name) => tab(view, name))}
      </div>
      <span class="gap"></span>
      <button ?disabled=${shown === undefined} @click=${view.copy}>Copy</button>
      <button ?disabled=${shown === undefined} @click=${() => save(view.takeaways)}>Download</button>
    </div>
    <div id="taken" role="tabpanel" aria-labelledby="tab-${what}">
      <p class="note">${TAKEAWAY[what].means}</p>
      ${
        what === "rules" || what === "typescript" || what === "python"
          ? html`<label class="switch"
              ><input type="checkbox" .checked=${isSuggested} @change=${() => view.chosen({ isSuggested: !isSuggested })} />
              Include suggestions that have evidence</label
            >`
          : nothing
      }
      ${
        shown === undefined
          ? html`<p class="note">${LAZY_TEXT.notMade}</p>`
          : html`<pre class="taken" tabindex="0" aria-label=${TAKEAWAY[what].name}>${marked(shown.text)}</pre>
              ${shown.more > 0 ? html`<p class="note">${TEXT.moreCharacters(shown.more)}. ${LAZY_TEXT.wholeIsTaken}</p>` : nothing}`
      }
    </div>
  </details></section>`;
}

async function save(takeaways: Takeaways) {
  saved((await takeaways.of()).whole, TAKEAWAY[takeaways.what].file);
}

function tab({ takeaways, chosen }: TakeawaysView, what: Taken): TemplateResult {
  const isChosen = takeaways.what === what;
  return html`<button
    role="tab"
    id="tab-${what}"
    aria-selected=${isChosen}
    aria-controls="taken"
    tabindex=${isChosen ? 0 : -1}
    @click=${() => chosen({ what })}
  >
    ${TAKEAWAY[what].name}
  </button>`;
}

/** The arrows go round the tabs, and choose. */
function stepped({ takeaways, chosen }: TakeawaysView, event: KeyboardEvent) {
  const by = { ArrowRight: 1, ArrowLeft: -1 }[event.key];
  if (by === undefined) return;
  const tabs = [...(event.currentTarget as HTMLElement).children] as HTMLElement[];
  const { all, what } = takeaways;
  const index = (all.indexOf(what) + by + tabs.length) % tabs.length;
  chosen({ what: all[index] ?? "markdown" });
  tabs[index]?.focus();
  event.preventDefault();
}
