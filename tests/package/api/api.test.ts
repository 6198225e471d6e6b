import { execFileSync, spawnSync } from "node:child_process";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { beforeAll, describe, expect, test } from "vitest";
import type {
  Comparison,
  Finding,
  Group,
  Options,
  PlainComparison,
  Plan,
  RuleSet,
  ShownValue,
  Suggestion,
  WordName,
} from "whyreplace";
import { afterAccepting, suggestionsUpTo } from "../../support/accepted.js";
import { allCases, type Case, normalizerVectors } from "../../support/cases.js";
import { packed } from "../../support/packed.js";
import { planOf, replaced } from "../../support/plans.js";

const archive = packed();
const whyreplace = await archive.load();

beforeAll(async () => {
  expect(whyreplace.catalogue().length).toBeGreaterThan(70);
  // In Node nothing has to be awaited.
  expect(whyreplace.checkRules("{}")).toEqual([]);
  await whyreplace.init();
});

describe("the normalizer vectors through the packed package", () => {
  const vectors = normalizerVectors();
  test("a long reordered list has findings for its first hundred differences", () => {
    const items = Array.from({ length: 150 }, (_, at) => ({ name: `n${at}` }));
    const report = whyreplace.compare({ a: items, b: 1 }, { a: [...items].reverse(), b: 2 });
    const { counts, findings, groups } = report;
    const [group] = groups;
    expect([counts.real, group?.total, group?.findings.length, findings.length]).toEqual([
      151, 150, 100, 101,
    ]);
    const last = findings.at(-1);
    expect([last?.id, last?.path]).toEqual([150, "b"]);
    expect(report.detail(150)?.text).toBeNull();
  });

  test("counted keys without findings are listed on request", () => {
    const old = '{"same": {"a": 1}, "spelled": 42, "filled": "x", "seen": 1}';
    const now = '{"same": {"a": 1}, "spelled": 42.0, "seen": 2}';
    const report = whyreplace.compare(old, now, { rules: { "*": { filled: "computed" } } });
    const key = (path: string, old: string, now: string | null) => ({ path, old, new: now });
    expect(report.keys("unchanged")).toEqual({
      total: report.counts.unchanged + report.counts.spelling,
      keys: [key("same", "map", "map"), key("spelled", "number", "number")],
    });
    expect(report.keys("unchanged", 1).keys).toEqual([key("spelled", "number", "number")]);
    expect(report.keys("ignored")).toEqual({ total: 1, keys: [key("filled", "string", null)] });
    expect(report.keys("unmanaged")).toEqual({ total: 0, keys: [] });
    expect(() => report.keys("odd" as "ignored")).toThrow(/unchanged, unmanaged, ignored/);
    report.dispose();
  });

  test("are all of them", () => expect(vectors.length).toBe(346));
  test.each(vectors)("$id", ({ rules, old, now, equal }) => {
    const action = whyreplace.compare(old, now, { rules, rulesApplied: true }).verdict.action;
    expect(action === "no-op").toBe(equal);
  });
});

describe("the corpus through the packed package", () => {
  const cases = allCases();
  test("is the whole corpus", () => expect(cases.length).toBeGreaterThan(60));
  test.each(cases.filter(({ fails }) => fails === undefined))("$file: $name", check);
  test.each(cases.filter(({ fails }) => fails !== undefined))(
    "$file: $name fails as expected: $fails",
    (each) => expect(() => check(each)).toThrow(),
  );
});

function check(each: Case) {
  // Spurious changes are counted only in plans.
  // Only the core has the strict outcome, `plain`.
  const { changed, plain: _plain, ...expected } = each.expect;
  const options = optionsOf(each);
  const report =
    each.plan === undefined
      ? whyreplace.compare(each.old, each.now, options)
      : whyreplace.review(each.plan, options);
  const outcome = told(report, options);
  expect(outcome).toMatchObject(expected);
  report.dispose();
  if (changed !== undefined) expectChanged(outcome.changed ?? [], changed as string[]);
}

/** The expected and the actual changed paths. Deeper paths match. */
function expectChanged(changed: string[], expected: string[]) {
  const covers = (outer: string, inner: string) =>
    inner === outer || inner.startsWith(`${outer}.`) || inner.startsWith(`${outer}[`);
  const [outer, inner] = [expected.map(loose), changed.map(loose)];
  expect(inner.filter((path) => !outer.some((each) => covers(each, path)))).toEqual([]);
  expect(outer.filter((each) => !inner.some((path) => covers(each, path)))).toEqual([]);
}

/** Removes a path's quoting, to match the bug reports. */
function loose(path: string): string {
  return path.replaceAll('["', ".").replaceAll('"]', "").replace(/^\.+/, "");
}

/** The cases state what the rules decide. */
function optionsOf({ plan, options, rules, providerDiff, updateOutputs, remote }: Case): Options {
  const given = Object.entries({ rules, providerDiff, updateOutputs, remote }).filter(
    ([, text]) => text !== undefined,
  );
  return { ...options, ...Object.fromEntries(given), ...(plan === undefined && { rulesApplied: true }) };
}

