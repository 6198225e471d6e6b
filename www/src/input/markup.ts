// Reads the inputs that an element's markup states. A slot outranks an attribute, and either outranks a code block.

import { DOCUMENTS } from "../engine/inputs.js";
import { blocksIn, inputsOfBlocks, textOfBlock, withoutIndentation } from "./code-block.js";

export const SLOTS = [...DOCUMENTS, "rules", "precomputed"] as const;

export type SlotName = (typeof SLOTS)[number];

export interface Markup {
  texts: Partial<Record<SlotName, string>>;
  hasUnreadBlock: boolean;
}

/** Which inputs a script had set when the element started. It takes those from no code block. */
export interface Supplied {
  documents: boolean;
  rules: boolean;
}

export function readMarkup(host: Element, supplied: Supplied): Markup {
  const stated: Markup["texts"] = {};
  for (const name of SLOTS) {
    const slot = host.querySelector(`:scope > [slot="${name}"]`);
    const attribute = name === "precomputed" ? null : host.getAttribute(name);
    if (slot !== null) stated[name] = withoutIndentation(slot.textContent ?? "");
    else if (attribute) stated[name] = attribute;
  }

  const hasDocuments = supplied.documents || DOCUMENTS.some((name) => name in stated);
  const blocks = hasDocuments ? [] : blocksIn(host);
  const inputs = inputsOfBlocks(blocks.map(textOfBlock));
  const ofBlock = Object.entries(inputs ?? {})
    .filter(([name]) => name !== "rules" || !supplied.rules)
    .map(([name, text]) => [name, withoutIndentation(text)]);

  return {
    texts: { ...Object.fromEntries(ofBlock), ...stated },
    hasUnreadBlock: blocks.length > 0 && inputs === undefined,
  };
}
