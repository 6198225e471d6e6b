import type { Plugin } from "vite";

/**
 * Replaces Vite's preload helper, which a single file does not need. It imports a computed URL, for which
 * webpack and Rspack print a "Critical dependency" warning in the host's build.
 */
export function withoutPreloadHelper(): Plugin {
  return {
    name: "without-preload-helper",
    enforce: "pre",
    load: (id) =>
      id.includes("vite/preload-helper") ? "export const __vitePreload = (load) => load();" : null,
  };
}
