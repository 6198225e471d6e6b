// The IDs, ranges and effects by which the page locates and explains the rows of two documents.

import { expect, test } from "vitest";
import { compare, type ShownValue } from "whyreplace";
import { withoutRanges } from "../../../www/src/share/redaction.js";

const json = JSON.stringify;
const rowsOf = (old: unknown, now: unknown, rules = {}) =>
  compare(json(old), json(now), { rules: { "*": rules } }).rows ?? [];
const textAt = (document: unknown, value: ShownValue | null) =>
  json(document).slice(value?.range?.start.offset, value?.range?.end.offset);

const [web, api] = [
  { name: "web", port: 80, zone: "a" },
  { name: "api", port: 81, zone: "a" },
];

test("locates a moved value, and the string around an inner one", () => {
  const old = { doors: [web, { ...api, retry: '{"limit":1}' }] };
  const now = { doors: [{ ...api, port: 82, retry: '{"limit":2}' }, web] };
  const rows = rowsOf(old, now);

  expect(rows.map(({ id }) => id)).toEqual([0, 1, 2]);
  expect(rows.slice(0, 2).map((row) => [textAt(old, row.old), textAt(now, row.new), row.embeddedIn])).toEqual(
    [
      ["81", "82", undefined],
      [json('{"limit":1}'), json('{"limit":2}'), [{ path: "doors[0].retry", format: "json" }]],
    ],
  );
  expect(json(withoutRanges(JSON.parse(json(compare(json(old), json(now))))))).not.toContain("offset");
});

test.each([
  ["doors", "replace", "replace"],
  ["doors[*].port", "update", "replace"],
  ["doors[*].zone", "replace", "update"],
])("beside an edit, the order has its own effect if %s is immutable", (path, edit, order) => {
  const rows = rowsOf(
    { doors: [web, api] },
    { doors: [{ ...api, zone: "b" }, web] },
    { [path]: "immutable" },
  );
  expect(rows.map(({ effect }) => effect?.verdict)).toEqual([edit, order]);
});

test("says if a row replaces only because its string is compared whole", () => {
  const rows = rowsOf({ r: '{"a":1,"b":1}' }, { r: '{"a":2,"b":2}' }, { r: "json", "r.b": "immutable" });
  expect(rows.map(({ effect }) => effect?.isOfWhole)).toEqual([true, undefined]);
});

test("an added element keeps its empty members", () => {
  const added = { name: "api", prefix: "", hosts: [], owner: null };
  expect(rowsOf({ doors: [web] }, { doors: [web, added] })[0]?.new?.text).toBe(json(added));
});

test("opens a JSON string with a repeated key only if the overridden member is unchanged", () => {
  const document = (first: number, size: number) => ({ config: `{"a":${first},"a":0,"size":${size}}` });

  expect(rowsOf(document(1, 1), document(1, 2))).toMatchObject([{ path: "config.size" }]);
  expect(rowsOf(document(1, 1), document(2, 2))).toMatchObject([{ path: "config" }]);
});
