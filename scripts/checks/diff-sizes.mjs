// @ts-check
// Measures what a browser downloads for `whyreplace/diff`.

import { readFileSync } from "node:fs";
import { join } from "node:path";
import { gzipSync } from "node:zlib";
import { packageFolder } from "../build/built.mjs";

/** @returns {number} The size of diff.wasm with gzip. */
export function diffModuleSize() {
  return gzipSync(readFileSync(join(packageFolder, "diff.wasm"))).length;
}

/** @returns {Promise<number>} The size with gzip of a minified bundle that embeds the module. */
export async function diffBundleSize() {
  // Every step of `npm test` imports this file, so load Vite only here.
  const { build } = await import("vite");
  const result = await build({
    configFile: false,
    logLevel: "error",
    build: {
      write: false,
      rolldownOptions: { input: join(packageFolder, "diff.js"), preserveEntrySignatures: "strict" },
    },
  });

  const { output } = /** @type {import("vite").Rolldown.RolldownOutput} */ (result);
  const contents = output.map((file) => (file.type === "chunk" ? file.code : file.source));
  return contents.reduce((total, content) => total + gzipSync(content).length, 0);
}
