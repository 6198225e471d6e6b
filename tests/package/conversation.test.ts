// What is told of the calls in a provider log, through the packed package.

import { expect, test } from "vitest";
import { expectHarmless, HOSTILE } from "../support/harmless.js";
import { loadedPackage } from "../support/packed.js";
import { CREATE, call, IMPORT, REFRESH, REPLACEMENT, SKIPPED } from "../support/provider-log.js";

const whyreplace = await loadedPackage();

/** The sentences, which stand below the name of the resource. */
function told(log: string): string[] {
  const [, section = ""] = whyreplace.toMarkdown(whyreplace.review(log)).split("### What the engine and the");
  return [...section.matchAll(/^ {2}- (.*)$/gm)].map(([, line = ""]) => line);
}

test.each([
  [
    "a new resource",
    CREATE,
    [
      'Check added `name` = `"topic-3f2a"` and 2 defaults.',
      'In the preview, Create changed `name` from `"topic-3f2a"` to `"?"`, and added `id` and `arn`.',
      "Create added `id` and `arn`.",
      "1 more call said nothing new.",
    ],
  ],
  [
    "a replacement",
    REPLACEMENT,
    [
      'Check added `name` = `"topic-3f2a"` and 2 defaults.',
      "Diff answered that it is replaced, for `partitions`. It was told to ignore `tags`.",
      'For the new one Check was asked again, without the old inputs, and added `name` = `"topic-9b1c"` and 2 defaults.',
      "Create added `id` and `arn`.",
      "Delete destroyed the old one.",
    ],
  ],
  ["a refresh", REFRESH, ["Read found that somebody changed `partitions` from 6 to 8."]],
  [
    "an import",
    IMPORT,
    [
      "Read found it by its id, with 6 values.",
      'Check added `name` = `"topic-3f2a"` and 2 defaults.',
      "Diff answered that the program differs in `partitions`: Pulumi refuses the import until it says what there is.",
    ],
  ],
  [
    "an update that is skipped",
    SKIPPED,
    ["Diff reports no changes, but `partitions` differs; the update is silently skipped."],
  ],
  [
    "inputs that are refused",
    call("Check", { news: { size: 0 } }, { failures: [{ property: "size", reason: "must be positive" }] }),
    ["Check refused `size`."],
  ],
  [
    "an update that the engine finds",
    call(
      "Diff",
      { oldInputs: { size: 1 }, olds: { size: 1 }, news: { size: 2 } },
      { changes: "DIFF_UNKNOWN" },
    ),
    ["By the answer to Diff it is updated in place: `size` differs."],
  ],
])("%s", (_, log, expected) => {
  expect(told(log)).toEqual(expected);
});

test("what a provider gives shows and never acts", () => {
  const values = HOSTILE.map((text, index) => [`${text}${index}`, text] as const);
  const log = values.map(([key, text]) =>
    call("Check", { news: { a: text } }, { inputs: { a: `${text}!`, [key]: text } }),
  );
  expectHarmless(whyreplace.toMarkdown(whyreplace.review(log.join("\n"))));
});

test("other plans have none", () => {
  const [resource] = whyreplace.review({ steps: [{ op: "create", urn: "urn:a", newState: {} }] }).resources;
  expect(resource?.conversation).toEqual([]);
});

test("an Update that loses an output is reported", () => {
  const log = call("Update", { olds: { size: 1 }, news: { size: 2 } }, { properties: { id: "a" } });
  expect(told(log)).toEqual([expect.stringContaining("Update did not return `size`")]);
});
