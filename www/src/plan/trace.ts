// What the engine and the provider of a resource said to each other, as a log of Pulumi has it.

import { html, nothing } from "lit";
import type { Resource } from "whyreplace";
import { CONVERSATION, conversationLines } from "#package/text/conversation.js";
import { PLAIN } from "#package/text/differences.js";
import { sentence } from "../ui/text.js";

/** The sentence of each call, in order; nothing where no log tells of any. */
export function conversation(resource: Pick<Resource, "address" | "conversation">) {
  if (resource.conversation.length === 0) return nothing;
  const lines = conversationLines(resource, PLAIN);
  return html`<details class="conversation" open>
    <summary>${CONVERSATION}</summary>
    <ol>
      ${lines.map((line) => html`<li>${sentence(line, "")}</li>`)}
    </ol>
  </details>`;
}
