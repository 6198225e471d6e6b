// Without a known verdict, the headline counts the differences.

import { expect, test } from "vitest";
import { compare, type Options, toMarkdown, toText } from "whyreplace";
import { facts } from "whyreplace/provider-facts";

function headlines(old: object, now: object, options: Options = {}): string[] {
  const report = compare(old, now, options);
  return [toText(report), toMarkdown(report)].map(
    (output) => output.split("\n").find((line) => /^(#+ )?\w/.test(line)) ?? "",
  );
}

test.each([
  ["an edit", { size: 1 }, { size: 2 }],
  ["each kind", { id: 7, port: "80", size: 1 }, { port: 80, size: 2, team: "web" }],
  ["a likely equivalence", { at: "2030-01-01T00:00:00.000Z" }, { at: "2030-01-01T00:00:00Z" }],
  ["only open keys", { id: 7, size: 1 }, { size: 1 }],
])("%s is counted alike in the terminal and in Markdown", (_, old, now) => {
  const [text = "", markdown] = headlines(old, now);
  expect(markdown).toContain(text.replace(/\.$/, ""));
  expect(text).toMatchSnapshot();
});

test("a known verdict leads", () => {
  const [text] = headlines({ size: 1 }, { size: 2 }, { rules: { "*": { size: "immutable" } } });
  expect(text).toMatchSnapshot();
});

test("if unwrapping leaves out a key, the headline claims nothing about the rest", () => {
  const inputs = { name: "jobs", size: 1, zone: "a" };
  const [text] = headlines({ queue: { ...inputs, size: "1" }, requestId: "r-1" }, inputs, { facts });
  expect(text).toMatchSnapshot();
  expect(text).not.toMatch(/no other|no real|nothing/i);
});
