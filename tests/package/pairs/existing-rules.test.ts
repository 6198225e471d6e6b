// A suggested rule that is pasted over a key's `immutable` would hide a replacement.

import { expect, test } from "vitest";
import { compare, toMarkdown, toText } from "whyreplace";

const ADVICE = "keep its keywords, and add the suggested ones";
const rules = { "*": { partitions: "immutable" } };

test.each([
  ["a fix", "3", 3],
  ["a hint", "3", 4],
  ["a guess", "Many", "many"],
])("the rule in %s is added to the user's keywords", (_, old, now) => {
  const report = compare({ partitions: old }, { partitions: now }, { rules });
  expect(toText(report)).toContain(ADVICE);
  expect(toMarkdown(report)).toContain(ADVICE);
});

test("without rules or without a suggestion, there is nothing to keep", () => {
  expect(toText(compare({ partitions: "3" }, { partitions: 3 }))).not.toContain(ADVICE);
  expect(toText(compare({ partitions: 3 }, { partitions: 4 }, { rules }))).not.toContain(ADVICE);
});
