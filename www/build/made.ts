// Modules that are made when something is built; src/virtual.d.ts declares them.

import { build, type Plugin } from "vite";
import { compiled, path } from "./paths.js";
import { withoutSinks } from "./sinks.js";

const WORKER = "virtual:worker";

/**
 * The package's scripts one by one, so that none is there twice. Only the worker starts the core: in the whole package vite would find
 * the module's text, and add it again.
 */
const FILES: Readonly<Record<string, string>> = {
  whyreplace: compiled("api.js"),
  "whyreplace/catalogue": compiled("generated/catalogue.js"),
};

const CORE: Plugin = { name: "core", enforce: "pre", resolveId: (id) => FILES[id] ?? null };

/** The worker's script, as a text in the one that starts it. */
export function made(): Plugin[] {
  const worker: Plugin = {
    name: "worker",
    enforce: "pre",
    resolveId: (id) => (id === WORKER ? `\0${id}` : null),
    load: async (id) =>
      id === `\0${WORKER}` ? `export default ${JSON.stringify(await workerText())};` : null,
  };
  return [CORE, worker];
}

/** The worker as one classic script: from a disk, and in a sandbox, a blob cannot be a module. */
async function workerText(): Promise<string> {
  const result = await build({
    configFile: false,
    root: path("."),
    publicDir: false,
    logLevel: "warn",
    plugins: [CORE, withoutSinks()],
    build: {
      target: "es2022",
      write: false,
      modulePreload: false,
      rolldownOptions: {
        input: path("src/engine/worker.ts"),
        output: { format: "iife" },
        // Only modules have an address; the core comes from the page.
        transform: { define: { "import.meta": "{}" } },
      },
    },
  });
  const [output] = Array.isArray(result) ? result : [result];
  if (output === undefined || !("output" in output)) throw new Error("the worker was not built");
  return output.output[0].code;
}
