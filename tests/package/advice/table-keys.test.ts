// A DynamoDB table must define exactly the keys that it and its indexes use, also after an undo.

import { expect, test } from "vitest";
import type { Plan } from "whyreplace";
import { plan, properties, text } from "../../support/rule-inputs.js";
import type { Values } from "../../support/scenario.js";

const REMOVAL = "Remove `range_key`.";
const FULL_REMOVAL = `${REMOVAL} Then remove each unused key from \`attribute\`.`;

const table = (range_key: string | null, keys: string[], others: Values = {}) => ({
  hash_key: "device",
  range_key,
  attribute: ["device", ...keys].sort().map((name) => ({ name, type: "S" })),
  global_secondary_index: [],
  ...others,
});
const index = (settings: Values) => ({ global_secondary_index: [{ name: "second", ...settings }] });
const replacement = (before: Values, after: Values, key = "range_key") =>
  plan({ type: "aws_dynamodb_table", before, after, forces: [key] })();

const undoOf = ({ resources }: Plan) => resources[0]?.fixes[0];
const offersToIgnore = ({ resources }: Plan) =>
  resources[0]?.fixes.some((fix) => fix.kind === "ignore" || fix.text.includes("ignore_changes"));

test.each<[string, Values]>([
  ["no index", table("at", ["at"])],
  ["an index on another new key", table("at", ["at", "zone"], index({ hash_key: "zone" }))],
  [
    "an index that only projects it",
    table("at", ["at"], index({ hash_key: "device", non_key_attributes: ["at"] })),
  ],
  ["an expiration by it", table("at", ["at"], { ttl: [{ attribute_name: "at", enabled: false }] })],
])("the undo of an added sort key removes its definition, beside %s", (_, after) => {
  const report = replacement(table(null, []), after);

  expect(undoOf(report)).toMatchObject({ summary: FULL_REMOVAL, snippets: [] });
  expect(offersToIgnore(report)).toBe(false);
});

test.each<[string, Values]>([
  ["hash_key", { hash_key: "at" }],
  ["key_schema", { key_schema: [{ attribute_name: "at", key_type: "HASH" }] }],
])("it keeps a definition that an index needs for its %s", (_, settings) => {
  const report = replacement(table(null, []), table("at", ["at"], index(settings)));
  expect(undoOf(report)?.summary).toBe(REMOVAL);
});

test("plan text gets the same undo", () => {
  const block = ["+ attribute {", '    + name = "at"', '    + type = "S"', "  }"];
  const lines = ['+ range_key = "at" # forces replacement', ...block, "  # (1 unchanged block hidden)"];
  expect(undoOf(text("replace", lines, "aws_dynamodb_table")())?.summary).toBe(FULL_REMOVAL);
});

test("the undo of a removed sort key restores its definition", () => {
  const report = replacement(table("at", ["at"]), table(null, []));

  expect(undoOf(report)?.summary).toBe(
    'Set `range_key = "at"`. Then add each missing key back to `attribute`.',
  );
  expect(offersToIgnore(report)).toBe(false);
});

test("a renamed key is restored with its definition, and is not ignored", () => {
  const report = replacement(table("hour", ["hour"]), table("minute", ["minute"]));

  expect(undoOf(report)?.summary).toBe("Set `range_key` and `attribute` to their previous values.");
  expect(offersToIgnore(report)).toBe(false);
});

test("a template's undo names its definitions", () => {
  const keyedBy = (...names: string[]) => ({
    KeySchema: names.map((AttributeName, at) => ({ AttributeName, KeyType: at === 0 ? "HASH" : "RANGE" })),
    AttributeDefinitions: names.map((AttributeName) => ({ AttributeName, AttributeType: "S" })),
  });
  const report = properties("AWS::DynamoDB::Table", keyedBy("device"), keyedBy("device", "at"))();
  expect(undoOf(report)?.summary).toMatchSnapshot();
});