/** Every field that a case can assert, in the format of the case files. */
function told(report: Comparison | Plan, options: Options) {
  const resourceOf = (each: Comparison | Plan) =>
    "resources" in each ? each.resources[0] : each.format === "pair" ? each : undefined;
  const resource = resourceOf(report);
  const start = report.diagnostics[0]?.range?.start;
  const read = {
    format: report.format,
    identical: "identical" in report && report.identical,
    diagnostics: report.diagnostics.map(({ code }) => code),
    messages: report.diagnostics.map(({ message }) => message),
    at: start ? `${start.line}:${start.column}` : null,
  };
  if (resource === undefined) return { ...read, changed: undefined };

  const { findings, groups } = resource;
  const actionAfter = (accepted: Suggestion[]) =>
    resourceOf(afterAccepting(report, accepted, options))?.verdict.action;
  /** Adds the action with this suggestion and all earlier ones accepted. */
  const withOutcome = (fields: object, { suggestion }: Finding | Group, earlier: readonly Finding[]) => ({
    ...fields,
    ...toldSuggestion(suggestion),
    get outcome() {
      return suggestion && actionAfter([...suggestionsUpTo("ask", earlier), suggestion]);
    },
  });

  return {
    ...read,
    ...resource.verdict,
    stated: resource.happens,
    updateBody: resource.updateBody,
    get certain() {
      return actionAfter(suggestionsUpTo("certain", findings));
    },
    get likely() {
      return actionAfter(suggestionsUpTo("likely", findings));
    },
    counts: resource.counts,
    changed: findings.filter(isOpen).map(({ path }) => path),
    findings: findings.map((each, index) => withOutcome(toldFinding(each), each, findings.slice(0, index))),
    groups: groups.map((each) => withOutcome(each, each, [])),
    detail: report.detail(0),
  };
}

/** Whether nothing settled a finding. */
function isOpen({ class: found, consequence }: Finding): boolean {
  return ["real", "unknown", "masked"].includes(found) && !consequence;
}

function toldFinding(finding: Finding) {
  const text = (shown: ShownValue | null) => shown?.text ?? null;
  return {
    ...finding,
    old: text(finding.old),
    new: text(finding.new),
    remote: text(finding.remote),
    settledBy: finding.settledBy?.text ?? null,
  };
}

function toldSuggestion(suggestion: Suggestion | null) {
  return {
    suggestion: suggestion && `${suggestion.grade} ${suggestion.rule.join(" ")}`,
    sameIf: suggestion?.sameIf ?? null,
    inside: suggestion?.inside.map(({ path, rule }) => `${path}: ${rule.join(", ")}`) ?? null,
  };
}

