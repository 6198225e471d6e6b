// Loads the module from a script that embeds it as gzipped Base64. Unlike a .wasm file, a script needs neither bundler configuration
// nor a `connect-src` in the Content Security Policy.

/** module-text.js could not be loaded. */
export class NoModule extends Error {}

export async function packedModule(): Promise<WebAssembly.Module> {
  const binary = atob(await text());
  const gzipped = new Uint8Array(binary.length);
  for (let index = 0; index < binary.length; index++) gzipped[index] = binary.charCodeAt(index);
  const stream = new Response(gzipped).body?.pipeThrough(new DecompressionStream("gzip"));
  return WebAssembly.compile(await new Response(stream).arrayBuffer());
}

async function text(): Promise<string> {
  try {
    return (await import("../wasm/module-text.js")).default;
  } catch (error) {
    throw new NoModule(`module-text.js could not be loaded: ${error}`);
  }
}
