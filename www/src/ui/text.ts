import { html, type TemplateResult } from "lit";
import { visible } from "./visible.js";

/** Text of the user's, as text nodes only, with its hidden characters marked. */
export function marked(text: string): (string | TemplateResult)[] {
  return visible(text).map((part) =>
    typeof part === "string" ? part : html`<span class="hidden-character">${part.code}</span>`,
  );
}

/** A sentence of the core's; the path that it speaks of, and what else it quotes so, is set as code. */
export function sentence(message: string, path: string): (string | TemplateResult)[] {
  const quoted = path === "" ? [message] : message.split(`\`${path}\``);
  return quoted.flatMap((part, index) => [
    ...(index > 0 ? [code(path)] : []),
    ...part.split(/`([^`]+)`/).flatMap((text, index) => (index % 2 > 0 ? [code(text)] : marked(text))),
  ]);
}

const code = (text: string) => html`<code dir="auto">${marked(text)}</code>`;

/** A name that breaks between its words, where it must. */
export const breakable = (text: string) =>
  text
    .split(/(?<=[._[/-])/)
    .map((part, index) => (index === 0 ? marked(part) : [html`<wbr />`, ...marked(part)]));
