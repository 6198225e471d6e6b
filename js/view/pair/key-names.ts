// Names the keys of two documents in a sentence.

import { groupBy } from "../../text/collections.js";
import { withWildcards } from "../../text/path-syntax.js";
import { code, enumerate } from "../rich-text.js";
import type { RichText } from "../types.js";

export const pathsOf = (keys: readonly { path: string }[]): string[] => keys.map(({ path }) => path);

export const keyText = (path: string): RichText => (path === "" ? ["the document"] : code(path));

/** Names each key by itself, so that the names agree with a count of them. */
export const eachKeyText = (paths: readonly string[]): RichText => enumerate([...new Set(paths)], keyText);

/** Names a property of several list elements once, as `listeners[*].port`. */
export function keyNames(paths: readonly string[]): string[] {
  const byPattern = groupBy([...new Set(paths)], withWildcards);
  return [...byPattern].map(([pattern, [path, ...others]]) => (others.length > 0 ? pattern : path));
}

export const keysText = (paths: readonly string[]): RichText => enumerate(keyNames(paths), keyText);
