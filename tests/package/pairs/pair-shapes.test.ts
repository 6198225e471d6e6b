// Two documents in different shapes or spellings are aligned if provider facts are given.

import { describe, expect, test } from "vitest";
import { compare, gate, type Options, toMarkdown, toText } from "whyreplace";
import { facts } from "whyreplace/provider-facts";

type Document = Record<string, unknown>;

const paths = (old: Document, now: Document, options: Options = {}) =>
  compare(old, now, { facts, ...options }).findings.map(({ path }) => path);

const disk = (size: number) => ({ name: "data", size });

const WRAPPERS: [string, (attributes: Document) => Document][] = [
  [
    "an export entry",
    (inputs) => ({ type: "gcp:compute/disk:Disk", inputs, outputs: { ...inputs, diskId: "1" } }),
  ],
  ["a resource of terraform show", (values) => ({ address: "a.b", type: "google_compute_disk", values })],
  [
    "a state entry",
    (attributes) => ({ type: "google_compute_disk", name: "b", instances: [{ attributes }] }),
  ],
];

describe.each(WRAPPERS)("%s", (_, wrap) => {
  test("is compared with bare attributes, by its stated type", () => {
    for (const [old, now] of [
      [wrap(disk(20)), disk(10)],
      [disk(20), wrap(disk(10))],
    ] as const) {
      const { conclusion, findings, diagnostics } = compare(old, now, { facts });
      expect([conclusion.expected.verdict, findings.map(({ path }) => path)]).toEqual(["replace", ["size"]]);
      expect(diagnostics).toMatchObject([
        { code: "shapes-aligned", document: "size" in old ? "new" : "old" },
      ]);
    }
  });

  test("stays as it is without facts, and after they are withdrawn", () => {
    const [old, now] = [wrap(disk(1)), disk(1)];
    const aligned = compare(old, now, { facts });
    const actions = [aligned, aligned.decide(), compare(old, now)].map(({ verdict }) => verdict.action);
    expect(actions).toEqual(["no-op", "update", "update"]);
  });
});

test("two documents in the same wrapper keep their paths", () => {
  const entry = (size: number) => ({ type: "google_compute_disk", values: disk(size) });
  expect(paths(entry(1), entry(2))).toEqual(["values.size"]);
});

test("a tainted resource is not reduced to its attributes", () => {
  const type = "google_compute_disk";
  expect(paths({ type, tainted: true, values: disk(1) }, disk(1))).toContain("tainted");
  expect(paths({ type, instances: [{ status: "tainted", attributes: disk(1) }] }, disk(1))).toContain(
    "instances",
  );
});

test("what Pulumi's provider supplied is not removed", () => {
  const entry = (__defaults: string[]) => ({
    type: "aws:sqs/queue:Queue",
    inputs: { __defaults, name: "q-1", delaySeconds: 5 },
  });
  expect(paths(entry(["name"]), { delaySeconds: 5 })).toEqual([]);
  expect(paths(entry(["name"]), { type: "aws:sqs:Queue", properties: { delaySeconds: 5 } })).toEqual([]);
  expect(paths(entry([]), { delaySeconds: 5 })).toEqual(["name"]);
});

test("a state entry with several instances is not reduced to one", () => {
  const old = { type: "google_compute_disk", instances: [{ attributes: disk(1) }, { attributes: disk(2) }] };
  expect(paths(old, disk(1))).toContain("instances");
});

test.each<[string, Document, Document, string[]]>([
  [
    "Azure's properties",
    { name: "a", properties: { accessTier: "Hot", httpsOnly: true } },
    { name: "a", accessTier: "Cool", httpsOnly: true },
    ["accessTier"],
  ],
  [
    "a Databricks job's settings",
    { job_id: 1, settings: { name: "a", timeout: 1 } },
    { name: "a", timeout: 2 },
    ["job_id", "timeout"],
  ],
  [
    "no keys that would collide",
    { name: "a", properties: { name: "b" } },
    { name: "b" },
    ["name", "properties"],
  ],
])("merges %s", (_, old, now, expected) => {
  expect(paths(old, now).sort()).toEqual(expected);
});

