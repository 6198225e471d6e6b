// Shrinks the question about the keys that only Old has to one line, once it is answered.

import { html } from "lit";
import { code, enumerate, joinRich, rich } from "#package/view/rich-text.js";
import type { RichText } from "#package/view/types.js";
import type { QuestionKey } from "../report/types.js";
import type { Context } from "../ui/context.js";
import { richText, showIf, type View } from "../ui/text.js";
import { withoutWrapper } from "../ui/wrapper.js";

export const UNNOTICED = "If you set one and remove it later, that goes unnoticed.";

export interface QuestionDisplay {
  isInteractive: boolean;
  /** The wrapper that all keys are in, and that their names omit. May be empty. */
  prefix: string;
}

/** The questions in which the user has clicked since they last opened or closed. */
const clicked = new WeakSet<EventTarget>();

/** If the question had the focus, its one line gets it. */
export function collapsedIfAnswered(
  context: Context,
  keys: readonly QuestionKey[],
  question: View,
  { isInteractive, prefix }: QuestionDisplay,
): View {
  const isAnswered = context.host.oldIs === "inputs" || keys.every(({ isComputed }) => isComputed);

  const onClick = ({ currentTarget }: Event) => currentTarget && clicked.add(currentTarget);
  const onToggle = ({ currentTarget }: Event) => {
    const details = currentTarget as HTMLDetailsElement;
    const { focused } = context.navigation;
    const hadFocus = clicked.delete(details) && (focused === null || details.contains(focused));
    if (hadFocus && !details.open) details.querySelector("summary")?.focus();
  };

  const caveat = html`<span class="note caveat">${UNNOTICED}</span>`;
  const answer = html`<span>${richText(answerText(keys, prefix))}</span>
    ${showIf(
      keys.some(({ isComputed }) => isComputed),
      caveat,
    )}
    <span class="link">${isInteractive ? "Change" : "Show"}</span>`;
  return html`<details class="answer" ?open=${!isAnswered} @click=${onClick} @toggle=${onToggle}>
    <summary ?hidden=${!isAnswered}>${showIf(isAnswered, answer)}</summary>
    ${question}
  </details>`;
}

function answerText(keys: readonly QuestionKey[], prefix: string): RichText {
  const sentence = (start: string, some: readonly QuestionKey[]) => {
    const names = enumerate(some, ({ pattern }) => code(withoutWrapper(pattern, prefix)));
    return some.length > 0 ? rich`${start} ${names}.` : [];
  };

  const computed = keys.filter(({ isComputed }) => isComputed);
  const removed = keys.filter(({ isComputed }) => !isComputed);
  return joinRich([sentence("The service sets", computed), sentence("You removed", removed)]);
}
