import { runtime } from "./bridge/module.js";
import { packedModule } from "./bridge/packed.js";

export * from "./api/exports.js";

/**
 * Initializes the WebAssembly module. Await this before calling other functions. It is optional in Node.js,
 * where the first call initializes the module.
 *
 * @param source A URL, response, bytes or compiled module to use instead of the bundled module.
 */
export function init(source?: string | object): Promise<void> {
  return runtime.init(source, packedModule);
}
