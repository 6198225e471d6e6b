// Advice neither replaces a reference with a literal, nor ignores one whose object is destroyed.

import { describe, expect, test } from "vitest";
import { type Fix, type Plan, review } from "whyreplace";
import { planOf, replaced } from "../../support/plans.js";
import { text } from "../../support/rule-inputs.js";
import { constant, reviewScenario, type Values } from "../../support/scenario.js";

const leadOf = ({ resources }: Plan): Fix | undefined => resources[0]?.fixes[0];

describe("an undo", () => {
  const undoOf = (zone: Values) =>
    leadOf(
      reviewScenario({
        before: { zone: "b" },
        after: { zone: "a" },
        forces: ["zone"],
        expressions: { zone },
      }),
    );

  test.each([
    ["one reference", ["local.primary_zone"]],
    ["two references", ["var.region", "var.letter"]],
    ["a lookup", ["data.acme_zones.all.first", "data.acme_zones.all"]],
  ])("assigns nothing in place of %s", (_, references) => {
    const fix = undoOf({ references });

    expect(fix).toMatchObject({ kind: "keep", snippets: [] });
    expect(fix?.text).toMatchSnapshot();
  });

  test("assigns a constant", () => {
    expect(undoOf(constant("a"))?.summary).toBe('Set `zone = "b"`.');
  });

  test("assigns a value from plan text, which shows no reference", () => {
    expect(leadOf(text("replace", ['~ zone = "b" -> "a" # forces replacement'])())?.summary).toBe(
      'Set `zone = "b"`.',
    );
  });
});

