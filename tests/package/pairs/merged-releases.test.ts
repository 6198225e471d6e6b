// The generator's merge of two releases of a provider, and the verdicts of the merged tables.

import { describe, expect, test } from "vitest";
import { compare, gate } from "whyreplace";
import { facts } from "whyreplace/provider-facts";
import { type Fact, toRows } from "../../../scripts/provider-facts/describe.mjs";
import { mergeReleases } from "../../../scripts/provider-facts/merge.mjs";
import { aliasRows, mergeClasses } from "../../../scripts/provider-facts/pulumi.mjs";

const fact = (name: string, details: Partial<Fact> = {}): Fact => ({
  name,
  cost: "",
  presence: "",
  shape: "",
  type: "",
  sensitive: false,
  default: undefined,
  equal: undefined,
  isLenient: false,
  children: undefined,
  ...details,
});

const block = (cost: string, ...children: Fact[]) => fact("disk", { cost, shape: "L", children });

const release = (attributes: Fact[], type = "acme_vm", sdk = true) =>
  new Map([[type, { sdk, facts: attributes }]]);

const merged = (older: Fact[], newest: Fact[]) =>
  toRows(mergeReleases(release(older), release(newest))).get("acme_vm")?.attributes;

describe("forcing", () => {
  test.each([
    ["!", "!", "!"],
    ["#", "#", "#"],
    ["", "", ""],
    ["!", "", "?"],
    ["!", "?", "?"],
    ["#", "", "?"],
    ["#?", "?", "?"],
    ["!", "#", "#?"],
    ["!", "#?", "#?"],
    ["#", "#?", "#?"],
  ])("%j and %j give %j, in either order", (one, other, cost) => {
    const expected = { disk: { is: `${cost}L`, in: {} } };
    expect(merged([block(one)], [block(other)])).toEqual(expected);
    expect(merged([block(other)], [block(one)])).toEqual(expected);
  });

  test("includes that of an ancestor, at any depth", () => {
    const disk = (cost: string, size: string) =>
      block(cost, fact("id", { presence: "x" }), fact("label"), block("", fact("size", { cost: size })));
    expect(merged([disk("!", "")], [disk("#", "!")])).toEqual({
      disk: { is: "#?L", in: { disk: { is: "?L", in: { size: "!" } }, id: "x", label: "?" } },
    });
  });

  test("of an attribute that one release lacks is the other's", () => {
    expect(merged([block("!", fact("dropped"))], [block("", fact("added", { type: "b" }))])).toEqual({
      disk: { is: "?L", in: { added: "b", dropped: "!" } },
    });
  });

  test("of a nested string is compared, although a row omits it", () => {
    expect(merged([block("", fact("label"))], [block("", fact("label", { cost: "!" }))])).toEqual({
      disk: { is: "L", in: { label: "?" } },
    });
  });
});

describe("other facts", () => {
  test.each<[string, Partial<Fact>, string]>([
    ["sensitive", { sensitive: true }, "!s"],
    ["lenient", { isLenient: true }, "!~"],
  ])("an attribute is %s if it is in either release", (_, details, key) => {
    const [plain, marked] = [[fact("key", { cost: "!" })], [fact("key", { cost: "!", ...details })]];
    expect([merged(plain, marked), merged(marked, plain)]).toEqual([{ key }, { key }]);
  });

  test("an attribute is required only if it is in both", () => {
    const required = (...names: string[]) => names.map((name) => fact(name, { presence: "r" }));
    const older = [...required("both", "dropped", "relaxed"), fact("tightened", { presence: "c" })];
    const newest = [...required("added", "both", "tightened"), fact("relaxed")];
    expect(merged(older, newest)).toEqual({ added: "", both: "r", dropped: "", relaxed: "", tightened: "c" });
  });

  test("the newest release says what omitting means if the older one requires the attribute", () => {
    const older = ["size", "zone"].map((name) => fact(name, { cost: "!", presence: "r" }));
    const newest = [
      fact("size", { cost: "!", default: "small" }),
      fact("zone", { cost: "!", presence: "c" }),
    ];
    expect(merged(older, newest)).toEqual({ size: { is: "!", default: "small" }, zone: "!c" });
  });

  test("the rest is the older release's", () => {
    const older = [
      fact("mode", { default: "a", equal: "trim" }),
      fact("ports", { presence: "c", shape: "L" }),
    ];
    const newest = [fact("mode", { default: 1, type: "n" }), fact("ports", { presence: "d", shape: "S" })];
    expect(toRows(mergeReleases(release(older), release(newest, "acme_vm", false))).get("acme_vm")).toEqual({
      sdk: true,
      attributes: { mode: { is: "", default: "a", equal: "trim" }, ports: "cL" },
    });
  });

  test("a leaf that became a block answers for the block's contents", () => {
    const newest = block("", fact("key", { cost: "!", sensitive: true }));
    expect(merged([fact("disk")], [newest])).toEqual({ disk: "?s" });
  });
});

