// @ts-check
// Checks the built package against the `pulumi` on PATH.
//
// Usage: run.mjs [PART...] [--record]. A part is a folder here; the default is all of them. `--record`
// updates the samples that `npm test` replays.

import { existsSync, readdirSync } from "node:fs";
import { parseArgs } from "node:util";
import { runAsScript } from "../../process.mjs";
import { Harness, pulumiVersion } from "./harness.mjs";

/** @type {(part: string) => URL} */
const moduleOf = (part) => new URL(`${part}/check.mjs`, import.meta.url);

await runAsScript(import.meta.url, async (/** @type {string[]} */ args) => {
  const { values, positionals } = parseArgs({
    args,
    allowPositionals: true,
    options: { record: { type: "boolean", default: false } },
  });
  const parts = readdirSync(new URL(".", import.meta.url)).filter((name) => existsSync(moduleOf(name)));
  const unknown = positionals.find((name) => !parts.includes(name));
  if (unknown !== undefined) throw new Error(`Unknown part "${unknown}". Expected ${parts.join(", ")}.`);

  console.log(`Pulumi ${pulumiVersion()}`);
  for (const part of positionals.length > 0 ? positionals : parts) {
    const harness = await runPart(part);
    const { held, broken } = harness;
    console.log(`${part}: ${held} of ${held + broken} laws hold`);

    if (broken > 0 || held === 0) process.exitCode = 1;
    else if (values.record) harness.saveRecordings();
  }
});

/** @type {(part: string) => Promise<Harness>} */
async function runPart(part) {
  const { check } = await import(moduleOf(part).href);
  const harness = new Harness(part);
  try {
    await check(harness);
    return harness;
  } finally {
    harness.removeProjects();
  }
}
