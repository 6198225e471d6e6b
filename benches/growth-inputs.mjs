// @ts-check
// Inputs of `npm run bench -- growth` in which every resource could be compared with every other.

import { reviewTemplateStacks } from "../dist/js/api/cloudformation.js";
import { schemas } from "../dist/js/generated/cloudformation-schemas.js";
import { toText } from "../dist/js/node-bundle.js";

/** CloudFormation allows 200 outputs in a template. */
const PER_STACK = 200;

/**
 * Plan text in which each bucket's policy is read during apply, and has a Deny.
 * @param {number[]} keys
 * @returns {string}
 */
export function deferredPolicies(keys) {
  const blocks = keys.map((key) => {
    const statement = { Effect: "Deny", Action: "s3:DeleteBucket", Resource: `arn:aws:s3:::b${key}` };
    return `  # data.aws_iam_policy_document.d["b${key}"] will be read during apply
 <= data "aws_iam_policy_document" "d" {
      + json = (known after apply)
      + statement {
          + actions   = ["${statement.Action}"]
          + effect    = "Deny"
          + resources = ["${statement.Resource}"]
        }
    }

  # aws_s3_bucket_policy.p["b${key}"] will be updated in-place
  ~ resource "aws_s3_bucket_policy" "p" {
      ~ policy = ${JSON.stringify(JSON.stringify({ Statement: [statement] }))} -> (known after apply)
    }
`;
  });
  const summary = `Plan: 0 to add, ${keys.length} to change, 0 to destroy.`;
  return ["Terraform will perform the following actions:\n", ...blocks, summary].join("\n");
}

/**
 * @param {object[]} changes
 * @returns {string}
 */
const planOf = (changes) => JSON.stringify({ format_version: "1.2", resource_changes: changes });

/**
 * A plan that destroys each repository's lifecycle policy, and creates it under another address.
 * @param {number[]} keys
 * @returns {string}
 */
export function renamedLifecyclePolicies(keys) {
  const type = "aws_ecr_lifecycle_policy";
  const selection = { tagStatus: "any", countType: "imageCountMoreThan", countNumber: 30 };
  const policy = JSON.stringify({ rules: [{ rulePriority: 1, selection, action: { type: "expire" } }] });

  return planOf(
    keys.flatMap((key) => {
      const values = { repository: `service-${key}`, policy };
      return [
        { address: `${type}.old${key}`, type, change: { actions: ["delete"], before: values } },
        { address: `${type}.new${key}`, type, change: { actions: ["create"], after: values } },
      ];
    }),
  );
}

/**
 * The update of an IAM policy with one statement for each key. Every statement gets a wider resource and another action.
 * @param {string} name
 * @param {number[]} keys
 * @returns {object}
 */
function widenedPolicy(name, keys) {
  const [before, after] = [
    { Action: ["s3:GetObject"], path: "logs/*" },
    { Action: ["s3:GetObject", "s3:PutObject"], path: "*" },
  ].map(({ Action, path }) => {
    const Statement = keys.map((key) => ({
      Effect: "Allow",
      Action,
      Resource: `arn:aws:s3:::b${key}/${path}`,
    }));
    return { policy: JSON.stringify({ Version: "2012-10-17", Statement }) };
  });

  const type = "aws_iam_role_policy";
  return { address: `${type}.${name}`, type, change: { actions: ["update"], before, after } };
}

/**
 * 110 statements are about 10,240 characters, which is the most that IAM allows for a role.
 * @param {number[]} keys
 * @returns {string}
 */
export const largePolicy = (keys) => planOf([widenedPolicy("large", keys)]);

/**
 * @param {number[]} keys
 * @returns {string}
 */
export const editedPolicies = (keys) => planOf(keys.map((key) => widenedPolicy(`p${key}`, [key, -key - 1])));

/** @typedef {Record<string, object>} Assembly The templates, by stack name. */

/**
 * The old and the new stacks of an application with one export and one import for each key.
 * @param {number[]} keys
 * @returns {Assembly[]}
 */
export function exportingStacks(keys) {
  return [keys, keys.filter((key) => key % 50 !== 0)].map((exported) => {
    /** @type {Record<string, { Resources: Record<string, object>, Outputs?: Record<string, object> }>} */
    const stacks = {};
    for (const key of exported) {
      const index = Math.floor(key / PER_STACK);
      stacks[`Data${index}`] ??= { Resources: { Queue: { Type: "AWS::SQS::Queue" } }, Outputs: {} };
      stacks[`Web${index}`] ??= { Resources: {} };

      const Properties = { DisplayName: { "Fn::ImportValue": `name-${key}` } };
      Object.assign(stacks[`Data${index}`]?.Outputs ?? {}, {
        [`Out${key}`]: { Value: `v${key}`, Export: { Name: `name-${key}` } },
      });
      Object.assign(stacks[`Web${index}`]?.Resources ?? {}, {
        [`Topic${key}`]: { Type: "AWS::SNS::Topic", Properties },
      });
    }
    return stacks;
  });
}

/**
 * @param {Assembly[]} sides
 * @returns {void}
 */
export function renderStacks([old = {}, now = {}]) {
  const stacks = Object.keys(old).map((name) => ({
    name,
    old: JSON.stringify(old[name]),
    now: JSON.stringify(now[name]),
  }));
  const report = reviewTemplateStacks(stacks, schemas, {});
  toText(report);
  report.dispose();
}