describe("inputs", () => {
  const pair = (value: unknown) => ({ id: value });
  test("text, bytes in three encodings and objects give the same result", () => {
    const text = '{"a": "é😀", "n": 9007199254740993}';
    const utf16 = Buffer.from(`\ufeff${text}`, "utf16le");
    const inputs = [
      text,
      new TextEncoder().encode(text),
      new Uint8Array(utf16),
      new TextEncoder().encode(text).buffer,
      new Uint8Array(Buffer.from(utf16).swap16()),
    ];
    for (const old of inputs) {
      for (const now of inputs) expect(whyreplace.compare(old, now).verdict.action).toBe("no-op");
    }
  });

  test("objects are read as JSON.stringify would, but exactly", () => {
    const sparse = [1, undefined, 2];
    const value = {
      d: new Date(0),
      u: undefined,
      b: 9007199254740993n,
      l: sparse,
      w: new Number(3),
      o: Object(4n) as bigint,
      n: null,
    };
    const text = '{"d":"1970-01-01T00:00:00.000Z","b":9007199254740993,"l":[1,null,2],"w":3,"o":4,"n":null}';
    const report = whyreplace.compare(value, text);
    expect(report.identical).toBe(true);
  });

  test("an own key __proto__ survives", () => {
    const old = JSON.parse('{"__proto__": 1, "constructor": 2}') as object;
    expect(whyreplace.compare(old, {}).findings.map(({ path }) => path)).toEqual([
      "__proto__",
      "constructor",
    ]);
  });

  test.each([
    ["NaN", { a: [Number.NaN] }, "a[0]"],
    ["an infinity", { "x.y": Number.POSITIVE_INFINITY }, '["x.y"]'],
    ["a function", { f: () => 1 }, "f"],
    ["a symbol", { s: Symbol("s") }, "s"],
  ])("%s is refused with its path", (_, value, path) => {
    expect(() => whyreplace.compare(value, {})).toThrow(TypeError);
    expect(() => whyreplace.compare(value, {})).toThrow(path);
  });

  class Filled {
    a = 1;
    get b() {
      return 2;
    }
  }
  class Live {
    diff() {}
  }
  const unwrap = "pass a `replacer` that returns its data, or `secret(data)` if that is sensitive";
  const bytes = new Uint16Array([1]);
  const output = {
    __pulumiOutput: true,
    toJSON: () => "Calling [toJSON] on an [Output<T>] is not supported.",
  };

  test.each<[value: object, what: string]>([
    [Promise.resolve("{}"), "a Promise: await it first"],
    [output, "an Output: read its value inside apply()"],
    [new Blob(["{}"]), "a Blob: await its text() first"],
    [new Response("{}"), "a Response: await its text() first"],
    [new Map([["a", 1]]), "a Map: use Object.fromEntries() first"],
    [new Headers({ a: "1" }), "a Headers: use Object.fromEntries() first"],
    [new Set([1]), "a Set: convert it to an array first"],
    [bytes, "a Uint16Array: convert it to an array first"],
    [/a/, `a RegExp: ${unwrap}`],
    [new DataView(bytes.buffer), `a DataView: ${unwrap}`],
    [Object.assign(new Error("no such file"), { code: "ENOENT" }), `an Error: ${unwrap}`],
    [new Live(), `a Live: ${unwrap}`],
    [{ toJSON: () => new Set([1]) }, "a Set: convert it to an array first"],
  ])("%o is refused: its content is not in its fields", (value, what) => {
    expect(() => whyreplace.compare(value, value)).toThrow(new TypeError(`old is ${what}`));
    expect(() => whyreplace.compare({}, { a: [value] })).toThrow(
      new TypeError(`new contains ${what.replace(":", " at a[0]:")}`),
    );
    expect(() => whyreplace.review(value)).toThrow(new TypeError(`plan is ${what}`));
  });

  test("TypeScript rejects invalid arguments", () => {
    // @ts-expect-error
    expect(() => whyreplace.compare(Promise.resolve("{}"), "{}")).toThrow(TypeError);
    // @ts-expect-error
    expect(() => whyreplace.compare("{}", new Map())).toThrow(TypeError);
    // @ts-expect-error
    expect(() => whyreplace.review(new Blob())).toThrow(TypeError);
    // @ts-expect-error
    const misspelt: WordName = "imutable";
    const known: WordName = "immutable";
    // Strings from JSON are untyped.
    const rules: RuleSet = { "*": { a: [known, 'default("x")'], b: misspelt as string } };
    expect(whyreplace.checkRules(rules).map(({ code }) => code)).toEqual(["unknown-word"]);
  });

  test("class instances are read as their fields or their toJSON result", () => {
    const url = new URL("https://example.com/");
    const value = {
      f: new Filled(),
      url,
      none: Object.create(null) as object,
      ["then" as string]: "data",
      get: { text: 1 },
    };
    const text = '{"f":{"a":1},"url":"https://example.com/","none":{},"then":"data","get":{"text":1}}';
    expect(whyreplace.compare(value, text).identical).toBe(true);
  });

  test.each([
    'compare("1", "2", { rules: {} })',
    "review([], { rules: {} })",
    'reviewExports("1", "2", { rules: {} })',
    'checkRules("{}")',
    'detect("{}")',
    'readRules("{}")',
    'rulesIn("{}")',
    'mergeRules("{}", ["{}"])',
  ])("the first call of a process may be %s", (call) => {
    const program = `import("whyreplace").then((whyreplace) => whyreplace.${call})`;
    const { status, stderr } = spawnSync(process.execPath, ["-e", program], {
      cwd: archive.folder,
      encoding: "utf8",
    });
    expect([status, stderr]).toEqual([0, ""]);
  });

  test("a using block disposes of a report", () => {
    const report = whyreplace.compare("1", "2");
    report[Symbol.dispose]();
    expect(() => report.findings).toThrow("disposed");
    const plan = whyreplace.review([]);
    expect(plan[Symbol.dispose]).toBeTypeOf("function");
  });

  test("a resource renders as plain text for every action", () => {
    const { resources } = whyreplace.review(
      [
        { address: "t.changed", type: "t", old: { a: "1" }, new: { a: 2 } },
        { address: "t.new", type: "t", old: null, new: {} },
        { address: "t.gone", type: "t", old: {}, new: null },
        { address: "t.same", type: "t", old: {}, new: {} },
      ],
      { rules: { t: { a: "immutable" } } },
    );
    expect(resources.map((resource) => whyreplace.toText(resource).split("\n")[0])).toEqual([
      "-/+ t.changed  (replace)",
      "  + t.new  (create)",
      "  - t.gone  (destroy)",
      "    t.same  (no changes)",
    ]);
  });

  test("applied and deferred changes are labeled", () => {
    const state = (...names: string[]) => {
      const resource = (name: string) => ({ urn: `urn:pulumi:dev::p::t:m:T::${name}`, type: "t:m:T" });
      return JSON.stringify({ version: 3, deployment: { resources: names.map(resource) } });
    };
    const [, made] = whyreplace.reviewExports(state("old"), state("old", "new")).resources;
    expect(made && whyreplace.toText(made)).toBe("  + t:m:T new  (created)\n");
    const change = { actions: ["delete"], before: { force_destroy: true }, after: null };
    const bucket = { address: "aws_s3_bucket.a", type: "aws_s3_bucket", mode: "managed", change };
    const later = { ...bucket, change: { actions: ["update"], before: { a: 1 }, after: { a: 2 } } };
    const { drift, resources } = whyreplace.review({
      format_version: "1.2",
      resource_changes: [],
      resource_drift: [bucket],
      deferred_changes: [{ reason: "resource_config_unknown", resource_change: later }],
    });
    expect(drift.map(({ atStake, fixes }) => [atStake, fixes])).toEqual([[null, []]]);
    expect([...drift, ...resources].map((resource) => whyreplace.toText(resource).split("\n")[0])).toEqual([
      "  - aws_s3_bucket.a  (removed from state, possible data loss)",
      "  ~ aws_s3_bucket.a  (update, deferred)",
    ]);
  });

  test("an import that Pulumi will reject is reported", () => {
    const urn = "urn:pulumi:dev::p::t:m:T::r";
    const state = (size: number) => ({ urn, type: "t:m:T", inputs: { size }, outputs: { size } });
    const text = (size: number) =>
      whyreplace.toText(
        whyreplace.review({ steps: [{ op: "import", urn, oldState: state(2), newState: state(size) }] }),
      );
    expect(text(2)).not.toContain("will fail");
    expect(text(3)).toMatch(/will fail.*size = 2 -> 3/s);
  });

  test("plain text for unreadable input shows only the cause", () => {
    for (const report of [whyreplace.compare("{", "{}"), whyreplace.review("nothing")])
      expect(whyreplace.toText(report)).toMatch(/^error: (?:old|plan): .+\n$/);
  });

  test("an undefined side of a listed resource is absent", () => {
    const sides = [
      { old: undefined, new: { a: 1 } },
      { old: { a: 1 }, new: undefined },
    ];
    const { resources, diagnostics } = whyreplace.review(
      sides.map((side, index) => ({ address: `t.${index}`, type: "t", ...side })),
    );
    expect(resources.map(({ verdict }) => verdict.action)).toEqual(["create", "delete"]);
    expect(diagnostics).toEqual([]);
  });

  test("null is an absent resource, and undefined is an error", () => {
    const action = (old: object | null, now: object | null) => whyreplace.compare(old, now).verdict.action;
    expect([action(null, { a: 1 }), action({ a: 1 }, null)]).toEqual(["create", "delete"]);
    expect(() => whyreplace.compare({}, undefined as unknown as null)).toThrow(
      new TypeError("new is undefined: pass null for a resource that does not exist"),
    );
    expect(() => whyreplace.review(null as unknown as string)).toThrow(TypeError);
  });

  test("a cycle is refused, the same object twice is not", () => {
    const shared = { x: 1 };
    const cyclic: { a: object[] } = { a: [] };
    cyclic.a.push(cyclic);
    expect(() => whyreplace.compare(cyclic, {})).toThrow("a circular reference at a[0]");
    expect(whyreplace.compare([shared, shared], '[{"x":1},{"x":1}]').identical).toBe(true);
  });

  describe("a live object", () => {
    const client = { region: "eu", send: () => undefined, self: {} };
    client.self = client;
    const vm = (size: number) => ({ size, client, tags: ["a"] });
    const rules = { vm: { client: "ignore" } };

    test("is allowed in an ignored property", () => {
      const { counts, changedProperties } = whyreplace.compare(vm(1), vm(2), { type: "vm", rules });
      expect(counts).toMatchObject({ real: 1, unchanged: 2 });
      expect(changedProperties).toEqual([{ property: "size", action: "update", oldValue: 1, newValue: 2 }]);
    });

    test("is allowed deep inside an ignored property", () => {
      const host = (size: number) => ({ size, disks: [{ gb: size, client }] });
      const inside = { "*": { "disks[*].client": "ignore" } };
      const { changedProperties } = whyreplace.compare(host(1), host(2), { rules: inside });
      expect(changedProperties.map(({ property }) => property)).toEqual(["size", "disks"]);
    });

    test("is allowed in a resource list, by the rules for its type", () => {
      const listed = (type: string) => [{ address: "a", type, old: { size: 1 }, new: vm(2) }];
      const { resources } = whyreplace.review(listed("vm"), { rules });
      expect(resources[0]?.findings.map(({ path, class: found }) => [path, found])).toEqual([
        ["size", "real"],
        ["tags", "real"],
      ]);
      expect(() => whyreplace.review(listed("disk"), { rules })).toThrow("a function at [0].new.client.send");
    });

    test("is allowed by the rules for its address", () => {
      const listed = [{ address: "a", type: "disk", old: vm(1), new: vm(2) }];
      const [resource] = whyreplace.review(listed, { rules: { a: { client: "ignore" } } }).resources;
      expect(resource?.counts.real).toBe(1);
    });

    test("is refused elsewhere", () => {
      expect(() => whyreplace.compare(vm(1), vm(2), { type: "disk", rules })).toThrow(
        "old contains a function at client.send",
      );
      expect(() => whyreplace.compare({ a: client }, {}, { type: "vm", rules })).toThrow(TypeError);
    });
  });

  test.each([[undefined], [1], [true]])("%s is not a document", (value) => {
    expect(() => whyreplace.compare(value as unknown as string, {})).toThrow(TypeError);
  });

  test("a lone surrogate in a string has a position instead of becoming another character", () => {
    const { format, diagnostics } = whyreplace.compare('{"a": "\ud800"}', "{}");
    expect(format).toBe("refused");
    expect(diagnostics[0]).toMatchObject({ code: "encoding", range: { start: { line: 1, column: 8 } } });
  });

  test("100,000 levels give a diagnostic, as text and as an object, and the module survives", () => {
    const levels = 100_000;
    let nested: object = [];
    for (let level = 1; level < levels; level++) nested = [nested];
    for (const deep of ["[".repeat(levels) + "]".repeat(levels), nested]) {
      expect(whyreplace.compare(deep, "[]").diagnostics[0]).toMatchObject({
        code: "too-deep",
        document: "old",
      });
    }
    expect(whyreplace.compare(pair(1), pair(2)).verdict.action).toBe("update");
  });
});

