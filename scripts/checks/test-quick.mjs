// @ts-check
// Rebuilds what the selected tests need, and runs Vitest with the given arguments: `npm run test:quick -- pair-verdict -t headline`.

import { readFileSync } from "node:fs";
import { join } from "node:path";
import { buildIncrementally } from "../build/incremental.mjs";
import { output, root, runAsScript, runTool, toolPath } from "../process.mjs";

/** How a test reaches dist/www, and the built package or CLI. An HTML report embeds the built element. All other tests import only sources. */
const USES_PAGE = /pageFolder|\/browser\//;
const USES_PACKAGE = /inject\("package"\)|dist\/|--html|\/(?:packed|work|support|integrations)\.js"/;

await runAsScript(import.meta.url, (/** @type {string[]} */ args) => {
  const files = output(process.execPath, [toolPath("vitest", "vitest"), "list", "--filesOnly", ...args]);
  if (!files) throw new Error(`no test file matches: ${args.join(" ")}`);
  const tests = files.split("\n").map((file) => readFileSync(join(root, file), "utf8"));
  const page = tests.some((test) => USES_PAGE.test(test));
  const bundles = page || tests.some((test) => USES_PACKAGE.test(test));
  buildIncrementally({ page, bundles });
  runTool("vitest", "vitest", ["run", ...args], { env: { WHYREPLACE_PACK: String(bundles) } });
});