test("a block that the type has is not merged", () => {
  const type = "google_sql_database_instance";
  expect(paths({ settings: { tier: "a" } }, { tier: "a" }, { type })).toContain("tier");
});

describe("spellings", () => {
  test.each<[string, Document, Document, string[]]>([
    ["azurerm_role_assignment", { principalId: "a" }, { principal_id: "a" }, []],
    ["azurerm_role_assignment", { principal_id: "a" }, { principalId: "b" }, ["principalId"]],
    [
      "aws_instance",
      { ebsBlockDevices: [{ deviceName: "a", volumeSize: 1 }] },
      { ebs_block_device: [{ device_name: "a", volume_size: 1 }] },
      [],
    ],
    ["aws:lambda:Function", { function_name: "f" }, { name: "f" }, []],
    [
      "aws_sqs_queue",
      { tags: { costCenter: "1" } },
      { tags: { cost_center: "1" } },
      ["tags.costCenter", "tags.cost_center"],
    ],
    ["aws_sqs_queue", { myKey: 1 }, { my_key: 1 }, ["myKey", "my_key"]],
    ["acme_queue", { delaySeconds: 1 }, { delay_seconds: 1 }, ["delaySeconds", "delay_seconds"]],
    ["aws_sqs_queue", { delaySeconds: 1, delay_seconds: 2 }, { delay_seconds: 2 }, ["delaySeconds"]],
  ])("%s: %j and %j differ in %j", (type, old, now, expected) => {
    expect(paths(old, now, { type })).toEqual(expected);
  });

  test("a rule for the old spelling still applies", () => {
    const options = { facts, type: "aws_sqs_queue", rules: { "*": { delaySeconds: "immutable" } } };
    const { verdict, diagnostics } = compare({ delaySeconds: 1 }, { delay_seconds: 2 }, options);
    expect([verdict.replaces, diagnostics.map(({ code }) => code)]).toEqual([
      ["delay_seconds"],
      ["shapes-aligned"],
    ]);
  });
});

test.each([
  ["JSON", '{"type": "aws_sqs_queue",\n "values": {"maxMessageSize": 1, "delaySeconds": 4711}}'],
  ["YAML", "type: aws_sqs_queue\nvalues:\n  maxMessageSize: 1\n  delaySeconds: 4711\n"],
])("positions refer to the %s input", (_, old) => {
  const [finding] = compare(old, '{"max_message_size": 1, "delay_seconds": 1}', { facts }).findings;
  const { start, end } = finding?.old?.range ?? {};
  expect(old.slice(start?.offset, end?.offset).replace(/[\s}]+$/, "")).toBe("4711");
});

describe("secrets stay masked", () => {
  const type = "aws_sqs_queue";
  const [first, second] = [
    { delaySeconds: 471, policy: "CANARY-1" },
    { delay_seconds: 472, policy: "CANARY-2" },
  ];
  const marks = (key: string) => ({ [key]: true, policy: true });
  const steps = (key: string) => [key, "policy"].map((value) => [{ type: "get_attr", value }]);

  test.each<[string, Document, Document, Options]>([
    ["marked in Old", { type, values: first, sensitive_values: marks("delaySeconds") }, second, {}],
    ["marked in New", first, { type, values: second, sensitive_values: marks("delay_seconds") }, {}],
    [
      "marked in a state",
      { type, instances: [{ attributes: first, sensitive_attributes: steps("delaySeconds") }] },
      second,
      {},
    ],
    ["declared by a rule", { type, values: first }, second, { rules: { "*": { "values.*": "secret" } } }],
  ])("%s", (_, old, now, options) => {
    const report = compare(old, now, { facts, ...options });
    expect(report.findings.map(({ path }) => path)).toEqual(["delay_seconds", "policy"]);
    expect([JSON.stringify(report), toText(report), toMarkdown(report)].join()).not.toMatch(/CANARY|47[12]/);
  });
});

test("the keys of a map that a state marks are hidden", () => {
  const tags = (key: string) => ({ tags: { [key]: "a", "CANARY-same": "b" } });
  const entry = (key: string) => ({
    type: "aws_sqs_queue",
    values: tags(key),
    sensitive_values: { tags: true },
  });
  for (const now of [entry("CANARY-2"), tags("CANARY-2")]) {
    const report = compare(entry("CANARY-1"), now, { facts });
    expect(report.verdict.action).toBe("update");
    expect(JSON.stringify([report, report.keys("unchanged"), toText(report)])).not.toContain("CANARY");
  }
});

