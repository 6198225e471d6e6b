// The page's plain modules, as tables.

import { beforeAll, describe, expect, test } from "vitest";
import { type Action, type Affected, init } from "whyreplace";
import { startOf } from "#package/text/strings.js";
import { rulesView, withAccepted } from "../../www/src/engine/rule-edits.js";
import { inOrder, sideNamed } from "../../www/src/engine/source.js";
import { commandOf, type Focus, type Key } from "../../www/src/keyboard/shortcuts.js";
import type { Filter } from "../../www/src/messages.js";
import { inPlaces, placesByDanger } from "../../www/src/plan/danger.js";
import { BOX, graphOf } from "../../www/src/plan/graph.js";
import { FILTER_NAMES, LIST_PAGE, Resources } from "../../www/src/plan/listing.js";
import { excerpt, fieldOffset } from "../../www/src/report/excerpt.js";
import type { Item } from "../../www/src/report/types.js";
import { History } from "../../www/src/rules/history.js";
import { visible } from "../../www/src/ui/visible.js";

beforeAll(() => init());

test.each<[rules: string, type: string, address: string | null, section: string]>([
  ['{"topic": {}, "*": {}}', "", null, "topic"],
  ['{"topic": {}}', "queue", null, "queue"],
  ['{"a": {}, "b": {}}', "", null, "*"],
  ["{}", "", null, "*"],
  ["no rules", "", null, "*"],
  ['{"u": {}}', "t", "t.a", "t"],
  ['{"t": {}, "t.a": {}}', "t", "t.a", "t.a"],
  ["{}", "", "", "*"],
])(
  "in %s, choices about the type %j and the address %j are written under %j",
  (rules, type, address, section) => {
    expect(rulesView(rules, { type, address }).section).toBe(section);
  },
);

test("what the rules say is found by path, and accepted suggestions stand behind it", () => {
  const rules = '{"t": {"a[\\"b\\"]": "trim", "c": "x", "c": "y"}}';
  expect([...rulesView(rules, { type: "t", address: null }).words]).toEqual([
    ["c", ["x"]],
    ["a.b", ["trim"]],
  ]);
  const rest = { grade: "likely", sameIf: null, left: 0, outcome: null } as const;
  const inside = [
    { path: "a.b", rule: ["nfc"], sameIf: null },
    { path: "a.__proto__", rule: ["set"], sameIf: null },
  ];
  expect(withAccepted('{"t": {"a.b": "trim"}}', "t", [{ ...rest, path: "a", rule: ["json"], inside }])).toBe(
    '{"t": {"a.b": ["trim", "nfc"], "a": "json", "a.__proto__": "set"}}',
  );
});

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

  test("a place in a text field, where a line end is one character", () => {
    expect(fieldOffset("a\r\nb\r\nc", 6)).toBe(4);
    expect(fieldOffset("a\nb", 2)).toBe(2);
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
  ["a.json", "b.json", "a.json"],
  ["after.json", "state-before.json", "state-before.json"],
  ["gold.json", "threshold.json", "gold.json"],
  ["plan.json", "stateOld.json", "stateOld.json"],
  ["state.json", "preview.json", "state.json"],
])("of %s and %s the old one is %s", (first, second, expected) => {
  expect(inOrder([{ name: first }, { name: second }])[0]?.name).toBe(expected);
});

test.each<[name: string, expected: string | undefined]>([
  ["before.json", "old"],
  ["after.json", "new"],
  ["stateNew.json", "new"],
  ["newsletter.json", undefined],
  ["", undefined],
])("the name %s tells the side: %s", (name, expected) => {
  expect(sideNamed(name)).toBe(expected);
});

