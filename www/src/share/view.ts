import { html } from "lit";
import { loadReport } from "#package/saved/index.js";
import { EXPORTS } from "../export/controller.js";
import { exportedMarkdown } from "../report/assumption.js";
import { prettyJson, textBlob } from "../report/export.js";
import { download } from "../ui/clipboard.js";
import { count, number, showIf, type View } from "../ui/text.js";
import type { Draft, ShareController } from "./controller.js";

const CHAT_LINK_LENGTH = 2000;

const INPUT_WARNING =
  "Nothing is redacted. Anyone with this link can read every password, token and key in the input.";

const MODES = [
  ["values", "Full input", "The original input, rules and settings. Recipients can change the rules."],
  [
    "masked",
    "Redacted",
    "The report, with sensitive values redacted. It can hold more values than the table shows.",
  ],
  ["types", "Types only", "The report with addresses, keys, types and causes, but no values."],
] as const;

/** The notice about an opened link, and the dialog that creates one. */
export function shareView(share: ShareController): View {
  const notice = html`<p class="notice callout change" role="note">
    <strong>Opened from a link; treat it as untrusted.</strong> The link's author controls everything shown here.
  </p>`;
  return html`${share.linkError && html`<p class="failure callout destroy" role="alert">${share.linkError}</p>`}
    ${showIf(share.isFromLink, notice)} ${share.draft && dialogView(share, share.draft)}`;
}

function dialogView(share: ShareController, draft: Draft): View {
  const modes = MODES.filter(([mode]) => mode !== "values" || share.canShareInput).map(
    ([mode, name, hint]) => html`<label class="switch">
        <input type="radio" name="mode" aria-describedby="mode-${mode}" .checked=${draft.mode === mode}
          @change=${() => share.setMode(mode)}> <b>${name}</b>
      </label>
      <p class="note" id="mode-${mode}">${hint}</p>`,
  );
  return html`<dialog id="share" aria-labelledby="share-name" aria-describedby="share-hint">
    <h2 id="share-name">Share a link</h2>
    <p id="share-hint" class="note">
      Nothing is uploaded. The data is stored in the URL fragment, so anyone with the link can read it.
    </p>
    <fieldset><legend class="visually-hidden">Link content</legend>${modes}</fieldset>
    <div aria-live="polite">
      ${showIf(draft.mode === "values", html`<p class="danger callout destroy">${INPUT_WARNING}</p>`)}
      ${linkView(share, draft)}
    </div>
    <p class="status" role="status">${draft.status}</p>
    <form method="dialog"><button>Close</button></form>
  </dialog>`;
}

function linkView(share: ShareController, { link, report }: Draft): View {
  if (link === undefined)
    return html`<p class="note"><progress aria-label="Progress"></progress> Creating the link…</p>`;
  const alternatives = report
    ? html`<div class="bar link-line">
        <button @click=${() => share.copy(exportedMarkdown(loadReport(report)), "Markdown")}>Copy as Markdown</button>
        <button @click=${() => download(textBlob(prettyJson(report)), EXPORTS.report.file)}>Download report</button>
      </div>`
    : html`<p>Use the Export menu instead.</p>`;
  if (link === null)
    return html`<p class="too-large"><strong>This is too large for a link.</strong></p>${alternatives}`;
  const caution = html`<p><strong>Chat apps may truncate links over ${number(CHAT_LINK_LENGTH)} characters.</strong></p>`;
  return html`<p>The link has ${count(link.length, "character")}.</p>
    <div class="bar link-line">
      <input readonly aria-label="Link" spellcheck="false" autocomplete="off" data-gramm="false" .value=${link}
        @focus=${(event: Event) => (event.target as HTMLInputElement).select()}>
      <button @click=${() => share.copy(link, "Link")}>Copy link</button>
    </div>
    ${showIf(link.length > CHAT_LINK_LENGTH, [caution, alternatives])}`;
}
