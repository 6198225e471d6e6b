// Builds the package's scripts: ES module, CommonJS and CLI. All share one file with the embedded WebAssembly module.

import { defineConfig } from "vite";
import { compiled, path } from "./build/paths.js";
import { withSharedModules } from "./build/shared-modules.js";

/** The output file, entry point and format for each mode. */
const SCRIPTS = {
  import: ["index.js", "index.js", "es"],
  require: ["index.cjs", "index.js", "cjs"],
  "node-bundle": ["node-bundle.js", "node-bundle.js", "es"],
  command: ["cli.js", "cli/main.js", "es"],
} as const;

export default defineConfig(({ mode }) => {
  const [file, source, format] = SCRIPTS[mode as keyof typeof SCRIPTS];
  return {
    publicDir: false as const,
    logLevel: "warn" as const,
    plugins: [withSharedModules("module-text.js", "cloudformation-schemas.js", "provider-facts.js")],
    ssr: { noExternal: ["diff"] },
    build: {
      target: "es2022",
      outDir: path("../dist/package"),
      emptyOutDir: false,
      // Kept readable for debugging.
      minify: false,
      modulePreload: false,
      ssr: compiled(source),
      rolldownOptions: { output: { entryFileNames: file, format, codeSplitting: false } },
    },
  };
});
