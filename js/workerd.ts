// The entry point for Cloudflare Workers. They cannot compile WebAssembly from bytes, so this entry omits the embedded module, which
// would double the upload.

import { runtime, setModuleLoader } from "./bridge/module.js";
import { installedFile } from "./bridge/module-file.js";

export * from "./api/exports.js";

const NO_SOURCE =
  'in a Cloudflare Worker, pass the module to init(): import wasm from "whyreplace/whyreplace.wasm"; await init(wasm)';

export function init(source?: string | object): Promise<void> {
  return runtime.init(source, () => Promise.reject(new Error(NO_SOURCE)));
}

setModuleLoader(() => installedFile("whyreplace/whyreplace.wasm"));
