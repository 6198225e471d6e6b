// A misspelled name in a template must not silently drop a line of a user's diff().

import { expect, test } from "vitest";
import { expand } from "#package/codegen/template.js";

const FEATURES = new Set(["order"]);

test("conditions choose lines and parts, and slots are filled once", () => {
  const template = ["sort($TABLE)  @order", "keep()  @!order", "end({{set:sets}}{{order,!set:lists}})"].join(
    "\n",
  );
  expect(expand(template, FEATURES, { TABLE: "$OTHER" })).toBe("sort($OTHER)\nend(lists)");
});

test.each([
  ["sort()  @oder", /unknown condition.*oder/],
  ["sort()  @set @!oder", /unknown condition.*oder/],
  ["sort({{oder:x}})  @set", /unknown condition.*oder/],
  ["sort($TABEL)", /unknown slot.*TABEL/],
])("%s is an error", (template, message) => {
  expect(() => expand(template, FEATURES, { TABLE: "rules" })).toThrow(message);
});
