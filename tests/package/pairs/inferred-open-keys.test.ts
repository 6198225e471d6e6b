// An inferred type leaves the keys that only Old has to the user, because generated code counts them.

import { expect, test } from "vitest";
import { compare } from "whyreplace";
import { facts } from "whyreplace/provider-facts";
import { withInference } from "#package/facts/fitting-types.js";

const inputs = { function_name: "mail", role: "sender", runtime: "nodejs22.x" };
const state = { ...inputs, id: "mail", arn: "arn:aws:lambda:mail", timeout: 3, description: "Sends mail" };

const inferred = (old: object, now: object, options = {}) =>
  compare(old, now, { facts: withInference(facts), ...options }).conclusion;

test("computed keys, defaults and removed values are all open", () => {
  const conclusion = inferred(state, inputs);
  expect(conclusion.inferred?.type).toBe("aws_lambda_function");
  expect(conclusion.open?.keys.map(({ pattern }) => pattern)).toEqual([
    "id",
    "arn",
    "timeout",
    "description",
  ]);
  expect(conclusion.expected).toMatchObject({ action: "update", atLeast: "no-op" });
});

test("a stated type still settles them", () => {
  expect(inferred(state, inputs, { type: "aws_lambda_function" }).open).toBeUndefined();
});

test("each answer settles them, and keeps an edit", () => {
  const edited = { ...inputs, runtime: "nodejs24.x" };
  const keys = inferred(state, edited).open?.keys ?? [];
  const rules = { "*": Object.fromEntries(keys.map(({ pattern, rule }) => [pattern, rule])) };

  for (const answer of [{ rules }, { oldIs: "state" }]) {
    const { open, expected } = inferred(state, edited, answer);
    expect([open, expected.paths]).toEqual([undefined, ["runtime"]]);
  }
});

test("only a key that the type does not keep forces replacement if it is removed", () => {
  const subnet = { vpc_id: "vpc-1", map_public_ip_on_launch: true, enable_dns64: true };
  const old = { ...subnet, availability_zone: "eu-west-1a", outpost_arn: "arn:aws:outposts:1" };
  expect(inferred(old, subnet).open?.keys).toMatchObject([
    { pattern: "availability_zone", forcesReplace: false },
    { pattern: "outpost_arn", forcesReplace: true },
  ]);
});
