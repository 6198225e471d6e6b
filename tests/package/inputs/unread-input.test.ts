// No gate passes on a destructive change that a reader skips or takes for something else.

import { describe, expect, test } from "vitest";
import { gate, review } from "whyreplace";
import { planFormats } from "../../support/plan-formats.js";
import { seeded } from "../../support/seeded.js";

const line = (value: unknown): string => `${JSON.stringify(value)}\n`;

function resultOf(input: string | object[]): string {
  const plan = review(input, { rules: { "*": { size: "mutable", zone: "immutable" } } });
  const { result } = gate(plan, { failOn: ["destroy"] });
  plan.dispose();
  return result;
}

const type = "aws:ebs/volume:Volume";
const urn = `urn:pulumi:prod::shop::${type}::scratch`;
const step = (op: string, old: object | null, now: object | null) => ({ op, urn, type, old, new: now });
const state = (size: number) => ({ urn, type, custom: true, inputs: { size } });
const cdkDiff = (row: string) =>
  `Stack Shop\nResources\n${row}\n\n✨  Number of stacks with differences: 1\n`;

const HARMLESS = Object.entries({
  ...planFormats("update"),
  "empty list": "[]\n",
  "events without steps": [{ preludeEvent: {} }, { summaryEvent: { resourceChanges: { same: 1 } } }]
    .map((event, sequence) => line({ sequence, timestamp: 1, ...event }))
    .join(""),
  "stated list": line([{ address: "web", action: "create", new: { size: 1 } }]),
  "cdk diff": cdkDiff("[+] AWS::SQS::Queue Jobs Jobs1A2B3C4D"),
});

const DESTRUCTIVE = Object.entries({
  ...planFormats("delete"),
  steps: line([step("replace", state(1), state(2))]),
  "one step": line(step("delete", state(1), null)),
  "steps without states": line([step("replace", null, null)]),
  "states without URNs": line([step("replace", { inputs: { size: 1 } }, { inputs: { size: 2 } })]),
  "states without values": line([step("replace", { id: "vol-1" }, { id: "" })]),
  "stated list": line([{ address: "orders", action: "delete" }]),
  "one stated entry": line({ address: "orders", action: "delete" }),
  "one entry with a name": line({ name: "orders", old: { size: 1 } }),
  "one entry with forcing paths": line({ id: "a", replaces: ["size"], old: { size: 1 }, new: { size: 2 } }),
  "cdk diff": cdkDiff("[-] AWS::DynamoDB::Table Carts Carts1A2B3C4D destroy"),
});

describe("joined plans", () => {
  test.each(HARMLESS)("a harmless plan passes: %s", (_, text) => expect(resultOf(text)).toBe("passed"));
  test.each(DESTRUCTIVE)("a destructive plan fails: %s", (_, text) => expect(resultOf(text)).toBe("failed"));

  test("appending a destructive plan to a passing input never passes", () => {
    const draw = seeded(7);
    const pick = <Item>(items: readonly Item[]) => items[draw(items.length)] as Item;
    const logs = Array.from({ length: 60 }, (): [string, string] => {
      const parts = [pick(HARMLESS), pick(HARMLESS)];
      const separator = pick(["", "\n", "$ make plan\n"]);
      return [parts.map(([name]) => name).join(" + "), parts.map(([, text]) => text).join(separator)];
    });
    const passing = [...HARMLESS, ...logs.filter(([, text]) => resultOf(text) === "passed")];
    expect(passing.length).toBeGreaterThan(HARMLESS.length);

    const holes = passing.flatMap(([start, harmless]) =>
      DESTRUCTIVE.filter(([, destructive]) => resultOf(harmless + destructive) === "passed").map(
        ([end]) => `${start}, then ${end}`,
      ),
    );
    expect(holes).toEqual([]);
  });
});

describe("a list entry", () => {
  const now = { zone: "b", size: 20, engine: "pg" };

  test.each([
    { before: { zone: "a" }, new: now },
    { before: { ...now, id: 1, arn: 2, created: 3, owner: 4 }, new: now },
    { state: { id: "db-1", props: { zone: "a" } }, new: now },
    { action: "update", current: { properties: { zone: "a" } }, new: now },
    { action: "update", current: { props: { zone: "a" } }, desired: now },
  ])("with a misnamed side passes no gate: %j", (fields) => {
    const others = [{ address: "web", action: "create", new: { size: 1 } }];
    expect(resultOf([...others, { address: "orders", type: "Database", ...fields }])).toBe("undecided");
  });

  test.each([
    { new: now, meta: { file: "db.ts", position: { line: 4 } } },
    { new: now, provider: { engine: "pg", version: 2 } },
    { old: null, new: now, preview: { zone: "b" } },
    { action: "create", new: now, preview: { zone: "b" } },
    { action: "update", meta: { a: { line: 1 }, b: { line: 2 } } },
    { op: "replace", urn: "acme:orders", old: { size: 1 }, new: { size: 2 } },
    { op: "replace", urn, action: "update", old: { size: 1 }, new: { size: 2 } },
    { op: "update", urn, old: { size: 1 }, new: { size: 2 } },
  ])("may have fields of its own: %j", (fields) => {
    expect(resultOf([{ address: "orders", type: "Database", ...fields }])).toBe("passed");
  });

  test("whose own `op` is an update is still judged by the rules", () => {
    expect(resultOf([step("update", { zone: "a" }, { zone: "b" })])).toBe("failed");
  });
});
