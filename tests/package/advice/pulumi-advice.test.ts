// Advice for Pulumi: providers, unknown outputs, equal values, and rows without values.

import { readFileSync } from "node:fs";
import { describe, expect, test } from "vitest";
import { review } from "whyreplace";
import { facts } from "whyreplace/provider-facts";
import { externalPreviews } from "../../support/corpus.js";
import { block, providers, row, urn } from "../../support/pulumi-text.js";

const UNKNOWN = "04da6b54-80e4-46f7-96ec-b56ff0331ba9";
const AWS = "pulumi:providers:aws";
const KUBERNETES = "pulumi:providers:kubernetes";
const QUEUE = "aws:sqs/queue:Queue";

function step(op: string, type: string, name: string, sides: object[], fields = {}) {
  const [oldState, newState] = sides.map((side) => ({ urn: urn(type, name), type, id: name, ...side }));
  return { op, urn: urn(type, name), oldState, newState, ...fields };
}

const preview = (...steps: object[]) => JSON.stringify({ steps, changeSummary: {} });
const inputs = (...sides: object[]) => sides.map((side) => ({ inputs: side }));
const managedBy = (old: string, now: string) =>
  [`${urn(AWS, old)}::1`, `${urn(AWS, now)}::${UNKNOWN}`].map((provider) => ({ inputs: { a: 1 }, provider }));

const VPC = block("replace", "aws:ec2/vpc:Vpc", "vpc", "[id=vpc-0123]", '~ cidrBlock: "a" => "b"');
const SUBNET = block("replace", "aws:ec2/subnet:Subnet", "main", '~ vpcId: "vpc-0123" => output<string>');
const REGION = block("replace", AWS, "east", '~ version: "1" => "2"', '~ region: "a" => "b"');

