// The state and inputs that the page opens for a dynamic resource.

import { createHash } from "node:crypto";
import { expect, test } from "vitest";
import { type Resource, review } from "whyreplace";
import { diffArgumentsOf } from "#package/bridge/source.js";
import type { DiffArguments } from "#package/generated/boundary.js";
import { faultyDiffOf } from "#package/view/document/faulty-diff.js";
import { type DynamicStep, dynamicPreview } from "../../support/dynamic-previews.js";

const MASK = "[secret]";
const SECRET = "tiger-4711-lily";
const MARKED = {
  "4dabf18193072939515e22adb298388d": "1b47061264138c4ac30d75fd1eb44270",
  plaintext: JSON.stringify(SECRET),
};
const MISMATCH = { state: { size: "3" }, inputs: { size: 3 }, replaces: ["size"] };

const resourceOf = (plan: string, rules = {}) =>
  review(plan, { rules: { "*": rules } }).resources[0] as Resource;

function opened(step: DynamicStep, rules = {}) {
  const found = diffArgumentsOf(resourceOf(dynamicPreview(step), rules)) as DiffArguments;
  return { ...found, old: JSON.parse(found.old), new: JSON.parse(found.new) };
}

test("the documents are whole, apart from bookkeeping", () => {
  const inputs = { size: 3, note: null, tags: {}, rules: [{ ports: [80, 443] }, []], 'a."b': "\n" };
  const state = { ...inputs, size: "3", url: "x" };
  expect(opened({ state: { ...state, _inputKeys: { size: true } }, inputs })).toEqual({
    old: state,
    new: inputs,
    immutable: [],
  });
});

test("numbers stay exact", () => {
  const plan = dynamicPreview({ state: { a: 111 }, inputs: { a: 222 } });
  const exact = plan.replaceAll("111", "9007199254740993").replaceAll("222", "1.10");
  expect(diffArgumentsOf(resourceOf(exact))).toMatchObject({
    old: '{\n  "a": 9007199254740993\n}',
    new: '{\n  "a": 1.10\n}',
  });
});

test("a removed input is as the state has it", () => {
  const step = { state: { a: "1", pin: SECRET }, oldInputs: { a: 1, b: 2, pin: MASK }, inputs: {} };
  expect(opened(step).old).toEqual({ a: "1", pin: MASK });
});

test("a stored response does not reveal a secret input", () => {
  const state = { myVal: MASK, my_val: SECRET, response: [{ MyVal: SECRET, size: 1 }] };
  expect(opened({ state, inputs: { myVal: MASK } }).old).toEqual({
    myVal: MASK,
    my_val: MASK,
    response: [{ MyVal: MASK, size: 1 }],
  });
});

test.each([
  ["nested", { inputs: { config: { conn: MASK } } }],
  ["removed", { oldInputs: { conn: MASK }, inputs: {} }],
  ["declared", { inputs: { conn: MASK, response: null, body: null } }],
  ["placeholder", { inputs: { conn: MASK, response: { conn: "" }, body: "" } }],
])("a response and its JSON text do not reveal a secret: %s", (_, step) => {
  const response = { conn: SECRET };
  const state = { response, body: JSON.stringify([response]), other: '{"a":1}' };
  expect(opened({ ...step, state }).old).toEqual({ response: { conn: MASK }, body: MASK, other: '{"a":1}' });
});

test("a plain input that has a secret's name keeps its mismatch", () => {
  const state = { value: MASK, tags: [{ key: "n", value: "1" }] };
  const inputs = { value: MASK, tags: [{ key: "n", value: 1 }] };
  expect(opened({ state, inputs })).toMatchObject({ old: state, new: inputs });
});

test("a forcing input is immutable only if the state holds another value", () => {
  const state = { size: "3", zones: ["b", "a"], equal: [1], output: 1, empty: null, pin: MASK, ttl: "1" };
  const inputs = { size: 3, zones: ["a", "b"], equal: [1], unreturned: 1, empty: 1, pin: MASK, ttl: 1 };
  const replaces = ["__provider", "size", "zones", "equal", "output", "unreturned", "empty", "pin"];
  expect(opened({ state: { ...state, __provider: "other" }, inputs, replaces }).immutable).toEqual([
    "size",
    "zones",
  ]);
});

