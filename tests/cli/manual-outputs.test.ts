// The outputs in the manual are those of the packed package. `npm run update` rewrites them in place.

import { spawnSync } from "node:child_process";
import { readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { packed } from "../support/packed.js";

const root = join(import.meta.dirname, "..", "..");
const home = join(packed().folder, "node_modules", "whyreplace");
const read = (file: string) => readFileSync(join(root, file), "utf8");

/** A `console` block with `$ whyreplace ARGS`, optionally `| head -n COUNT`, and its output. */
const COMMAND = /^((`{3,})console\n\$ whyreplace (.+?)(?: \| head -n (\d+))?\n)[\s\S]*?^\2$/gm;

/** A `js` block, "It prints:" and a `text` block. */
const PROGRAM = /^(```js\n((?:(?!```).*\n)*)```\n\nIt prints:\n\n```text\n)[\s\S]*?^```$/gm;

const node = (...args: string[]) =>
  spawnSync(process.execPath, args, { cwd: home, env: { NO_COLOR: "1" }, encoding: "utf8" });

/** Only a failed gate may exit with a code other than 0. */
function commandOutput(args: string, count?: string): string {
  const { status, stdout, stderr } = node("dist/package/cli.js", ...args.split(" "));
  expect(status, stderr).toBe(args.includes("--fail-on") ? 1 : 0);

  const lines = (stdout + stderr).trimEnd().split("\n");
  return lines.slice(0, Number(count ?? lines.length)).join("\n");
}

function programOutput(code: string): string {
  writeFileSync(join(home, "program.mjs"), code);
  const { stdout, stderr } = node("program.mjs");
  expect(stderr).toBe("");
  return stdout.trimEnd();
}

const PAGES = readdirSync(join(root, "docs"))
  .filter((name) => name.endsWith(".md"))
  .map((name) => `docs/${name}`)
  .concat("README.md")
  .filter((file) => /^(?:\$ whyreplace |It prints:)/m.test(read(file)));

test.each(PAGES)("%s shows the actual output", async (file) => {
  const page = read(file);
  const blocks = [...page.matchAll(COMMAND), ...page.matchAll(PROGRAM)];
  expect(blocks).toHaveLength(page.match(/^(?:\$ whyreplace |It prints:)/gm)?.length ?? 0);

  const current = page
    .replace(COMMAND, (_, start, fence, args, count) => `${start}${commandOutput(args, count)}\n${fence}`)
    .replace(PROGRAM, (_, start, code) => `${start}${programOutput(code)}\n\`\`\``);
  await expect(current).toMatchFileSnapshot(join(root, file));
});

test.each([
  ["README.md", "examples/modules/plan.json"],
  ["docs/index.md", "examples/modules/plan.json"],
  ["docs/gates.md", "examples/rename.txt --fail-on stateful"],
])("the first report in %s is an excerpt of the actual output", (file, args) => {
  const [, excerpt = "no excerpt"] = /(?<!It prints:\n\n)^```text\n([\s\S]+?)^```$/m.exec(read(file)) ?? [];
  expect(`${commandOutput(args)}\n`).toContain(excerpt);
});