/** The input, and for its last resource: the first fix, `reallyChanges`, the causes and the root's name. */
const CASES: Record<string, [string, string, string, string[], string?]> = {
  "provider upgrade in a row": [
    row("update", AWS, "main", "+a,b,c~version"),
    "accept",
    "unknown",
    ["version", "a", "b", "c"],
  ],
  "provider upgrade in JSON": [
    preview(step("update", AWS, "main", inputs({ a: "1", version: "5" }, { a: "2", version: "6" }))),
    "accept",
    "unknown",
    ["version", "a"],
  ],
  "provider upgrade with a new target": [
    block("update", AWS, "main", '~ profile: "a" => "b"', '~ version: "5" => "6"'),
    "accept",
    "yes",
    ["version", "profile"],
  ],
  "new default provider": [
    block("update", QUEUE, "main", providers("default_5_1_0", "default_6_0_0")),
    "accept",
    "unknown",
    ["provider"],
  ],
  "new default provider that replaces": [
    preview(
      step("replace", QUEUE, "main", managedBy("default_5_1_0", "default_6_0_0"), {
        replaceReasons: ["provider"],
      }),
    ),
    "provider",
    "unknown",
    ["provider"],
  ],
  "new default provider that adds a value": [
    block("update", QUEUE, "main", providers("default_5_1_0", "default_6_0_0"), "+ size: 1"),
    "provider",
    expect.not.stringMatching(/^no$|probably/),
    ["size"],
  ],
  "switch to an explicit provider": [
    block("replace", QUEUE, "main", providers("default_6_0_0", "east")),
    "provider",
    "yes",
    ["provider"],
  ],
  "provider replaced for its region": [REGION, "provider", "yes", ["region"]],
  "resource of a replaced provider": [
    REGION + block("replace", QUEUE, "main", providers("east", "east"), '~ name: "a" => "b"'),
    "provider",
    "yes",
    ["provider"],
    "east",
  ],
  "resource of a replaced provider in JSON": [
    preview(
      step("replace", AWS, "east", inputs({ region: "a" }, { region: "b" }), { replaceReasons: ["region"] }),
      step("replace", QUEUE, "main", managedBy("east", "east"), { replaceReasons: ["provider"] }),
    ),
    "provider",
    "yes",
    ["provider"],
    "east",
  ],
  "resource of a replaced provider in a row": [
    row("replace", KUBERNETES, "kube", "~kubeconfig") +
      row("replace", "kubernetes:core/v1:Service", "main", "~provider"),
    "provider",
    "unknown",
    ["provider"],
    "kube",
  ],
  "resource of a provider that is not shown": [
    row("replace", QUEUE, "main", "~provider"),
    "provider",
    "yes",
    ["provider"],
  ],
  "provider with equal inputs": [
    block("replace", KUBERNETES, "kube", 'context: "a"'),
    "provider",
    "unknown",
    ["no-input-change"],
  ],
  "provider with equal inputs in JSON": [
    preview(step("replace", KUBERNETES, "kube", inputs({ context: "a" }, { context: "a" }))),
    "provider",
    "unknown",
    ["no-input-change"],
  ],
  "kubeconfig of an updated cluster": [
    block("update", "gcp:container/cluster:Cluster", "gke", '~ minMasterVersion: "1" => "2"') +
      block("replace", KUBERNETES, "kube", '~ kubeconfig: "a" => output<string>'),
    "stage",
    "unknown",
    ["kubeconfig"],
  ],
  "unknown value without a source": [SUBNET, expect.any(String), "unknown", ["vpcId"]],
  "unknown ID of a replaced resource": [VPC + SUBNET, expect.any(String), "yes", ["vpcId"], "vpc"],
  "unknown value beside an unrelated resource": [
    VPC.replace("0123", "4567") + SUBNET,
    expect.any(String),
    "unknown",
    ["vpcId"],
  ],
  "equal values": [block("update", QUEUE, "main", "~ delay: 1 => 1"), "provider", "unknown", ["delay"]],
  "regenerated name": [
    block("replace", QUEUE, "main", '~ name: "main-1a2b3c4" => "main-5d6e7f8"'),
    "inspect",
    "unknown",
    [],
  ],
  "row with a forcing key": [
    row("replace", "aws:ec2:Subnet", "main", "~cidrBlock"),
    "inspect",
    "unknown",
    ["cidrBlock"],
  ],
  "row of an unknown type": [row("replace", "acme:index:Disk", "main", "~a,b"), "inspect", "unknown", []],
  "row of an update": [row("update", "acme:index:Disk", "main", "~a"), "inspect", "unknown", ["a"]],
  "dynamic provider code": [
    row("update", "pulumi-nodejs:dynamic:Resource", "main", "~__provider"),
    "inspect",
    "unknown",
    ["__provider"],
  ],
  "key in another spelling": [
    block(
      "replace",
      "acme:index:Check",
      "main",
      "~ labels: {",
      '    + zoneId : "a"',
      '    - zone_id: "a"',
      "}",
    ),
    "rename",
    "unknown",
    ["labels.zoneId", "labels.zone_id"],
  ],
  "key in another spelling with another value": [
    block(
      "replace",
      "acme:index:Check",
      "main",
      "~ labels: {",
      '    + zoneId : "a"',
      '    - zone_id: "b"',
      "}",
    ),
    "keep",
    "yes",
    ["labels.zoneId", "labels.zone_id"],
  ],
  "bare detailed diff": [
    `"detailedDiff": {\n"labels.zoneId": {"kind": "add-replace"},\n"labels.zone_id": {\n"kind": "delete-replace"\n}`,
    "rename",
    "unknown",
    ["labels.zoneId", "labels.zone_id"],
  ],
  "detailed diff of a provider log": [
    String.raw`{"tags[\"a.b\"]": {"kind": "UPDATE", "inputDiff": true}}`,
    "inspect",
    "unknown",
    ['tags["a.b"]'],
  ],
};

describe.each(Object.entries(CASES))("%s", (_, [input, kind, reallyChanges, causes, root]) => {
  test("is explained", () => {
    const resource = review(input).resources.at(-1);
    expect({
      kind: resource?.fixes[0]?.kind,
      reallyChanges: resource?.reallyChanges,
      causes: resource?.because.map(({ path, event }) => path ?? event),
      root: resource?.causedBy?.address.split("::").at(-1),
    }).toEqual({ kind, reallyChanges, causes, root });
    expect(resource?.fixes[0]?.text.split(" ").length).toBeLessThanOrEqual(70);
  });
});

test("the wording of the first fix", () => {
  const texts = Object.entries(CASES).map(([name, [input]]) => [
    name,
    review(input).resources.at(-1)?.fixes[0]?.text,
  ]);
  expect(Object.fromEntries(texts)).toMatchSnapshot();
});