describe("a Secret's stringData", () => {
  const secret = (fields: Document) => ({
    apiVersion: "v1",
    kind: "Secret",
    metadata: { name: "s" },
    ...fields,
  });
  const [a, b] = [btoa("CANARY-a"), btoa("CANARY-b")];

  test.each<[Document, Document, string]>([
    [{ data: { a } }, { stringData: { a: "CANARY-a" } }, "no-op"],
    [{ stringData: { a: "CANARY-a" } }, { data: { a } }, "no-op"],
    [{ data: { a, b } }, { data: { b }, stringData: { a: "CANARY-a" } }, "no-op"],
    [{ data: { a: b, b }, stringData: { a: "CANARY-a" } }, { data: { a, b } }, "no-op"],
    [{ data: { a } }, { stringData: { a: "CANARY-b" } }, "update"],
    [{ data: { a } }, { stringData: { a } }, "update"],
    [{ data: { a, b } }, { stringData: { a: "CANARY-a" } }, "update"],
    [{ data: { a }, immutable: true }, { stringData: { a: "CANARY-b" }, immutable: true }, "replace"],
  ])("%j and %j: %s", (old, now, action) => {
    const report = compare(secret(old), secret(now), { facts });
    expect(report.verdict.action).toBe(action);
    expect(JSON.stringify(report) + toText(report)).not.toMatch(/CANARY|Q0FOQVJZ/);
  });
});

test("a Pulumi state without outputs yet does not remove the immutable ones", () => {
  const type = "gcp:compute/disk:Disk";
  const old = { type, inputs: disk(10), outputs: disk(10) };
  expect(compare(old, { type, inputs: disk(20) }, { facts }).verdict.replaces).toEqual([]);
});

describe("a wrapper that no list names", () => {
  const type = "aws_ebs_volume";
  const volume = (zone: string) => ({ availability_zone: zone, size: 10, encrypted: true });
  const outcome = (old: object, now: object) => {
    const report = compare(JSON.stringify(old), JSON.stringify(now), { facts, type });
    const { expected, fix } = report.conclusion;
    return [expected.verdict, fix !== null, gate(report, { failOn: ["replace"] }).result];
  };

  test.each<[string, (attributes: Document) => object]>([
    ["an envelope", (props) => ({ status: "created", props })],
    ["a list of one", (each) => [each]],
    ["a deep wrapper", (each) => ({ data: { items: [{ spec: each }] } })],
    ["copies that agree", (props) => ({ props, output: { ...props } })],
    [
      "a wrapper with one of the attributes",
      ({ size, ...config }) => ({ config: { ...config, iops: null }, size }),
    ],
  ])("%s is aligned on either side", (_, wrap) => {
    const bare = (zone: string) => ({ ...volume(zone), iops: null });
    expect(outcome(wrap(bare("a")), bare("a"))).toEqual(["likely-no-change", false, "undecided"]);
    expect(toText(compare(JSON.stringify(wrap(bare("a"))), bare("a"), { facts, type }))).toContain(
      "Likely no changes",
    );
    expect(outcome(wrap(bare("a")), bare("b"))).toEqual(["replace", true, "failed"]);
    const report = compare(bare("a"), JSON.stringify(wrap(bare("b"))), { facts, type });
    expect(report.correctedNew()).toContain('"availability_zone":"a"');
  });

  test.each<[string, object]>([
    ["copies that disagree", { desired: volume("a"), observed: volume("b") }],
    ["several resources", { Volumes: [volume("a"), volume("b")] }],
    ["a tainted instance", { status: "tainted", attributes: volume("a") }],
    ["an unrelated document", { topic: "a", partitions: 3 }],
    ["an empty result", { Volumes: [] }],
  ])("%s gets no verdict and no fix", (_, old) => {
    expect(outcome(old, volume("a"))).toEqual(["update-or-replace", false, "undecided"]);
  });

  test("a key that describe output lacks is undecided, and a changed one only likely", () => {
    const old = { Volumes: [{ AvailabilityZone: "a", Size: 10, State: "in-use", VolumeId: "vol-1" }] };
    expect(outcome(old, volume("a"))).toEqual(["update-or-replace", false, "undecided"]);
    expect(outcome(old, volume("b"))).toEqual(["likely-replace", false, "undecided"]);
  });

  test("a key elsewhere in the wrapper is not added", () => {
    const old = { placement: { availability_zone: "a" }, spec: { size: 10, encrypted: true } };
    expect(outcome(old, volume("a"))).toEqual(["update-or-replace", false, "undecided"]);
  });

  test("a key that moves into a block is a change", () => {
    expect(paths({ name: "a", port: 1 }, { name: "a", listener: { port: 1 } })).toEqual(["port", "listener"]);
  });

  const attributes = { host: "CANARY-1", user: "app", port: 1 };
  const secret = {
    "4dabf18193072939515e22adb298388d": "1b47061264138c4ac30d75fd1eb44270",
    value: attributes,
  };
  test.each<[string, Document, Options]>([
    ["a mark inside", { values: attributes, sensitive_values: { host: true } }, {}],
    ["a mark on it", { db: { value: attributes, sensitive: true } }, {}],
    ["a mark above it", { value: { db: attributes }, sensitive: true }, {}],
    ["a rule above it", { a: { b: attributes } }, { rules: { "*": { a: "secret" } } }],
    ["a Pulumi secret around it", { db: secret }, {}],
  ])("%s keeps its values masked", (_, old, options) => {
    const report = compare(JSON.stringify(old), { ...attributes, host: "other" }, { facts, ...options });
    expect(JSON.stringify(report) + toText(report)).not.toContain("CANARY");
    expect(report.verdict.action).toBe("update");
  });
});

