// What a document may be, and how it crosses to the module.

import { type Ignored, jsonText, kindOf } from "./encode.js";

/** What a document may be: JSON text, its bytes in UTF-8 or UTF-16, or a value to be read as `JSON.stringify` would. */
export type JsonInput =
  | string
  | Uint8Array
  | ArrayBuffer
  | readonly unknown[]
  | { readonly [key: string]: unknown }
  | DataObject;

/** An object of any class but those whose content is not in their fields: promises, maps, blobs, functions and the like. */
type DataObject = object & { readonly [Symbol.iterator]?: never } & {
  readonly [Method in "then" | "arrayBuffer" | "exec" | "call"]?: NoFunction;
};

type NoFunction = string | number | boolean | null | (object & { readonly call?: never });

/** A document as the module takes it. */
export type EncodedDocument = string | Uint8Array;

/** The length up to which a document is cheap to copy and to read again. */
export const SHORT = 1_000_000;

/** How long documents are together; 0 if one of them is bytes that may be others when they are read again. */
export function rereadableLength(documents: readonly OptionDocuments[number][]): number {
  const isBorrowed = documents.some((each) => each instanceof Uint8Array && each.length > SHORT);
  return isBorrowed ? 0 : documents.reduce((sum, each) => sum + (each?.length ?? 0), 0);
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
 * A document as it crosses: text as it is, and few bytes as a copy, which their owner cannot change.
 *
 * @throws TypeError for what no JSON can hold.
 */
export function encoded(input: unknown, name: string, ignored?: Ignored): EncodedDocument {
  if (typeof input === "string") return input;
  if (input instanceof Uint8Array) return input.length <= SHORT ? new Uint8Array(input) : input;
  if (input instanceof ArrayBuffer) return encoded(new Uint8Array(input), name);
  if (typeof input === "object" && input !== null) return jsonText(input, name, ignored);
  throw new TypeError(`${name} must be JSON text, bytes or an object, not ${kindOf(input)}`);
}

/** One side of a comparison: null is a resource that is not there. */
export function encodedSide(input: unknown, name: string, ignored?: Ignored): EncodedDocument {
  if (input === undefined)
    throw new TypeError(`${name} is undefined: pass null for a resource that does not exist`);
  return input === null ? "null" : encoded(input, name, ignored);
}
