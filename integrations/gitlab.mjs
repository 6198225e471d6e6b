#!/usr/bin/env node
// @ts-check
// The entry point of `whyreplace-gitlab`.

import "./require-node.mjs";

const { runJob } = await import("./gitlab-job.mjs");
const { PROCESS_HOST } = await import("./host.mjs");
const { exitWhenWritten } = await import("./proxy.mjs");

process.exitCode = await runJob(PROCESS_HOST, process.argv.slice(2));
await exitWhenWritten();
