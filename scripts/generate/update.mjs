// @ts-check
// `npm run update`: regenerates the files that derive from the core, and all snapshots. The fixtures of tests/stored stay as they are.

import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { buildIncrementally } from "../build/incremental.mjs";
import { root, run, runAsScript, runTool } from "../process.mjs";

/** A snapshot assertion, or the import of the one helper that makes them. */
const USES_SNAPSHOTS = /\.to\w+Snapshot\(|\/rule-cases\.js"/;

await runAsScript(import.meta.url, () => {
  const env = { UPDATE: "1" };
  run("cargo", ["test", "--locked", "--lib", "--", "typescript", "core_tests::generated"], { env });
  run("cargo", ["test", "--locked", "--test", "decision", "--", "errors::"], { env });

  // This also updates the declarations of the bindings.
  buildIncrementally({ page: true });

  runTool("vitest", "vitest", ["run", ...testsWithSnapshots(), "--update"]);
});

/** @returns {string[]} Paths from the root of the project. */
function testsWithSnapshots() {
  return readdirSync(join(root, "tests"), { recursive: true, encoding: "utf8" })
    .filter((file) => file.endsWith(".test.ts"))
    .map((file) => `tests/${file.replaceAll("\\", "/")}`)
    .filter((file) => USES_SNAPSHOTS.test(readFileSync(join(root, file), "utf8")));
}
