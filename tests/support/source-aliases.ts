// Tests import the package's sources, and only the generated modules from dist/. `packed()` provides the built package.

import { join } from "node:path";

const path = (relative: string): string => join(import.meta.dirname, "..", "..", relative);

export const SOURCE_ALIASES = [
  { find: /^whyreplace$/, replacement: path("js/node-bundle.ts") },
  {
    find: /^(?:whyreplace|(?:#package|\.\.)\/generated)\/provider-facts(?:\.js)?$/,
    replacement: path("dist/js/generated/provider-facts.js"),
  },
  { find: /^\.\.\/generated\/runtimes\.js$/, replacement: path("scripts/build/runtimes.mjs") },
  { find: /^whyreplace\/(catalogue|cloudformation-schemas)$/, replacement: path("js/generated/$1.ts") },
  { find: /^whyreplace\/diff$/, replacement: path("js/diff/node-bundle.ts") },
  { find: /^whyreplace\/html$/, replacement: path("js/html.ts") },
  { find: /^#package\/(.*)\.js$/, replacement: path("js/$1.ts") },
  { find: /^\.\.?\/wasm\//, replacement: path("dist/js/wasm/") },
];
