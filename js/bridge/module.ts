// The large WebAssembly module, which builds reports.

import * as module from "../wasm/whyreplace.js";
import type { EncodedDocument, OptionDocuments } from "./documents.js";
import { type ModuleLoader, packageFile } from "./module-file.js";
import { type Pointer, Runtime } from "./runtime.js";

/** Bundlers copy a file whose name is a literal in `new URL()`. Deployment tracers, which must find the file, also follow constants. */
const MODULE_FILE = "whyreplace.wasm";

export const runtime: Runtime<typeof module> = /* @__PURE__ */ new Runtime(
  module,
  () => packageFile(() => new URL(MODULE_FILE, import.meta.url)),
  () => new Error("call and await init() first"),
);

/** Replaces the synchronous source of the module's bytes. */
export function setModuleLoader(load: ModuleLoader): void {
  runtime.load = load;
}

/** See {@link Runtime.call}. */
export const call: typeof runtime.call = (run) => runtime.call(run);

/** See {@link Runtime.buffer}. */
export const buffer = (input: EncodedDocument): Pointer => runtime.buffer(input);

/** The bytes that are in use in the module's memory. */
export const allocatedBytes = (): number => (runtime.isReady ? module.allocatedBytes() : 0);

/** Copies the optional documents into the module's memory. */
export function optionBuffers([rules, providerDiff, updateOutputs, remote, others]: OptionDocuments) {
  const optional = (input: EncodedDocument | undefined) => (input === undefined ? 0 : buffer(input));
  return [
    optional(rules),
    optional(providerDiff),
    optional(updateOutputs),
    optional(remote),
    others,
  ] as const;
}
