// The documents as the page holds them, how they come in, and what the core reads of them.

import type { Side, Source } from "../report/types.js";

/** The most characters that a text field holds without making the page slow. */
export const FIELD_LIMIT = 100 * 1024;

/** The text to edit, or null for a document that is a file or too long for a field. */
export function fieldText(source: Source): string | null {
  return typeof source === "string" && source.length <= FIELD_LIMIT ? source : null;
}

export function isEmpty(source: Source): boolean {
  return typeof source === "string"
    ? source.length <= FIELD_LIMIT && source.trim() === ""
    : source.size === 0;
}

/** Bytes of a file; of a text its characters, which are about as many. */
export function sizeOf(source: Source): number {
  return typeof source === "string" ? source.length : source.size;
}

export function nameOf(source: Source): string {
  return source instanceof File ? source.name : "pasted text";
}

/** A file as a document: its text when that fits into a field and is UTF-8, else the file itself. */
export async function sourceOf(file: Blob): Promise<Source> {
  if (file.size > FIELD_LIMIT) return file;
  try {
    return new TextDecoder("utf-8", { fatal: true, ignoreBOM: true }).decode(await file.arrayBuffer());
  } catch {
    return file;
  }
}

const OLD_NAME = /(?<![a-z])(?:old|before|prev(?!iew))|Old|Before|Prev(?!iew)|OLD|BEFORE|PREV(?!IEW)/;

const NEW_NAME = /(?<![a-z])(?:new|after)(?![a-z])|New(?![a-z])|After(?![a-z])|NEW|AFTER/;

/** The side that the name of a file tells. */
export function sideNamed(name: string): Side | undefined {
  if (OLD_NAME.test(name)) return "old";
  return NEW_NAME.test(name) ? "new" : undefined;
}

/** Which of two files is the old one: the one whose name says so, else the first. */
export function inOrder<Named extends { name: string }>(files: readonly Named[]): Named[] {
  const [first, second] = files;
  if (first === undefined || second === undefined) return [...files];
  const isSwapped = OLD_NAME.test(second.name) && !OLD_NAME.test(first.name);
  return isSwapped ? [second, first] : [first, second];
}

/** What the core reads. */
export async function contentOf(source: Source): Promise<string | Uint8Array> {
  return typeof source === "string" ? source : new Uint8Array(await source.arrayBuffer());
}

/** The text of a document as the core's offsets count it, the byte order mark included. */
export function decodedText(content: string | Uint8Array): string {
  if (typeof content === "string") return content;
  return new TextDecoder(encodingOf(content), { ignoreBOM: true }).decode(content);
}

/** All of a document as text. */
export async function textOf(source: Source): Promise<string> {
  return decodedText(await contentOf(source));
}

/** JSON begins with ASCII, so that a zero, like a byte order mark, tells UTF-16 and its byte order. */
function encodingOf([first, second]: Uint8Array): string {
  if (first === 0xff || second === 0) return "utf-16le";
  return first === 0xfe || first === 0 ? "utf-16be" : "utf-8";
}