describe("options", () => {
  test.each([
    [{ rule: {} }, 'unknown option "rule"'],
    [{ constructor: 1 }, 'unknown option "constructor"'],
    [{ oldIs: "old" }, '"oldIs" must be "inputs" or "state"'],
    [{ type: 3 }, '"type" must be a non-empty string'],
    [{ type: "" }, '"type" must be a non-empty string'],
    [null, "options must be an object"],
    [{ limits: { deep: 3 } }, 'unknown limit "deep"'],
    [{ limits: { depth: -1 } }, '"depth" must be an integer'],
    [{ reveal: [1] }, '"reveal" must be a list'],
    [{ rules: 3 }, '"rules" must be'],
  ])("%j is a TypeError", (options, message) => {
    expect(() => whyreplace.compare("{}", "{}", options as unknown as Options)).toThrow(TypeError);
    expect(() => whyreplace.compare("{}", "{}", options as unknown as Options)).toThrow(message);
  });
});

describe("options of a plan", () => {
  const plan = planOf([replaced("db.main", "size", '"5"', "5")]);

  test.each<[option: Options]>([
    [{ ignoreChanges: ["size"] }],
    [{ dialect: "pulumi" }],
    [{ type: "db" }],
    [{ remote: "{}" }],
  ])("%j applies to one resource and is rejected", (option) => {
    const [name = ""] = Object.keys(option);
    const again = whyreplace.review(plan);
    for (const run of [() => whyreplace.review(plan, option), () => again.decide(option)]) {
      expect(run).toThrow(TypeError);
      expect(run).toThrow(`the option "${name}" applies only to a single resource`);
    }
  });

  test("options for all resources apply", () => {
    const options = { rules: { db: { size: "integer" } }, reveal: ["*"], limits: { depth: 100 } };
    const report = whyreplace.review(plan, { ...options, type: undefined } as Options);
    expect(report.resources[0]?.verdict.action).toBe("no-op");
    expect(report.decide(options).resources[0]?.verdict.action).toBe("no-op");
  });
});

