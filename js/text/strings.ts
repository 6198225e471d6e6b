// String helpers for messages and untrusted text.

/** Control, format and unassigned characters, and whitespace other than a space. */
export const INVISIBLE = /[\p{C}\p{Zl}\p{Zp}\p{Default_Ignorable_Code_Point}]|(?! )\p{Zs}/gu;

/** Replaces invisible and bidirectional control characters with their code points, such as `U+202E`. */
export function withNamedCharacters(text: string): string {
  return text.replace(INVISIBLE, codePoint);
}

/** Formats a character as `U+XXXX`. */
export function codePoint(character: string): string {
  return `U+${(character.codePointAt(0) ?? 0).toString(16).toUpperCase().padStart(4, "0")}`;
}

/** A prefix of a string, and the number of characters after it. */
export interface TextStart {
  text: string;
  more: number;
}

/** Truncates a string without splitting a surrogate pair. */
export function startOf(text: string, limit: number): TextStart {
  if (text.length <= limit) return { text, more: 0 };
  const splits = /[\uD800-\uDBFF]/.test(text.charAt(limit - 1));
  const head = text.slice(0, splits ? limit - 1 : limit);
  return { text: head, more: countCharacters(text, head.length) };
}

/** Counts the code points from an offset to the end. */
function countCharacters(text: string, from: number): number {
  let count = 0;
  for (let index = from; index < text.length; index++) {
    if ((text.charCodeAt(index) & 0xfc00) !== 0xdc00) count += 1;
  }
  return count;
}

/** For `flatMap`: drops an empty string. */
export const unlessEmpty = (text: string): string[] => (text === "" ? [] : [text]);

/** `a`, `a and b`, `a, b and c`. */
export function joined(texts: readonly string[]): string {
  const last = texts.at(-1) ?? "";
  return texts.length < 2 ? last : `${texts.slice(0, -1).join(", ")} and ${last}`;
}

/** Returns the first `limit` strings, followed by a count such as `5 more` with an optional suffix. */
export function firstOf(texts: readonly string[], limit: number, suffix = ""): string[] {
  const more = texts.length - limit;
  return [...texts.slice(0, limit), ...(more > 0 ? [`${more} more${suffix}`] : [])];
}

export const capitalize = (text: string): string => text.charAt(0).toUpperCase() + text.slice(1);

/** Formats a number with its noun: "1 key", "2 keys". */
export const pluralize = (count: number, singular: string, plural = `${singular}s`): string =>
  `${count} ${count === 1 ? singular : plural}`;

/** Adds a final period unless the text already ends a sentence. */
export const withPeriod = (text: string): string => (/[.?!:]$/.test(text) ? text : `${text}.`);

/** Looks up the text for an enum value. A value from a newer release is shown by its name. */
export const textFor = <Name extends string>(table: Readonly<Record<Name, string>>, name: Name): string =>
  table[name] ?? name;