test.each<[key: Partial<Key>, focus: Focus, lettersOn: boolean, expected: string | undefined]>([
  [{ key: "j" }, "page", true, "next-row"],
  [{ key: "j" }, "text", true, undefined],
  [{ key: "j" }, "page", false, undefined],
  [{ key: "j", ctrlKey: true }, "page", true, undefined],
  [{ key: "?", shiftKey: true }, "page", true, "help"],
  [{ key: "n" }, "page", true, "next-resource"],
  [{ key: "p" }, "page", true, "previous-resource"],
  [{ key: "/" }, "page", true, "search"],
  [{ key: "/" }, "text", true, undefined],
  [{ key: "r" }, "page", true, "only-replace"],
  [{ key: "m" }, "page", true, "copy"],
  [{ key: "m" }, "choice", true, undefined],
  [{ key: "constructor" }, "page", true, undefined],
  [{ key: "z", ctrlKey: true }, "page", false, "undo"],
  [{ key: "Z", metaKey: true, shiftKey: true }, "page", true, "redo"],
  [{ key: "z", ctrlKey: true }, "text", true, undefined],
  [{ key: "z", ctrlKey: true }, "choice", true, "undo"],
  [{ key: "j" }, "choice", true, undefined],
  [{ key: "Enter", ctrlKey: true }, "text", true, "compare"],
  [{ key: "¡", code: "Digit1", altKey: true }, "text", true, "to-old"],
  [{ key: "F6", shiftKey: true }, "text", false, "previous-region"],
  [{ key: "Escape" }, "text", false, "close"],
])("the key %j", (key, focus, lettersOn, expected) => {
  const plain = { key: "", code: "", altKey: false, ctrlKey: false, metaKey: false, shiftKey: false };
  expect(commandOf({ ...plain, ...key }, focus, lettersOn)).toBe(expected);
});