describe("a resource with the ID of its bucket", () => {
  const ID = '"acme-access-logs"';
  const NEW_ID = `~ id = ${ID} -> (known after apply)`;

  const block = (type: string, action: "must be replaced" | "will be destroyed", ...lines: string[]) =>
    `  # ${type}.logs ${action}\n${action === "must be replaced" ? "-/+" : "  -"} resource "${type}" "logs" {\n${lines.map((line) => `      ${line}\n`).join("")}    }\n\n`;
  const becoming = (type: string, value: string) =>
    block(type, "must be replaced", `~ bucket = ${ID} -> ${value} # forces replacement`, NEW_ID);

  function ownKinds(type: string, ...blocks: string[]) {
    const resource = review(blocks.join("")).resources.find((each) => each.type === type);
    return resource?.fixes.filter(({ when }) => when === "if-unintended").map(({ kind }) => kind);
  }

  const VERSIONING = becoming("aws_s3_bucket_versioning", "(known after apply)");

  test("is not told to ignore its reference to the replaced bucket", () => {
    const bucket = becoming("aws_s3_bucket", '"acme-audit-logs"');
    expect(ownKinds("aws_s3_bucket_versioning", bucket, VERSIONING)).toEqual(["review", "protect"]);
  });

  const deleted = (type: string) => block(type, "will be destroyed", `- id = ${ID} -> null`);
  const BY_NAME = becoming("aws_s3_bucket_public_access_block", '"acme-audit-logs"');
  const RENAMED = becoming("aws_s3_bucket", '"acme-audit-logs"');
  const UNDO = `Set \`bucket = ${ID}\`.`;

  const fixesOf = (type: string, ...blocks: string[]) =>
    review(blocks.join("")).resources.find((each) => each.type === type)?.fixes ?? [];

  test.each([
    ["a replaced bucket that has another dependent", [RENAMED, BY_NAME]],
    ["a replaced bucket with an unknown name", [becoming("aws_s3_bucket", "(known after apply)")]],
    ["a deleted bucket", [deleted("aws_s3_bucket")]],
  ])("neither ignores an unknown value beside %s, nor calls it a reference", (_, others) => {
    const fixes = fixesOf("aws_s3_bucket_versioning", ...others, VERSIONING);

    expect(fixes.map(({ kind }) => kind)).toEqual(["keep", "protect"]);
    expect(fixes[0]?.text).not.toContain("ignore_changes");
  });

  test.each([
    ["aws_s3_bucket", "aws_s3_bucket_policy"],
    ["aws_s3_bucket_notification", "aws_s3_bucket"],
  ])("%s gets only a conditional undo beside a deleted %s", (type, other) => {
    const fixes = fixesOf(type, becoming(type, '"acme-audit-logs"'), deleted(other));

    expect(fixes[0]?.summary).toBe(`${UNDO} If that names a deleted object, restore it too.`);
    expect(fixes.map(({ kind }) => kind)).not.toContain("ignore");
  });

  const RESTORE_OBJECT = "If the old value refers to a deleted object, restore that object.";

  test.each([
    ["aws_s3_bucket", "aws_s3_bucket_policy"],
    ["aws_s3_bucket_versioning", "aws_s3_bucket"],
  ])("an unknown value of %s gets a condition beside a deleted %s", (type, other) => {
    const fixes = fixesOf(type, becoming(type, "(known after apply)"), deleted(other));

    expect(fixes[0]?.kind).toBe("keep");
    expect(fixes[0]?.summary).toContain(RESTORE_OBJECT);
  });

  test("an unknown value gets no such condition if nothing is deleted", () => {
    const fixes = fixesOf("aws_s3_bucket_versioning", RENAMED, BY_NAME, VERSIONING);
    expect(fixes[0]?.text).not.toContain(RESTORE_OBJECT);
  });

  test("a value from a new bucket gets that condition beside the deleted one", () => {
    const before = { id: "acme-access-logs", bucket: "acme-access-logs" };
    const resource = (type: string, name: string, change: Values) => ({
      address: `${type}.${name}`,
      type,
      change,
    });
    const versioning = resource("aws_s3_bucket_versioning", "logs", {
      actions: ["delete", "create"],
      before,
      after: {},
      after_unknown: { id: true, bucket: true },
      replace_paths: [["bucket"]],
    });
    const expressions = { bucket: { references: ["aws_s3_bucket.audit.id", "aws_s3_bucket.audit"] } };
    const plan = review({
      format_version: "1.2",
      resource_changes: [
        versioning,
        resource("aws_s3_bucket", "logs", { actions: ["delete"], before, after: null }),
        resource("aws_s3_bucket", "audit", {
          actions: ["create"],
          before: null,
          after: { bucket: "acme-audit" },
          after_unknown: { id: true },
        }),
      ],
      configuration: { root_module: { resources: [{ address: versioning.address, expressions }] } },
    });

    expect(leadOf(plan)?.text).toMatchSnapshot();
  });

  test("leaves the advice on a renamed bucket alone if it is only replaced", () => {
    const fixes = fixesOf("aws_s3_bucket", RENAMED, BY_NAME, VERSIONING);

    expect(fixes[0]?.summary).toBe(UNDO);
    expect(fixes.map(({ kind }) => kind)).toContain("ignore");
  });

  test("gets the same condition if a local value supplies the name", () => {
    const bucket = {
      address: "aws_s3_bucket.logs",
      actions: ["delete"],
      before: `{"id": ${ID}}`,
      after: "null",
    };
    const notification = {
      ...replaced("aws_s3_bucket_notification.logs", "bucket", ID, '"acme-audit-logs"'),
      before: `{"id": ${ID}, "bucket": ${ID}, "same": true}`,
    };
    const plan = JSON.parse(planOf([notification, bucket]));
    const expressions = { bucket: { references: ["local.bucket"] } };
    plan.configuration = { root_module: { resources: [{ address: notification.address, expressions }] } };

    expect(leadOf(review(plan))).toMatchObject({ kind: "keep", snippets: [] });
    expect(leadOf(review(plan))?.summary).toMatchSnapshot();
  });

  test("does not make the bucket its dependent", () => {
    const bucket = becoming("aws_s3_bucket", "(known after apply)");
    expect(ownKinds("aws_s3_bucket", bucket, VERSIONING)?.[0]).toBe("keep");
  });
});
