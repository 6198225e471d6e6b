// @ts-check
// `npm run check -- cdk`: renames and moves real CDK constructs, applies the suggested fix, and checks that nothing is destroyed.

import assert from "node:assert/strict";
import { rmSync } from "node:fs";
import { join } from "node:path";
import { transformWithOxc } from "vite";
import { reviewTemplates } from "whyreplace";
import { schemas } from "whyreplace/cloudformation-schemas";
import { folder, load } from "./cdk.mjs";

const cdk = load("aws-cdk-lib");
const { Construct } = load("constructs");
const { fullDiff } = load("@aws-cdk/cloudformation-diff");
const {
  aws_dynamodb: dynamodb,
  aws_ec2: ec2,
  aws_lambda: lambda,
  aws_rds: rds,
  aws_s3: s3,
  aws_sqs: sqs,
} = cdk;

/** @typedef {(scope: object, id: string, stack: object) => void} Scenario */

/** @type {(scope: object, id: string) => any} */
const handler = (scope, id) =>
  new lambda.Function(scope, id, {
    runtime: lambda.Runtime.NODEJS_LATEST,
    handler: "index.handler",
    code: lambda.Code.fromInline("exports.handler = () => {}"),
  });

/** @type {Record<string, Scenario>} */
const SCENARIOS = {
  "table with a reader": (scope, id, stack) =>
    new dynamodb.Table(scope, id, { partitionKey: { name: "id", type: "S" } }).grantReadData(
      handler(stack, "Reader"),
    ),
  "named bucket": (scope, id) => new s3.Bucket(scope, id, { bucketName: "shop-uploads" }),
  "bucket with autoDeleteObjects": (scope, id) =>
    new s3.Bucket(scope, id, { autoDeleteObjects: true, removalPolicy: cdk.RemovalPolicy.DESTROY }),
  "database with a client": (scope, id, stack) => {
    const vpc = new ec2.Vpc(stack, "Vpc");
    const database = new rds.DatabaseInstance(scope, id, {
      vpc,
      engine: rds.DatabaseInstanceEngine.POSTGRES,
      storageEncrypted: true,
    });
    database.connections.allowDefaultPortFrom(
      new ec2.SecurityGroup(stack, "Client", { vpc, allowAllOutbound: false }),
    );
  },
  "security group": (scope, id, stack) =>
    new ec2.SecurityGroup(scope, id, { vpc: new ec2.Vpc(stack, "Vpc") }),
  VPC: (scope, id) => new ec2.Vpc(scope, id),
  "function with two identical queues": (scope, id) => {
    const service = new Construct(scope, id);
    const worker = handler(service, "Worker");
    for (const name of ["Mail", "Jobs"])
      worker.addEventSource(new cdk.aws_lambda_event_sources.SqsEventSource(new sqs.Queue(service, name)));
  },
};

/**
 * @param {Scenario} scenario
 * @param {string} path The construct's path in the stack.
 * @param {string} fix JavaScript to run at the end of the stack's constructor.
 */
function synthesize(scenario, path, fix = "") {
  const outdir = join(folder, "cdk.out");
  rmSync(outdir, { recursive: true, force: true });
  const app = new cdk.App({ outdir, context: { "aws:cdk:enable-path-metadata": true } });
  const stack = new cdk.Stack(app, "Shop");
  const [id = "", parent] = path.split("/").reverse();
  scenario(parent ? new Construct(stack, parent) : stack, id, stack);
  new Function("cdk", fix).call(stack, cdk);
  return app.synth().getStackByName("Shop").template;
}

/** @param {import("whyreplace").Plan} plan */
const lost = (plan) =>
  plan.resources.filter(({ happens }) => !["no-op", "update", "create"].includes(happens?.action ?? ""));

for (const [name, scenario] of Object.entries(SCENARIOS)) {
  const deployed = synthesize(scenario, "Original");
  for (const path of ["Renamed", "Wrapper/Original"]) {
    const label = `${name} at ${path}`;
    const before = lost(reviewTemplates(deployed, synthesize(scenario, path), { schemas }));
    const snippet = before.flatMap(({ fixes }) => fixes).find(({ kind }) => kind === "pin")?.snippets[0];
    assert.ok(snippet, `${label}: no fix`);
    const fixed = synthesize(scenario, path, (await transformWithOxc(snippet.code, "fix.ts")).code);
    assert.deepEqual(
      lost(reviewTemplates(deployed, fixed, { schemas })).map(({ address }) => address),
      [],
      label,
    );
    const impacts = Object.values(fullDiff(deployed, fixed).resources.changes).map(
      ({ changeImpact }) => changeImpact,
    );
    assert.deepEqual(
      impacts.filter((impact) => !["WILL_UPDATE", "NO_CHANGE"].includes(impact)),
      [],
      label,
    );
    console.log(`${label}: ${before.length} removed or replaced without the fix, none with it`);
  }
}