describe("reports", () => {
  const old = '{"a": "1", "b": 1}';
  const now = '{"a": 1, "b": 2}';

  test("are decided again without being read again", () => {
    const first = whyreplace.compare(old, now, { rules: { "*": { a: "immutable" } } });
    const second = first.decide({ rules: { "*": { a: ["immutable", "integer"] } }, rulesApplied: true });
    expect([first, second].map((report) => report.verdict.action)).toEqual(["replace", "update"]);
    expect(first.findings[0]?.class).toBe("real");
    expect(second.findings[0]?.class).toBe("spurious");
  });

  test("of unreadable input have diagnostics, and no outcome", () => {
    const refused = whyreplace.compare('{"a": 1', now, { type: "topic" });
    for (const report of [refused, refused.decide(), refused.toJSON()]) {
      expect(report).toMatchObject({ format: "refused", identical: false, findings: [], groups: [] });
      expect(report.diagnostics[0]).toMatchObject({ severity: "error", document: "old" });
    }
    for (const name of ["verdict", "conclusion"] as const)
      expect(() => refused[name]).toThrow(`old: ${refused.diagnostics[0]?.message}`);
    expect([refused.detail(0), refused.keys("unchanged").total]).toEqual([null, 0]);
  });

  test("under rules without a type throw the error with its remedy", () => {
    const refused = whyreplace.compare({ a: 1 }, { a: 2 }, { rules: '{"a": "immutable"}' });
    expect(() => refused.verdict).toThrowErrorMatchingInlineSnapshot(`
      [Error: no verdict: rules: expected an object of property paths for this resource type
      Put rules for all resource types under "*": {"*": {"path": "keyword"}}.]
    `);
  });

  test("of two stack exports are plans", () => {
    const urn = "urn:pulumi:dev::shop::aws:s3/bucket:Bucket::logs";
    const state = (acl: string) => ({
      version: 3,
      deployment: { resources: [{ urn, custom: true, type: "aws:s3/bucket:Bucket", inputs: { acl } }] },
    });
    const [before, after] = [state("private"), state("public-read")];
    const plan = whyreplace.reviewExports(before, JSON.stringify(after));
    expect(plan.format).toBe("pulumi-export");
    expect(plan.resources.map(({ address, verdict }) => [address, verdict.action])).toEqual([
      [urn, "update"],
    ]);
    expect(whyreplace.compare(JSON.stringify(before), JSON.stringify(after))).toMatchObject({
      format: "refused",
      diagnostics: [{ code: "stack-exports", notes: [expect.stringContaining("reviewExports()")] }],
    });
    expect(whyreplace.reviewExports(old, now)).toMatchObject({ format: "refused", resources: [] });
  });

  test("of compare() refuse two plans, and point to comparePlans()", () => {
    const plan = JSON.stringify({ format_version: "1.2", resource_changes: [] });
    expect(whyreplace.compare(plan, plan)).toMatchObject({
      format: "refused",
      diagnostics: [{ code: "two-plans", notes: [expect.stringContaining("comparePlans()")] }],
    });
  });

  test("list the changed properties for a planner", () => {
    const before = `{"size": "5", "disk": {"gb": 1, "kind": "x"}, "id": 1, "zone": "a", "gone": [true], "exact": 0.1,
      "password": "hunter2", "auth": {"token": "hunter2", "user": "a"}, "__proto__": {"a": 1}}`;
    const after = `{"size": 5, "disk": {"gb": 12345678901234567890, "kind": "x"}, "id": 9007199254740993, "zone": "b", "made": null,
      "exact": 1.50, "password": "hunter3", "auth": {"token": "hunter2", "user": "b"}, "__proto__": {"a": 1765974602123456}}`;
    const rules = { "*": { size: "integer", zone: "immutable" } };
    const comparison = whyreplace.compare(before, after, { rules });
    const disk = { oldValue: { gb: 1, kind: "x" }, newValue: { gb: "12345678901234567890", kind: "x" } };
    expect([...comparison.changedProperties].sort((a, b) => a.property.localeCompare(b.property))).toEqual([
      { property: "__proto__", action: "update", oldValue: { a: 1 }, newValue: { a: 1765974602123456 } },
      { property: "auth", action: "update", masked: true },
      { property: "disk", action: "update", ...disk },
      { property: "exact", action: "update", oldValue: 0.1, newValue: 1.5 },
      { property: "gone", action: "delete", oldValue: [true] },
      { property: "id", action: "update", oldValue: 1, newValue: "9007199254740993" },
      { property: "made", action: "add", newValue: null },
      { property: "password", action: "update", masked: true },
      { property: "zone", action: "replace", oldValue: "a", newValue: "b" },
    ]);
    expect(comparison.decide({ rules, reveal: ["password"] }).changedProperties).toContainEqual({
      property: "password",
      action: "update",
      oldValue: "hunter2",
      newValue: "hunter3",
    });
    // Each property once, however many differences it has and wherever they are found.
    const [old, now] = [
      { a: { x: 1 }, b: 1, c: 1 },
      { a: { x: 2, y: 1 }, b: 2, c: 1 },
    ];
    const names = (remote?: string) =>
      whyreplace.compare(old, now, { remote, rules: { "*": { "a.y": "immutable" } } }).changedProperties;
    const told = [names(), names('{"a": {"z": 1}, "b": 3, "c": 1}')].map((all) =>
      all.map(({ property, action }) => `${property} ${action}`).sort(),
    );
    expect(told).toEqual(Array(2).fill(["a replace", "b update"]));
    expect(names("null")).toEqual([]);
    expect(whyreplace.compare(null, now).changedProperties).toEqual([]);
    expect(whyreplace.compare(before, before).changedProperties).toEqual([]);
    expect(() => whyreplace.compare("{", after).changedProperties).toThrow("no verdict: old: ");
    const misspelt = whyreplace.compare(
      { a: 1, b: 1 },
      { a: 2, b: 1 },
      { rules: { "*": { a: "imutable" } } },
    );
    expect(() => misspelt.changedProperties).toThrow("imutable");
  });

  test("list changed properties against the remote state if it is given", () => {
    const remote = '{"a": 3, "b": 1, "kept": 1, "key": "x"}';
    const secret = '{"4dabf18193072939515e22adb298388d": "1b47061264138c4ac30d75fd1eb44270", "value": "x"}';
    const [before, after] = [1, 2].map((a) => `{"a": ${a}, "b": 1, "kept": 2, "key": ${secret}}`);
    const rules = { "*": { kept: "ignore-remote" } };
    const next = after?.replace('"value": "x"', '"value": "y"') ?? "";
    expect(
      whyreplace.compare(before ?? "", next, { remote, rules, dialect: "pulumi" }).changedProperties,
    ).toEqual([
      { property: "a", action: "update", oldValue: 3, newValue: 2 },
      { property: "key", action: "update", masked: true },
    ]);
  });

  test("a verdict is accepted as providerDiff", () => {
    const [old, now] = [{ size: 1 }, { size: 2 }];
    const rules = { "*": { size: "immutable" } };
    const { verdict } = whyreplace.compare(old, now, { rules });
    const { happens, diagnostics } = whyreplace.compare(old, now, { rules, providerDiff: verdict });
    expect(happens).toMatchObject({ action: "replace", reasons: ["size"] });
    expect(diagnostics).toEqual([]);
  });

  test("a plain comparison has no resources key", () => {
    expect("resources" in whyreplace.compare({ a: 1 }, { a: 2 }).toJSON()).toBe(false);
  });

  test("dependents are transitive and include unchanged resources", () => {
    const plan = whyreplace.review([
      { address: "network", old: { size: 1 }, new: { size: 2 } },
      { address: "db", old: {}, new: {}, dependsOn: ["network"] },
      { address: "app", old: {}, new: {}, dependsOn: ["db"] },
      { address: "unrelated", old: {}, new: {} },
    ]);
    const dependents = plan.resources.map(({ id, address }) => [
      address,
      plan.dependents(id).listed.map(({ address }) => address),
    ]);
    expect(Object.fromEntries(dependents)).toEqual({
      network: ["db", "app"],
      db: ["app"],
      app: [],
      unrelated: [],
    });
  });

  test("have structured paths", () => {
    const list = (port: string, size: number) => ({
      env: [
        { name: "HOME", value: "/" },
        { name: "PORT", value: port },
      ],
      disks: [
        { id: 1, size: 0 },
        { id: 2, size },
      ],
      "a.b": [{ c: port }],
    });
    const rules = { "*": { env: "keyed(name)", disks: "keyed(id)" } };
    const { findings } = whyreplace.compare(list("1", 1), list("2", 2), { rules });
    expect(findings.map(({ path, steps }) => [path, steps])).toEqual([
      ['env[name="PORT"].value', ["env", { name: "PORT" }, "value"]],
      ["disks[id=2].size", ["disks", { id: 2 }, "size"]],
      ['["a.b"][0].c', ["a.b", 0, "c"]],
    ]);
  });

  test("keep their findings as plain data", () => {
    const report = whyreplace.compare(old, now);
    const data = JSON.parse(JSON.stringify(report)) as PlainComparison;
    expect(data).toMatchObject({ schema: 2, format: "pair", findings: [{ path: "a" }, { path: "b" }] });
    expect(structuredClone(report)).toEqual(data);
    expect(Object.keys(data)).toEqual([
      "schema",
      "version",
      "format",
      "identical",
      "type",
      "happens",
      "verdict",
      "counts",
      "updateBody",
      "reallyChanges",
      "findings",
      "groups",
      "rows",
      "coverage",
      "conclusion",
      "diagnostics",
    ]);
  });

  test("stay readable after many undisposed later reports", () => {
    const long = (value: string) => JSON.stringify({ a: value, filler: "x".repeat(1_000_000) });
    const first = whyreplace.compare(long("old"), long("new"));
    const decided = first.decide({ rules: { "*": { a: "ignore" } } });
    first.dispose();
    const reports = Array.from({ length: 20 }, (_, at) => whyreplace.compare(long("old"), long(`new ${at}`)));
    expect(reports.map(({ findings }) => findings[0]?.new?.text)).toEqual(
      reports.map((_, at) => JSON.stringify(`new ${at}`)),
    );
    expect(decided.findings.map(({ class: found }) => found)).toEqual(["ignored"]);
  });

  test("keep the original bytes, even when they are rebuilt", () => {
    const bytes = Buffer.from('[{"address": "a", "old": {"a": 1}, "new": {"a": 2}}]');
    const reports = () => [whyreplace.compare(bytes, "[]"), whyreplace.review(bytes)];
    const [expected, unread] = [JSON.stringify(reports()), reports()];
    bytes.fill(0);
    for (let count = 0; count < 10_000; count++) whyreplace.compare("1", "2");
    expect(JSON.stringify(unread)).toBe(expected);
  });

  test("set a property whose name has a lone surrogate", () => {
    expect(whyreplace.compare("{}", '{"\\ud800": 1}').updateBody?.set).toHaveLength(1);
  });

  test("can be decided again without an unreadable extra input", () => {
    const refused = whyreplace.compare(old, now, { remote: "{" });
    expect(refused.format).toBe("refused");
    expect(refused.decide().findings).toHaveLength(2);
  });

  test("keep fields read before disposal, and throw for the rest", () => {
    const [read, unread] = [whyreplace.compare(old, now), whyreplace.compare(old, now)];
    expect(read.findings).toHaveLength(2);
    for (const report of [read, unread]) report.dispose();
    read.dispose();
    expect(read.findings).toHaveLength(2);
    expect(() => unread.findings).toThrow("disposed");
    expect(() => read.decide()).toThrow("disposed");
  });

  test("ranges cut the value out of the text", () => {
    const text = '{"é😀": "x",\r\n "n":  42}';
    const [first, second] = whyreplace.compare(text, "{}").findings;
    const cut = (shown: ShownValue | null | undefined) =>
      text.slice(shown?.range?.start.offset, shown?.range?.end.offset);
    expect([cut(first?.old), cut(second?.old)]).toEqual(['"x"', "42"]);
    expect(second?.old?.range?.start).toMatchObject({ line: 2, column: 8 });
  });
});

