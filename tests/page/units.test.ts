// The page's plain modules, as tables.

import { readFileSync } from "node:fs";
import { beforeAll, describe, expect, test } from "vitest";
import { type Action, type Affected, init, review, reviewStacks, reviewTemplates } from "whyreplace";
import { schemas } from "whyreplace/cloudformation-schemas";
import { readReport } from "#package/compat/read-report.js";
import { startOf } from "#package/text/strings.js";
import { planView } from "#package/view/report.js";
import { oldThenNew, sideNamed } from "../../www/src/input/file-names.js";
import { type Focus, type Key, keyName } from "../../www/src/keyboard/shortcuts.js";
import { type CascadeNode, cascadeOf } from "../../www/src/plan/cascade.js";
import { type Filter, filtersOf, LIST_PAGE_SIZE, Listing } from "../../www/src/plan/listing.js";
import { excerpt } from "../../www/src/report/excerpt.js";
import { Presenter } from "../../www/src/report/presenter.js";
import { type ListItem, NO_SELECTION } from "../../www/src/report/types.js";
import { History } from "../../www/src/rules/history.js";
import { visible } from "../../www/src/ui/visible.js";

beforeAll(() => init());

describe("an excerpt", () => {
  const long = `${"x".repeat(5_000_000)}!${"y".repeat(100)}`;
  test.each<
    [name: string, text: string, offset: number, line: number, lines: string[], caret: [number, number]]
  >([
    ["in the middle", "a\nbc\nd", 3, 2, ["1 a", "2 bc", "3 d"], [1, 1]],
    ["in the first line", "ab\ncd", 1, 1, ["1 ab", "2 cd"], [0, 1]],
    ["at the end", "ab\ncd", 5, 2, ["1 ab", "2 cd"], [1, 2]],
    ["of nothing", "", 0, 1, ["1 "], [0, 0]],
    ["with CRLF", "a\r\nbc\r\nd", 4, 2, ["1 a", "2 bc", "3 d"], [1, 1]],
    ["with CR", "a\rbc\rd", 3, 2, ["1 a", "2 bc", "3 d"], [1, 1]],
    ["after a pair of surrogates", '"😀"x', 4, 1, ['1 "😀"x'], [0, 4]],
    ["of a long line", long, 5_000_000, 1, [`1 …${"x".repeat(40)}!${"y".repeat(39)}…`], [0, 41]],
    [
      "between short lines",
      `a\n${long}\nb`,
      5_000_002,
      2,
      ["1 …", `2 …${"x".repeat(40)}!${"y".repeat(39)}…`, "3 …"],
      [1, 41],
    ],
  ])("%s", (_name, text, offset, line, lines, [caretLine, caretColumn]) => {
    const found = excerpt(text, { offset, line, column: 0 });
    expect(found.lines.map(({ number, text }) => `${number} ${text}`)).toEqual(lines);
    expect(found.caret).toEqual({ line: caretLine, column: caretColumn });
  });
});

test.each<[text: string, expected: ReturnType<typeof visible>]>([
  ["plain\n\ttext", ["plain\n\ttext"]],
  ["a\u202eb", ["a", { code: "U+202E" }, "b"]],
  ["\u0000\u007f", [{ code: "U+0000" }, { code: "U+007F" }]],
  ["a\u00a0b\u200b", ["a", { code: "U+00A0" }, "b", { code: "U+200B" }]],
  ["ü 😀 漢", ["ü 😀 漢"]],
  ["\u{e0041}", [{ code: "U+E0041" }]],
  ["", [""]],
])("hidden characters of %j are marked", (text, expected) => {
  expect(visible(text)).toEqual(expected);
});

test.each<[text: string, most: number, expected: { text: string; more: number }]>([
  ["abc", 3, { text: "abc", more: 0 }],
  ["abcd", 3, { text: "abc", more: 1 }],
  ["a😀b", 2, { text: "a", more: 2 }],
  ["a😀😀", 3, { text: "a😀", more: 1 }],
])("the start of %j", (text, most, expected) => {
  expect(startOf(text, most)).toEqual(expected);
});

test.each<[first: string, second: string, expected: string]>([
  ["new.json", "old.json", "old.json"],
  ["terraform.tfstate", "terraform.tfstate.backup", "terraform.tfstate.backup"],
  ["new.json", "a.json", "a.json"],
  ["a.json", "b.json", "a.json"],
  ["after.json", "state-before.json", "state-before.json"],
  ["gold.json", "threshold.json", "gold.json"],
  ["plan.json", "stateOld.json", "stateOld.json"],
  ["state.json", "preview.json", "state.json"],
])("of %s and %s the old one is %s", (first, second, expected) => {
  expect(oldThenNew({ name: first }, { name: second })[0].name).toBe(expected);
});

