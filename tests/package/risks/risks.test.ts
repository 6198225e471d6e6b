// The list of risks: what gets a title, what only a note, and that every output agrees.

import { expect, test } from "vitest";
import { gate, review, reviewTemplates, toMarkdown, toText } from "whyreplace";
import { schemas } from "#package/generated/cloudformation-schemas.js";
import { risksOf } from "#package/view/plan/summary/risks.js";
import { planView } from "#package/view/report.js";
import { type Planned, planOf, updated } from "../../support/plans.js";

const json = JSON.stringify;
const created = (address: string, after: object, ...unknown: string[]): Planned => ({
  address,
  actions: ["create"],
  after: json(after),
  change: { after_unknown: json(Object.fromEntries(unknown.map((name) => [name, true]))) },
});
const deleted = (address: string, before: object): Planned => ({
  address,
  actions: ["delete"],
  before: json(before),
});

const OPEN = { type: "ingress", protocol: "tcp", from_port: 22, to_port: 22, cidr_blocks: ["0.0.0.0/0"] };
const GROUP = created("aws_security_group.a", { name: "a" }, "id");
const POLICY = created("aws_iam_policy.a", {
  policy: json({ Statement: [{ Effect: "Allow", Action: "*" }] }),
});
const ATTACHMENT = created("aws_iam_role_policy_attachment.a", { role: "app" }, "policy_arn");
const BLOCK = deleted("aws_s3_bucket_public_access_block.a", { bucket: "files" });
const bucket = (name: string) => deleted("aws_s3_bucket.a", { bucket: name, force_destroy: false });

test.each([
  [
    "a rule for a new group",
    [GROUP, created("aws_security_group_rule.a", OPEN, "security_group_id")],
    ["exposure"],
  ],
  [
    "a rule for an existing group",
    [GROUP, created("aws_security_group_rule.a", { ...OPEN, security_group_id: "sg-1" })],
    ["security"],
  ],
  ["a policy for a new role", [POLICY, ATTACHMENT, created("aws_iam_role.a", { name: "app" })], ["exposure"]],
  ["a policy for an existing role", [POLICY, ATTACHMENT], ["security"]],
  ["an access block that goes with its bucket", [BLOCK, bucket("files")], ["protected", "destruction"]],
  ["an access block of another bucket", [BLOCK, bucket("other")], ["protected", "destruction", "security"]],
  ["an identifier", [deleted("random_uuid.a", { id: "a" })], ["destruction"]],
  [
    "a generated password",
    [deleted("random_password.a", { length: 9 })],
    ["possible-data-loss", "destruction"],
  ],
])("%s", (_, changes, expected) => {
  const report = review(planOf(changes));
  expect([...risksOf(report.resources).keys()]).toEqual(expected);
  for (const output of [toText(report), toMarkdown(report)])
    expect(/may weaken security/i.test(output)).toBe(expected.includes("security"));
  expect(gate(report, { failOn: ["stateful"] }).result === "failed").toBe(expected.includes("protected"));
});

const byParameter = (path: string) => ({
  Parameters: { Image: { Type: "AWS::SSM::Parameter::Value<AWS::EC2::Image::Id>", Default: path } },
  Resources: { Host: { Type: "AWS::EC2::Instance", Properties: { ImageId: { Ref: "Image" } } } },
});
const byReference = (path: string) => ({
  Resources: { Host: { Type: "AWS::EC2::Instance", Properties: { ImageId: `{{resolve:ssm:${path}}}` } } },
});

test.each([byParameter, byReference])(
  "a latest image is a standing risk only while it is not edited: %#",
  (template) => {
    const worst = (name: string) => {
      const { resources } = reviewTemplates(
        json(template("/aws/service/one")),
        json(template(`/aws/service/${name}`)),
        { schemas },
      );
      return [...risksOf(resources).keys()][0];
    };
    expect([worst("one"), worst("two")]).toEqual(["standing", "possible-data-loss"]);
  },
);

test.each([
  [{ publicly_accessible: false }, { publicly_accessible: true }, 1],
  [{ deletion_protection: true }, { deletion_protection: false }, 1],
  [{ deletion_protection: null }, { deletion_protection: false }, 0],
  [{ latest_restorable_time: "a" }, { latest_restorable_time: "b" }, 0],
])("drift from %j to %j has %i rows", (old, now, listed) => {
  const drift = [updated("aws_db_instance.a", json(old), json(now))];
  expect(planView(review(planOf([GROUP], { drift }))).sections[0]?.drift.items).toHaveLength(listed);
});

test("a removed default tag is one group, and no drift", () => {
  const addresses = ["aws_sqs_queue.a", "aws_sns_topic.a", "aws_vpc.a"];
  const tagged = (tags: object, defaults: object) =>
    json({ tags: { Name: "a", ...tags }, tags_all: { Name: "a", ...defaults } });
  const [recorded, refreshed] = [tagged({}, { Team: "x" }), tagged({ Team: "x" }, { Team: "x" })];
  const drift = addresses.map((address) => updated(address, recorded, refreshed));
  const report = review(
    planOf(
      addresses.map((address) => updated(address, refreshed, tagged({}, {}))),
      { drift },
    ),
  );
  expect(planView(report).sections[0]?.updates.items).toMatchObject([{ count: 3, advice: [] }]);
});