describe("rules", () => {
  test("are checked without documents", () => {
    const diagnostics = whyreplace.checkRules({ topic: { a: "imutable", "b.": "integer" } });
    expect(diagnostics.map(({ code, document }) => `${document} ${code}`)).toEqual([
      "rules unknown-word",
      "rules path-syntax",
    ]);
    expect(diagnostics[0]?.message).toContain("immutable");
    expect(whyreplace.checkRules('{"*": {"a": ["integer", "immutable"]}}')).toEqual([]);
  });

  test("have a catalog with correct examples", () => {
    const words = whyreplace.catalogue();
    expect(words.map(({ name }) => name)).toContain("increase-only");
    for (const { written, equal, different } of words.filter(({ family }) => family === "equality")) {
      const action = (pair: [string, string] | null) => {
        // An empty text is a missing value.
        const [a, b] = (pair ?? ["", ""]).map((value) => (value === "" ? "{}" : `{"x": ${value}}`));
        return whyreplace.compare(a ?? "", b ?? "", { rules: { "*": { x: written } }, rulesApplied: true })
          .verdict.action;
      };
      expect([written, action(equal), action(different)]).toEqual([written, "no-op", "update"]);
    }
  });
});

test.each([
  ["tiny documents", 60_000, 'compare("1", "2")'],
  ["bytes", 1_000, 'compare(Buffer.from(long), "1")'],
  ["plans", 1_000, "review(long)"],
])("a loop over %s fits in 64 MB without disposal", { tags: "slow" }, (_, count, call) => {
  const script = `import { compare, review } from "whyreplace";
    const long = JSON.stringify([{ address: "a", old: {}, new: { a: "x".repeat(100_000) } }]);
    for (let count = 0; count < ${count}; count++) if (${call}.format === "refused") process.exit(1);`;
  const args = ["--wasm-max-mem-pages=1024", "--input-type=module", "--eval", script];
  expect(() => execFileSync(process.execPath, args, { cwd: archive.folder })).not.toThrow();
});

