// Wrappers, secrets and references in the objects that a tool passes, and rules that miss them.

import { inspect } from "node:util";
import { runInNewContext } from "node:vm";
import { describe, expect, test } from "vitest";
import {
  compare,
  type Diagnostic,
  type Options,
  review,
  secret,
  toMarkdown,
  toText,
  type Words,
} from "whyreplace";

class Redacted {
  readonly #text: string;
  constructor(text: string) {
    this.#text = text;
  }
  reveal() {
    return this.#text;
  }
  toJSON() {
    return "<redacted>";
  }
}

class Disk {
  id = "disk-1";
  get size() {
    return 1;
  }
}

const replacer: Options["replacer"] = (_, value) =>
  value instanceof Redacted ? secret(value.reveal()) : value;

const pair = (old: unknown, now: unknown, words: Words = "immutable", options: Options = {}) =>
  compare(
    { value: old },
    { value: now },
    { rules: { "*": { value: words } }, rulesApplied: true, ...options },
  );

const warnings = ({ diagnostics }: { diagnostics: Diagnostic[] }) =>
  diagnostics
    .filter(({ severity }) => severity !== "note")
    .map(({ code, document }) => `${code} ${document}`);

describe("hidden state", () => {
  test.each<[name: string, value: unknown, words: Words, warns: boolean]>([
    ["toJSON", new Redacted("a"), "immutable", true],
    ["the toJSON of a literal", { toJSON: () => 1 }, "immutable", true],
    ["a getter", new Disk(), "immutable", true],
    ["an inherited getter", new (class extends Disk {})(), "immutable", true],
    [
      "an own getter",
      Object.defineProperty(
        new (class {
          id = 1;
        })(),
        "size",
        { get: () => 1 },
      ),
      "immutable",
      true,
    ],
    ["many instances", [new Disk(), new Disk()], "immutable", true],
    ["a secret's content", secret(new Redacted("a")), "immutable", true],
    ["a reference by a key that is not in its JSON", new Disk(), "ref(size)", true],
    [
      "a date, a URL and a buffer",
      [new Date(0), new URL("https://a.test"), Buffer.from("a")],
      "immutable",
      false,
    ],
    ["values of another realm", runInNewContext("({ at: new Date(0), list: [{}] })"), "immutable", false],
    [
      "a class with only fields",
      new (class {
        size = 1;
      })(),
      "immutable",
      false,
    ],
    ["a secret", secret("a"), "immutable", false],
    ["an ignored property", { disk: new Disk() }, "ignore", false],
    ["a reference", new Disk(), "ref", false],
  ])("%s", (_, value, words, warns) => {
    const found = warnings(pair("a", value, words)).filter((warning) => warning.startsWith("hidden-state"));
    expect(found).toEqual(warns ? ["hidden-state new"] : []);
  });

  test("is reported for the remote document and a list, and after decide()", () => {
    const comparison = pair(new Redacted("a"), 1, "immutable", { remote: { value: new Disk() } });
    expect(warnings(comparison)).toEqual(["hidden-state old", "hidden-state remote"]);
    expect(warnings(comparison.decide())).toEqual(["hidden-state old"]);
    const plan = review([{ address: "a", action: "update", old: {}, new: { disk: new Disk() } }]);
    expect([warnings(plan), warnings(plan.decide())]).toEqual([["hidden-state plan"], ["hidden-state plan"]]);
  });

  test("does not name the keys inside a secret", () => {
    expect(JSON.stringify(pair(1, secret({ CANARY: new Disk() })))).not.toContain("CANARY");
  });
});

