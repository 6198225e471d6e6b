// A `keyed` list matches its elements by the content of a secret key, which no output may name.

import { expect, test } from "vitest";
import { compare, secret, toMarkdown, toText } from "whyreplace";

const [QUINCE, MEDLAR, SLOE] = ["quince-4417", "medlar-9082", "sloe-3356"];
const rules = { "*": { users: ["keyed(name)", "immutable"] } };

const user = (name: string, role = "read") => ({ name: secret(name), role });
const OLD = { users: [user(QUINCE), user(MEDLAR)] };

test.each([
  ["are reordered", [user(MEDLAR), user(QUINCE)], "no-op"],
  ["are reordered and edited", [user(MEDLAR, "write"), user(QUINCE)], "replace"],
  ["gain one", [user(SLOE), user(QUINCE), user(MEDLAR)], "replace"],
  ["lose one", [user(MEDLAR)], "replace"],
  ["get another key", [user(SLOE), user(MEDLAR)], "replace"],
])("if the elements %s, their keys stay hidden", (_, users, action) => {
  const report = compare(OLD, { users }, { rules, rulesApplied: true });
  const outputs = [JSON.stringify(report), toText(report, { verbose: true }), toMarkdown(report)];

  expect(report.verdict.action).toBe(action);
  expect(outputs.join()).not.toMatch(/quince|medlar|sloe/);
});
