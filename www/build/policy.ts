// The page's Content Security Policy allows no hosts, not even its own.
// It applies only to what follows it, so the head loads every script first. Allowing scripts by URL or hash would let
// one leak data in a query string. Script elements are used because Safari fetches preloaded modules again.

import type { Plugin } from "vite";

const POLICY = [
  "default-src 'none'",
  "script-src 'wasm-unsafe-eval'",
  "worker-src blob:",
  "img-src data:",
  "base-uri 'none'",
  "form-action 'none'",
  "require-trusted-types-for 'script'",
  "trusted-types lit-html whyreplace",
].join("; ");

/** Appends the dynamically imported scripts and then the policy to the head. */
export function withPolicy(): Plugin {
  return {
    name: "with-policy",
    transformIndexHtml: {
      // Runs after Vite has added the entry script and style sheet.
      order: "post",
      handler(html, { bundle = {} }) {
        const later = Object.values(bundle).filter((file) => file.type === "chunk" && !file.isEntry);
        const files = later.map(({ fileName }) => fileName).sort(wasmFirst);
        const scripts = files.map(
          (file) => `<script type="module" fetchpriority="low" src="./${file}"></script>`,
        );
        const policy = `<meta http-equiv="Content-Security-Policy" content="${POLICY}">`;
        return html.replace(
          "  </head>",
          `${[...scripts, policy].map((line) => `    ${line}\n`).join("")}  </head>`,
        );
      },
    },
  };
}

/** Every analysis needs the WebAssembly module, but only some need the tables. */
const wasmFirst = (a: string, b: string) => Number(b.includes("/wasm-")) - Number(a.includes("/wasm-"));
