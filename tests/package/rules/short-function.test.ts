// The function that a handwritten diff calls: when it is offered, and what it does to the state.

import { describe, expect, test } from "vitest";
import { compare, type Options } from "whyreplace";
import { shortFunctionIn } from "#package/codegen/short-function.js";
import {
  hasPython,
  loadTypeScript,
  PYTHON_SDK,
  pipeThroughPython,
  UNKNOWN,
} from "../../support/normalizers.js";
import type { Props } from "../../support/provider-calls.js";

type Language = Parameters<typeof shortFunctionIn>[0];
interface Call {
  source: string;
  olds: Props;
  news: Props;
}

function sourceFor(language: Language, old: Props, now: Props, keys: object, options: Options = {}) {
  const rules = JSON.stringify({ "*": keys });
  const comparison = compare(old, now, { ...options, rules, facts: { tables: {}, schemas: "" } });
  return shortFunctionIn(language, rules, comparison)?.source;
}

const PYTHON = `${PYTHON_SDK}
def result(call):
    module = {}
    exec(call["source"], module)
    check_serializable(module)
    olds, news = as_received(call["olds"]), as_received(call["news"])
    before = repr([olds, news])
    state = module["normalize_state"](olds, news)
    assert repr([olds, news]) == before
    return state

json.dump([result(call) for call in json.load(sys.stdin)], sys.stdout)
`;

async function inTypeScript(calls: Call[]): Promise<Props[]> {
  const modules = await loadTypeScript<{ normalizeState(olds: Props, news: Props): Props }>(
    calls.map(({ source }) => source),
  );
  return calls.map(
    ({ olds, news }, index) => modules[index]?.normalizeState(Object.freeze(olds), Object.freeze(news)) ?? {},
  );
}

const RUNNERS = {
  python: async (calls: Call[]) => pipeThroughPython<Props[]>(PYTHON, calls),
  typescript: inTypeScript,
};

/** The rule, the old value, the input, and the old value after the call. */
const VALUES: [string | string[], unknown, unknown, unknown][] = [
  ["integer", "3", 3, 3],
  ["integer", 3, "3", "3"],
  ["integer", "12", 3, 12],
  ["integer", "12", "3", "12"],
  ["integer", null, 3, null],
  ["integer", "9007199254740992", "9007199254740993", "9007199254740992"],
  ["integer", "3", UNKNOWN, 3],
  ["boolean", "true", true, true],
  ["boolean", "true", false, true],
  ["case-insensitive", "STANDARD", "Standard", "Standard"],
  ["case-insensitive", "Basic", "Premium", "Basic"],
  [["trim", "case-insensitive"], " A ", "a", "a"],
  ["duration", "60m", "1h", "1h"],
  ["json", '{"b": 1, "a": true}', '{"a":true,"b":1}', '{"a":true,"b":1}'],
  ["json", '{"a": true}', '{"a":1}', '{"a": true}'],
  ["json", '{"a": 1}', { a: 2 }, { a: 1 }],
  ["set", ["a", "b"], ["b", "a"], ["b", "a"]],
  ["set", ["c", "a"], ["a", "b"], ["a", "c"]],
  ["set", ["c", "a"], ["b", "a"], ["c", "a"]],
];

describe.each(["python", "typescript"] as const)("in %s", (language) => {
  const runs = test.skipIf(language === "python" && !hasPython);
  const callOf = (rules: object, olds: Props, news: Props): Call => ({
    source: sourceFor(language, news, news, rules) ?? "",
    olds,
    news,
  });

  // `npm run check -- pulumi` runs this snapshot under Pulumi.
  test("it has only the helpers that it needs", async () => {
    const source = sourceFor(
      language,
      { partitions: "3" },
      { partitions: 3 },
      { partitions: ["integer", "increase-only"] },
    );
    await expect(source).toMatchFileSnapshot(`__snapshots__/short-function.${language}.txt`);
  });

  runs("an old value takes the input's form", async () => {
    const calls = VALUES.map(([key, old, now]) => callOf({ key }, { key: old, id: "1" }, { key: now }));
    expect(await RUNNERS[language](calls)).toEqual(VALUES.map(([, , , key]) => ({ key, id: "1" })));
  });

  runs("no key is added or dropped", async () => {
    const rules = { added: "integer", removed: "integer", constructor: "integer" };
    const call = callOf(rules, { removed: "1" }, { added: 1 });
    expect(await RUNNERS[language]([call])).toEqual([{ removed: "1" }]);
  });
});

