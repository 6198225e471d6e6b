// The rules for a dynamic provider's `diff`, and the reports around them.

import { describe, expect, test } from "vitest";
import { toMarkdown, toText } from "whyreplace";
import { adviceOf } from "#package/bridge/source.js";
import { isAvoidable } from "#package/model/actions.js";
import { faultyDiffOf } from "#package/view/document/faulty-diff.js";
import { becauseText } from "#package/view/plan/change/because.js";
import { plainText } from "#package/view/rich-text.js";
import { preview } from "../support/pulumi-preview.js";
import { testRules } from "../support/rule-cases.js";

const source = "the previews of Pulumi 3.260.0";
const MASKS = { __provider: "[secret]", password: "[secret]" };

function resourceOf(...steps: Parameters<typeof preview>) {
  const [resource] = preview(...steps).resources;
  if (!resource) throw new Error("no resource");
  return resource;
}

testRules({
  "dynamic::own_diff": {
    situation: "OwnDiff",
    source,
    right: () => preview({ old: { size: 3 }, state: { size: "3" }, forces: ["size"] }),
    nearMiss: () => preview({ old: { size: "3" }, now: { size: 3 }, forces: ["size"] }),
  },
  "dynamic::requested_or_output": {
    situation: "RequestedOrOutput",
    source,
    right: () => preview({ old: { size: 3 }, state: { size: 3, id: "t-1" }, forces: ["id"] }),
    nearMiss: () => preview({ old: { size: 3 }, forces: ["id"] }),
  },
  "dynamic::updated_code": {
    situation: "ProviderCode",
    source,
    right: () => preview({ old: { __provider: "one()" }, now: { __provider: "two()" } }),
    nearMiss: () => preview({ old: { __provider: "one()", size: 1 }, now: { __provider: "two()", size: 2 } }),
  },
});

describe("a forcing key that only the state has", () => {
  const adviceOn = (key: string, value: unknown) =>
    adviceOf(resourceOf({ old: { size: 1 }, state: { size: 1, [key]: value }, forces: [key] }))[0];

  test.each([
    ["allowed_cidr", "any"],
    ["source", "0.0.0.0/0"],
    ["isPublic", true],
    ["security_groups", ["sg-1"]],
    ["ssh_keys", ["laptop"]],
    ["verify_ssl", false],
    ["admins", ["ops"]],
    ["users", ["ops"]],
    ["network", { rules: [{ from: "10.0.0.0/8" }] }],
    ["storage", { options: { encrypted: false } }],
  ])("is not skipped if it may affect security: %s", (key, value) => {
    expect(adviceOn(key, value)).toMatchObject({
      when: "if-unintended",
      situation: { outputs: [], securityOutputs: [{ steps: [key] }] },
    });
  });

  test("is not skipped inside an input either", () => {
    const state = { network: { zone: "a", allowed_cidr: "0.0.0.0/0" } };
    const [advice] = adviceOf(resourceOf({ old: { network: { zone: "a" } }, state, forces: ["network"] }));
    expect(advice?.situation).toMatchObject({
      outputs: [],
      securityOutputs: [{ steps: ["network", "allowed_cidr"] }],
    });
  });

  test("is otherwise an output", () => {
    expect(adviceOn("created", "today")?.situation).toMatchObject({
      outputs: [{ steps: ["created"] }],
      securityOutputs: [],
    });
  });
});

describe("the forcing key id", () => {
  const walked = { old: { size: 3 }, state: { size: "3", id: "t-1" } };

  test("is an output beside another key", () => {
    const resource = resourceOf({ ...walked, forces: ["id", "size"] });
    expect(resource.because.map(({ event }) => event)).not.toContain("request");
    expect(adviceOf(resource)[0]?.situation).toMatchObject({
      rewritten: [{ steps: ["size"] }],
      outputs: [{ steps: ["id"] }],
    });
  });

  test("has both readings if it is alone", () => {
    const resource = resourceOf({ ...walked, forces: ["id"] });
    expect(resource.because[0]).toMatchObject({ event: "request", fromState: true });
    expect(faultyDiffOf(resource)).not.toBeNull();
  });

  test("is only a request if the provider is not dynamic", () => {
    const resource = resourceOf({ ...walked, type: "aws:sqs/queue:Queue", forces: ["id"] });
    expect(adviceOf(resource)[0]?.situation.name).toBe("Requested");
  });
});