test("a row does not blame a key that cannot force replacement", () => {
  const [fix] =
    review(row("replace", "aws:ec2:Subnet", "main", "~tags"), { facts }).resources[0]?.fixes ?? [];
  expect(fix).toMatchObject({ kind: "inspect", text: expect.not.stringContaining("tags") });
});

test.each(["", "\nResources:\n    +-1 to replace\n"])(
  "details without a header belong to their row: %j",
  (totals) => {
    const text = `${row("replace", "acme:index:Disk", "main", "+size~zone")}${totals}\nDetails:\n  + size: 1\n  ~ zone: "a" => "b"\n`;
    expect(review(text).resources).toMatchObject([
      { address: "acme:index:Disk::main", happens: { action: "replace" }, findings: { length: 2 } },
    ]);
  },
);

test("details that fit two rows belong to neither", () => {
  const rows = ["a", "b"].map((name) => row("replace", "acme:index:Disk", name, "~zone"));
  expect(review(`${rows.join("")}  ~ zone: "a" => "b"\n`).resources).toHaveLength(3);
});

test("a bare detailed diff is a fragment", () => {
  const { diagnostics } = review('"detailedDiff": {"size": {"kind": "update", "inputDiff": false}}');
  expect(diagnostics).toContainEqual(expect.objectContaining({ code: "plan-fragment", severity: "error" }));
});

test("no advice is meant for Terraform", () => {
  const TERRAFORM =
    /depends_on|`lifecycle|(?<!-)-target|`moved`|data source|`data\.|timestamp\(\)|ignore_changes|for_each|terraform|`[a-z]+_[a-z]\w*`/i;
  const changes = [
    "+ size: 1",
    "- size: 1",
    "~ size: 1 => 2",
    "~ size: 1 => [unknown]",
    "+ size: [unknown]",
    "~ size: [secret] => [secret]",
    '~ size: "1" => 1',
    '~ role: "a" => [unknown]',
    '- onTable: "orders"\n  + onView: "orders"',
    '- policy: "a"',
    '- ingress: [\n  -     [0]: "a"\n    ]',
  ];
  const types = ["acme:index:Disk", "aws:s3/bucket:Bucket", "aws:ec2/securityGroup:SecurityGroup"];
  const texts = [
    ...Object.values(CASES).map(([input]) => input),
    ...["diff", "tree", "progress"].map((name) =>
      readFileSync(new URL(`../../corpus/pulumi-text/${name}.txt`, import.meta.url), "utf8"),
    ),
    ...types.flatMap((type) =>
      changes.flatMap((line) => [block("update", type, "main", line), block("replace", type, "main", line)]),
    ),
    ...externalPreviews(),
  ];
  const advice = texts.flatMap((input) =>
    review(input).resources.flatMap(({ fixes }) =>
      fixes.map(({ text, cost }) =>
        `${text} ${cost}`.replace(/`(\w+)`/g, (span, name) => (input.includes(name) ? "" : span)),
      ),
    ),
  );
  expect(advice.length).toBeGreaterThan(100);
  expect(advice.filter((text) => TERRAFORM.test(text))).toEqual([]);
});

test("a provider's version is as undecided in its finding as in its resource", () => {
  const [resource] = review(block("update", AWS, "main", '~ version: "5" => "6"')).resources;
  expect([resource?.reallyChanges, resource?.findings[0]?.reallyChanges]).toEqual(["unknown", "unknown"]);
});

test("nothing says to apply a plan that replaces something", () => {
  const { resources } = review(block("update", AWS, "main", '~ version: "5" => "6"') + SUBNET);
  expect(resources.map(({ fixes }) => fixes.some(({ kind }) => kind === "accept"))).toEqual([false, false]);
});

test("beside a provider upgrade, an input that cannot force replacement is not left as the only cause", () => {
  const lines = [providers("default_5_20_0", "default_5_40_0"), '~ delaySeconds: "1" => "2"'];
  const [queue] = review(block("replace", QUEUE, "jobs", ...lines), { facts }).resources;
  expect(queue?.because).toEqual([]);
  expect(queue?.rows?.map(({ path }) => path)).toEqual(["delaySeconds", "provider"]);
});

test("a header without a colon, as early versions print it, keeps its operation", () => {
  const text = VPC.replace("+-aws:ec2/vpc:Vpc: (", "+- aws:ec2/vpc:Vpc (");
  expect(review(text).resources.map(({ happens }) => happens?.action)).toEqual(["replace"]);
});
