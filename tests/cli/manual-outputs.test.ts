// Follows each page of the manual as a reader does, with the packed package, and checks the outputs that it shows.
// `npm run update` rewrites those of commands and programs in place.

import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { partsOf } from "../../scripts/build/documentation.mjs";
import { sample } from "../../scripts/real-tools/pulumi/samples.mjs";
import {
  blocksIn,
  outputOf,
  PAGES,
  printedBy,
  projectFor,
  read,
  root,
  run,
  SAVED_FILE,
} from "../support/manual.js";

/** A `console` block: commands after `$`, each with its output. */
const SESSION = /^(`{3,})console\n([\s\S]*?)^\1$/gm;

/** A `js` block, "It prints:" and a `text` block. */
const PROGRAM = /^(```js\n((?:(?!```).*\n)*)```\n\nIt prints:\n\n```text\n)[\s\S]*?^```$/gm;

/** A playground, and the sentence of its report that the text quotes. */
const PLAYGROUND = /^```jsonc\n((?:(?!```).*\n)*)```\n\nThe report says "(.+?)"/gm;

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

const PLAYGROUNDS = PAGES.flatMap((file) =>
  [...read(file).matchAll(PLAYGROUND)].map(([, content, quoted]) => ({ file, content, quoted })),
);

test.each(PLAYGROUNDS)("$file quotes the report of its playground", ({ content, quoted }) => {
  const parts = partsOf({ info: "jsonc", content }) ?? {};
  const project = projectFor("");
  for (const [name, text] of Object.entries(parts)) writeFileSync(join(project, name), String(text));

  const command = "plan" in parts ? "whyreplace plan" : "whyreplace old new --rules rules";
  expect(outputOf(command, project)).toContain(quoted);
});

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

/** For each guide, a text from each example that another test runs. manual-recipes.test.ts accounts for `sh` and `yaml`. */
const RUN_ELSEWHERE: Record<string, string[]> = {
  "docs/index.md": [],
  "docs/old-and-new.md": [],
  "docs/javascript.md": [],
  "docs/pipeline.md": [],
  "docs/plans.md": [
    "<why-replace", // browser-example.test.ts
    "LocalWorkspace", // manual-samples.test.ts
  ],
  "docs/providers.md": [
    // provider-manual.test.ts
    '"partitions": 3',
    '"partitions": "3"',
    "export const provider",
    "class TopicProvider",
    // These need Pulumi's SDK, so only `npm run check -- pulumi` runs them.
    "class Topic extends",
    "class Topic(",
  ],
  "docs/element.md": [
    // browser-example.test.ts
    "<!doctype html>",
    "rules-applied",
    "addEventListener",
    "--accent",
    "```jsonc", // element-markdown.test.ts
  ],
};

/** Returns the examples of a page that no test in this file runs. A saved file counts if a command or program names it. */
function examplesLeftIn(page: string): string[] {
  const code = blocksIn(page, "console", "js").join("");
  const rest = page
    .replace(SAVED_FILE, (saved, name) => (code.includes(name) ? "" : saved))
    .replace(SESSION, "")
    .replace(PROGRAM, "")
    .replace(PLAYGROUND, "");
  const recipes = blocksIn(rest, "sh", "yaml");
  return blocksIn(rest).filter((block) => !recipes.includes(block));
}

test.each(Object.entries(RUN_ELSEWHERE))("%s has no example that nothing runs", (file, texts) => {
  const left = examplesLeftIn(read(file));
  const accounted = texts.map((text) => left.findIndex((block) => block.includes(text)));

  expect(left.filter((_, index) => !accounted.includes(index))).toEqual([]);
});
