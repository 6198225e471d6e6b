// The mistakes that the bindings of `diff` refuse, and how they throw a refusal of the engine.
// crates/resource-diff/tests has the engine's refusals.

import { expect, test } from "vitest";
import { secret } from "whyreplace/diff";
import { diff } from "../../support/diff.js";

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

class Wrapper {
  readonly #text = VALUE;
  reveal() {
    return this.#text;
  }
}

const nested = (depth: number) => Array.from({ length: depth }).reduce((inner) => ({ inner }), VALUE);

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
  "a misspelled keyword of another type": withOptions({
    type: "a",
    rules: { a: {}, b: { key: "imutable" } },
  }),
  "an undefined rule": call(SAME, SAME, { key: undefined }),
  "an undefined entry": withOptions({ type: "topic", rules: { topic: undefined } }),
  "no type": withOptions({ rules: { topic: {} } }),
  "a type without an entry": withOptions({ type: "constructor", rules: { "*": {}, topic: {} } }),
  "hidden state": call(SAME, { key: new Redacted() }),
  "a secret that was stored as JSON": call(JSON.parse(JSON.stringify(login("a", VALUE))), login("a", VALUE)),
  "a stored mask whose secret the service has": call(
    { key: "[secret]" },
    { key: secret(VALUE) },
    { key: "immutable" },
    { oldIs: undefined, live: SAME },
  ),
  "a wrapper with a private field": call(SAME, { key: new Wrapper() }),
  "an invalid Date": call(SAME, { key: new Date(Number.NaN) }),
  "a value that JSON lacks": call(SAME, { key: [Number.NaN] }),
  "too much nesting": call(SAME, nested(1001)),
  "a misspelled path": call({ region: VALUE }, { region: "b" }, { regoin: "immutable" }),
  "a set beside an ignored element": call(
    { a: [1, new Set([1])] },
    { a: [1, new Set([2])] },
    { "a[0]": "ignore" },
  ),
  "a selector in a skipped value": call({ links: [{ name: "x", client: new Set([1]) }] }, SAME, {
    "links[*].client": "ignore",
    'links[name="x"].client.size': "optional",
  }),
  "a null live object": withOptions({ live: null }),
  "a live object beside a state": withOptions({ live: SAME, ...STATE }),
  "liveAfterApply alone": withOptions({ liveAfterApply: SAME, oldIs: undefined }),
  "text as liveAfterApply": withOptions({ live: SAME, liveAfterApply: VALUE }),
  "hidden state in a response": withOptions({ live: { key: new Redacted() } }),
  "a local cost against state": call(SAME, { key: "b" }, { key: "immutable(local)" }, STATE),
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
  ["liveAfterApply without live", withOptions({ liveAfterApply: { key: new Redacted() } }), "no-op"],
  ["a null liveAfterApply", withOptions({ live: { key: "b" }, liveAfterApply: null }), "update"],
  ["any type, if the rules name none", withOptions({ type: "queue" }), "no-op"],
  [
    "an ignored key in a secret",
    call(login("a", VALUE), login("a", "b"), { "login.password": "ignore" }),
    "no-op",
  ],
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
