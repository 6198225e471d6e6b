import { type Plugin, runnerImport } from "vite";
import { precomputedSlot } from "../../scripts/build/precomputed.mjs";
import type { Example } from "../src/examples/examples.js";
import { path } from "./paths.js";

const ELEMENT = /<why-replace[^>]* example="([^"]+)"[^>]*>/;

/** Adds the report of the page's first example, so that its verdict does not wait for the WebAssembly module. */
export function withExampleReport(): Plugin {
  return {
    name: "with-example-report",
    async transformIndexHtml(html) {
      const { module } = await runnerImport<{ EXAMPLES: Example[] }>(path("src/examples/examples.ts"));
      const example = module.EXAMPLES.find(({ id }) => id === ELEMENT.exec(html)?.[1]);
      if (example === undefined) throw new Error("index.html names no known example");
      return html.replace(ELEMENT, (tag) => tag + precomputedSlot(example.inputs));
    },
  };
}
