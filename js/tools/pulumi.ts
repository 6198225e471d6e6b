// Steps in the languages of Pulumi programs, and for its command line.

import type { Snippet, SnippetTable } from "../fixes/fix.js";
import { PYTHON, shellWord, TYPESCRIPT, valueIn } from "../fixes/syntax.js";
import type { FixFields } from "../generated/types.js";

/** The same option of a resource in TypeScript and Python. */
const option = (name: string, inTypeScript: string, inPython: string): Snippet[] => [
  { language: "typescript", code: `{ ${name}: ${inTypeScript} }` },
  { language: "python", code: `pulumi.ResourceOptions(${snakeCase(name)}=${inPython})` },
];

const shell = (command: string): Snippet[] => [{ language: "shell", code: command }];

const flag = (name: string) => option(name, "true", "True");

const listed = ({ properties }: FixFields) =>
  `[${properties.map(({ name }) => TYPESCRIPT.text(name)).join(", ")}]`;

const ignored = (fix: FixFields) => option("ignoreChanges", listed(fix), listed(fix));

export const PULUMI: SnippetTable = {
  replaceOptions: "`--replace`",
  triggerAdvice: "Leave its `replacementTrigger` as it was.",
  keep: recorded,
  "in-place": recorded,
  ignore: ignored,
  yield: ignored,
  move: (fix) => {
    const alias = aliasOf(fix);
    return option("aliases", `[${alias.typescript}]`, `[${alias.python}]`);
  },
  // It refuses a replace only if the resource is protected both before and after.
  protect: ({ address }) => [
    ...shell(`# and in the program: protect: true\npulumi state protect ${shellWord(address)}`),
    ...flag("protect"),
  ],
  forget: deleted,
  "forget-instance": deleted,
  untaint: ({ address }) => shell(`pulumi state untaint ${shellWord(address)}`),
  "plan-again": () => shell("pulumi preview"),
};

/** Pulumi refuses to forget what is protected, and what others depend on. */
function deleted({ address }: FixFields): Snippet[] {
  return shell(`# with --force if it is protected; first what depends on it
pulumi state delete ${shellWord(address)}`);
}

/** Arguments of the resource as they are recorded; one that is not there is left out of the program. */
function recorded({ properties }: FixFields): Snippet[] {
  const there = properties.filter(({ recorded }) => recorded !== null && recorded !== "null");
  if (there.length === 0) return [];
  const lines = (comment: string, write: (name: string, json: string) => string) =>
    there
      .map(({ blocks, name, recorded }) => {
        const place = blocks.length === 0 ? "" : `${comment} in ${blocks.join(".")}\n`;
        return `${place}${write(name, recorded ?? "null")},`;
      })
      .join("\n");
  return [
    {
      language: "typescript",
      code: lines("//", (name, json) => `${TYPESCRIPT.key(name)}: ${valueIn(TYPESCRIPT, json)}`),
    },
    {
      language: "python",
      code: lines("#", (name, json) => `${snakeCase(name)}=${valueIn(PYTHON, json)}`),
    },
  ];
}

/** Python's names of properties and options. */
const snakeCase = (name: string) =>
  name.replace(/(?<=[a-z0-9])[A-Z]/g, (letter) => `_${letter}`).toLowerCase();

/** What an object was called: by its name alone where nothing else changed, which fits every stack. */
function aliasOf({ moves }: FixFields): { typescript: string; python: string } {
  const { from = "", to = "" } = moves[0] ?? {};
  const [before, after] = [from, to].map((urn) => /^(.*?::.*?::.*?)::(.*)$/s.exec(urn));
  if (before === null || before === undefined || before[1] !== after?.[1]) {
    const urn = TYPESCRIPT.text(from);
    return { typescript: urn, python: urn };
  }
  const name = TYPESCRIPT.text(before[2] ?? "");
  return { typescript: `{ name: ${name} }`, python: `pulumi.Alias(name=${name})` };
}
