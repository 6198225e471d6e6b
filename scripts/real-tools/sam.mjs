// @ts-check
// `npm run check -- sam`: compares predictions for SAM templates with the output of AWS's translator. A resource must
// inherit the same `Globals`, and may be replaced exactly if its expansion loses a resource.

import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { join } from "node:path";
import { reviewTemplates } from "whyreplace";
import { schemas } from "whyreplace/cloudformation-schemas";
import { root } from "../process.mjs";

const Transform = "AWS::Serverless-2016-10-31";
const CertificateArn = "arn:aws:acm:us-east-1:123456789012:certificate/a";

/** @type {Record<string, object>} */
const REQUIRED = {
  Function: { CodeUri: "s3://code/a.zip", Handler: "app.handler", Runtime: "python3.13" },
  Api: { StageName: "live" },
  HttpApi: { StageName: "live" },
  Application: { Location: "https://parts.example.com/a.yaml" },
  StateMachine: { DefinitionUri: "s3://code/a.json", Role: "arn:aws:iam::123456789012:role/a" },
};

/** @typedef {[type: string, property: string, first: unknown, second: unknown]} Values */

/** @type {Values[]} */
const INHERITED = [
  ["Function", "Timeout", 3, 9],
  ["Function", "Layers", ["arn:a"], ["arn:a", "arn:b"]],
  ["Function", "Layers", ["arn:a"], { "Fn::Split": [",", "arn:b,arn:c"] }],
  ["Function", "Architectures", ["arm64"], ["x86_64"]],
  ["Function", "Environment", { Variables: { A: "1", B: "2" } }, { Variables: { B: "3", C: "4" } }],
  ["Function", "Environment", { Variables: { A: "1" } }, { Variables: { A: { Ref: "AWS::NoValue" } } }],
  ["Function", "Description", { Ref: "AWS::Region" }, { "Fn::Sub": "text" }],
  ["Api", "Name", "a", "b"],
  ["Api", "BinaryMediaTypes", ["image~1png"], ["image~1gif"]],
  ["Api", "MethodSettings", [{ ThrottlingRateLimit: 40 }], [{ ThrottlingRateLimit: 90 }]],
  ["Api", "EndpointConfiguration", "EDGE", { Type: "REGIONAL" }],
  ["Api", "Variables", { a: "1" }, { b: "2" }],
  ["Api", "TracingEnabled", false, true],
  ["HttpApi", "Tags", { a: "1" }, { b: "2" }],
  ["HttpApi", "DefaultRouteSettings", { ThrottlingRateLimit: 40 }, { ThrottlingBurstLimit: 90 }],
  ["HttpApi", "CorsConfiguration", { AllowOrigins: ["https://a"] }, { AllowOrigins: ["https://b"] }],
];

/** @type {Values[]} */
const EDITED = [
  ...INHERITED,
  ["Application", "Location", "https://parts.example.com/a.yaml", "https://parts.example.com/b.yaml"],
  ["Application", "Parameters", { Size: "1" }, { Size: "2" }],
  ["Application", "Tags", { a: "1" }, { a: "2" }],
  ["Application", "TimeoutInMinutes", 5, 9],
  ["Function", "TenancyConfig", undefined, { TenantIsolationMode: "PER_TENANT" }],
  ["StateMachine", "DefinitionUri", "s3://code/a.json", "s3://code/b.json"],
  ["StateMachine", "DefinitionSubstitutions", { a: "1" }, { a: "2" }],
  ["StateMachine", "Tracing", { Enabled: false }, { Enabled: true }],
  ["StateMachine", "Name", "a", "b"],
  ["StateMachine", "Type", "STANDARD", "EXPRESS"],
];
for (const type of ["Api", "HttpApi"]) {
  const domain = { DomainName: "a.example.com", CertificateArn, BasePath: ["one"] };
  EDITED.push(
    [type, "StageName", "live", "prod"],
    [type, "Description", "a", "b"],
    [type, "DefinitionUri", "s3://code/a.yaml", "s3://code/b.yaml"],
    [type, "Domain", domain, { ...domain, DomainName: "b.example.com" }],
    [type, "Domain", domain, { ...domain, BasePath: ["two"] }],
    [type, "Domain", domain, { ...domain, CertificateArn: `${CertificateArn}b` }],
  );
}

