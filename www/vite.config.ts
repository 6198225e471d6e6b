// Builds the hosted page. Its policy blocks all requests, so the WebAssembly module and the worker are embedded in
// scripts.

import { defineConfig } from "vite";
import { withCompression } from "./build/compression.js";
import { withExampleReport } from "./build/example.js";
import { withHashes } from "./build/hashes.js";
import { withInlineEntry } from "./build/inlined.js";
import { withNotices } from "./build/notices.js";
import { path } from "./build/paths.js";
import { withPolicy } from "./build/policy.js";
import { withoutSinks } from "./build/sinks.js";
import { CHECKS, TARGETS } from "./build/targets.js";
import { withWorker } from "./build/worker.js";

export default defineConfig({
  root: path("."),
  base: "./",
  publicDir: false,
  plugins: [
    withWorker(),
    withoutSinks(),
    withCompression(),
    withNotices(),
    withExampleReport(),
    withPolicy(),
    withInlineEntry(),
    withHashes(),
  ],
  build: {
    ...TARGETS,
    outDir: path("../dist/www"),
    emptyOutDir: true,
    modulePreload: false,
    assetsInlineLimit: 0,
    // scripts/checks/sizes.mjs checks the size.
    reportCompressedSize: false,
    chunkSizeWarningLimit: Number.POSITIVE_INFINITY,
    rolldownOptions: {
      checks: CHECKS,
      output: {
        // The entry is inlined, so its imports must be relative to the page.
        entryFileNames: "[name].js",
        chunkFileNames: ({ name }) => `assets/${name === "module-text" ? "wasm" : name}-[hash].js`,
      },
    },
  },
});
