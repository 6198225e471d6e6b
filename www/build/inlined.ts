import type { Plugin, Rolldown } from "vite";
import { notices } from "./notices.js";

/**
 * Inlines the entry script and the style sheet. The policy requires all other scripts to be requested by the head, so
 * a separate entry would share the bandwidth with them. Inline, it arrives before they are discovered.
 */
export function withInlineEntry(): Plugin {
  return {
    name: "with-inline-entry",
    // Runs after Vite has finalized the scripts.
    generateBundle: { order: "post", handler: (_options, bundle) => void inlineEntry(bundle) },
  };
}

/** Inlines the script and style sheet of a page into one HTML file. */
export function inlined(name: string): Plugin {
  return {
    name: "inlined",
    generateBundle: {
      order: "post",
      handler(_options, bundle) {
        const page = inlineEntry(bundle);
        // The file is distributed alone, so it includes the license notices.
        page.source += `<!--\n${notices()}-->\n`;
        page.fileName = name;
        const left = Object.keys(bundle).filter((file) => bundle[file] !== page);
        if (left.length > 0) this.error(`${name} would not be one file: ${left.join(", ")}`);
      },
    },
  };
}

/** Returns the page. */
function inlineEntry(bundle: Rolldown.OutputBundle): Rolldown.OutputAsset {
  const files = Object.values(bundle);
  const page = files.find(({ fileName }) => fileName.endsWith(".html"));
  if (page?.type !== "asset") throw new Error("there is no page");
  const take = (file: string) => {
    const output = bundle[file];
    if (output === undefined) throw new Error(`there is no ${file}`);
    const importer = files.find((other) => other.type === "chunk" && other.imports.includes(file));
    if (importer) throw new Error(`cannot inline ${file}, because ${importer.fileName} imports it`);
    delete bundle[file];
    return output.type === "chunk" ? output.code : String(output.source);
  };
  page.source = String(page.source)
    .replace(/<link rel="stylesheet"[^>]* href="\.\/([^"]+)">/g, (_, file) => `<style>${take(file)}</style>`)
    .replace(
      /<script type="module"[^>]* src="\.\/([^"]+)"><\/script>/,
      (_, file) => `<script type="module">${unbroken(take(file))}</script>`,
    );
  return page;
}

/** Escapes the sequences that would end a script element. */
function unbroken(script: string): string {
  return script.trim().replaceAll("</script", "<\\/script").replaceAll("<!--", "\\x3c!--");
}