test("a state's untyped value is compared without its type", () => {
  const attributes = { id: "1", triggers_replace: { value: "80", type: "string" } };
  const old = { type: "terraform_data", instances: [{ attributes }] };
  expect([paths(old, { triggers_replace: "80" }), paths(old, { triggers_replace: 80 })]).toEqual([
    [],
    ["triggers_replace"],
  ]);
});

test.each(["jobs", "jobs-20240101", "jobs-123456789012"])("removing the Pulumi name %s replaces", (name) => {
  const options = { facts, type: "aws:sqs:Queue" };
  const report = compare({ name, delaySeconds: 1 }, { delaySeconds: 1 }, options);
  expect([report.verdict.action, report.conclusion.expected.verdict]).toEqual(["replace", "replace"]);
});

test("a Kubernetes list of one object is compared as that object", () => {
  const map = (a: string) => ({ apiVersion: "v1", kind: "ConfigMap", metadata: { name: "m" }, data: { a } });
  const list = (...items: Document[]) => ({ apiVersion: "v1", kind: "List", metadata: {}, items });
  expect(paths(list(map("1")), map("2"))).toEqual(["data.a"]);
  expect(paths(map("1"), list(map("2")))).toEqual(["data.a"]);
  expect(paths(list(map("1"), map("3")), map("1"))).toContain("items");
});

test("a Secret stays hidden in a Kubernetes list", () => {
  const secret = (a: string) => ({ apiVersion: "v1", kind: "Secret", metadata: { name: "s" }, data: { a } });
  const list = { apiVersion: "v1", kind: "List", items: [secret("b2xkZXI=")] };
  const report = compare(list, secret("bmV3ZXI="), { facts });
  expect(JSON.stringify(report) + toText(report)).not.toMatch(/b2xkZXI|bmV3ZXI/);
});

test.each<[Document, boolean]>([
  [{ platform: { name: "arm64", image_ids: [] } }, true],
  [{ platform: { name: "x86" } }, true],
  [{ platform: { name: "" } }, false],
  [{ platform: { enabled: true } }, false],
  [{ platform: { name: "arm64" }, owner: "ops" }, false],
])("the request %j is a wrapper: %s", (request, isWrapper) => {
  const response = { id: 3, name: "arm64", enabled: true, images: [] };
  const { diagnostics } = compare(response, request, { facts });
  expect(diagnostics.some(({ code }) => code === "wrapper-skipped")).toBe(isWrapper);
});
