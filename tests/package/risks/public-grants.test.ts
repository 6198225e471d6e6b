// A grant to everyone is a warning in any attribute that means access, also of a type that the knowledge base lacks.

import { expect, test } from "vitest";
import { review } from "whyreplace";
import { planOf, updated } from "../../support/plans.js";

function grantsOf(before: object, after: object): string[] {
  const plan = review(planOf([updated("acme_store.main", JSON.stringify(before), JSON.stringify(after))]));
  return plan.resources.flatMap(({ securityChanges }) => securityChanges.flatMap(({ grants }) => grants));
}

const bindings = (...members: string[]) => JSON.stringify({ bindings: [{ role: "viewer", members }] });

test.each([
  [{ acl: "private" }, { acl: "public-read" }, "public-read"],
  [{ acl: "public-read" }, { acl: "public-read-write" }, "public-read-write"],
  [{ predefined_acl: null }, { predefined_acl: "publicRead" }, "publicRead"],
  [{ invokers: ["user:a"] }, { invokers: ["user:a", "allUsers"] }, "allUsers"],
  [{ role_entity: [] }, { role_entity: ["READER:allUsers"] }, "READER:allUsers"],
  [{ share: [] }, { share: [{ members: ["allAuthenticatedUsers"] }] }, "allAuthenticatedUsers"],
  [{ document: bindings("user:a") }, { document: bindings("user:a", "allUsers") }, "allUsers"],
])("%j to %j grants %s", (before, after, grant) => {
  expect(grantsOf(before, after)).toEqual([grant]);
});

test.each([
  [{ acl: "public-read" }, { acl: "private" }],
  [{ acl: "public-read-write" }, { acl: "public-read" }],
  [{ invokers: ["user:a", "allUsers"] }, { invokers: ["allUsers"] }],
  [{ invokers: ["allUsers", "user:a"] }, { invokers: ["user:a"] }],
  [{ description: "private" }, { description: "public-read" }],
  [{ access: [{ description: "a" }] }, { access: [{ description: "allUsers" }] }],
  [{ access_note: "a" }, { access_note: "never grant public-read here" }],
  [{ policy_name: "a" }, { policy_name: "public-read" }],
  [{ denied_principals: [] }, { denied_principals: ["allUsers"] }],
  [{ title: "a" }, { title: "allUsers" }],
])("%j to %j grants nothing", (before, after) => {
  expect(grantsOf(before, after)).toEqual([]);
});
