// Plan text with one update, whose author may be asking why it never goes away.

import { describe, expect, test } from "vitest";
import { review, toMarkdown, toText } from "whyreplace";
import { facts } from "whyreplace/provider-facts";
import { planText } from "../../support/plan-text.js";

const update = (lines: string[], type?: string) => review(planText("update", lines, type), { facts });
const inJson = (...lines: string[]) => [
  "~ layout = jsonencode(",
  "    ~ {",
  ...lines.map((line) => `        ${line}`),
  "      }",
  "  )",
];

describe("the reading", () => {
  const readingOf = (lines: string[], verbose = false) =>
    /after each apply: (.*?\.)/.exec(toText(update(lines), { verbose }).replace(/\s+/g, " "))?.[1];

  test.each([
    ["a removed key", inJson("- border = false")],
    ["a removed zero", inJson("- margin = 0")],
    ["an added key", inJson("+ border = true")],
    ["a number that leaves 0 beside an added value", ["~ size = 0 -> 3", '+ mode = "fast"']],
  ])("of %s is the same in the verbose report", (_, lines) => {
    expect(readingOf(lines)).toMatchSnapshot();
    expect(readingOf(lines, true)).toBe(readingOf(lines));
  });

  test.each([
    ["a number that leaves 0", ["~ size = 0 -> 3"]],
    ["a removed number", inJson("- margin = 4")],
    ["an update with advice of its own", ['- tier = "basic" -> null']],
  ])("is not given for %s", (_, lines) => {
    expect([readingOf(lines), readingOf(lines, true)]).toEqual([undefined, undefined]);
  });
});

test("a question shows an equivalent row, and a review folds it", () => {
  const parameter = (sign: string, method: string, value: string) => [
    `${sign} parameter {`,
    `    ${sign} apply_method = "${method}"`,
    `    ${sign} name = "binlog_format"`,
    `    ${sign} value = "${value}"`,
    "  }",
  ];
  const plan = update(
    [...parameter("-", "pending-reboot", "ROW"), ...parameter("+", "immediate", "row")],
    "aws_db_parameter_group",
  );

  expect(toText(plan)).toContain('"pending-reboot" -> "immediate"');
  expect(toMarkdown(plan)).not.toContain("pending-reboot");
});

test.each([
  ['"orders"', true],
  ["(sensitive value)", false],
  ['"xxxxxxxx"', false],
])("%s moves to another attribute: %s", (value, moves) => {
  const [resource] = update([`- table = ${value} -> null`, `+ view = ${value}`]).resources;
  expect(resource?.fixes.some(({ text }) => text.includes("value moves"))).toBe(moves);
});

test.each([
  ["no values and no advice", "  # demo_thing.main will be updated in-place", true],
  ["only its keys", " ~  demo:index:Thing  main  update  [diff: ~size]", true],
  ["advice", " ~  demo:index:Thing  main  update", false],
  ["values", planText("update", ["~ size = 1 -> 2"]).replace(/Plan:.*/, ""), false],
])("the note on a better format, for an update with %s", (_, text, isShown) => {
  expect(toText(review(text)).includes("-json")).toBe(isShown);
});

describe("ignore_changes", () => {
  const swapped = (opening: string, closing: string) => [
    `- ${opening}`,
    '    - serial = "SP-1" -> null',
    '    - yarn = "wool" -> null',
    "    - gauge = 4 -> null",
    `  ${closing}`,
    `+ ${opening}`,
    '    + yarn = "wool"',
    "    + gauge = 4",
    `  ${closing}`,
  ];
  const inside = (opening: string, lines: string[], closing: string) => [
    opening,
    ...lines.map((line) => `    ${line}`),
    `  ${closing}`,
  ];

  test.each([
    ["a set of blocks", swapped("spindle {", "}"), "spindle"],
    ["a set of objects", inside("~ spindle = [", swapped("{", "},"), "]"), "spindle"],
    ["a set in a list", inside("~ frame {", swapped("spindle {", "}"), "}"), "frame[0].spindle"],
    ["a list", inside("~ spindle {", ['- serial = "SP-1" -> null'], "}"), "spindle[0].serial"],
  ])("for %s", (_, lines, path) => {
    const advice = JSON.stringify(update(lines).resources[0]?.fixes);
    const paths = [...advice.matchAll(/ignore_changes = \[([\w.[\]]+)\]/g)].map(([, each]) => each);

    expect(new Set(paths)).toEqual(new Set([path]));
    expect(advice.includes("all edits")).toBe(path.endsWith("spindle"));
  });
});
