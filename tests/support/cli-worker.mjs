// Runs the CLI's `main` for run-cli.ts, which blocks until the result is posted.

import { readFileSync } from "node:fs";
import { registerHooks } from "node:module";
import { Readable, Writable } from "node:stream";
import { pathToFileURL } from "node:url";
import { workerData } from "node:worker_threads";
import { SOURCE_ALIASES } from "./source-aliases.ts";

const { port, isDone } = workerData;

// Vitest does not transform a worker's imports. Node strips the types itself, but the sources import each other as `.js`.
registerHooks({
  resolve(specifier, context, next) {
    const alias = SOURCE_ALIASES.find(({ find }) => find.test(specifier));
    if (alias) return next(pathToFileURL(specifier.replace(alias.find, alias.replacement)).href, context);

    const isFromSource = context.parentURL?.endsWith(".ts") && specifier.startsWith(".");
    return next(isFromSource ? specifier.replace(/\.js$/, ".ts") : specifier, context);
  },
});

async function run({ args, input, env, isTTY }) {
  const { main } = await import("#package/cli/run.js");
  const { setModuleLoader } = await import("#package/bridge/module.js");
  setModuleLoader(() => readFileSync(new URL("../../dist/package/whyreplace.wasm", import.meta.url)));
  const output = { stdout: "", stderr: "" };
  const stream = (name) =>
    new Writable({
      write(chunk, _, done) {
        output[name] += chunk;
        done();
      },
    });
  const io = {
    stdin: Readable.from([Buffer.from(input)]),
    stdout: Object.assign(stream("stdout"), { isTTY }),
    stderr: stream("stderr"),
    env,
  };
  await main(args, io);
  return { status: io.exitCode, ...output };
}

port.on("message", async (request) => {
  port.postMessage(await run(request).catch((error) => error));
  Atomics.store(isDone, 0, 1);
  Atomics.notify(isDone, 0);
});
