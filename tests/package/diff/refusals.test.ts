// The mistakes for which `diff` throws, and their near misses.

import { expect, test } from "vitest";
import { secret } from "whyreplace";
import { diff } from "whyreplace/diff";

/** No message may quote it. */
const VALUE = "hunter2";
const SAME = { key: VALUE };
const STATE = { oldIs: "state" };

const untyped = diff as (...args: unknown[]) => ReturnType<typeof diff>;
const call =
  (old: unknown, now: unknown, paths = {}, options = {}) =>
  () =>
    untyped(old, now, { rules: { "*": paths }, oldIs: "inputs", ...options });
const withOptions = (options: object) => call(SAME, SAME, {}, options);

class Redacted {
  toJSON() {
    return "<redacted>";
  }
}

const nested = (depth: number) => Array.from({ length: depth }).reduce((inner) => ({ inner }), VALUE);
const keyed = (size: string) => ({ disks: [{ name: VALUE, size }] });

const login = (user: string, password: string) => ({ login: secret({ user, password }) });

const MISTAKES = {
  "null as a document": call(null, SAME),
  "undefined as a document": call(SAME, undefined),
  "text as a document": call(VALUE, SAME),
  "bytes as a document": call(SAME, Buffer.from(VALUE)),
  "a list as a document": call(SAME, [VALUE]),
  "a promise as a document": call(SAME, Promise.resolve(SAME)),
  "a replacer that returns no object": withOptions({ replacer: () => null }),
  "no options": () => untyped(SAME, SAME),
  "no rules": withOptions({ rules: undefined }),
  "a file name as the rules": withOptions({ rules: "rules.json" }),
  "no oldIs": withOptions({ oldIs: undefined }),
  "a wrong oldIs": withOptions({ oldIs: "outputs" }),
  "an option of compare": withOptions({ ignoreChanges: ["key"] }),
  "rules without a type level": withOptions({ rules: { key: "immutable" } }),
  "a misspelled keyword of another type": withOptions({
    type: "a",
    rules: { a: {}, b: { key: "imutable" } },
  }),
  "an undefined rule": call(SAME, SAME, { key: undefined }),
  "an undefined entry": withOptions({ type: "topic", rules: { topic: undefined } }),
  "an invalid path": call(SAME, SAME, { "key[": "immutable" }),
  "two costs": call(SAME, SAME, { key: ["mutable", "immutable"] }),
  "a cost that ignore cancels": call(SAME, SAME, { "*": "ignore", key: "immutable" }),
  "a keyword for scalars on a list": call(SAME, SAME, { key: ["set", "integer"] }),
  "no type": withOptions({ rules: { topic: {} } }),
  "a type without an entry": withOptions({ type: "constructor", rules: { "*": {}, topic: {} } }),
  "hidden state": call(SAME, { key: new Redacted() }),
  "an invalid Date": call(SAME, { key: new Date(Number.NaN) }),
  "a value that JSON lacks": call(SAME, { key: [Number.NaN] }),
  "too much nesting": call(SAME, nested(10_001)),
  "a misspelled path": call({ region: VALUE }, { region: "b" }, { regoin: "immutable" }),
  "a misspelled path in a keyed list": call(keyed("1"), keyed("2"), {
    disks: "keyed(name)",
    "disks[*].szie": "immutable",
  }),
  "values without an order": call(keyed("1Gi"), keyed("2Gi"), {
    disks: "keyed(name)",
    "disks[*].size": "increase-only",
  }),
  "a default without an order": call(
    { size: "1Gi" },
    { size: "2Gi" },
    { size: ['default("1Gi")', "increase-only"] },
  ),
  "a set beside an ignored element": call(
    { a: [1, new Set([1])] },
    { a: [1, new Set([2])] },
    { "a[0]": "ignore" },
  ),
  "an unchanged immutable key in a secret": call(login("a", VALUE), login("a", "b"), {
    "login.user": "immutable",
  }),
  "a key that counts in an ignored secret": call(login("a", VALUE), login("b", VALUE), {
    login: "ignore",
    "login.user": "optional",
  }),
  "a reference without its key": call(
    { net: { vpc: VALUE } },
    { net: { vpc: "b" } },
    { net: ["ref", "immutable"] },
  ),
  "a keyword for scalars on an object": call(
    { env: { PORT: "80", KEY: VALUE } },
    { env: { PORT: 80, KEY: VALUE } },
    { env: ["string", "immutable"] },
  ),
  "a keyword for scalars on a secret object": call(
    { env: secret({ [VALUE]: "80" }) },
    { env: secret({ [VALUE]: 80 }) },
    { env: ["string", "immutable"] },
  ),
  "a reordered list without its keys": call(
    { tags: [{ Key: VALUE }, { Key: "b" }] },
    { tags: [{ Key: "b" }, { Key: VALUE }] },
    { tags: ["keyed(key)", "immutable"] },
  ),
  "a misspelled exception": call({ tags: VALUE }, { tags: "b" }, { "*": "immutable", tgas: "mutable" }),
  "a local cost against state": call(SAME, { key: "b" }, { key: "immutable(local)" }, STATE),
  "ignore-remote against state": call(SAME, { key: "b" }, { key: ["ignore-remote", "immutable"] }, STATE),
  "a local cost in an added block": call({}, { spec: SAME }, { "spec.key": "immutable(local)" }, STATE),
};

