// The default entry point of `whyreplace/diff`.

import { compileEmbedded } from "../bridge/embedded.js";
import { runtime } from "./module.js";

export * from "./exports.js";

/**
 * Loads the WebAssembly module of `diff`. Node.js does not need it, because there the first call does so.
 *
 * @param source A URL, response, bytes or compiled module of `whyreplace/diff.wasm`, to use instead of the
 * bundled module.
 */
export function init(source?: string | object): Promise<void> {
  return runtime.init(source, async () => compileEmbedded((await import("../wasm/diff-text.js")).default));
}
