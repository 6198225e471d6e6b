import { basename } from "node:path";
import type { Plugin } from "vite";

/** Keeps modules out of a bundle, and imports them from the files of the same name next to it. */
export function withSharedModules(...files: string[]): Plugin {
  return {
    name: "shared-modules",
    enforce: "pre",
    resolveId(id) {
      const file = files.find((file) => id.endsWith(`/${file}`));
      return file === undefined ? null : { id: `./${basename(file)}`, external: true };
    },
  };
}
