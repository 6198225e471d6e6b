// The fingerprint of an allow entry, which limits it to one object.

import { createHash } from "node:crypto";
import { describe, expect, test } from "vitest";
import { type Approval, gate, type Plan, review, toMarkdown } from "whyreplace";
import { planText } from "../../support/plan-text.js";
import { planOf } from "../../support/plans.js";

const digest = (text: string) => createHash("sha256").update(text).digest("hex").slice(0, 12);

const deletion = (before: object, change = {}) => ({
  address: "demo_thing.main",
  actions: ["delete"],
  before: JSON.stringify(before),
  change,
});
const terraform = (before: object, change = {}) => planOf([deletion(before, change)]);
const kubernetes = (plan: string) =>
  plan.replace(/demo_thing|demo:index:Thing/g, (type) =>
    type.includes(":") ? "kubernetes:core/v1:Pod" : "kubernetes_pod",
  );

const URN = "urn:pulumi:dev::shop::demo:index:Thing::main";
const pulumi = (state: object) =>
  JSON.stringify({
    changeSummary: { delete: 1 },
    steps: [
      { op: "delete", urn: URN, oldState: { urn: URN, type: "demo:index:Thing", custom: true, ...state } },
    ],
  });
const pulumiText = (id: string) => `Previewing update (dev):
  pulumi:pulumi:Stack: (same)
    [urn=urn:pulumi:dev::shop::pulumi:pulumi:Stack::shop-dev]
    - demo:index:Thing: (delete)
        [id=${id}]
        [urn=${URN}]
        size: 1
Resources:
    - 1 to delete
`;
function stream(addr: string, ...ids: string[]): string {
  const messages = [
    { type: "version", terraform: "1.11.4" },
    ...ids.map((id) => ({ type: "refresh_start", "@message": `${addr}: Refreshing state... [id=${id}]` })),
    { type: "planned_change", change: { resource: { addr }, action: "delete" } },
    { type: "change_summary", "@message": "Plan: 0 to add, 0 to change, 1 to destroy." },
  ];
  return messages.map((message) => JSON.stringify({ "@level": "info", ...message })).join("\n");
}

const changeSet = (PhysicalResourceId: string) => {
  const ResourceChange = { Action: "Remove", LogicalResourceId: "Jobs", ResourceType: "AWS::SQS::Queue" };
  const Changes = [{ Type: "Resource", ResourceChange: { ...ResourceChange, PhysicalResourceId } }];
  return JSON.stringify({ StackName: "Shop", ChangeSetName: "a", Status: "CREATE_COMPLETE", Changes });
};

const gated = (plan: Plan, ...allow: Approval[]) => gate(plan, { failOn: ["destroy"], allow });