describe("an unchanged input for which the state holds another value", () => {
  const stepOf = (key: string, input: unknown, stored: unknown) => ({
    old: { [key]: input },
    state: { [key]: stored },
    forces: [key],
  });

  test.each([
    ["eu", "eu-central-1", true],
    ["Order Events", "order-events", true],
    ["high", 3, false],
    ["off", 0, false],
    [["b", "a"], "b,a", false],
    ["b,a", ["b", "a"], false],
    ["eu", { region: "eu-1", tier: 2 }, false],
  ])("gets conditional advice on diff: %j stored as %j", (input, stored, canKeepLiveValues) => {
    const resource = resourceOf(stepOf("zone", input, stored));
    expect(adviceOf(resource)[0]).toMatchObject({
      when: "if-unintended",
      situation: { otherValues: [{ steps: ["zone"] }], canKeepLiveValues },
    });
    expect(resource.because).toMatchObject([{ by: "local", fromState: true }]);
    expect(isAvoidable(resource)).toBe(false);
    expect(faultyDiffOf(resource)).not.toBeNull();
  });

  test.each([
    ["two numbers", stepOf("size", 3, 12)],
    ["two numbers, one in quotes", stepOf("size", 3, "12")],
    ["two Booleans", stepOf("compacted", true, false)],
    ["a security setting", stepOf("acl", "private", "public-read")],
    ["an address range", stepOf("source", "10.0.0.0/8", "0.0.0.0/0")],
    ["a key that forces nothing", { old: { zone: "eu" }, state: { zone: "eu-central-1" } }],
  ])("is drift for %s", (_, step) => {
    const resource = resourceOf(step);
    expect(resource.because).toMatchObject([{ by: "remote" }]);
    expect(faultyDiffOf(resource)).toBeNull();
  });

  test("is advised on beside a type mismatch", () => {
    const step = {
      old: { size: 3, zone: "eu" },
      state: { size: "3", zone: "eu-1" },
      forces: ["size", "zone"],
    };
    expect(resourceOf(step).fixes[0]?.text).toMatchSnapshot();
  });
});

test("a removed input is a real change, even if the state lacks it", () => {
  const resource = resourceOf({
    old: { size: 3, note: "x", url: null },
    now: { size: 3 },
    state: { size: "3" },
  });
  expect(resource.reallyChanges).toBe("yes");
  expect(resource.rows?.map(({ path, kind }) => `${kind} ${path}`).sort()).toEqual([
    "delete note",
    "update size",
  ]);
});

test("a removed secret stays hidden although the state has it in plain text", () => {
  const plan = preview({
    old: { size: 3, note: "[secret]" },
    now: { size: 3 },
    state: { size: 3, note: "blue-otter" },
  });
  expect(plan.resources[0]?.rows).toMatchObject([{ path: "note", kind: "delete" }]);
  expect(JSON.stringify(plan)).not.toContain("blue-otter");
});

describe("two masks beside an edit", () => {
  const edit = { old: { ...MASKS, size: 1 }, now: { ...MASKS, size: 2 } };

  test("are no cause and no security change", () => {
    const { because, securityChanges, rows } = resourceOf(edit);
    expect(because.map(({ path }) => path)).toEqual(["size"]);
    expect(securityChanges).toEqual([]);
    expect(rows?.filter(({ mark }) => mark === "not-comparable").map(({ path }) => path)).toEqual(
      Object.keys(MASKS),
    );
  });

  test("are named in a comment and in a group, and labeled in a verbose report", () => {
    expect(toMarkdown(preview(edit))).toMatchSnapshot();
    expect(toText(preview(edit, { ...edit, name: "other" }))).toMatchSnapshot();
    expect(toText(preview(edit), { verbose: true })).toMatchSnapshot();
  });
});

test("a heading says that an input changed only if it did", () => {
  const headings = [
    {
      old: { size: 3, zone: "a" },
      now: { size: 3, zone: "b" },
      state: { size: "3", zone: "a" },
      forces: ["size", "zone"],
    },
    { old: { tier: "gold" }, state: { tier: "GOLD" }, forces: ["tier"] },
    { old: { zones: ["a"] }, forces: ["zones"] },
    { old: { size: 3 }, state: { size: 3, url: "a" }, forces: ["url"] },
    { old: { size: { min: 3 } }, state: { size: { min: 3, unit: "GB" } }, forces: ["size"] },
    { old: { size: 3, note: "x" }, now: { size: 3 }, forces: ["note"] },
    { old: MASKS },
  ].map((step) => plainText(becauseText(resourceOf(step))));
  expect(headings).toMatchSnapshot();
});
