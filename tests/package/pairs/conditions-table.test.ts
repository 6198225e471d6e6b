// The table of conditional replacements. data/providers/README.md describes its format.

import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { flagsAlong, type TypeRow } from "../../../scripts/provider-facts/table.mjs";

type Case = Record<string, unknown>;
type Condition = "?" | { when: string; cases: Case[] };

const read = (name: string) =>
  readFileSync(new URL(`../../../data/providers/${name}`, import.meta.url), "utf8");

const table: Record<string, Record<string, Condition>> = JSON.parse(read("conditions.json"));
const lines = Object.keys(JSON.parse(read("sources.json"))).flatMap((name) =>
  read(`${name}.tsv`).split("\n"),
);
const rows = new Map(lines.map((line) => line.split("\t") as [string, string]));
const entries = Object.entries(table).flatMap(([type, conditions]) => {
  const row: TypeRow = JSON.parse(rows.get(type) ?? '{"attributes": {}}');
  return Object.entries(conditions).map(([path, condition]) => ({ type, row, path, condition }));
});
type Entry = (typeof entries)[number];

const failing = (isValid: (entry: Entry) => boolean) =>
  entries.filter((entry) => !isValid(entry)).map(({ type, path }) => `${type}.${path}`);

const listOf = (isElement: (element: unknown) => boolean) => (value: unknown) =>
  Array.isArray(value) && value.length > 0 && value.every(isElement);
const isValues = listOf((value) => value === null || typeof value !== "object");
const isStrings = listOf((value) => typeof value === "string");
const isSiblings = (value: unknown) => !Array.isArray(value) && listOf(isValues)(Object.values(value ?? {}));

const FIELDS = new Map<string, (value: unknown) => boolean>([
  ["old", isValues],
  ["new", isValues],
  ["change", (value) => value === "decrease" || value === "increase" || value === "remove-element"],
  ["order", isStrings],
  ["where", isSiblings],
  ["whereOld", isSiblings],
  ["unchanged", isStrings],
  ["then", (value) => value === "replace" || value === "update" || value === "unknown"],
]);

const casesOf = (condition: Condition) => (condition === "?" ? [] : condition.cases);

/** The paths that a case reads, from the root of the resource. */
function siblingsOf(path: string, { where, whereOld, unchanged }: Case) {
  const names = [
    ...Object.keys(where ?? {}),
    ...Object.keys(whereOld ?? {}),
    ...((unchanged ?? []) as string[]),
  ];
  return names.map((name) => (name.startsWith("/") ? name.slice(1) : path.replace(/\w+$/, name)));
}

test("types and paths are sorted", () => {
  expect(entries.length).toBeGreaterThan(0);
  for (const keys of [table, ...Object.values(table)].map(Object.keys))
    expect(keys).toEqual([...keys].sort());
});

test("each condition is undecided, or has a phrase and cases", () => {
  const isValid = ({ condition }: Entry) =>
    condition === "?" ||
    (Object.keys(condition).join() === "when,cases" &&
      /^\w.*[^.]$/.test(condition.when) &&
      condition.cases.length > 0);
  expect(failing(isValid)).toEqual([]);
});

test("each case has only valid fields", () => {
  const isValid = (each: Case) =>
    Object.entries(each).every(([name, value]) => FIELDS.get(name)?.(value)) &&
    ("change" in each || !("order" in each));
  expect(failing(({ condition }) => casesOf(condition).every(isValid))).toEqual([]);
});

test("no case follows one that always matches", () => {
  const hasTest = (each: Case) => Object.keys(each).some((name) => name !== "then");
  expect(failing(({ condition }) => casesOf(condition).slice(0, -1).every(hasTest))).toEqual([]);
});

test("each path and sibling starts at an attribute of its type, and has no index", () => {
  const isValid = ({ row, path, condition }: Entry) =>
    [path, ...casesOf(condition).flatMap((each) => siblingsOf(path, each))].every(
      (each) => /^[a-z]\w*(\.[a-z]\w*)*$/.test(each) && each.replace(/\..*/, "") in row.attributes,
    );
  expect(failing(isValid)).toEqual([]);
});

test("a forcing attribute has a condition only to decide its diff-suppress function", () => {
  expect(failing(({ row, path }) => !/^[^~]*![^~]*$/.test(flagsAlong(row, path).join("")))).toEqual([]);
});
