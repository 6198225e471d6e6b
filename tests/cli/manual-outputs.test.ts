// Follows each page of the manual as a reader does, with the packed package, and checks the outputs that it shows.
// `npm run update` rewrites those of commands and programs in place.

import { spawnSync } from "node:child_process";
import { cpSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { partsOf } from "../../scripts/build/documentation.mjs";
import { sample } from "../../scripts/real-tools/pulumi/samples.mjs";
import { packed } from "../support/packed.js";

const root = join(import.meta.dirname, "..", "..");
const read = (file: string) => readFileSync(join(root, file), "utf8");

/** "Save this as `NAME`:" and the file's block. */
const SAVED_FILE = /\bas\s`([\w.-]+)`:\n\n```\w+\n([\s\S]*?)^```$/gm;

/** A `console` block: commands after `$`, each with its output. */
const SESSION = /^(`{3,})console\n([\s\S]*?)^\1$/gm;

/** A `js` block, "It prints:" and a `text` block. */
const PROGRAM = /^(```js\n((?:(?!```).*\n)*)```\n\nIt prints:\n\n```text\n)[\s\S]*?^```$/gm;

/** A playground, and the sentence of its report that the text quotes. */
const PLAYGROUND = /^```jsonc\n((?:(?!```).*\n)*)```\n(?:\nThe report says "(.+?)")?/gm;

/** Keeps the manual's approvals from expiring. */
const FIXED_CLOCK = `import { mock } from "node:test";
mock.timers.enable({ apis: ["Date"], now: Date.UTC(2027, 0, 1) });`;

const SHELL_COMMANDS = `node() { "$NODE" "$@"; }
whyreplace() { node --import ./clock.mjs node_modules/whyreplace/dist/package/cli.js "$@"; }`;

/** A project with the package, the examples and the files that the page says to save. */
function projectFor(page: string): string {
  const { folder } = packed();
  cpSync(join(folder, "node_modules", "whyreplace", "examples"), join(folder, "examples"), {
    recursive: true,
  });
  writeFileSync(join(folder, "clock.mjs"), FIXED_CLOCK);
  for (const [, name = "", text = ""] of page.matchAll(SAVED_FILE)) writeFileSync(join(folder, name), text);
  return folder;
}

/** Returns the exit code, and both streams as a terminal shows them. */
function run(command: string, cwd: string) {
  const script = `exec 2>&1\n${SHELL_COMMANDS}\n${command}`;
  const env = { NO_COLOR: "1", NODE: process.execPath };
  return spawnSync("/bin/sh", ["-c", script], { cwd, env, encoding: "utf8" });
}

function outputOf(command: string, project: string): string {
  const { status, stdout } = run(command, project);
  expect(status, stdout).toBe(0);
  return stdout;
}

/** A command may fail only if the page shows its exit code. */
function replayed(session: string, project: string): string {
  const commands = session.matchAll(/^\$ (?!echo)(.+)(\n(?:(?!\$ ).*\n)*\$ echo \$\?$)?/gm);
  const transcripts = [...commands].map(([, command = "", showsExitCode]) => {
    if (!showsExitCode) return `$ ${command}\n${outputOf(command, project)}`;

    const { status, stdout } = run(command, project);
    return `$ ${command}\n${stdout}$ echo $?\n${status}\n`;
  });
  return transcripts.join("");
}

function printedBy(code: string, project: string): string {
  writeFileSync(join(project, "program.mjs"), code);
  return outputOf("node program.mjs", project).trimEnd();
}

const PAGES = readdirSync(join(root, "docs"))
  .filter((name) => name.endsWith(".md"))
  .map((name) => `docs/${name}`)
  .concat("README.md");

test.each(PAGES.filter((file) => /^(?:\$ |It prints:)/m.test(read(file))))(
  "%s shows the actual output",
  async (file) => {
    const page = read(file);
    expect([...page.matchAll(PROGRAM)]).toHaveLength(page.match(/^It prints:/gm)?.length ?? 0);

    const project = projectFor(page);
    const current = page
      .replace(SESSION, (_, fence, session) => `${fence}console\n${replayed(session, project)}${fence}`)
      .replace(PROGRAM, (_, start, code) => `${start}${printedBy(code, project)}\n\`\`\``);
    await expect(current).toMatchFileSnapshot(join(root, file));
  },
);

test.each(["docs/index.md", "docs/element.md", "docs/renames.md"])(
  "%s quotes the report of its playground",
  (file) => {
    const [[, content, quoted = "no quote"] = []] = read(file).matchAll(PLAYGROUND);
    const parts = partsOf({ info: "jsonc", content }) ?? {};
    const project = projectFor("");
    for (const [name, text] of Object.entries(parts)) writeFileSync(join(project, name), String(text));

    const command = "plan" in parts ? "whyreplace plan" : "whyreplace old new --rules rules";
    expect(outputOf(command, project)).toContain(quoted);
  },
);

test("the report in the README is an excerpt of the actual output", () => {
  const [, excerpt = "no excerpt"] =
    /(?<!It prints:\n\n)^```text\n([\s\S]+?)^```$/m.exec(read("README.md")) ?? [];
  expect(outputOf("whyreplace examples/modules/plan.json", projectFor(""))).toContain(excerpt);
});

test("the element's reference prints a precomputed report", () => {
  const slot = printedBy(sample("docs/element-reference.md", 'slot="precomputed"'), projectFor(""));
  const [, json = ""] = /^<script .+?>(.+)<\/script>$/.exec(slot) ?? [];
  expect(JSON.parse(json).verdict).toMatchObject({ action: "replace", replaces: ["replicas"] });
});
