import { html, nothing, type TemplateResult } from "lit";
import type { UnlistedKey, UnlistedKeys, UnlistedKind } from "whyreplace";
import { DETAIL_TEXT } from "../lazy/messages.js";
import { counted, number } from "../messages.js";
import { marked } from "../ui/text.js";

export interface UnlistedView {
  /** What each kind is called. */
  names: Record<UnlistedKind, string>;
  counts: Record<UnlistedKind, number>;
  listed: ReadonlyMap<UnlistedKind, UnlistedKeys>;
  list(which: UnlistedKind): void;
  more(which: UnlistedKind, from: number): void;
}

/** A row for each kind of keys that are counted and have none of their own; it opens to list them. */
export function unlistedKeys(view: UnlistedView): TemplateResult {
  const kinds = (Object.keys(view.names) as UnlistedKind[]).filter((which) => view.counts[which] > 0);
  return html`<section role="group" class="unlisted" aria-label=${DETAIL_TEXT.unlisted}>${kinds.map((which) => kind(view, which))}</section>`;
}

function kind({ names, counts, listed, list, more }: UnlistedView, which: UnlistedKind): TemplateResult {
  const keys = listed.get(which);
  return html`<div>
    <button class="link" id="unlisted-${which}" aria-expanded=${keys !== undefined} @click=${() => list(which)}>
      ${counted(counts[which], "key")} ${names[which]}
    </button>
    ${
      keys === undefined
        ? nothing
        : html`<ul>
              ${keys.keys.map(key)}
            </ul>
            ${
              keys.total > keys.keys.length
                ? html`<button class="small" @click=${() => more(which, keys.keys.length)}>
                    ${DETAIL_TEXT.moreKeys(number(keys.total - keys.keys.length))}
                  </button>`
                : nothing
            }`
    }
  </div>`;
}

const key = ({ path, old, new: now }: UnlistedKey) => html`<li>
  <code dir="auto">${marked(path)}</code>
  <span class="badge type">${[...new Set([old, now])].filter((type) => type !== null).join(" → ")}</span>
</li>`;