test.skipIf(!hasPython)("in Python, no helper replaces a module that the provider imports", () => {
  const id = "04da6b54-80e4-46f7-96ec-b56ff0331ba0";
  const olds = { uuid: id.toUpperCase(), string: 1, email: "a@EXAMPLE.com" };
  const news = { uuid: id, string: "1", email: "a@example.com" };
  const pasted = sourceFor("python", olds, news, { uuid: "uuid", string: "string", email: "email" });
  const source = `import email, string, uuid\n${pasted}\nemail.message_from_string, string.digits, uuid.uuid4`;

  expect(pipeThroughPython(PYTHON, [{ source, olds, news }])).toEqual([news]);
});

describe("it is offered", () => {
  const isOffered = (old: Props, now: Props, rules: object) =>
    sourceFor("python", old, now, rules) !== undefined;
  const [OLD, NEW] = [
    { name: "a", size: "1", id: "t" },
    { name: "a", size: 1 },
  ];

  test.each([
    ["beside costs", { name: ["immutable", "unique"] }],
    ["whatever the rules for an output", { id: ["computed", "yaml"], "id.part": "ignore" }],
  ])("%s", (_, rules) => {
    expect(isOffered(OLD, NEW, { size: "integer", ...rules })).toBe(true);
  });

  test.each([
    ["ignore", { name: "ignore" }],
    ["an unsupported rule", { name: "yaml" }],
    ["a nested path", { "name.first": "integer" }],
    ["write-only", { name: "write-only" }],
    ["a default", { name: 'default("a")' }],
    ["a two-sided rule", { name: "version-prefix" }],
  ])("not with %s", (_, rules) => {
    expect(isOffered(OLD, NEW, { size: "integer", ...rules })).toBe(false);
  });

  test("not without a normalizer for an input", () => {
    expect(isOffered(OLD, NEW, { size: "immutable", id: "trim" })).toBe(false);
  });

  /** The value of one key in Old, and in New. */
  const EXTRA_KEYS: [string, unknown, unknown][] = [
    ["a default", { type: "code", pkce: true }, { type: "code" }],
    ["a null", { type: "code", pkce: null }, { type: "code" }],
    ["an empty list", { type: "code", scopes: [] }, { type: "code" }],
    ["a key of an empty object", { pkce: true }, {}],
    ["a deeper key", { token: { type: "jwt", ttl: 60 } }, { token: { type: "jwt" } }],
    ["a key in a nested list", { uris: [{ host: "a", port: 443 }] }, { uris: [{ host: "a" }] }],
    ["a credential", { type: "code", password: "quince-4417" }, { type: "code" }],
    ["a key beside an added one", { type: "code", pkce: true }, { type: "code", proof: true }],
    ["a key in another case", { Type: "code" }, { type: "code" }],
  ];

  describe.each<[string, object, Options]>([
    ["without an answer", {}, {}],
    ["if the service sets it", {}, { oldIs: "state" }],
    ["if the user removed it", {}, { oldIs: "inputs" }],
    ["under Pulumi's dialect", {}, { dialect: "pulumi" }],
    ["if the object is immutable", { grant: "immutable" }, {}],
  ])("not if only Old has a key inside an object, %s", (_, rules, options) => {
    test.each(EXTRA_KEYS)("%s", (_, old, now) => {
      const documents = [
        { ...OLD, grant: old },
        { ...NEW, grant: now },
      ] as const;
      expect(sourceFor("python", ...documents, { size: "integer", ...rules }, options)).toBeUndefined();
    });
  });

  test.each([
    ["an edited value", { type: "code" }, { type: "token" }],
    ["a key that only New has", { type: "code" }, { type: "code", pkce: true }],
    ["a removed list element", { scopes: ["a", "b"] }, { scopes: ["a"] }],
    ["an object that only Old has", { type: "code" }, undefined],
  ])("with %s", (_, old, now) => {
    expect(isOffered({ ...OLD, grant: old }, { ...NEW, grant: now }, { size: "integer" })).toBe(true);
  });

  test("not for a wrapper or renamed keys", () => {
    expect(isOffered({ Topic: OLD }, NEW, { size: "integer" })).toBe(false);

    const state = { hostName: "a", portNumber: "1" };
    expect(isOffered(state, { host_name: "a", port_number: 1 }, { port_number: "integer" })).toBe(false);
  });
});
