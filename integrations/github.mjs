// @ts-check
// The entry point of the GitHub Action.

import "./require-node.mjs";

const { runAction } = await import("./github-action.mjs");
const { PROCESS_HOST } = await import("./host.mjs");
const { exitWhenWritten } = await import("./proxy.mjs");

process.exitCode = await runAction(PROCESS_HOST);
await exitWhenWritten();
