// Reads and decompresses files, for the CLI and the page.

/** An unusable file. The message completes "FILE: …". */
export class DecodeError extends Error {}

/** @throws DecodeError if `size` exceeds `limit`. */
export function checkSize(size: number, limit: number): void {
  if (size > limit) throw new DecodeError(`too large; the limit is ${limit / 2 ** 20} MiB`);
}

/** Grows one buffer: a large allocation fails with a RangeError, whereas exhausting memory with small chunks crashes Node. */
export async function readAll(chunks: AsyncIterable<Uint8Array>, limit: number): Promise<Uint8Array> {
  let buffer = new Uint8Array();
  let size = 0;
  for await (const chunk of chunks) {
    const needed = size + chunk.length;
    checkSize(needed, limit);
    if (needed > buffer.length) {
      const grown = new Uint8Array(2 ** Math.ceil(Math.log2(needed)));
      grown.set(buffer);
      buffer = grown;
    }
    buffer.set(chunk, size);
    size = needed;
  }
  return buffer.subarray(0, size);
}

export const isGzip = (bytes: Uint8Array): boolean => bytes[0] === 0x1f && bytes[1] === 0x8b;

/** Streams inflate a whole input chunk before applying backpressure, and gzip can expand 1,000-fold. */
const GZIP_CHUNK_SIZE = 16_384;

/**
 * Decompresses gzip, and returns other data unchanged.
 *
 * @throws DecodeError if the data is corrupt or exceeds `limit` bytes after decompression.
 */
export async function decompress(bytes: Uint8Array, limit: number): Promise<Uint8Array> {
  return isGzip(bytes) ? readAll(inflate(bytes), limit) : bytes;
}

async function* inflate(bytes: Uint8Array): AsyncGenerator<Uint8Array> {
  let offset = 0;
  const source = new ReadableStream({
    pull(controller) {
      controller.enqueue(bytes.slice(offset, offset + GZIP_CHUNK_SIZE));
      offset += GZIP_CHUNK_SIZE;
      if (offset >= bytes.length) controller.close();
    },
  });
  // Use a reader, because Safari does not support `for await` on a stream.
  const reader = source.pipeThrough(new DecompressionStream("gzip")).getReader();
  try {
    for (let chunk = await reader.read(); !chunk.done; chunk = await reader.read()) yield chunk.value;
  } catch {
    throw new DecodeError("the gzip data is truncated or corrupt");
  }
}
