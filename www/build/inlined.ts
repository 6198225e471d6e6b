import type { Plugin } from "vite";
import { notices } from "./notices.js";

/** Inlines the scripts and style sheets of a page into one HTML file. */
export function inlined(name: string): Plugin {
  return {
    name: "inlined",
    // Runs after Vite has finalized the scripts.
    generateBundle: {
      order: "post",
      handler(_options, bundle) {
        const [page] = Object.values(bundle).filter(({ fileName }) => fileName.endsWith(".html"));
        if (page?.type !== "asset") return this.error("there is no page");
        const take = (file: string) => {
          const output = bundle[file.replace("./", "")];
          if (output === undefined) return this.error(`there is no ${file}`);
          delete bundle[output.fileName];
          return output.type === "chunk" ? output.code : String(output.source);
        };
        page.source = String(page.source)
          .replace(
            /<script type="module"[^>]* src="([^"]+)"><\/script>/g,
            (_, file) => `<script type="module">${unbroken(take(file))}</script>`,
          )
          .replace(
            /<link rel="stylesheet"[^>]* href="([^"]+)">/g,
            (_, file) => `<style>${take(file)}</style>`,
          );
        // The file is distributed alone, so it includes the license notices.
        page.source += `<!--\n${notices()}-->\n`;
        page.fileName = name;
        const left = Object.keys(bundle).filter((file) => bundle[file] !== page);
        if (left.length > 0) this.error(`${name} would not be one file: ${left.join(", ")}`);
      },
    },
  };
}

/** Escapes the sequences that would end a script element. */
function unbroken(script: string): string {
  return script.trim().replaceAll("</script", "<\\/script").replaceAll("<!--", "\\x3c!--");
}
