// Validates and encodes documents for the WebAssembly module.

import { type Ignored, jsonText, kindOf } from "./encode.js";
import type { EncoderState } from "./encoder-state.js";

/** A document encoded for the WebAssembly module. */
export type EncodedDocument = string | Uint8Array;

/** The length up to which a document is cheap to copy and to read again. */
export const SHORT = 1_000_000;

/** Returns the total length of the documents, or 0 if one is a buffer that the caller could modify. */
export function rereadableLength(documents: readonly OptionDocuments[number][]): number {
  const isBorrowed = documents.some((each) => each instanceof Uint8Array && each.length > SHORT);
  if (isBorrowed) return 0;

  // Return at least 1 for empty input, because 0 means that the input cannot be read again.
  const length = documents.reduce((sum, each) => sum + (each?.length ?? 0), 0);
  return Math.max(length, 1);
}

/** The options that are not documents, as `Options` in src/schema/options.rs deserializes them. */
type CoreOptions = { readonly [name: string]: unknown; readonly length?: never };

/** Validated options, in the order of the module's parameters. */
export type OptionDocuments = readonly [
  rules: EncodedDocument | undefined,
  providerDiff: EncodedDocument | undefined,
  updateOutputs: EncodedDocument | undefined,
  remote: EncodedDocument | undefined,
  others: CoreOptions | undefined,
];

/**
 * Encodes a document for the module. Small buffers are copied so that the caller cannot modify them.
 *
 * @throws TypeError if a value cannot be represented in JSON.
 */
export function encoded(
  input: unknown,
  name: string,
  encoder?: EncoderState,
  ignored?: Ignored,
): EncodedDocument {
  if (typeof input === "string") return input;
  if (input instanceof Uint8Array) return input.length <= SHORT ? new Uint8Array(input) : input;
  if (input instanceof ArrayBuffer) return encoded(new Uint8Array(input), name);
  if (typeof input === "object" && input !== null) return jsonText(input, name, encoder, ignored);
  throw new TypeError(`${name} must be JSON text, bytes or an object, not ${kindOf(input)}`);
}

/** Encodes one side of a comparison. Null means that the resource does not exist. */
export function encodedSide(
  input: unknown,
  name: string,
  encoder?: EncoderState,
  ignored?: Ignored,
): EncodedDocument {
  if (input === undefined)
    throw new TypeError(`${name} is undefined: pass null for a resource that does not exist`);
  return input === null ? "null" : encoded(input, name, encoder, ignored);
}

/** Encodes a plan, or a tool's list of resources. */
export function encodedPlan(plan: unknown, encoder: EncoderState, ignored?: Ignored): EncodedDocument {
  return encoded(Array.isArray(plan) ? plan.map(withBothSides) : plan, "plan", encoder, ignored);
}

/** A resource of a list, in which a side that is undefined is one that is not there: JSON would leave it out. */
function withBothSides(resource: unknown): unknown {
  if (typeof resource !== "object" || resource === null) return resource;
  const missing = ["old", "new"].filter(
    (side) => side in resource && Reflect.get(resource, side) === undefined,
  );
  return missing.length === 0
    ? resource
    : { ...resource, ...Object.fromEntries(missing.map((side) => [side, null])) };
}

/** Whether a document is a JavaScript value rather than text or bytes. */
export const isObjectInput = (input: unknown): boolean =>
  typeof input === "object" &&
  input !== null &&
  !(input instanceof Uint8Array || input instanceof ArrayBuffer);
