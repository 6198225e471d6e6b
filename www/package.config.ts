// What the package runs: one script for those who import it, the same one for `require`, and the command line. The module's text is a file
// that all of them share.

import { defineConfig } from "vite";
import { compiled, path } from "./build/paths.js";
import { withSharedModules } from "./build/shared-modules.js";

/** By the mode: the file, what it is made of, and its kind. */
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
    plugins: [withSharedModules("module-text.js")],
    ssr: { noExternal: ["diff"] },
    build: {
      target: "es2022",
      outDir: path("../dist/package"),
      emptyOutDir: false,
      // Who debugs reads it.
      minify: false,
      modulePreload: false,
      ssr: compiled(source),
      rolldownOptions: { output: { entryFileNames: file, format, codeSplitting: false } },
    },
  };
});
