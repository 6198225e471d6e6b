// Builds prose with code spans, independent of the output format.

import type { RichText } from "./types.js";

export const code = (text: string): RichText => [{ code: text }];

/** A template tag: rich`${code(path)} changed`. */
export function rich(strings: TemplateStringsArray, ...values: (RichText | string | number)[]): RichText {
  return merge(
    strings.flatMap((text, index) => {
      const value = values[index] ?? "";
      return [text, ...(typeof value === "object" ? value : [String(value)])];
    }),
  );
}

/** Drops empty strings and joins adjacent ones. */
function merge(parts: RichText): RichText {
  const merged: RichText[number][] = [];
  for (const part of parts) {
    const last = merged.at(-1);
    if (typeof part === "string" && typeof last === "string") merged[merged.length - 1] = last + part;
    else if (part !== "") merged.push(part);
  }
  return merged;
}

export const nonEmpty = (...texts: RichText[]): RichText[] => texts.filter(({ length }) => length > 0);

/** Joins the texts that are not empty. */
export const joinRich = (texts: readonly RichText[], separator = " "): RichText =>
  merge(texts.flatMap((text) => (text.length === 0 ? [] : [separator, ...text])).slice(1));

export const MAX_NAMED = 3;

interface EnumerationOptions {
  /** Whether there may be more items. */
  isCut?: boolean | undefined;
  conjunction?: "and" | "or";
  /** How many items a longer list names. */
  limit?: number;
}

/** Formats "a, b and c", or "a, b, c and 2 more". A single further item is named. */
export function enumerate<Element>(
  items: readonly Element[],
  format: (item: Element) => RichText,
  { isCut = false, conjunction = "and", limit = MAX_NAMED }: EnumerationOptions = {},
): RichText {
  const isAbbreviated = items.length > limit + 1;
  const texts = (isAbbreviated ? items.slice(0, limit) : items).map((item) => format(item));
  if (isAbbreviated) texts.push(rich`${isCut ? "at least " : ""}${items.length - limit} more`);
  return joinRich([joinRich(texts.slice(0, -1), ", "), texts.at(-1) ?? []], ` ${conjunction} `);
}

/** Converts a message that marks code with backticks. Backticks inside a quoted value are part of the value. */
export const fromMarkup = (message: string): RichText =>
  merge(
    message
      .split(/(`[^`]+`|"[^"\\]*(?:\\.[^"\\]*)*")/)
      .map((part, index) => (index % 2 === 1 && part.startsWith("`") ? { code: part.slice(1, -1) } : part)),
  );

export const plainText = (text: RichText): string =>
  text.map((part) => (typeof part === "string" ? part : part.code)).join("");