describe("with memory for 16 MB", () => {
  /** Prints the error of an oversized call, the state of an earlier report and the result of the next call. */
  function outcomesOf(call: string) {
    const script = join(archive.folder, "node_modules", "memory.mjs");
    writeFileSync(
      script,
      `import { compare, init } from "whyreplace";
       const list = (element, length) => "[" + Array(length).fill(element).join(",") + "]";
       const outcome = (run) => { try { return run(); } catch (error) { return error.message; } };
       await init();
       const earlier = compare('{"a": 1}', '{"a": 2}');
       const said = outcome(() => { const report = ${call}; return report.diagnostics[0]?.code ?? "no problem"; });
       const findings = outcome(() => earlier.findings.length);
       const next = compare('{"a": 1}', '{"a": 2}').verdict.action;
       console.log(JSON.stringify({ said, findings, next }));`,
    );
    const pages = "--wasm-max-mem-pages=256";
    const out = execFileSync(process.execPath, [pages, script], {
      encoding: "utf8",
      stdio: ["ignore", "pipe", "ignore"],
    });
    return JSON.parse(out) as unknown;
  }

  test.each([
    ["a document that fits", 'compare(list("1", 1000), "[]")', "no problem"],
    ["one whose values do not fit", 'compare(list("1", 3_000_000), "[]")', "out-of-memory"],
    [
      "one whose text does not fit",
      'compare(list("1", 20_000_000), "[]")',
      "not enough memory for this document",
    ],
  ])("%s", (_, call, said) => {
    expect(outcomesOf(call)).toEqual({ said, findings: 1, next: "update" });
  });

  test("after a trap, the next call gets a new instance and earlier reports throw", () => {
    const said = expect.stringContaining("out of memory");
    const findings = "this report was lost when the WebAssembly module restarted; run the comparison again";
    expect(outcomesOf('compare(list("1", 100_000), list("2", 100_000))')).toEqual({
      said,
      findings,
      next: "update",
    });
  });
});