function printedEntry(plan: Plan): Approval {
  const [entry = ""] = /\{"[^\n]*"until": ""\}/.exec(toMarkdown(plan, { gate: gated(plan) })) ?? [];
  return { ...JSON.parse(entry), reason: "Planned", until: "2999-01-31" };
}

describe.each<[name: string, planWith: (identifier: string) => string]>([
  ["an ARN beside a shared ID", (arn) => terraform({ id: "orders", arn })],
  ["a link beside a shared ID", (self_link) => terraform({ id: "orders", self_link })],
  ["a UID beside a shared ID", (uid) => kubernetes(terraform({ id: "shop/data", metadata: [{ uid }] }))],
  ["a manifest's UID", (uid) => kubernetes(terraform({ object: { metadata: { uid } } }))],
  [
    "a UID in Pulumi's outputs",
    (uid) => kubernetes(pulumi({ id: "shop/data", outputs: { metadata: { uid } } })),
  ],
  [
    "a UID in text",
    (uid) =>
      kubernetes(
        planText("replace", [
          '~ id = "shop/data" -> (known after apply)',
          "~ metadata {",
          `    ~ uid = "${uid}" -> (known after apply)`,
          "  }",
        ]),
      ),
  ],
  ["an ID beside a user's own `uid`", (id) => terraform({ id, metadata: { uid: "1000" } })],
  ["an ID beside an empty ARN", (id) => terraform({ id, arn: "", self_link: null })],
  ["an ID in text", (id) => planText("replace", [`~ id = "${id}" -> (known after apply)`])],
  ["a refreshed ID in a stream", (id) => stream("demo_thing.main", id)],
  ["Pulumi's ID", (id) => pulumi({ id })],
  ["an ARN in Pulumi's outputs", (arn) => pulumi({ id: "orders", outputs: { arn } })],
  ["an ID in Pulumi's text", pulumiText],
  ["a physical ID in a change set", changeSet],
])("%s", (_, planWith) => {
  test("is printed as a digest, and approves only that object", () => {
    const [staging, production] = [review(planWith("staging-1")), review(planWith("production-1"))];
    const entry = printedEntry(staging);

    expect(entry.fingerprint).toBe(digest("staging-1"));
    expect([staging, production].map((plan) => gated(plan, entry).result)).toEqual(["passed", "failed"]);
  });
});

test("an entry with the digest of an ID matches an object that also has an ARN", () => {
  const entry = printedEntry(review(terraform({ id: 7 })));
  expect(entry.fingerprint).toBe(digest("7"));
  expect(gated(review(terraform({ id: 7, arn: "arn:7" })), entry).result).toBe("passed");
});

test("an entry with the digest of an ID matches an object that also has a UID", () => {
  const entry = printedEntry(review(kubernetes(terraform({ id: "shop/data" }))));
  const claim = review(kubernetes(terraform({ id: "shop/data", metadata: [{ uid: "a-1" }] })));
  expect(gated(claim, entry).result).toBe("passed");
});

test.each(["name", "project", "region"])("`%s` is no fingerprint", (key) => {
  expect(printedEntry(review(terraform({ [key]: "shop" })))).not.toHaveProperty("fingerprint");
});

test.each([
  ["another object", { id: "b" }],
  ["no identifier", { size: 1 }],
])("with %s, an entry approves nothing", (_, before) => {
  const entry = printedEntry(review(terraform({ id: "a" })));
  const { result, warnings } = gated(review(terraform(before)), entry);

  expect([result, warnings.map(({ code }) => code)]).toEqual(["failed", ["unused-approval"]]);
  expect(warnings[0]?.message).toMatchSnapshot();
});

describe("a redacted identifier", () => {
  const ID = "correct-horse-7";
  const PLANS = {
    "a sensitive ID": () => review(terraform({ id: ID }, { before_sensitive: '{"id": true}' })),
    "a sensitive UID": () =>
      review(
        kubernetes(
          terraform({ metadata: [{ uid: ID }] }, { before_sensitive: '{"metadata": [{"uid": true}]}' }),
        ),
      ),
    "a copy of a password": () => review(terraform({ id: `db:${ID}`, password: ID })),
    "a rule": () => review(terraform({ id: ID }), { rules: { "*": { id: "secret" } } }),
    "a rule in Pulumi": () => review(pulumi({ id: ID }), { rules: { "*": { id: "secret" } } }),
    "a generated password in a stream": () =>
      review(stream("random_id.db_password", "3EojvthHe8fzYpoI1kgieQ")),
    "a mask in text": () => review(planText("replace", ["~ id = (sensitive value)"])),
  };

  test.each(Object.entries(PLANS))("has no printed digest: %s", (_, plan) => {
    expect(printedEntry(plan())).not.toHaveProperty("fingerprint");
  });

  test("still matches, because redaction changes no gate", () => {
    expect(gated(PLANS["a rule"](), printedEntry(review(terraform({ id: ID })))).result).toBe("passed");
  });
});

test("a stream does not say which of two refreshed objects is destroyed", () => {
  expect(printedEntry(review(stream("demo_thing.main", "a", "b")))).not.toHaveProperty("fingerprint");
});

test("a fingerprint selects one of two objects at an address", () => {
  const plan = review(terraform({ id: "a" }) + terraform({ id: "b" }));
  const { approved, resources } = gated(plan, printedEntry(review(terraform({ id: "b" }))));
  expect([approved[0]?.resource.stack, resources.map(({ stack }) => stack)]).toEqual(["plan-2", ["plan-1"]]);
});

describe("another key of an entry", () => {
  const resultWith = (key: string) => {
    const plan = review(terraform({ id: "a" }));
    return gated(plan, { ...printedEntry(review(terraform({}))), [key]: "x" }).result;
  };

  test.each(["fingerprnt", "Fingerprint", "finger_print", "fingerprints", "fingreprnit"])(
    "%s is refused",
    (key) => {
      expect(() => resultWith(key)).toThrow("did you mean fingerprint?");
    },
  );

  test.each(["id", "arn", "sha", "digest", "object", "sprint"])("%s is an annotation", (key) => {
    expect(resultWith(key)).toBe("passed");
  });
});
