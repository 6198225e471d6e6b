// Reads the inputs that an element's markup states. A slot outranks an attribute, and either outranks a code block.

import { DOCUMENTS } from "../engine/inputs.js";
import { type BlockInputs, blocksIn, inputsOfBlocks, textOfBlock, withoutIndentation } from "./code-block.js";
import { type InputName, isOmitted } from "./host-values.js";

const SLOTS = [...DOCUMENTS, "rules"] as const;

/** The input that each attribute sets. */
export const ATTRIBUTES: ReadonlyMap<string, InputName> = new Map([
  ...([...SLOTS, "type", "dialect"] as const).map((name) => [name, name] as const),
  ["old-is", "oldIs"],
  ["rules-applied", "rulesApplied"],
]);

/** A Boolean attribute is true whatever its text is. */
export const valueOfText = (name: InputName, text: string): string | true => name === "rulesApplied" || text;

type Texts = Partial<Record<InputName, string | true>>;

export interface Markup {
  /** The slots and attributes. */
  stated: Texts;
  hasDocumentSlot: boolean;
  block: BlockInputs;
  hasUnreadBlock: boolean;
  precomputed: string | undefined;
}

export function readMarkup(host: Element): Markup {
  const stated: Texts = {};
  for (const [attribute, name] of ATTRIBUTES) {
    const slot = SLOTS.some((each) => each === name) ? slotText(host, name) : undefined;
    const text = slot ?? host.getAttribute(attribute);
    if (text !== null) stated[name] = valueOfText(name, text);
  }

  const blocks = blocksIn(host);
  const inputs = inputsOfBlocks(blocks.map(textOfBlock));
  const block = Object.entries(inputs ?? {}).map(([name, text]) => [name, withoutIndentation(text)]);
  return {
    stated,
    hasDocumentSlot: DOCUMENTS.some((name) => slotOf(host, name) !== null),
    block: Object.fromEntries(block),
    hasUnreadBlock: blocks.length > 0 && inputs === undefined,
    precomputed: slotText(host, "precomputed"),
  };
}

/**
 * The texts for the inputs that have no property. The block gives nothing if it is another example: if the host
 * gives another kind of document, or gives all of the block's documents and uses a slot for one.
 * An attribute must count like a property, because React writes either, depending on when the element is defined.
 */
export function textsOf(markup: Markup, properties?: ReadonlyMap<InputName, unknown>): Texts {
  const { stated, hasDocumentSlot, block } = markup;
  const isSet = (name: InputName) => properties?.has(name) || name in stated;
  const isGiven = (name: InputName) =>
    !isOmitted(properties?.has(name) ? properties.get(name) : stated[name]);

  const hasOtherKind = DOCUMENTS.some((name) => !(name in block) && isGiven(name));
  const isRestated = hasDocumentSlot && DOCUMENTS.filter((name) => name in block).every(isSet);
  return hasOtherKind || isRestated ? stated : { ...block, ...stated };
}

const slotOf = (host: Element, name: string): Element | null =>
  host.querySelector(`:scope > [slot="${name}"]`);

function slotText(host: Element, name: string): string | undefined {
  const slot = slotOf(host, name);
  return slot === null ? undefined : withoutIndentation(slot.textContent ?? "");
}