/**
 * @param {string} type
 * @param {object} properties
 * @param {object} [attributes]
 */
function template(type, properties, attributes) {
  const It = {
    Type: `AWS::Serverless::${type}`,
    Properties: { ...REQUIRED[type], ...properties },
    ...attributes,
  };
  const Logs = { Type: "AWS::Logs::LogGroup", Properties: { LogGroupName: { Ref: "It" } } };
  return { Transform, Resources: { It, Logs } };
}

/**
 * @param {object[]} templates
 * @returns {{ merged: object, expanded: object }[]}
 */
function translate(templates) {
  const script = join(root, "scripts", "real-tools", "sam-translate.py");
  const env = { ...process.env, AWS_DEFAULT_REGION: "us-east-1", AWS_EC2_METADATA_DISABLED: "true" };
  return JSON.parse(
    execFileSync("python3", [script], { input: JSON.stringify(templates), env, encoding: "utf8" }),
  );
}

/**
 * @param {object | undefined} old
 * @param {object | undefined} now
 */
function changes(old, now) {
  assert(old && now);
  const { resources } = reviewTemplates(old, now, { schemas });
  assert(resources.length > 0);
  return resources.filter(({ happens }) => happens?.action !== "no-op");
}

/**
 * SAM makes a new deployment for many edits, which loses nothing.
 *
 * @param {ReturnType<typeof changes>} resources
 */
function losses(resources) {
  const lost = resources.filter(
    ({ type, happens }) =>
      type !== "AWS::ApiGateway::Deployment" && ["replace", "delete"].includes(happens?.action ?? ""),
  );
  return {
    own: lost.some(({ address }) => address !== "Logs"),
    dependent: lost.some(({ address }) => address === "Logs"),
  };
}

const inheriting = INHERITED.flatMap(([type, property, global, own]) => {
  const variants = [
    template(type, {}),
    template(type, { [property]: own }),
    template(type, { [property]: own }, { IgnoreGlobals: [property] }),
    template(type, {}, { IgnoreGlobals: "*" }),
  ];
  return variants.map((each) => ({ ...each, Globals: { [type]: { [property]: global } } }));
});
for (const [index, { merged }] of translate(inheriting).entries())
  assert.equal(changes(inheriting[index], merged).length, 0, JSON.stringify(inheriting[index]));

const before = EDITED.map(([type, property, value]) => template(type, { [property]: value }));
const after = EDITED.map(([type, property, , value]) => template(type, { [property]: value }));
const [oldResults, newResults] = [translate(before), translate(after)];
for (const [index, edit] of EDITED.entries()) {
  const expected = losses(changes(oldResults[index]?.expanded, newResults[index]?.expanded));
  assert.deepEqual(losses(changes(before[index], after[index])), expected, JSON.stringify(edit));
}

/** @param {object | undefined} subject */
function hasCycle(subject) {
  assert(subject);
  const { diagnostics } = reviewTemplates({}, subject, { schemas });
  return diagnostics.some(({ message }) => message.includes("circular"));
}

const usesOfLogs = [
  { AutoPublishAlias: "live", DeploymentPreference: { Type: "AllAtOnce", Alarms: [{ Ref: "Logs" }] } },
  { Description: { Ref: "Logs" } },
].map((properties) => template("Function", properties));
assert.deepEqual(usesOfLogs.map(hasCycle), [false, true]);
assert.deepEqual(
  translate(usesOfLogs).map(({ expanded }) => hasCycle(expanded)),
  [false, true],
);

console.log(`${inheriting.length} uses of Globals and ${EDITED.length} edits agree with the translator.`);
