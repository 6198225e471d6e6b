// Every key that Pulumi's own text marks as added, changed or removed is in our report of the same preview, or is counted there.

import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { review, toText } from "whyreplace";
import { EXTERNAL_CORPUS } from "../../support/corpus.js";

const folder = EXTERNAL_CORPUS && join(EXTERNAL_CORPUS, "pulumi-text");
const recordings = (folder ? readdirSync(folder) : []).filter((name) => name.endsWith(".diff.txt"));

/** Keys that only a `replace` step marks, because it compares outputs. The old and the new inputs are equal in them. */
const NOT_INPUTS: Record<string, string[]> = {
  "component-to-custom-update-1": ["foo"],
  "import-option-8": ["out"],
  "stack-reference-register-0-1": ["outputs", "foo", "secretOutputNames"],
  "views-create-before-replace-2": ["result"],
  "views-delete-before-replace-2": ["result"],
};

/** The keys on marked lines of inputs. Headers have a parenthesized operation, and list elements have no key. */
function markedKeys(text: string): string[] {
  const steps = text.split(/^Resources:/m)[0] ?? "";
  const inputs = steps.replace(/^( *)--outputs:--\n(?:(?![^\n]*: \([a-z-]+\)\s*$)[^\n]*\n)*/gm, "");
  return [
    ...new Set(
      [...inputs.matchAll(/^\s*[-+~] +([A-Za-z_][\w.-]*) *: (?!\([a-z-]+\)\s*$)/gm)].map(
        (match) => match[1] ?? "",
      ),
    ),
  ];
}

test.skipIf(folder === undefined)("no marked key of a recording is missing", { tags: "slow" }, () => {
  const read = (name: string) => readFileSync(join(folder ?? "", name), "utf8");
  let checked = 0;

  const missing = recordings.flatMap((name) => {
    const excluded = NOT_INPUTS[name.replace(".diff.txt", "")] ?? [];
    const keys = markedKeys(read(name)).filter((key) => !excluded.includes(key));
    checked += keys.length;

    return [name, name.replace(".diff.txt", ".json")].flatMap((input) => {
      const plan = review(read(input));
      const [report, verbose] = [toText(plan), toText(plan, { verbose: true })];
      const isCounted = (key: string) => /hidden|\d+ more/.test(report) && verbose.includes(key);
      return keys.filter((key) => !report.includes(key) && !isCounted(key)).map((key) => `${input}: ${key}`);
    });
  });

  expect(checked).toBeGreaterThan(50);
  expect(missing).toEqual([]);
});
