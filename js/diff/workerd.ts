// The entry point for Cloudflare Workers. They cannot compile WebAssembly from bytes, so it embeds no module.

import { installedFile } from "../bridge/module-file.js";
import { runtime } from "./module.js";

export * from "./exports.js";

const NO_SOURCE =
  'in a Cloudflare Worker, pass the module to init(): import wasm from "whyreplace/diff.wasm"; await init(wasm)';

export function init(source?: string | object): Promise<void> {
  return runtime.init(source, () => Promise.reject(new TypeError(NO_SOURCE)));
}

runtime.load = () => installedFile("whyreplace/diff.wasm");
