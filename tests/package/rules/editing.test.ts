// Editing a rule set loses no rule.

import { describe, expect, test } from "vitest";
import { compare, mergeRules, rulesIn, setWords } from "whyreplace";

const rules = { topic: { name: "immutable" } };
const text = JSON.stringify(rules);

describe.each([
  ["text", text],
  ["an object", rules],
  ["UTF-8", Buffer.from(text)],
  ["UTF-16", Buffer.from(`\ufeff${text}`, "utf16le")],
])("a rule set as %s", (_, form) => {
  test("keeps its rules", () => {
    const expected = rulesIn({ topic: { name: "immutable", size: "integer" } });
    expect(rulesIn(mergeRules(form, [{ topic: { size: "integer" } }]))).toEqual(expected);
    expect(rulesIn(setWords(form, "topic", "size", ["integer"]))).toEqual(expected);
  });

  test("is returned as text if nothing changes", () => {
    expect(mergeRules(form, [form, ""])).toBe(text);
    expect(setWords(form, "topic", "name", ["immutable"])).toBe(text);
  });
});

test.each([
  '{"topic": {"name": "immu',
  '["immutable"]',
  "# rules\nimmutable",
  "queue:\ntopic:\n  name: immutable",
  '{"name": "immutable"}',
  '{"topic": {"disk": {"zone": "immutable"}}}',
  '{"topic": {"name": ["trim", ["immutable"]]}}',
])("merging %s throws", (other) => {
  expect(() => mergeRules("{}", [rules, other])).toThrow(
    /^others\[1\] is not a valid rule set: (?!undefined)/,
  );
});

test.each([
  "# none yet\n",
  "\ufeff# none yet\r\n",
  "// none yet",
  "/* none\nyet */",
  "---\n# topic:\n",
  "topic:\n  # size: integer\n",
  "null",
  "[]",
  '{"topic": {"size": null, "name": ["immutable", null]}}',
])("merging %j adds nothing", (other) => {
  expect(mergeRules(text, [other])).toBe(text);
});

test("a malformed rule of an unwanted type does not matter", () => {
  const other = JSON.stringify({ ...rules, queue: { name: 1 } });
  expect(JSON.parse(mergeRules("{}", [other], ["topic"]))).toEqual(rules);
});

test("half-typed rules are kept, and give no verdict", () => {
  const halfTyped = '{"topic": {"name": "immu';
  expect(setWords(halfTyped, "topic", "size", ["integer"])).toBe(halfTyped);
  expect(mergeRules(halfTyped, [rules])).toBe(halfTyped);
  expect(compare({ name: "a" }, { name: "b" }, { rules: halfTyped }).format).toBe("refused");
});