test("a type or a block that one release lacks keeps its facts", () => {
  const disks = [block("#", fact("size", { cost: "!", presence: "r" }))];
  const attributes = { disk: { is: "#L", in: { size: "!r" } } };

  expect(
    Object.fromEntries(toRows(mergeReleases(release(disks, "old"), release(disks, "new", false)))),
  ).toEqual({
    old: { sdk: true, attributes },
    new: { attributes },
  });
  expect(merged([], disks)).toEqual(attributes);
});

test("Pulumi's classes of both releases have aliases, even without the provider's newest attributes", () => {
  const pulumiClass = (name: string, ...properties: string[]) => ({
    token: name,
    module: "",
    name,
    properties,
  });
  const classes = [pulumiClass("dropped"), pulumiClass("kept", "zone"), pulumiClass("kept", "size")];
  const rows = (attributes: Record<string, string>) =>
    new Map([
      ["dropped", { attributes: {} }],
      ["kept", { attributes }],
    ]);

  const [all, older] = [rows({ newest: "", size: "", zone: "" }), rows({ zone: "" })];
  expect(Object.fromEntries(aliasRows(mergeClasses(classes), ({ name }) => name, all, older))).toEqual({
    dropped: { as: "dropped" },
    kept: { as: "kept" },
  });
});

describe("the bundled tables", () => {
  const OPEN = ["update-or-replace", "undecided"];
  const REPLACE = ["replace", "failed"];
  const UPDATE = ["likely-update", "passed"];

  const bootDisk = (type: string, iops: number) => ({
    boot_disk: [{ initialize_params: [{ type, provisioned_iops: iops }] }],
  });
  const replicated = (type: string) => ({ account_replication_type: type });
  const sqlDisk = (size: number) => ({ settings: [{ disk_autoresize: false, disk_size: size }] });
  const scopedDns = (enabled: boolean) => ({ network_interface: [{ enable_vpc_scoped_dns: enabled }] });
  const dualStack = (access: string) => ({ stack_type: "IPV4_IPV6", ipv6_access_type: access });

  test.each<[string, string, object, object, string[]]>([
    [
      "only the newest release has the attribute",
      "google_compute_instance",
      scopedDns(true),
      scopedDns(false),
      REPLACE,
    ],
    [
      "only the newest release replaces",
      "google_dataproc_autoscaling_policy",
      { policy_id: "a" },
      { policy_id: "b" },
      OPEN,
    ],
    [
      "only the older release replaces",
      "google_compute_interconnect",
      { location: "a" },
      { location: "b" },
      OPEN,
    ],
    [
      "only the older release has the type",
      "google_iap_brand",
      { support_email: "a" },
      { support_email: "b" },
      REPLACE,
    ],
    [
      "only the older SDK has the class",
      "gcp:iap:Brand",
      { supportEmail: "a" },
      { supportEmail: "b" },
      REPLACE,
    ],
    [
      "both replace in this case",
      "google_compute_instance",
      bootDisk("pd-extreme", 1),
      bootDisk("pd-extreme", 2),
      REPLACE,
    ],
    [
      "they differ in this case",
      "google_compute_instance",
      bootDisk("hyperdisk-ml", 1),
      bootDisk("hyperdisk-ml", 2),
      OPEN,
    ],
    [
      "the newest release dropped a condition",
      "google_sql_database_instance",
      sqlDisk(20),
      sqlDisk(10),
      OPEN,
    ],
    ["the dropped condition does not hold", "google_sql_database_instance", sqlDisk(10), sqlDisk(20), UPDATE],
    [
      "the newest release added a condition",
      "google_compute_subnetwork",
      dualStack("INTERNAL"),
      dualStack("EXTERNAL"),
      OPEN,
    ],
    [
      "the added condition does not hold",
      "google_compute_subnetwork",
      { stack_type: "IPV4_ONLY" },
      dualStack("EXTERNAL"),
      UPDATE,
    ],
    [
      "Azure's newest migrates to zones",
      "azurerm_storage_account",
      replicated("LRS"),
      replicated("ZRS"),
      OPEN,
    ],
    [
      "neither migrates to regions too",
      "azurerm_storage_account",
      replicated("LRS"),
      replicated("GZRS"),
      REPLACE,
    ],
    [
      "neither replaces for regions alone",
      "azurerm_storage_account",
      replicated("LRS"),
      replicated("GRS"),
      UPDATE,
    ],
    [
      "only Azure's newest replaces",
      "azurerm_resource_group",
      { managed_by: "a" },
      { managed_by: "b" },
      OPEN,
    ],
  ])("%s", (_, type, old, now, expected) => {
    const report = compare(old, now, { type, facts, oldIs: "inputs" });
    expect([report.conclusion?.expected.verdict, gate(report, { failOn: ["replace"] }).result]).toEqual(
      expected,
    );
  });
});