const EXAMPLES = ["README.md", "docs/api.md"].flatMap((file) => {
  const text = readFileSync(join(import.meta.dirname, "..", "..", "..", file), "utf8");
  // tests/cli/manual-outputs.test.ts runs the programs that are followed by their output.
  const blocks = text.matchAll(/```js\n((?:(?!```).*\n)*)```(?!\n\nIt prints:)/g);
  return [...blocks].map(([, code = ""], at) => ({ file, at, code }));
});

test("the documentation has its examples", () => expect(EXAMPLES).toHaveLength(3));

test.each(EXAMPLES)("example $at of $file runs unchanged", ({ file, at, code }) => {
  const script = join(archive.folder, "node_modules", `${file.replace("/", "-")}-${at}.mjs`);
  writeFileSync(script, code);
  const printed = execFileSync(process.execPath, [script], { encoding: "utf8" }).trim().split("\n");
  const promised = [...code.matchAll(/console\.log\(.*\/\/ (.*)$/gm)].map(([, value]) => value);
  expect(promised.length).toBeGreaterThan(1);
  expect(printed).toEqual(promised);
});

describe("rule files of other tools", () => {
  const yaml =
    "resources:\n  jobs:\n    recreate_on_changes:\n      - field: kind\n        reason: immutable\n";
  test("become rules that decide", () => {
    const { rules, diagnostics } = whyreplace.readRules(yaml);
    expect(diagnostics).toEqual([]);
    expect(JSON.parse(rules)).toEqual({ jobs: { kind: 'immutable("immutable")' } });
    const report = whyreplace.compare({ kind: "a" }, { kind: "b" }, { type: "jobs", rules });
    expect(report.verdict.action).toBe("replace");
  });

  test("are merged in order", () => {
    const generated = yaml.replace("reason: immutable", "reason: spec");
    const { rules } = whyreplace.readRules(
      [yaml, new TextEncoder().encode(generated)],
      "databricks-resources",
    );
    expect(JSON.parse(rules)).toEqual({
      jobs: { kind: ['immutable("immutable")', 'immutable("spec", generated)'] },
    });
  });

  test("report unsupported entries, and reject unknown formats", () => {
    expect(whyreplace.readRules("[]").diagnostics.map(({ code }) => code)).toEqual(["rule-file-unknown"]);
    expect(() => whyreplace.readRules(yaml, "chef" as "pulumi-schema")).toThrow('unknown format "chef"');
    expect(() => whyreplace.readRules(3 as unknown as string)).toThrow("text must be");
  });
});

describe("the text of a rule set", () => {
  const text = '{"topic": {"name": ["trim", "immutable"]}}';
  test("is read by type and path", () => {
    expect(whyreplace.rulesIn(text)).toEqual([
      { type: "topic", rules: [{ path: "name", words: ["trim", "immutable"] }] },
    ]);
    expect(whyreplace.rulesIn("[]")).toBe(null);
  });

  test("is edited only at the changed rule", () => {
    const { mergeRules, setWords } = whyreplace;
    expect(setWords(text, "topic", "name", ["mutable"], ["cost"])).toBe(
      '{"topic": {"name": ["trim", "mutable"]}}',
    );
    expect(setWords(text, "topic", "name", [])).toBe('{"topic": {}}');
    const others = [{ topic: { name: "unique" }, queue: { name: "trim" } }, '{"*": {"__proto__": "set"}}'];
    expect(mergeRules(text, others, ["topic", "*"])).toBe(
      '{"topic": {"name": ["trim", "immutable", "unique"]}, "*": {"__proto__": "set"}}',
    );
    expect(mergeRules("no rules", others)).toBe("no rules");
  });
});

test("excludedFromUpdate withholds a key", () => {
  const { updateBody } = whyreplace.compare({ a: 1, b: 1 }, { a: 2, b: 2 }, { excludedFromUpdate: ["b"] });
  expect(updateBody).toMatchObject({ set: ["a"], withheld: ["b"] });
});

test("threeWayPolicy is accepted beside remote", () => {
  const options = { remote: { a: 1 }, threeWayPolicy: "earlier" } as const;
  expect(whyreplace.compare({ a: 1 }, { a: 2 }, options).verdict.action).toBe("update");
});