const unchanged = (props: object) => ({ state: props, inputs: props });
const nested = (depth: number): unknown => (depth === 0 ? { password: SECRET } : { a: nested(depth - 1) });

test.each<[name: string, step: DynamicStep, rules?: object]>([
  ["a marked value", unchanged({ a: MARKED })],
  ["a value that only the inputs mark", { state: { a: SECRET }, inputs: { a: MASK } }],
  ["a value that only the state marks", { state: { a: MASK }, inputs: { a: { b: SECRET } } }],
  ["a string whose other side has a mark", { state: { a: `b=${SECRET}` }, inputs: { a: { b: MASK } } }],
  ["a copy", unchanged({ a: MARKED, b: `see ${SECRET}` })],
  ["a copy in a key", unchanged({ a: MARKED, b: { [SECRET]: 1 } })],
  ["a credential by its name", unchanged({ db: { password: SECRET } })],
  ["a credential in an output", { state: { url: `postgres://app:${SECRET}@db/shop` }, inputs: {} }],
  ["a credential in a JSON string", unchanged({ a: JSON.stringify({ password: SECRET }) })],
  ["an environment variable", unchanged({ env: [{ name: "DB_PASSWORD", value: SECRET }] })],
  ["a deep credential", unchanged({ a: nested(20) })],
  [
    "an element of a shifted list",
    { state: { a: [{ n: 1 }, { n: 2, v: SECRET }] }, inputs: { a: [{ n: 0 }, { n: 1 }, { n: 2, v: MASK }] } },
  ],
  [
    "a value whose hash is stored",
    { state: { a: createHash("sha256").update(SECRET).digest("hex") }, inputs: { a: SECRET } },
  ],
  [
    "an additional secret output",
    { ...unchanged({ a: SECRET }), options: { additionalSecretOutputs: ["a"] } },
  ],
  ["a secret by a rule", unchanged({ a: SECRET }), { a: "secret" }],
  [
    "a secret by a rule inside a string",
    unchanged({ a: JSON.stringify({ b: SECRET }) }),
    { a: "json", "a.b": "secret" },
  ],
])("%s is a mask", (_, step, rules) => {
  const found = opened(
    { ...step, state: { ...step.state, size: "3" }, inputs: { ...step.inputs, size: 3 } },
    rules,
  );
  expect(JSON.stringify(found)).not.toContain(SECRET);
  expect(JSON.stringify(found)).toContain(MASK);
  expect([found.old.size, found.new.size]).toEqual(["3", 3]);
});

const TEXT = `Previewing update (dev):
    +-pulumi-nodejs:dynamic:Resource: (replace)
        [urn=urn:pulumi:dev::shop::pulumi-nodejs:dynamic:Resource::orders]
      ~ size: "3" => 3
Resources:
    +-1 to replace
`;

test.each([
  ["a type mismatch", dynamicPreview(MISMATCH), true],
  ["an unreturned input", dynamicPreview({ ...MISMATCH, state: {} }), true],
  ["a compared output", dynamicPreview({ state: { url: "x" }, inputs: {}, replaces: ["url"] }), true],
  [
    "a security setting that only the state has",
    dynamicPreview({ state: { policy: "x" }, inputs: {}, replaces: ["policy"] }),
    false,
  ],
  ["an edit", dynamicPreview({ ...MISMATCH, state: { size: 2 }, oldInputs: { size: 2 } }), false],
  ["another provider", dynamicPreview(MISMATCH).replaceAll("pulumi-nodejs:dynamic", "shop:index"), false],
  ["text", TEXT, false],
])("they are offered only to correct diff, from whole documents: %s", (_, plan, isOffered) => {
  expect(faultyDiffOf(resourceOf(plan)) !== null).toBe(isOffered);
});
