// A role and a condition together identify a Google Cloud IAM binding.

import { expect, test } from "vitest";
import { review } from "whyreplace";
import { planOf, updated } from "../../support/plans.js";

const [DEVELOPERS, ON_CALL] = ["group:dev@example.com", "group:oncall@example.com"];
const until = (year: number) => [{ title: "temporary", expression: `request.time < timestamp("${year}")` }];

// The last type has no `conflict` entry, so only drift can reveal its rival.
const TYPES = [
  ["google_project", "project"],
  ["google_storage_bucket", "bucket"],
  ["google_pubsub_subscription", "subscription"],
] as const;

test.each([
  [[], [], true],
  [until(2031), until(2031), true],
  [[], until(2031), false],
  [until(2031), [], false],
  [until(2031), until(2032), false],
])("a binding with the condition %j and a member with %j conflict: %s", (own, other, expected) => {
  for (const [type, key] of TYPES) {
    const target = { [key]: "shop-production", role: "roles/viewer" };
    const [one, both] = [[DEVELOPERS], [DEVELOPERS, ON_CALL]].map((members) =>
      JSON.stringify({ ...target, condition: own, members }),
    ) as [string, string];
    const member = JSON.stringify({ ...target, condition: other, member: ON_CALL });
    const plan = planOf(
      [
        updated(`${type}_iam_binding.a`, both, one),
        { address: `${type}_iam_member.b`, actions: ["no-op"], before: member, after: member },
      ],
      { drift: [updated(`${type}_iam_binding.a`, one, both)] },
    );
    const causes = review(plan).resources[0]?.because ?? [];
    expect(JSON.stringify(causes).includes("_iam_member.b"), type).toBe(expected);
  }
});

test("a member with another condition gets no advice to merge it into the binding", () => {
  const target = { project: "shop-production", role: "roles/viewer" };
  const binding = (...members: string[]) => JSON.stringify({ ...target, condition: [], members });
  const member = JSON.stringify({ ...target, condition: until(2031), member: ON_CALL });
  const plan = planOf([
    updated("google_project_iam_binding.a", binding(DEVELOPERS, ON_CALL), binding(DEVELOPERS)),
    { address: "google_project_iam_member.b", actions: ["no-op"], before: member, after: member },
  ]);
  expect(review(plan).resources[0]?.fixes).toEqual([]);
});
