import { decompress } from "#package/text/bytes.js";
import { decodeLossy, decodeText } from "#package/text/encoding.js";
import { DisplayError } from "../report/errors.js";

/** Typed or pasted text, or a file that the worker reads. */
export type Source = string | Blob;
export type Content = string | Uint8Array;

/** Several plan files, one for each stack. As a blob, it is a valid value of the element's `plan`. */
export class StackFiles extends Blob {
  constructor(readonly files: File[]) {
    super(files);
  }
}

/** Longer text is not shown in an editor. */
export const FIELD_LIMIT = 100 * 1024;
/** The core's default input limit. */
const MAX_BYTES = 512 * 1024 * 1024;

export const isEditable = (source: Source): boolean =>
  typeof source === "string" && source.length <= FIELD_LIMIT;

export const isEmpty = (source: Source): boolean =>
  typeof source === "string" ? isEditable(source) && source.trim() === "" : source.size === 0;

export const sizeOf = (source: Source): number => (typeof source === "string" ? source.length : source.size);

export function nameOf(source: Source): string {
  if (source instanceof StackFiles) return `${source.files.length} files`;
  return source instanceof File ? source.name : "Pasted text";
}

/** Reads a file and decompresses gzip. The limit applies to the decompressed size. */
export async function readSource(source: Source, limit = MAX_BYTES): Promise<Content> {
  if (typeof source === "string") return source;
  try {
    return await decompress(new Uint8Array(await source.arrayBuffer()), limit);
  } catch (error) {
    const isGone = error instanceof DOMException;
    const reason = isGone
      ? "it is a folder, or it has changed since it was opened"
      : (error as Error).message;
    throw new DisplayError(`Cannot read ${nameOf(source)}: ${reason}`);
  }
}

/** @throws DisplayError if the file is not valid text. */
export async function readText(source: Source, limit?: number): Promise<string> {
  const content = await readSource(source, limit);
  const text = typeof content === "string" ? content : decodeText(content);
  if (text === undefined) throw new DisplayError(`Cannot read ${nameOf(source)}: invalid UTF-8 or UTF-16`);
  return text;
}

/** Replaces invalid bytes, which the core reports when it reads the same content. */
export const textOf = (content: Content, { ignoreBOM = false } = {}): string =>
  typeof content === "string" ? content : decodeLossy(content, { ignoreBOM });

/** Returns the text of a small file. Any other file is returned as is, for the worker to read or reject. */
export async function editableSource(source: Source): Promise<Source> {
  if (sizeOf(source) > FIELD_LIMIT) return source;
  return readText(source, FIELD_LIMIT).catch(() => source);
}
