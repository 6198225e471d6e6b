import { describe, expect, test } from "vitest";
import { review } from "whyreplace";
import { planView } from "#package/view/report.js";
import { type Planned, planOf, updated } from "../../support/plans.js";

const unchanged = (address: string, values: object): Planned => ({
  address,
  actions: ["no-op"],
  before: JSON.stringify(values),
  after: JSON.stringify(values),
});

/** A plan in which one unchanged parent has drifted. */
function drifted(address: string, before: object, after: object, others: Planned[], configuration?: object) {
  const names = address.startsWith("aws_s3") ? { bucket: "app" } : { name: "app" };
  const [old, now] = [
    { ...names, ...before },
    { ...names, ...after },
  ];
  const resources = [updated("t.other", '{"size": 1}', '{"size": 2}'), unchanged(address, now), ...others];
  return planOf(resources, {
    drift: [updated(address, JSON.stringify(old), JSON.stringify(now))],
    configuration: JSON.stringify(configuration),
  });
}

const driftOf = (plan: string, verbose = false) => planView(review(plan), { verbose }).sections[0]?.drift;
const listed = (plan: string, verbose = false) =>
  driftOf(plan, verbose)?.items.flatMap(({ attributes }) => attributes.map(({ path }) => path));

describe("managed policies", () => {
  const READ = "arn:aws:iam::aws:policy/ReadOnlyAccess";
  const ADMIN = "arn:aws:iam::aws:policy/AdministratorAccess";
  const attachment = unchanged("aws_iam_role_policy_attachment.read", { role: "app", policy_arn: READ });
  const role = (before: unknown, after: string[], others = [attachment], configuration?: object) =>
    drifted(
      "aws_iam_role.app",
      { managed_policy_arns: before },
      { managed_policy_arns: after },
      others,
      configuration,
    );

  test.each([
    attachment,
    unchanged("aws_iam_policy_attachment.read", { roles: ["web", "app"], policy_arn: READ }),
    unchanged("aws_iam_role_policy_attachments_exclusive.app", { role_name: "app", policy_arns: [READ] }),
  ])("one that $address attaches is only counted", (setter) => {
    expect(driftOf(role([], [READ], [setter]))).toEqual({ items: [], omitted: 1 });
  });

  test("so is one in a list that was null, or that had others", () => {
    expect([listed(role(null, [READ])), listed(role([ADMIN], [READ, ADMIN]))]).toEqual([[], []]);
  });

  test("verbose output and the report list it", () => {
    const plan = role([], [READ]);
    expect(listed(plan, true)).toEqual(["managed_policy_arns[0]"]);
    expect(review(plan).drift[0]?.rows).toMatchObject([{ new: { text: `"${READ}"` }, mark: "own-drift" }]);
  });

  test("one that was attached by hand is listed beside the count", () => {
    expect(driftOf(role([], [READ, ADMIN]))?.items).toMatchObject([
      { attributes: [{ path: "managed_policy_arns[1]" }], folded: [{ reason: "own-drift", count: 1 }] },
    ]);
  });

  test("a removed one is listed", () => {
    expect(listed(role([ADMIN, READ], [READ]))).toEqual(["managed_policy_arns[0]"]);
    expect(JSON.stringify(driftOf(role([ADMIN], [READ]))?.items)).toContain("AdministratorAccess");
  });

  test("masked values are not equal", () => {
    const masked = unchanged(attachment.address, { role: "app", policy_arn: "***" });
    expect(listed(role([], ["***"], [masked]))).toHaveLength(1);
  });

  test.each([
    ["aws_iam_role.app", 0],
    ["var.role_in_another_account", 1],
  ])("with several provider configurations, an attachment to %s leaves %i listed", (reference, count) => {
    const configuration = {
      provider_config: { aws: { name: "aws" }, "aws.audit": { name: "aws", alias: "audit" } },
      root_module: {
        resources: [
          { address: "aws_iam_role.app", expressions: {} },
          { address: attachment.address, expressions: { role: { references: [reference] } } },
        ],
      },
    };
    expect(listed(role([], [READ], [attachment], configuration))).toHaveLength(count);
  });
});

describe("inline policies", () => {
  const policy = (name: string, Action: string) => ({
    name,
    policy: JSON.stringify({ Statement: [{ Effect: "Allow", Action, Resource: "*" }] }),
  });
  const own = policy("queue", "sqs:SendMessage");
  const setter = unchanged("aws_iam_role_policy.queue", { role: "app", ...own });

  test.each([
    ["added by its resource", [], [own], 0],
    ["edited by its resource", [policy("queue", "sqs:GetQueueUrl")], [own], 0],
    ["edited by hand", [own], [policy("queue", "sqs:*")], 1],
    ["copied under another name", [own], [own, { ...own, name: "copy" }], 1],
    ["added in place of another", [policy("logs", "logs:PutLogEvents")], [own], 1],
  ])("%s", (_, before, after, count) => {
    const plan = drifted("aws_iam_role.app", { inline_policy: before }, { inline_policy: after }, [setter]);
    expect(driftOf(plan)?.items).toHaveLength(count);
  });
});

describe("versioning", () => {
  const state = (enabled: boolean, mfa_delete = false) => ({ versioning: [{ enabled, mfa_delete }] });
  const setter = (status: string, bucket = "app") =>
    unchanged("aws_s3_bucket_versioning.app", {
      bucket,
      versioning_configuration: [{ status, mfa_delete: "" }],
    });

  test.each([
    ["enabled by its resource", state(false), state(true), setter("Enabled"), []],
    [
      "enabled for another bucket",
      state(false),
      state(true),
      setter("Enabled", "web"),
      ["versioning[0].enabled"],
    ],
    [
      "enabled against its resource",
      state(false),
      state(true),
      setter("Suspended"),
      ["versioning[0].enabled"],
    ],
    ["suspended", state(true), state(false), setter("Suspended"), ["versioning[0].enabled"]],
    ["without MFA delete", state(true, true), state(true), setter("Enabled"), ["versioning[0].mfa_delete"]],
  ])("%s", (_, before, after, other, paths) => {
    expect(listed(drifted("aws_s3_bucket.app", before, after, [other]))).toEqual(paths);
  });

  test("other drift that is no security setting stays counted", () => {
    const bucket = (isOn: boolean) => ({ ...state(isOn), tags: { team: `${isOn}` } });
    expect(driftOf(drifted("aws_s3_bucket.app", bucket(false), bucket(true), [setter("Enabled")]))).toEqual({
      items: [],
      omitted: 1,
    });
  });
});
