// `whyreplace/html` in an installed package returns what `--html` prints.
/** @module-tag smoke */

import { execFileSync, spawnSync } from "node:child_process";
import { mkdtempSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { build } from "vite";
import { expect, test } from "vitest";
import { packed } from "../../support/packed.js";

const { folder } = packed();
const entries = [{ address: "</script>", action: "update", old: { size: 1 }, new: { size: 2 } }];
writeFileSync(join(folder, "plan.json"), JSON.stringify(entries));

const node = (...args: string[]) =>
  execFileSync(process.execPath, args, { cwd: folder, encoding: "utf8", maxBuffer: 2 ** 26 });

const PRINT = `process.stdout.write(toHtml(review(${JSON.stringify(entries)}), { title: "A <b>" }));`;

test.each([
  ["import.mjs", 'import { review } from "whyreplace"; import { toHtml } from "whyreplace/html";'],
  ["require.cjs", 'const { review } = require("whyreplace"); const { toHtml } = require("whyreplace/html");'],
])("%s", (name, imports) => {
  writeFileSync(join(folder, name), imports + PRINT);
  const cli = join("node_modules", "whyreplace", "dist", "package", "cli.js");
  const [page, printed] = [node(name), node(cli, "plan.json", "--html", "--title", "A <b>")];

  const report = /<script type="application\/json" slot="report">(.*?)<\/script>/s;
  const reportIn = (html: string) => JSON.parse(report.exec(html)?.[1] ?? "");
  expect(reportIn(page)).toEqual(reportIn(printed));
  expect(page.replace(report, "") === printed.replace(report, "")).toBe(true);
});

test("a bundle without the installed package says to keep it external", async () => {
  const entry = join(folder, "bundled.mjs");
  const imports = 'import { review } from "whyreplace"; import { toHtml } from "whyreplace/html";';
  writeFileSync(entry, imports + PRINT);
  const outDir = mkdtempSync(join(dirname(folder), "bundle-"));
  await build({
    root: folder,
    configFile: false,
    logLevel: "silent",
    ssr: { noExternal: true },
    build: { ssr: entry, outDir, rolldownOptions: { output: { entryFileNames: "bundle.mjs" } } },
  });

  const { status, stderr } = spawnSync(process.execPath, [join(outDir, "bundle.mjs")], { encoding: "utf8" });
  expect(status).toBe(1);
  expect(stderr).toMatch(/^Error: cannot load .+ mark "whyreplace" as external/m);
});
