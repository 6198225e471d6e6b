// The entry point for bundlers that target Node. A bundle has no diff.wasm beside it, so this one embeds it.

import { gunzipSync } from "node:zlib";
import packed from "../wasm/diff-text.js";
import { runtime } from "./module.js";

export * from "./index.js";

runtime.load = () => gunzipSync(Buffer.from(packed, "base64"));
