// The documentation's examples are correct, in the source and in the built site.

import { spawnSync } from "node:child_process";
import { existsSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { basename, join } from "node:path";
import { pathToFileURL } from "node:url";
import { describe, expect, inject, test } from "vitest";
import { catalogue, compare, init, type Options, toTypeScript } from "whyreplace";
import { pageFolder } from "../../scripts/build/built.mjs";
import { htmlOf, PAGES } from "../../scripts/build/documentation.mjs";
import { toolPath } from "../../scripts/process.mjs";
import { sample } from "../../scripts/real-tools/pulumi/samples.mjs";
import { indexSections, type Section } from "../../www/documentation/search-index.js";
import { SUBJECTS } from "../../www/documentation/search-subjects.js";
import { packed } from "../support/packed.js";

await init();

const read = (path: string) => readFileSync(join(import.meta.dirname, "..", "..", path), "utf8");

const DIFFERENCES = read("docs/differences.md");

/** Each section of docs/differences.md: its cause, and the parts of its playground by name. */
const PLAYGROUNDS = [...DIFFERENCES.matchAll(/^### .+\n\n`(.+?)`[\s\S]*?```jsonc\n([^`]+)/gm)].map(
  ([, cause = "", example = ""]) => {
    const entries = [...example.matchAll(/^\/\/ (\w+)\s(.+)/gm)].map(([, name, text]) => [name, text]);
    const parts: Record<string, string> = Object.fromEntries(entries);
    return { cause, parts };
  },
);

/** Each row of its table, in the same form. */
const ROWS = [...DIFFERENCES.matchAll(/^\| <a .+? \| `(.+?)`<br>→ `(.+?)` \| `(.+?)`/gm)].map(
  ([, old = "", now = "", cause = ""]) => {
    const parts: Record<string, string> = { old: `{${old}}`, new: `{${now}}` };
    return { cause, parts };
  },
);

const CAUSES = [...PLAYGROUNDS, ...ROWS];

test("at least ten causes have a playground", () => {
  expect(PLAYGROUNDS.length).toBeGreaterThanOrEqual(10);
});

test("each cause is explained once", () => {
  const [, words = ""] = /export type Cause =([^;]+);/.exec(read("js/generated/types.ts")) ?? [];
  const all = [...words.matchAll(/"([^"]+)"/g)].map(([, name]) => name);
  expect(all.length).toBeGreaterThan(30);
  expect(CAUSES.map(({ cause }) => cause).sort()).toEqual(all.sort());
});

test.each(CAUSES)("the example shows it: $cause", ({ cause, parts }) => {
  const { old, state, new: now = "", rules, type, returned } = parts;
  const options: Options = {
    ...(rules === undefined ? {} : { rules }),
    ...(type === undefined ? {} : { type }),
    ...(state === undefined ? {} : { oldIs: "state" }),
    ...(returned === undefined ? {} : { updateOutputs: returned }),
  };
  const { findings, groups } = compare(old ?? state ?? "", now, options);
  expect([...groups, ...findings].map((each) => each.cause)).toContain(cause);
});

test("each rule keyword has one anchor", () => {
  const html = readFileSync(join(pageFolder, "docs", "rules.html"), "utf8");
  expect(catalogue().filter(({ name }) => html.split(` id="${name}"`).length !== 2)).toEqual([]);
});

test("every page is in the menu", () => {
  const files = readdirSync("docs").filter((file) => file.endsWith(".md"));
  const listed = Object.keys(PAGES).filter((page) => !page.startsWith("../"));
  expect(listed.sort()).toEqual(files.sort());
});

test("links in the repository's documents resolve, in the package too", () => {
  for (const file of readdirSync(".").filter((name) => name.endsWith(".md"))) {
    const links = [...read(file).matchAll(/\]\((?!https?:)([^)#]+)/g)].map(([, path = ""]) => path);
    const missing = (folder: string) => links.filter((path) => !existsSync(join(folder, path)));
    expect(missing(join(import.meta.dirname, "..", ".."))).toEqual([]);
    // The package omits the screenshots, for its size.
    expect(missing(inject("package")).filter((path) => !path.endsWith(".png"))).toEqual([]);
  }
});

/** The React types that the documentation uses. */
const REACT = `declare module "react" {
  interface HTMLAttributes<Element> { onClick?: (event: { target: Element }) => void }
  type DetailedHTMLProps<Attributes, Element> = Attributes & { ref?: { current: Element | null } };
}`;

const NODE = `declare const process: { exitCode?: number; env: Record<string, string | undefined> };
declare module "node:fs" {
  export function readFileSync(path: string, encoding: "utf8"): string;
}`;

/** The types of Pulumi's SDK that the documentation uses. */
const PULUMI = `declare module "@pulumi/pulumi" {
  type Inputs = Record<string, unknown>;
  interface CustomResourceOptions { deleteBeforeReplace?: boolean; additionalSecretOutputs?: string[] }
  namespace dynamic {
    class Resource { constructor(provider: object, name: string, props: Inputs, opts?: CustomResourceOptions) }
  }
}
declare module "@pulumi/pulumi/automation/index.js" {
  interface EngineEvent { sequence: number; timestamp: number }
  interface Stack { preview(options: { onEvent?: (event: EngineEvent) => void }): Promise<unknown> }
  class LocalWorkspace { static selectStack(args: { stackName: string; workDir: string }): Promise<Stack> }
}`;

/** By fence. A `typescript` sample is for Pulumi's standard project, which is CommonJS. */
const EXTENSIONS: Record<string, string> = { js: "mjs", ts: "mts", typescript: "cts" };

test("code samples compile in strict mode", () => {
  const { folder } = packed();
  for (const file of ["README.md", ...Object.keys(PAGES).map((page) => `docs/${page}`)]) {
    for (const { index, 1: language = "", 2: code = "" } of read(file).matchAll(
      /^```(\w+)\n([\s\S]*?)^```/gm,
    )) {
      const extension = EXTENSIONS[language];
      if (extension) writeFileSync(join(folder, `${basename(file)}-${index}.${extension}`), code);
    }
  }
  writeFileSync(join(folder, "normalize.ts"), toTypeScript({ "*": { name: "immutable" } }));
  writeFileSync(join(folder, "provider.ts"), sample("docs/providers.md", "export const provider"));
  writeFileSync(join(folder, "entries.mjs"), sample("docs/plans.md", "export const entries"));
  writeFileSync(join(folder, "react.d.ts"), REACT);
  writeFileSync(join(folder, "pulumi.d.ts"), PULUMI);
  writeFileSync(join(folder, "node.d.ts"), NODE);
  const compilerOptions = {
    module: "nodenext",
    target: "es2022",
    types: [],
    checkJs: true,
    noEmit: true,
    allowImportingTsExtensions: true,
    // Parameters in JavaScript have no types.
    strict: true,
    noImplicitAny: false,
  };
  writeFileSync(join(folder, "tsconfig.json"), JSON.stringify({ compilerOptions }));
  const { stdout } = spawnSync(process.execPath, [toolPath("typescript", "tsc"), "--project", folder]);
  expect(stdout.toString()).toBe("");
});

describe("search", async () => {
  const { sections }: { sections: Section[] } = await import(
    /* @vite-ignore */ pathToFileURL(join(pageFolder, "docs", "sections.js")).href
  );
  const search = indexSections(sections);

  test.each([
    ["cascade", "replacements.html#cascades"],
    ["replace_triggered_by", "replacements.html#replace_triggered_by"],
    ["privacy", "security.html#guarantees"],
    ["Installation", "installation.html#install-whyreplace"],
    ["gitlab", "ci-systems.html#gitlab-ci"],
    ["monor", "ci-systems.html#monorepos"],
    ["perpetaul", "replacements.html#perpetual-diffs"],
    ["create_before_destroy", "replacements.html#create_before_destroy"],
    ["prevent_destroy", "replacements.html#prevent_destroy"],
    ["perpetual diff", "replacements.html#perpetual-diffs"],
    ["for_each", "renames.html#from-count-to-for_each"],
    ["import", "replacements.html#imports"],
    ["ignore_changes", "replacements.html#ignore_changes"],
    ["exit codes", "command-line.html#exit-codes"],
    ["azure devops pipelines", "ci-systems.html#other-runners"],
    ["iam-policy", "rules.html#iam-policy"],
    ["ForceNew", "replacements.html#avoid-a-replacement"],
    ["old and new json", "input-formats.html#getting-old-and-new-json"],
    ["compare yaml", "input-formats.html#compare-yaml-files"],
    ["mark a key as immutable", "old-and-new.html#mark-a-key-as-immutable"],
    ["known after apply", "replacements.html#known-after-apply"],
  ])("the first result for %s is its guide", (query, href) => {
    expect(search(query)[0]?.href).toBe(href);
  });

  test.each([
    ["approve a change", "pipeline.html"],
    ["ignore a key", "verdicts.html"],
    ["rename without destroying", "renames.html"],
    ["hide a secret", "reports.html"],
    ["review a terraform plan", "terraform.html"],
    ["review a pulumi preview", "pulumi.html"],
    ["review a cdk change", "cloudformation.html"],
    ["compare two documents", "old-and-new.html"],
    ["comment on a pull request", "pipeline.html"],
    ["avoid a replacement", "replacements.html"],
    ["share a report", "reports.html"],
    ["install", "installation.html"],
    ["report a vulnerability", "security.html"],
  ])("the first result for the task %j is in %s", (task, page) => {
    expect(search(task)[0]?.href.split("#")[0]).toBe(page);
    expect(search(`How do I ${task}?`)[0]?.href.split("#")[0]).toBe(page);
  });

  // The index was tuned on these questions. Each has the sections that answer it, model-labelled.
  const questions: Record<string, string[]> = JSON.parse(read("tests/page/search-questions.json"));

  test.each(Object.entries(questions))("one of the first three results answers %j", (question, answers) => {
    const found = search(question).map(({ href }) => href);
    expect(found.slice(0, 3)).toContainEqual(expect.toBeOneOf(answers));
  });

  test.each(Object.entries(PAGES))(
    "%s is among the first three results for its menu title",
    (file, title) => {
      const pages = search(String(title)).map(({ href }) => href.split("#")[0]);
      expect(pages.slice(0, 3)).toContain(htmlOf(file));
    },
  );

  test("a heading is found while one of its words is half typed", () => {
    const missed = sections.flatMap(({ heading, href }) => {
      const words = heading.match(/\b[a-z]{7,}\b/gi) ?? [];
      const starts = words.flatMap((word) => [1, 2, 3].map((untyped) => word.slice(0, -untyped)));
      return starts.filter((start) => !search(start).some((found) => found.href === href));
    });
    expect(missed).toEqual([]);
  });

  test("each entry of the subject index names a section", () => {
    const listed = Object.entries(SUBJECTS).flatMap(([page, anchors]) =>
      Object.keys(anchors).map((anchor) => `${page}#${anchor}`),
    );
    expect(listed.filter((entry) => !sections.some(({ href }) => href === entry))).toEqual([]);
  });

  test.each(["", " ", "?"])("%j finds nothing", (query) => expect(search(query)).toEqual([]));

  test("a word that no section has does not empty the results", () => {
    expect(search("monorepos zeppelin")[0]?.href).toBe("ci-systems.html#monorepos");
  });

  test("a heading is not indexed under the previous section", () => {
    const headings = search("monorepos").map(({ heading }) => heading);
    expect(headings).toContain("Monorepos");
    expect(headings.join()).not.toContain("Atlantis");
  });
});