function errorOf(run: () => unknown): Error | undefined {
  try {
    run();
    return undefined;
  } catch (error) {
    return error as Error;
  }
}

test.each(Object.entries(MISTAKES))("%s is a TypeError without a value, each time", (_, run) => {
  for (const error of [errorOf(run), errorOf(run)]) {
    expect(error).toBeInstanceOf(TypeError);
    expect(error?.message).not.toContain(VALUE);
  }
  expect(call({ a: 1 }, { a: 2 }, { a: "immutable" })().action).toBe("replace");
});

test("each message names the mistake and a remedy", async () => {
  const lines = Object.entries(MISTAKES).map(([name, run]) => `${name}\n  ${errorOf(run)?.message}\n`);
  await expect(lines.join("")).toMatchFileSnapshot("../../snapshots/diff-refusals.txt");
});

test.each([
  ["an empty entry", withOptions({ type: "queue", rules: { queue: {}, topic: {} } }), "no-op"],
  ["any type, if the rules name none", withOptions({ type: "queue" }), "no-op"],
  [
    "a similar key with its own cost",
    call({ zones: 1 }, { zones: 2 }, { zone: "immutable", zones: "mutable" }),
    "update",
  ],
  [
    "a similar key that replaces anyway",
    call({ zones: 1 }, { zones: 2 }, { zone: "immutable", "*": "immutable" }),
    "replace",
  ],
  [
    "a similar key beside the rule's own",
    call({ zone: 1, zones: 1 }, { zone: 1, zones: 2 }, { zone: "immutable", name: "immutable" }),
    "update",
  ],
  [
    "a changed immutable key in a secret",
    call(login("a", VALUE), login("b", VALUE), { "login.user": "immutable" }),
    "replace",
  ],
  [
    "an ignored key in a secret",
    call(login("a", VALUE), login("a", "b"), { "login.password": "ignore" }),
    "no-op",
  ],
  ["a removed number", call({ size: 1 }, {}, { size: "increase-only" }), "replace"],
  [
    "a null that counts as removed",
    call({ size: 1 }, { size: null }, { size: ["null-is-missing", "increase-only"] }),
    "replace",
  ],
  [
    "quantities with their keyword",
    call({ size: "1Gi" }, { size: "2Gi" }, { size: ["quantity", "increase-only"] }),
    "update",
  ],
  ["a mutable reference without its key", call({ net: "a" }, { net: {} }, { net: "ref" }), "update"],
  ["a local cost between inputs", call(SAME, { key: "b" }, { key: "immutable(local)" }), "replace"],
  ["an update under ignore-remote", call(SAME, { key: "b" }, { key: "ignore-remote" }, STATE), "update"],
])("%s is accepted", (_, run, action) => {
  expect(run().action).toBe(action);
});

test("a replacer's own error passes through", () => {
  const own = new RangeError("own");
  const replacer = () => {
    throw own;
  };
  expect(errorOf(withOptions({ replacer }))).toBe(own);
});
