// Inputs with risks to data and security.

import { type Planned, replaced, updated } from "./plans.js";

const SSH = { from_port: 22, to_port: 22, protocol: "tcp", cidr_blocks: ["0.0.0.0/0"] };

/** Data loss, and one resource for each of four other kinds of risk. */
export const RISKY_CHANGES: readonly Planned[] = [
  updated("aws_iam_role.deploy", '{"assume_role_policy": "a"}', '{"assume_role_policy": "b"}'),
  { address: "aws_security_group.ssh", actions: ["create"], after: JSON.stringify({ ingress: [SSH] }) },
  updated("aws_db_instance.main", '{"publicly_accessible": false}', '{"publicly_accessible": true}'),
  replaced("store_topic.events", "name", '"a"', '"b"'),
  replaced("aws_dynamodb_table.orders", "hash_key", '"id"', '"order_id"'),
];

/** A template whose role may perform one action. */
export function grantingTemplate(action: string): string {
  const Statement = [{ Effect: "Allow", Action: action, Resource: "arn:aws:s3:::orders/*" }];
  const Resources = {
    Role: { Type: "AWS::IAM::Role", Properties: { Description: "Worker" } },
    Policy: {
      Type: "AWS::IAM::Policy",
      Properties: { PolicyName: "orders", Roles: [{ Ref: "Role" }], PolicyDocument: { Statement } },
    },
  };
  return JSON.stringify({ Resources }, null, 2);
}

/** A policy that becomes unknown, and two data sources: one with its old statement, and one with another. */
export function deferredPolicies(): Planned[] {
  const Statement = [{ Effect: "Allow", Action: "s3:GetObject", Resource: "*" }];
  const document = (name: string, action: string): Planned => ({
    address: `aws_iam_policy_document.${name}`,
    actions: ["read"],
    after: JSON.stringify({ statement: [{ actions: [action], resources: ["*"] }] }),
  });
  const before = JSON.stringify({ policy: JSON.stringify({ Statement }) });

  return [
    document("same", "s3:GetObject"),
    document("edited", "s3:PutObject"),
    { ...updated("aws_iam_policy.main", before, "{}"), change: { after_unknown: '{"policy": true}' } },
  ];
}
