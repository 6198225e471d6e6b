// Adds the links and file hashes that only the hosted page has.

import { createHash } from "node:crypto";
import type { Plugin } from "vite";

/** Placeholders in index.html. */
const PLACES = { documentation: "<!-- documentation -->", files: "<!-- files -->" };

/** A phrase in index.html that names a page of the manual. A single-file page has no manual, so there it stays text. */
const GUIDE = /<span data-guide="([\w-]+)">([^<]+)<\/span>/g;

/** Opens in a new tab, so that the pasted input is not lost. */
const manualLink = (page: string, text: string): string =>
  `<a href="./docs/${page}.html" target="_blank">${text}</a>`;

export function withHashes(): Plugin {
  return {
    name: "with-hashes",
    // Runs after Vite has finalized the scripts.
    generateBundle: {
      order: "post",
      handler(_options, bundle) {
        const files = Object.values(bundle);
        const [page] = files.filter(({ fileName }) => fileName.endsWith(".html"));
        if (page?.type !== "asset") return this.error("there is no page");
        const lines = files
          .filter((file) => file !== page)
          .map((file) => ({ name: file.fileName, content: file.type === "chunk" ? file.code : file.source }))
          .map(({ name, content }) => `<br><code>${hash(content)}</code> ${name}`);
        const html = String(page.source);
        for (const place of Object.values(PLACES))
          if (!html.includes(place)) this.error(`missing placeholder: ${place}`);
        page.source = html
          .replace(PLACES.documentation, manualLink("index", "Docs"))
          .replace(GUIDE, (_, guide, text) => manualLink(guide, text))
          .replace(PLACES.files, items(lines.sort()));
      },
    },
  };
}

const items = (hashes: readonly string[]) => `<li>
          <strong>Keep a copy.</strong>
          <a href="./why-replace.html" download>Download this page as one file</a>. It works without a
          server, under the same policy.
        </li>
        <li>
          <strong>Verify the files.</strong> Compare index.html, which includes the main script, and these SHA-256
          hashes with your own build:
          ${hashes.join("\n")}
        </li>`;

const hash = (content: string | Uint8Array) => createHash("sha256").update(content).digest("hex");