test("a history goes back and forward, and takes typing as one step", () => {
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

function item(id: number, action: Action, more: Partial<Item> = {}): Item {
  const rest = {
    section: "resources",
    type: "t",
    isPossible: false,
    deposed: null,
    stake: 0,
    isLost: false,
    replaces: [],
    reasons: [],
    causedBy: null,
    isSettled: false,
  } as const;
  return { ...rest, id, address: `a.n${id}`, action, ...more } as Item;
}

describe("the resources of a plan", () => {
  test.each<[name: string, item: Item, filters: Filter[]]>([
    ["a replace", item(0, "replace"), ["changes", "replace"]],
    ["a replace by no rule", item(0, "replace", { isSettled: true }), ["changes", "replace"]],
    ["a create", item(0, "create"), ["changes", "create"]],
    ["an import", item(0, "import"), ["changes", "import"]],
    ["one that is forgotten", item(0, "forget"), ["changes", "forget"]],
    ["a delete", item(0, "delete"), ["changes", "delete"]],
    ["nothing", item(0, "no-op"), ["no-op"]],
    ["a read", item(0, "read"), ["read"]],
    ["drift", item(0, "update", { section: "drift" }), ["drift"]],
    ["an output", item(0, "update", { section: "outputs" }), ["outputs"]],
  ])("%s is in its lists", (_name, item, expected) => {
    const resources = new Resources();
    const items = [item];
    expect(FILTER_NAMES.filter((filter) => resources.matching(items, filter).length > 0)).toEqual(expected);
  });

  test.each<[query: string, expected: number[]]>([
    ["", [0, 1, 2]],
    ["  ", [0, 1, 2]],
    ["n1", [1]],
    ["A.N TYPE", [2]],
    ["type n1", []],
    [".*", []],
  ])("are searched for %j", (query, expected) => {
    const items = [item(0, "update"), item(1, "update"), item(2, "update", { type: "some_type" })];
    const resources = Object.assign(new Resources(), { query });
    expect(resources.matching(items).map(({ id }) => id)).toEqual(expected);
  });

  test.each<[name: string, items: [Action, isPossible?: boolean][], expected: number[]]>([
    [
      "each kind has its place",
      [
        ["no-op"],
        ["read"],
        ["forget"],
        ["import"],
        ["create"],
        ["update"],
        ["replace", true],
        ["replace"],
        ["delete"],
      ],
      [8, 7, 6, 5, 4, 3, 2, 1, 0],
    ],
    ["within one the plan's order stays", [["update"], ["delete"], ["update"], ["delete"]], [1, 3, 0, 2]],
    ["only a replacement moves for being open", [["update", true], ["update"]], [0, 1]],
  ])("stand in order of danger: %s", (_name, kinds, expected) => {
    const items = kinds.map(([action, isPossible = false], id) => item(id, action, { isPossible }));
    expect(inPlaces(items, placesByDanger(items)).map(({ id }) => id)).toEqual(expected);
  });

  test("those that hold data stand first, whatever else is destroyed", () => {
    const items = [item(0, "delete"), item(1, "replace", { stake: 1 }), item(2, "delete", { stake: 2 })];
    expect(inPlaces(items, placesByDanger(items)).map(({ id }) => id)).toEqual([2, 1, 0]);
  });

  test("keep their places; what is new comes last", () => {
    const places = placesByDanger([item(0, "update"), item(1, "replace")]);
    const later = [item(0, "delete"), item(1, "no-op"), item(2, "delete")];
    expect(inPlaces(later, places).map(({ id }) => id)).toEqual([1, 0, 2]);
  });

  test("are shown a page at a time, and any of them can be shown", () => {
    const items = Array.from({ length: LIST_PAGE * 2 + 1 }, (_, id) =>
      item(id, id === 7 ? "no-op" : "update"),
    );
    const resources = new Resources();
    expect(resources.shown(items)).toHaveLength(LIST_PAGE);
    resources.reveal(items, items[LIST_PAGE * 2] as Item);
    expect([resources.page, resources.filter]).toEqual([1, "changes"]);
    expect(resources.shown(items).at(-1)?.item.id).toBe(LIST_PAGE * 2);
    resources.page = 9;
    expect([resources.pageOf(items), resources.shown(items).at(-1)?.item.id]).toEqual([1, LIST_PAGE * 2]);
    expect(resources.shown([])).toEqual([]);
    resources.query = "n8";
    resources.reveal(items, items[7] as Item);
    expect([resources.page, resources.filter, resources.query]).toEqual([0, "no-op", ""]);
    expect(resources.shown(items).map(({ item }) => item.id)).toEqual([7]);
  });

  test.each<[name: string, items: Partial<Item>[], rows: [id: number, alike: number][]]>([
    ["four of one cause", Array(4).fill({ causedBy: "a.b" }), [[0, 3]]],
    [
      "three of one cause",
      Array(3).fill({ causedBy: "a.b" }),
      [
        [0, 0],
        [1, 0],
        [2, 0],
      ],
    ],
    [
      "what holds data",
      Array(4).fill({ causedBy: "a.b", stake: 1 }),
      [
        [0, 0],
        [1, 0],
        [2, 0],
        [3, 0],
      ],
    ],
    [
      "another property that forces it",
      [...Array(4).fill({ replaces: ["x"] }), { replaces: ["y"] }],
      [
        [0, 3],
        [4, 0],
      ],
    ],
  ])("stand in one row if they change alike: %s", (_name, kinds, expected) => {
    const items = kinds.map((more, id) => item(id, "replace", more));
    const rows = () => resources.shown(items).map(({ item, alike }) => [item.id, alike.length]);
    const resources = new Resources();
    expect(rows()).toEqual(expected);
    resources.reveal(items, items[3] ?? (items[0] as Item));
    expect(rows()).toHaveLength(items.length);
  });

  test("stand in one row as soon, however many they are", () => {
    const items = Array.from({ length: 20_000 }, (_, id) => item(id, "replace"));
    const start = performance.now();
    expect(new Resources().shown(items).map(({ alike }) => alike.length)).toEqual([19_999]);
    // If each of them looks at all of the others, it takes 10 seconds.
    expect(performance.now() - start).toBeLessThan(2500);
  });

  test("an update has its own row: its cause is not known at once", () => {
    const items = Array.from({ length: 4 }, (_, id) => item(id, "update"));
    expect(new Resources().shown(items)).toHaveLength(4);
  });
});

describe("the picture of who is hit", () => {
  const hit = (address: string, from: string, property = "id"): Affected => ({
    address,
    action: "replace",
    via: [{ from, property, isReplaced: true } as unknown as Affected["via"][number]],
  });
  const many = (name: string, from: string) =>
    Array.from({ length: 4 }, (_, n) => hit(`${name}.n${n}`, from));

  test.each<[name: string, hit: Affected[], boxes: [count: number, column: number, row: number][]]>([
    ["nobody", [], [[1, 0, 0]]],
    [
      "a chain",
      [hit("b.b", "a.a"), hit("c.c", "b.b")],
      [
        [1, 0, 0],
        [1, 1, 0],
        [1, 2, 0],
      ],
    ],
    [
      "two",
      [hit("b.b", "a.a"), hit("c.c", "a.a")],
      [
        [1, 0, 0],
        [1, 1, 0],
        [1, 1, 1],
      ],
    ],
    [
      "many that are alike",
      many("b", "a.a"),
      [
        [1, 0, 0],
        [4, 1, 0],
      ],
    ],
    [
      "many, of which one leads on",
      [...many("b", "a.a"), hit("b.on", "a.a"), hit("c.c", "b.on")],
      [
        [1, 0, 0],
        [4, 1, 0],
        [1, 1, 1],
        [1, 2, 1],
      ],
    ],
  ])("%s", (_name, hit, expected) => {
    const { boxes } = graphOf("a.a", "replace", hit);
    const places = boxes.map(({ addresses, x, y }) => [
      addresses.length,
      x / (BOX.width + BOX.right),
      y / (BOX.height + BOX.below),
    ]);
    expect(places).toEqual(expected);
  });
});
