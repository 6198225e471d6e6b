// The entry point of embed.html: the parent page posts the input and receives the verdict.

import { type FrameMessage, type FrameRequest, readRequest, VERSION } from "./embed-message.js";
import { DOCUMENTS, type Inputs, inputsOf, SETTINGS } from "./engine/inputs.js";
import { WhyReplace } from "./why-replace.js";

class FramedWhyReplace extends WhyReplace {
  #refusal: string | undefined;

  override get inputError(): string | undefined {
    return this.#refusal ?? super.inputError;
  }

  /** Shows why the last message was refused, in place of the result of an earlier one. */
  setRefusal(reason: string | undefined): void {
    const previous = this.inputError;
    this.#refusal = reason;
    this.requestUpdate("inputError", previous);
  }
}

customElements.define("why-replace", FramedWhyReplace);

const element = document.querySelector("why-replace") as FramedWhyReplace;
/** The message that has no reply yet. */
let pending: { id: FrameRequest["id"]; origin: string } | undefined;

if (window.parent !== window) {
  window.addEventListener("message", (event) => event.source === window.parent && receive(event));
  send({ kind: "ready" }, "*");
}

async function receive({ data, origin }: MessageEvent): Promise<void> {
  const message = readRequest(data);
  if (message === undefined) return;

  if (pending) reply({ kind: "refused", id: pending.id, reason: "superseded by a later message" });
  const received = { id: message.id, origin };
  pending = received;

  element.setRefusal("reason" in message ? message.reason : undefined);
  const answer = "reason" in message ? message : await show(message);
  if (pending === received) reply(answer);
}

function reply(message: FrameMessage): void {
  if (pending) send(message, pending.origin);
  pending = undefined;
}

/** Returns the reply to a request. It is never about input that the reader has entered. */
async function show({ id, theme, properties }: FrameRequest): Promise<FrameMessage> {
  document.documentElement.setAttribute("data-theme", theme);
  Object.assign(element, properties);
  element.startOver();
  const given = inputsOf(element);

  const answer = await element.answer();
  if (!hasInputs(given)) return { kind: "refused", id, reason: "superseded by the reader's input" };
  return "verdict" in answer ? { kind: "verdict", id, ...answer } : { kind: "refused", id, ...answer };
}

const hasInputs = (inputs: Inputs): boolean =>
  [...DOCUMENTS, ...SETTINGS].every((name) => element[name] === inputs[name]);

/** A sandboxed parent has an opaque origin, which cannot be named as the target. */
function send(message: FrameMessage, origin: string): void {
  window.parent.postMessage({ whyreplace: VERSION, ...message }, origin === "null" ? "*" : origin);
}
