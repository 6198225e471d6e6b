// Turns bytes into text. A byte order mark selects UTF-16, and all other input is UTF-8.

import { getBOMEncoding } from "@exodus/bytes/encoding-lite.js";

const encodingOf = (bytes: Uint8Array): string => getBOMEncoding(bytes) ?? "utf-8";

export const isUtf8 = (bytes: Uint8Array): boolean => encodingOf(bytes) === "utf-8";

/** Returns undefined if the bytes are invalid. `ignoreBOM` keeps the mark in the text, where positions count it. */
export function decodeText(bytes: Uint8Array, { ignoreBOM = false } = {}): string | undefined {
  try {
    return new TextDecoder(encodingOf(bytes), { fatal: true, ignoreBOM }).decode(bytes);
  } catch {
    return undefined;
  }
}

/** Replaces invalid bytes with U+FFFD. Use it to recognize or quote an input, and never to compare one. */
export const decodeLossy = (bytes: Uint8Array, { ignoreBOM = false } = {}): string =>
  new TextDecoder(encodingOf(bytes), { ignoreBOM }).decode(bytes);
