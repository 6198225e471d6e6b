// A replacement that deleted its object and failed to create the next one leaves nothing to save.

import { describe, expect, test } from "vitest";
import { review } from "whyreplace";
import { facts } from "whyreplace/provider-facts";
import { urn } from "../../support/pulumi-text.js";

const TYPE = "aws:dynamodb/table:Table";
const RETRY = ["replace", "create-replacement"];

function stepsOf(ops: string[], { name = "carts", hashKey = "cartId", flags = {} } = {}) {
  const resource = { urn: urn(TYPE, name), type: TYPE, custom: true };
  const old = { name, hashKey: "id" };
  return ops.map((op) => ({
    op,
    urn: resource.urn,
    oldState: { ...resource, id: name, inputs: old, outputs: old, pendingReplacement: true, ...flags },
    newState: op === "delete-replaced" ? undefined : { ...resource, inputs: { name, hashKey } },
    replaceReasons: hashKey === old.hashKey ? undefined : ["hashKey"],
  }));
}

const planOf = (steps: object[]) => review(JSON.stringify({ steps }), { facts });
const eventsOf = (steps: object[]) =>
  planOf(steps).resources.flatMap(({ because }) => because.map(({ event }) => event));

describe("an object that an earlier update deleted", () => {
  test.each([
    ["the edit stays", stepsOf(RETRY)],
    ["the edit is undone", stepsOf(RETRY, { hashKey: "id" })],
    [
      "the retry creates first",
      stepsOf(["create-replacement", "replace", "delete-replaced"], {
        hashKey: "id",
        flags: { delete: true },
      }),
    ],
  ])("gets its cause and no advice, and keeps its action and impact: %s", (_, steps) => {
    const [resource] = planOf(steps).resources;
    expect(resource?.because[0]?.event).toBe("already-deleted");
    expect(resource?.fixes).toEqual([]);
    expect(resource?.reallyChanges).toBe("yes");
    expect(resource?.happens?.action).toBe("replace");
    expect(resource?.impact.dataLoss).toBe("yes");
  });

  test("gets no undo of an edit that it shares either", () => {
    const plan = planOf([...stepsOf(RETRY), ...stepsOf(RETRY, { name: "orders" })]);
    expect(plan.causes.flatMap(({ fixes }) => fixes)).toEqual([]);
  });
});

test.each([
  ["this update deletes it", stepsOf(["delete-replaced", ...RETRY])],
  ["the replacement steps are not shown", stepsOf(["replace"])],
  ["it is retained", stepsOf(RETRY, { flags: { retainOnDelete: true } })],
  ["it is deleted with another", stepsOf(RETRY, { flags: { deletedWith: urn(TYPE, "orders") } })],
  ["it has no flag", stepsOf(["create-replacement", "replace"], { flags: { pendingReplacement: false } })],
])("an object still exists if %s", (_, steps) => {
  expect(eventsOf(steps)).toEqual([null]);
});