test.each<[name: string, expected: string | undefined]>([
  ["before.json", "old"],
  ["after.json", "new"],
  ["stateNew.json", "new"],
  ["newsletter.json", undefined],
  ["", undefined],
])("the name %s indicates the side: %s", (name, expected) => {
  expect(sideNamed(name)).toBe(expected);
});

test.each<[key: Partial<Key>, focus: Focus, lettersOn: boolean, expected: string | undefined]>([
  [{ key: "j" }, "page", true, "j"],
  [{ key: "j" }, "text", true, undefined],
  [{ key: "j" }, "page", false, undefined],
  [{ key: "j", ctrlKey: true }, "page", true, "Ctrl+J"],
  [{ key: "?", shiftKey: true }, "page", true, "?"],
  [{ key: "m" }, "select", true, undefined],
  [{ key: "constructor" }, "page", true, undefined],
  [{ key: "z", ctrlKey: true }, "page", false, "Ctrl+Z"],
  [{ key: "Z", metaKey: true, shiftKey: true }, "page", true, "Ctrl+Shift+Z"],
  [{ key: "z", ctrlKey: true }, "text", true, undefined],
  [{ key: "z", ctrlKey: true }, "select", true, "Ctrl+Z"],
  [{ key: "j" }, "select", true, undefined],
  [{ key: "Enter", ctrlKey: true }, "text", true, "Ctrl+Enter"],
  [{ key: "¡", code: "Digit1", altKey: true }, "text", true, "Alt+1"],
  [{ key: "F6", shiftKey: true }, "text", false, "Shift+F6"],
  [{ key: "Escape" }, "text", false, undefined],
])("the key %j", (key, focus, lettersOn, expected) => {
  const plain = { key: "", code: "", altKey: false, ctrlKey: false, metaKey: false, shiftKey: false };
  expect(keyName({ ...plain, ...key }, focus, lettersOn)).toBe(expected);
});

test("the history supports undo and redo, and merges typing into one step", () => {
  const history = new History();
  history.record("a", "chosen");
  history.record("b", "typed");
  history.record("c", "typed");
  expect(history.undo("d")).toBe("b");
  expect(history.undo("b")).toBe("a");
  expect(history.undo("a")).toBe(undefined);
  expect(history.redo("a")).toBe("b");
  history.record("b", "chosen");
  expect(history.redo("c")).toBe(undefined);
});

const example = (name: string) => readFileSync(`www/src/examples/inputs/${name}`, "utf8");
const stack = (name: string) => ({ name, input: example(name) });

test.each([
  [
    "plan text without markers",
    () => review(example("terraform-plan.txt").replace("# forces replacement", "")),
  ],
  [
    "mixed and unreadable stacks",
    () => reviewStacks(["terraform-plan.json", "pulumi-preview.json", "topic-state.json"].map(stack)),
  ],
  [
    "templates",
    () => reviewTemplates(example("template-old.yaml"), example("template-new.yaml"), { schemas }),
  ],
])("a saved report of %s has the same view as the original", (_name, create) => {
  const plan = create();
  expect(planView(readReport(JSON.stringify(plan)) as typeof plan)).toEqual(planView(plan));
});

function item(id: number, action: Action, more: Partial<ListItem> = {}): ListItem {
  const heading = {
    id,
    action,
    name: "",
    stack: "",
    symbol: "",
    label: "",
    destructive: false,
    dataLoss: "no",
  } as const;
  return {
    ...heading,
    section: "resources",
    address: `a.n${id}`,
    type: "t",
    totals: action === "no-op" || action === "read" ? [] : [action],
    groupKey: null,
    equalByRules: false,
    ...more,
  };
}

