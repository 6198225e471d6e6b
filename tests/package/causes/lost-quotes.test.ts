// Which rows get the note "Quotes may be missing". The core's unit tests have the forms of values.

import { expect, test } from "vitest";
import { compare, type DiffRow, review, reviewTemplates } from "whyreplace";
import { schemas } from "#package/generated/cloudformation-schemas.js";

const noted = (rows: readonly DiffRow[] = []) => rows.filter(({ note }) => note).map(({ label }) => label);

const database = (before: object, after: object) => ({
  address: "shop_database.main",
  mode: "managed",
  type: "shop_database",
  name: "main",
  change: { actions: ["update"], before, after },
});

test.each([
  ["two strings", '"15.10"', '"15.1"', ["value"]],
  ["a number without its zero", '"15.10"', "15.1", ["value"]],
  ["a number with its zero", '"15.10"', "15.10", ["value"]],
  ["a Boolean", '"off"', "false", ["value"]],
  ["an element", '["1", "012345678901"]', '["1", "12345678901"]', ["value[1]"]],
  ["a value in a JSON string", '"{\\"mode\\":\\"0644\\"}"', '"{\\"mode\\":\\"420\\"}"', ["value.mode"]],
  ["a lossless mismatch", '"1500"', "1500", []],
  ["an old number", "15.10", '"15.1"', []],
])("two documents that differ in %s", (_, old, now, expected) => {
  expect(noted(compare(`{"value": ${old}}`, `{"value": ${now}}`).rows)).toEqual(expected);
});

test("the note is no evidence, and the change stays real", () => {
  const { findings, rows, verdict } = compare(
    { version: "1.29" },
    { version: "1.3" },
    { rules: { "*": { version: "immutable" } } },
  );

  expect(noted(rows)).toEqual(["version"]);
  expect([...findings, ...(rows ?? [])]).toMatchObject(
    Array(2).fill({ reallyChanges: "yes", evidence: null }),
  );
  expect(verdict.action).toBe("replace");
});

test.each(["number", "ignore", "secret"])("a value under the rule %s gets none", (rule) => {
  expect(noted(compare({ size: "1.50" }, { size: "1.5" }, { rules: { "*": { size: rule } } }).rows)).toEqual(
    [],
  );
});

test.each([
  ["a string", (url: string) => url],
  ["a JSON string", (url: string) => JSON.stringify({ url })],
])("a value in %s gets none if a part of it is redacted", (_, wrap) => {
  const side = (login: string, version: string) => ({
    config: wrap(`https://${login}example.com/${version}`),
  });
  const notedWith = (login: string) => noted(compare(side(login, "1.10"), side(login, "1.1")).rows);

  expect(notedWith("")).toHaveLength(1);
  expect(notedWith("app:Xk29ab34CdEf@")).toEqual([]);
});

test("only the attribute that drifted loses it", () => {
  const [configured, live] = [{ version: "16.1" }, { version: "16.10" }];
  const plan = review({
    format_version: "1.2",
    resource_drift: [database({ ...configured, ratio: "0.50" }, { ...live, ratio: "0.5" })],
    resource_changes: [database({ ...live, mode: "0644" }, { ...configured, mode: "644" })],
  });

  expect(noted(plan.resources[0]?.rows)).toEqual(["mode"]);
  expect(plan.drift.map(({ rows }) => noted(rows))).toEqual([[]]);
});

test.each([
  ['"012345670123"', "012345670123", ["DisplayName"]],
  ['"15.10"', "15.10", ["DisplayName"]],
  ["012345670123", '"012345670123"', []],
  ["012345670123", "012345670124", []],
])("a template whose %s becomes %s", (old, now, expected) => {
  const template = (name: string) =>
    `Resources:\n  Alerts:\n    Type: AWS::SNS::Topic\n    Properties:\n      DisplayName: ${name}\n`;
  const { resources } = reviewTemplates(template(old), template(now), { schemas });

  expect(resources.map(({ rows }) => noted(rows))).toEqual([expected]);
});
