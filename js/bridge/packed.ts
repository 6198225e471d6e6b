// Loads the module from a script that embeds it as gzipped Base64. Unlike a .wasm file, a script needs neither bundler
// configuration nor a `connect-src` in the Content Security Policy.

/** module-text.js could not be loaded. */
export class NoModule extends Error {}

export async function packedModule(): Promise<WebAssembly.Module> {
  const embedded = await text();
  // The hosted page embeds the module's bytes as they are. Other builds embed them as gzip in Base64.
  if (embedded.startsWith("\0asm")) return WebAssembly.compile(toBytes(embedded));
  const stream = new Response(toBytes(atob(embedded))).body?.pipeThrough(new DecompressionStream("gzip"));
  return WebAssembly.compile(await new Response(stream).arrayBuffer());
}

function toBytes(binary: string): Uint8Array<ArrayBuffer> {
  const bytes = new Uint8Array(binary.length);
  for (let index = 0; index < binary.length; index++) bytes[index] = binary.charCodeAt(index);
  return bytes;
}

async function text(): Promise<string> {
  try {
    return (await import("../wasm/module-text.js")).default;
  } catch (error) {
    throw new NoModule(`module-text.js could not be loaded: ${error}`);
  }
}