describe("replacer", () => {
  test("is called like that of JSON.stringify, with the original value", () => {
    const date = new Date(0);
    const document = { list: [date], gone: 1 };
    const calls: unknown[][] = [];
    const { verdict } = compare(document, `{"list": ["${date.toJSON()}"]}`, {
      replacer(key, value) {
        calls.push([this, key, value]);
        return key === "gone" ? undefined : value;
      },
    });
    expect(verdict.action).toBe("no-op");
    expect(calls).toEqual([
      [{ "": document }, "", document],
      [document, "list", [date]],
      [document, "gone", 1],
      [[date], "0", date],
    ]);
  });

  test("can mark plain data as secret by its key", () => {
    const byKey: Options["replacer"] = (key, value) => (key === "value" ? secret(value) : value);
    expect(pair("a", "b", "immutable", { replacer: byKey }).findings[0]?.new?.text).toBe(null);
  });

  test("applies to a list of resources", () => {
    const side = (text: string) => ({ value: new Redacted(text) });
    const plan = review([{ address: "a", action: "update", old: side("CANARY-1"), new: side("CANARY-2") }], {
      replacer,
    });
    expect([plan.resources[0]?.verdict.action, warnings(plan)]).toEqual(["update", []]);
    expect(JSON.stringify(plan) + toText(plan)).not.toContain("CANARY");
  });

  test("must be a function", () => {
    expect(() => compare({}, {}, { replacer: ["a"] as never })).toThrow(TypeError);
  });
});

describe("secret", () => {
  test.each<[name: string, old: unknown, now: unknown, action: string]>([
    ["equal wrappers", new Redacted("CANARY-1"), new Redacted("CANARY-1"), "no-op"],
    ["different wrappers", new Redacted("CANARY-1"), new Redacted("CANARY-2"), "replace"],
    ["the same value without the marker", "CANARY-1", secret("CANARY-1"), "no-op"],
    ["another value without the marker", "CANARY-1", secret("CANARY-2"), "replace"],
    ["objects", secret({ CANARY: 1 }), secret({ CANARY: 2 }), "replace"],
    ["nested secrets", secret(secret("CANARY-1")), secret("CANARY-1"), "no-op"],
    ["spread markers", { ...secret("CANARY-1") }, { ...secret("CANARY-2") }, "replace"],
    [
      "markers around wrappers",
      secret(new Redacted("CANARY-1")),
      secret(new Redacted("CANARY-2")),
      "replace",
    ],
    [
      "markers from toJSON",
      { toJSON: () => secret("CANARY-1") },
      { toJSON: () => secret("CANARY-2") },
      "replace",
    ],
    ["an unset value", undefined, secret(undefined), "no-op"],
  ])("is compared and not printed: %s", (_, old, now, action) => {
    const comparison = pair(old, now, "immutable", { replacer });
    expect([comparison.verdict.action, warnings(comparison)]).toEqual([action, []]);
    const data = [comparison, comparison.changedProperties, comparison.detail(0)];
    expect(toText(comparison) + toMarkdown(comparison) + JSON.stringify(data)).not.toContain("CANARY");
  });

  test("does not print itself", () => {
    const value = secret("CANARY");
    expect(`${JSON.stringify(value)} ${inspect(value, { showHidden: true })} ${value}`).not.toContain(
      "CANARY",
    );
  });

  test("cannot be cloned into an empty object", () => {
    expect(() => structuredClone(secret("a"))).toThrow();
  });

  test("an error does not name the keys inside it", () => {
    expect(() => pair(1, secret({ CANARY: new Map() }))).toThrow(/^new contains a Map at value: /);
  });

  test("is unwrapped in the changed properties that `reveal` names", () => {
    expect(pair([secret("a")], [secret("b")], "immutable", { reveal: ["*"] }).changedProperties).toEqual([
      { property: "value", action: "replace", oldValue: ["a"], newValue: ["b"] },
    ]);
  });
});

