// The rules of src/plan/advice/rules/moves.rs.

import { expect, test } from "vitest";
import { type Plan, review } from "whyreplace";
import { readPlan } from "../support/corpus.js";
import { RECORDED_EDITS, recordedEdit } from "../support/recorded-edits.js";
import { testRules } from "../support/rule-cases.js";

const AWS = "The AWS provider 5.100.0, in tests/corpus/terraform-aws/";

type Values = Record<string, unknown>;

/** `edit` changes the planned values of each resource. */
function awsPlan(name: string, edit: (after: Values, index: number) => Values = () => ({})): Plan {
  const plan = JSON.parse(readPlan(`terraform-aws/${name}.json`).toString());
  for (const { change, index } of plan.resource_changes)
    if (change.after !== null && change.actions.includes("create"))
      Object.assign(change.after, edit(change.after, index));
  return review(JSON.stringify(plan));
}

const shiftedSubnets = () => awsPlan("d-subnet-removed-from-middle");

const cdkDiff = (ending: string) => () =>
  review(
    `Stack Shop\nResources\n[-] AWS::DynamoDB::Table Orders OrdersA9B65338 destroy${ending}\n\n✨  Number of stacks with differences: 1\n`,
  );

testRules({
  "moves::refactored": {
    situation: "Refactored",
    source: "The CDK's formatter, with --include-moves",
    right: cdkDiff(" (OR move to Data.OrdersA9B65338 via refactoring)"),
    nearMiss: cdkDiff(""),
  },
  "moves::renamed": {
    situation: "Renamed",
    source: RECORDED_EDITS,
    right: () => recordedEdit("a renamed block"),
    nearMiss: () => recordedEdit("a renamed block that is tainted"),
  },
  "moves::retyped": {
    situation: "Retyped",
    source: AWS,
    right: () => awsPlan("d-resource-type-changed"),
    nearMiss: () => awsPlan("d-resource-type-changed", () => ({ key: "humans.txt" })),
  },
  "moves::shifted_with_keys": {
    situation: "ShiftedWithKeys",
    source: AWS,
    right: shiftedSubnets,
    nearMiss: () =>
      awsPlan("d-subnet-removed-from-middle", (_, index) => ({ cidr_block: `10.60.9${index}.0/24` })),
  },
  "moves::shifted": {
    situation: "Shifted",
    source: AWS,
    right: shiftedSubnets,
    nearMiss: () => recordedEdit("an inserted element"),
  },
});

test.each(["another type", "a new empty entry"])("a move is only a candidate if a trigger has %s", (name) => {
  const [removed] = recordedEdit(`a renamed block whose trigger has ${name}`).resources;
  expect(removed?.avoidedByMoves).toBeFalsy();
  expect(removed?.fixes[0]).toMatchObject({ kind: "move", when: "if-unintended" });
  expect(removed?.fixes[0]?.avoids).toBeUndefined();
});
