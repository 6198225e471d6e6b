// The small WebAssembly module, which only decides.

import { packageFile } from "../bridge/module-file.js";
import { Runtime } from "../bridge/runtime.js";
import * as module from "../wasm/diff.js";

/** A constant, for the reason given in js/bridge/module.ts. */
const MODULE_FILE = "diff.wasm";

export const runtime: Runtime<typeof module> = new Runtime(
  module,
  () => packageFile(() => new URL(MODULE_FILE, import.meta.url)),
  () => new TypeError('call and await init() from "whyreplace/diff" first'),
);
