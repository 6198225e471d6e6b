// Loads the large module from the script that embeds it.

import { compileEmbedded } from "./embedded.js";

/** module-text.js could not be loaded. */
export class NoModule extends Error {}

export async function packedModule(): Promise<WebAssembly.Module> {
  return compileEmbedded(await text());
}

async function text(): Promise<string> {
  try {
    return (await import("../wasm/module-text.js")).default;
  } catch (error) {
    throw new NoModule(`module-text.js could not be loaded: ${error}`);
  }
}