describe("ref", () => {
  const tunnel = (tunnelId: string, name: string) => ({ tunnelId, name });

  test.each<[old: unknown, now: unknown, action: string]>([
    [tunnel("t-1", "a"), tunnel("t-1", "b"), "no-op"],
    [tunnel("t-1", "a"), tunnel("t-2", "a"), "replace"],
    ["t-1", { ...tunnel("t-1", "a"), id: "other", client: () => {} }, "no-op"],
  ])("reads the key that it names: %j and %j", (old, now, action) => {
    const comparison = pair(old, now, ["ref(tunnelId)", "immutable"]);
    expect([comparison.verdict.action, warnings(comparison)]).toEqual([action, []]);
  });

  test("reduces a changed property to that key", () => {
    const { changedProperties } = pair("t-1", tunnel("t-2", "a"), "ref(tunnelId)");
    expect(changedProperties).toMatchObject([{ oldValue: "t-1", newValue: "t-2" }]);
  });

  test.each<[name: string, make: (name: string) => unknown, words: Words, warns: boolean]>([
    ["a null ID", (name) => ({ id: null, name }), "ref", true],
    ["a list of objects", (name) => [{ id: "1", name }], "ref", true],
    ["a list of IDs", (name) => [name], "ref", false],
    ["a set of objects", (name) => [{ id: "1", name }], ["set", "ref"], false],
  ])("%s", (_, make, words, warns) => {
    expect(warnings(pair(make("a"), make("b"), words))).toEqual(warns ? ["ref-key-missing rules"] : []);
  });

  test("warns once if its key is missing", () => {
    const [old, now] = [{ value: tunnel("t-1", "a") }, { value: tunnel("t-1", "b") }];
    const options = { rules: { "*": { value: "ref" } } };
    const list = ["a", "b"].map((address) => ({ address, old, new: now }));
    expect(warnings(compare(old, now, options))).toEqual(["ref-key-missing rules"]);
    expect(warnings(review(list, options))).toEqual(["ref-key-missing rules", "entry-undecided plan"]);
  });
});

test.each<[rules: Record<string, string>, changed: string, warns: boolean]>([
  [{ netwrok: "immutable" }, "network", true],
  [{ netwrk: "increase-only" }, "network", true],
  [{ subnet_id: "immutable" }, "subnetId", true],
  [{ "netwrok[*].size": "immutable" }, "network", true],
  [{ "network[*].siez": "immutable" }, "network", true],
  [{ "network.size": "immutable" }, "network", true],
  [{ vcp: "immutable" }, "vpc", true],
  [{ min: "immutable" }, "max", false],
  [{ netwrok: "immutable", "*": "mutable" }, "network", true],
  [{ netwrok: "immutable", network: "mutable" }, "network", false],
  [{ netwrok: "immutable", network: "ignore" }, "network", false],
  [{ netwrok: "trim" }, "network", false],
  [{ "other[*].siez": "immutable" }, "network", false],
  [{ zone: "immutable" }, "network", false],
  [{ ipv6_cidr: "immutable" }, "ipv4_cidr", false],
  [{ min_size: "immutable" }, "max_size", false],
])("the unused rules %j with a change in %s: warns is %s", (ofType, changed, warns) => {
  const [old, now] = [1, 2].map((size) => ({ [changed]: [{ size }] })) as [object, object];
  const options = { rules: { "*": ofType } };
  for (const report of [compare(old, now, options), review([{ address: "a", old, new: now }], options)])
    expect(warnings(report).includes("rule-misspelled rules")).toBe(warns);
});

test.each<[old: object, now: object, rules: Record<string, string>, warns: boolean]>([
  [{}, { disk: { zone: "a" } }, { "disk.zoen": "immutable" }, true],
  [{ disk: { zone: "a" } }, {}, { "disk.zoen": "immutable" }, true],
  [{ disks: [] }, { disks: [{ zone: "a" }] }, { "disks[*].zoen": "immutable" }, true],
  [{}, { disk: { zone: "a" } }, { "disk.zoen": "immutable", "disk.zone": "mutable" }, false],
  [{}, { disk: { zone: "a" } }, { "disk.size": "immutable" }, false],
])("a rule inside a block that goes from %j to %j, %j: warns is %s", (old, now, ofType, warns) => {
  expect(warnings(compare(old, now, { rules: { "*": ofType } })).includes("rule-misspelled rules")).toBe(
    warns,
  );
});
