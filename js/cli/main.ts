#!/usr/bin/env node
// The CLI entry point.

import { EXIT } from "./exit.js";
import { main } from "./run.js";
import { printMessages } from "./terminal.js";
import { tuneV8 } from "./v8.js";

process.stdout.on("error", ({ code, message }: NodeJS.ErrnoException) => {
  // Ignore EPIPE, as in `whyreplace plan.json | head`.
  if (code === "EPIPE") process.exit();
  printMessages([`cannot write to standard output: ${message}`]);
  process.exit(EXIT.refused);
});
// A closed standard error must not change the exit code.
process.stderr.on("error", () => {});

// npm only warns about `engines`. An older Node would fail later, with a message that blames whyreplace.
if (!Object.hasOwn(RegExp, "escape")) {
  printMessages([`error: Node ${process.versions.node} is too old. Install Node 26.`]);
  process.exit(EXIT.refused);
}

tuneV8();
await main(process.argv.slice(2), process);
