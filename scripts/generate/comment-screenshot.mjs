// @ts-check
// Renders the comment on the sample plan with GitHub's styles, as docs/screenshot-comment.png. Requires a font with emoji.

import { spawnSync } from "node:child_process";
import { createRequire } from "node:module";
import { join } from "node:path";
import MarkdownIt from "markdown-it";
import { chromium } from "playwright-core";
import { packageFolder } from "../build/built.mjs";
import { root } from "../process.mjs";
import { browserPath } from "../serve/browser.mjs";

/** The width of a comment on GitHub. */
const WIDTH = 814;

const args = [
  join(packageFolder, "cli.js"),
  "examples/modules/plan.json",
  "--markdown",
  "--fail-on",
  "stateful",
];
const { stdout } = spawnSync(process.execPath, args, { cwd: root, encoding: "utf8" });
const comment = new MarkdownIt({ html: true }).render(stdout);
const browser = await chromium.launch({ executablePath: browserPath(), args: ["--no-sandbox"] });
try {
  const page = await browser.newPage({ viewport: { width: WIDTH, height: 100 } });
  await page.setContent(`<body class="markdown-body" style="padding: 16px; font-size: 14px">${comment}`);
  await page.addStyleTag({ path: createRequire(import.meta.url).resolve("github-markdown-css") });
  await page.screenshot({ path: join(root, "docs", "screenshot-comment.png"), fullPage: true });
} finally {
  await browser.close();
}
