// `only` on the previews that scripts/real-tools/pulumi/components/ records:
//
//   orders (Store)            billing (Store), with the same contents            sessions
//     orders-table
//     orders-shelf (Shelf)
//       orders-archive

import { describe, expect, test } from "vitest";
import { gate, review } from "whyreplace";
import { readPlan } from "../../support/corpus.js";

const previews = JSON.parse(String(readPlan("real-tools/pulumi-components.json")));

const EXIT_CODES = { passed: 0, failed: 1, undecided: 2 };
const FORMATS = ["--json", "--json --show-sames", "--diff", "--diff --show-sames", "", "--show-sames"];

const storeUrn = (name: string) => `urn:pulumi:dev::topics::shop:index:Store::${name}`;

const gateOf = (preview: string, pattern: string, except: string[] = []) =>
  gate(review(preview), { failOn: ["destroy"], only: [pattern], except });

/** The exit code in each of `FORMATS`. */
const codesOf = (edit: string, pattern: string) =>
  FORMATS.map((format) => EXIT_CODES[gateOf(previews[`${edit} ${format}`.trim()], pattern).result]).join("");

test.each([
  ["child", "orders", "112122"],
  ["child", storeUrn("orders"), "112122"],
  ["child", "shop:index:Store::orders", "112122"],
  ["child", "shop:index:Store orders", "112122"],
  ["child", "orders-table", "111111"],
  ["child", "billing", "012122"],
  ["child", storeUrn("billing"), "002122"],
  ["child", "sessions", "002022"],
  ["child", "topics-*", "002022"],
  ["child", "shop:index:Store", "111122"],
  ["child", "shop:*", "111122"],
  ["child", "shop:index:Shelf", "000022"],
  ["child", "awsx:ec2:Vpc", "000022"],
  ["child", "kubernetes:helm.sh/v4:Chart", "000022"],
  ["child", "pulumi-nodejs:dynamic:Resource", "111111"],
  ["child", "aws:*", "000000"],
  ["child", "aws:rds:Instance", "000000"],
  ["child", "aws:rds/instance:Instance", "000000"],
  ["child", "snowflake:index/database:Database", "000000"],
  ["child", "kubernetes:apps/v1:StatefulSet", "000000"],
  ["child", "kubernetes:helm.sh/v3:Release", "000000"],
  ["child", "AWS::RDS::DBInstance", "000000"],

  ["grandchild", "orders", "212122"],
  ["grandchild", storeUrn("orders"), "212122"],
  ["grandchild", "orders-shelf", "112122"],
  ["grandchild", "shop:index:Store", "111122"],
  ["grandchild", "shop:index:Shelf", "111122"],
  ["grandchild", "urn:pulumi:dev::topics::shop:index:Site::www", "000022"],

  ["component and child", "orders", "111122"],
  ["component and child", "shop:index:Store", "111122"],
  ["component and child", "billing", "012122"],

  ["outside", "orders", "000022"],
  ["outside", "shop:index:Store", "000022"],
])("an edit of the %s, with only %s", (edit, pattern, codes) => {
  expect(codesOf(edit, pattern)).toBe(codes);
});

test("an undecided gate names the resource, and the option that decides it", () => {
  const reasons = ["child --diff", "child"].flatMap((title) => gateOf(previews[title], "orders").reasons);
  expect(reasons.map(({ message }) => message)).toMatchInlineSnapshot(`
    [
      "\`only: orders\` cannot decide, because pulumi-nodejs:dynamic:Resource orders-table is inside a component that the input does not name. Run Pulumi with --json --show-sames.",
      "\`only: orders\` cannot decide, because pulumi-nodejs:dynamic:Resource orders-table may be inside a component that the input does not name. Run Pulumi with --json --show-sames.",
    ]
  `);
});

test("an exempt change leaves no gate undecided", () => {
  expect(gateOf(previews["child --diff"], "orders", ["*::orders-table"]).result).toBe("passed");
});

describe("a name that matches another change", () => {
  const TABLE = "aws:dynamodb/table:Table";
  const step = (op: string, path: string) => {
    const state = { urn: `urn:pulumi:dev::shop::${path}`, type: TABLE, custom: true };
    return { op, urn: state.urn, ...(op === "create" ? { newState: state } : { oldState: state }) };
  };
  const beside = (created: string) => {
    const steps = [step("create", created), step("delete", `shop:index:Store$${TABLE}::archive`)];
    return gateOf(JSON.stringify({ steps, changeSummary: { create: 1, delete: 1 } }), "orders").result;
  };

  test("may also be that of its component", () => {
    expect(beside(`shop:index:Store$${TABLE}::orders`)).toBe("undecided");
  });

  test("decides the gate if that change is elsewhere", () => {
    expect(beside(`${TABLE}::orders`)).toBe("passed");
  });

  test("decides the gate without URNs if its type is no component's", () => {
    const text = previews.child.replace(/^.* orders-table .*$/m, "$&\n +  aws:dynamodb:Table carts create ");
    expect(gateOf(text.replace(/^Resources:$/m, "$&\n    + 1 to create"), "carts").result).toBe("passed");
  });
});