describe("the resource list", () => {
  test.each<[item: ListItem, filters: Filter[]]>([
    [item(0, "replace", { equalByRules: true }), ["changes", "replace"]],
    [item(0, "import"), ["changes", "import"]],
    [item(0, "forget"), ["changes", "forget"]],
    [item(0, "no-op", { totals: ["move"] }), ["changes", "move"]],
    [item(0, "delete", { totals: ["defer"] }), ["changes", "defer"]],
    [item(0, "no-op"), ["no-op"]],
    [item(0, "read"), ["read"]],
    [item(0, "update", { section: "drift" }), ["drift"]],
    [item(0, "update", { section: "outputs" }), ["outputs"]],
  ])("filters $action in $section", (item, expected) => expect(filtersOf(item)).toEqual(expected));

  test.each<[query: string, ids: number[]]>([
    ["", [0, 1, 2]],
    ["  ", [0, 1, 2]],
    ["n1", [1]],
    ["A.N TYPE", [2]],
    ["type n1", []],
    [".*", []],
  ])("searches for %j", (query, ids) => {
    const items = [item(0, "update"), item(1, "update"), item(2, "update", { type: "some_type" })];
    expect(new Listing(items).with({ query }).matches.map(({ id }) => id)).toEqual(ids);
  });

  test("changes the page, filter and search to show a resource", () => {
    const items = Array.from({ length: LIST_PAGE_SIZE * 2 + 1 }, (_, id) =>
      item(id, id === 7 ? "no-op" : "update"),
    );
    const listing = new Listing(items);
    expect(listing.pageRows).toHaveLength(LIST_PAGE_SIZE);
    expect(listing.showing(items.at(-1) as ListItem).page).toBe(1);
    expect(listing.with({ page: 9 }).page).toBe(1);
    expect(listing.with({ query: "n8" }).showing(items[7] as ListItem).state).toMatchObject({
      filter: "no-op",
      query: "",
    });
  });

  test.each<[name: string, type: string, actions: string[], paths: string, similar: number[]]>([
    ["four replacements with one cause", "aws_route", ["delete", "create"], "xxxx", [3]],
    ["three replacements", "aws_route", ["delete", "create"], "xxx", [0, 0, 0]],
    ["replacements with two causes", "aws_route", ["delete", "create"], "xxxxy", [3, 0]],
    ["stateful resources", "aws_ebs_volume", ["delete", "create"], "xxxx", [0, 0, 0, 0]],
    ["updates", "aws_route", ["update"], "xxxx", [0, 0, 0, 0]],
  ])("groups %s", (_name, type, actions, paths, similar) => {
    const resource_changes = [...paths].map((path, index) => ({
      address: `${type}.n${index}`,
      type,
      change: {
        actions,
        before: { [path]: 1 },
        after: { [path]: 2 },
        replace_paths: actions.length > 1 ? [[path]] : [],
      },
    }));
    const items =
      new Presenter(review({ format_version: "1.2", resource_changes })).result(NO_SELECTION).plan?.items ??
      [];
    const listing = new Listing(items);
    expect(listing.rows.map((row) => row.similar.length)).toEqual(similar);
    expect(listing.showing(items[2] as ListItem).rows).toHaveLength(paths.length);
  });

  test("groups in linear time", () => {
    const items = Array.from({ length: 20_000 }, (_, id) => item(id, "replace", { groupKey: "same" }));
    const start = performance.now();
    expect(new Listing(items).rows.map(({ similar }) => similar.length)).toEqual([19_999]);
    // Quadratic grouping takes 10 seconds.
    expect(performance.now() - start).toBeLessThan(2500);
  });
});

describe("the tree of affected resources", () => {
  const affected = (address: string, from: string): Affected => ({
    address,
    action: "replace",
    via: [{ from, property: "id", kind: "property" }],
  });
  const four = Array.from({ length: 4 }, (_, index) => affected(`b.n${index}`, "a.a"));
  const sizes = (nodes: CascadeNode[]): unknown[] =>
    nodes.map(({ similar, children }) => [1 + similar.length, ...sizes(children)]);

  test.each<[name: string, affected: Affected[], sizes: unknown[]]>([
    ["none", [], []],
    ["a chain", [affected("b.b", "a.a"), affected("c.c", "b.b")], [[1, [1]]]],
    ["siblings", [affected("b.b", "a.a"), affected("c.c", "a.a")], [[1], [1]]],
    ["similar leaves", four, [[4]]],
    [
      "a parent among similar leaves",
      [...four, affected("b.on", "a.a"), affected("c.c", "b.on")],
      [[4], [1, [1]]],
    ],
    ["a cycle", [affected("b.b", "a.a"), affected("a.a", "b.b")], [[1, [1]]]],
  ])("%s", (_name, all, expected) => expect(sizes(cascadeOf("a.a", all))).toEqual(expected));
});
