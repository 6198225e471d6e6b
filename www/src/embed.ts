// The entry point of embed.html: the parent page posts the input and receives the verdict.

import { type FrameMessage, type FrameRequest, readRequest, VERSION } from "./embed-message.js";
import { DOCUMENTS } from "./engine/inputs.js";
import { WhyReplace } from "./why-replace.js";

customElements.define("why-replace", WhyReplace);

const element = document.querySelector("why-replace") as WhyReplace;
let request: (FrameRequest & { origin: string }) | undefined;

if (window.parent !== window) {
  window.addEventListener("message", (event) => event.source === window.parent && receive(event));
  element.addEventListener("why-replace-verdict", ({ detail }) => {
    // Send a verdict only for the parent's own documents,
    // never for those that the reader pastes into the frame.
    if (request === undefined || DOCUMENTS.some((name) => element[name] !== request?.inputs[name])) return;
    send({ kind: "verdict", id: request.id, verdict: detail }, request.origin);
  });
  send({ kind: "ready" }, "*");
}

function receive({ data, origin }: MessageEvent) {
  const message = readRequest(data);
  if (message === undefined) return;
  if ("kind" in message) return send(message, origin);
  const { theme, ...inputs } = message.inputs;
  request = { ...message, origin };
  document.documentElement.setAttribute("data-theme", theme);
  Object.assign(element, inputs);
  // Force an analysis, so that the request gets a verdict even if its documents are unchanged.
  element.requestUpdate("old");
}

/** A sandboxed parent has an opaque origin, which cannot be named as the target. */
function send(message: FrameMessage, origin: string): void {
  window.parent.postMessage({ whyreplace: VERSION, ...message }, origin === "null" ? "*" : origin);
}
