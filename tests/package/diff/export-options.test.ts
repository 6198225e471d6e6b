// Each of the page's exports says what it does, and gives the page's verdict or names the reason.

import { mkdtempSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { describe, expect, inject, test } from "vitest";
import { compare } from "whyreplace";
import type { Diff } from "whyreplace/diff";
import { facts } from "whyreplace/provider-facts";
import { withInference } from "#package/facts/fitting-types.js";
import { type ExportKind, exportOf } from "../../../www/src/engine/exports.js";
import { DEFAULT_INPUTS, type Inputs, pairOptions, settingsOf } from "../../../www/src/engine/inputs.js";
import { Session } from "../../../www/src/engine/session.js";
import { NO_SELECTION } from "../../../www/src/report/types.js";
import { nestedPair } from "../../support/nested-pairs.js";
import { runTypeScript } from "../../support/normalizers.js";
import { scaled } from "../../support/sampling.js";
import { seeded } from "../../support/seeded.js";

type Props = Record<string, unknown>;
type Choices = Partial<Omit<Inputs, "rules">>;

interface Decider {
  rules: { "*": object };
  decide(last: object, now: object, live?: object): Diff;
  testDecide?(): void;
}

const folder = mkdtempSync(join(dirname(inject("package")), "options-"));
const DIFF = JSON.stringify(join(process.cwd(), "js/diff/node-bundle.ts"));
let count = 0;

function page(old: Props, now: Props, rules: object, choices: Choices = {}) {
  const inputs = { ...DEFAULT_INPUTS, ...choices, rules: JSON.stringify(rules) };
  const settings = { ...settingsOf(inputs), reveal: [], facts: { tables: {}, schemas: "" } };
  const session = new Session(compare(old, now, pairOptions(settings)), settings);
  const action = session.presenter.result(NO_SELECTION).pair?.outcomes.at(-1)?.action;
  return { action, exported: (kind: ExportKind) => exportOf(session, kind, true) };
}

function moduleOf({ text }: { text: string }): Promise<Decider> {
  const file = join(folder, `${count++}.ts`);
  writeFileSync(file, text.replace('"whyreplace/diff"', DIFF));
  return import(file);
}

const ignoring = (...ignoreChanges: string[]): Choices => ({ options: { ignoreChanges } });

test("the npm tab says that the code lacks an inferred type", () => {
  const old = { function_name: "a", role: "r", handler: "h", memory_size: 512, runtime: "python3.12" };
  const settings = { ...settingsOf(DEFAULT_INPUTS), reveal: [], facts: withInference(facts) };
  const session = new Session(compare(old, { ...old, function_name: "b" }, pairOptions(settings)), settings);
  expect(exportOf(session, "package", true).run?.unlike).toMatchSnapshot();
});

test("the npm tab says that a fact does not count for an added element", () => {
  const side = (instances: number) => ({ instances, data_disk: [{ lun: 0, disk_encryption_set_id: "k" }] });
  const rules = JSON.stringify({ "*": { data_disk: "keyed(lun)", "data_disk[*].lun": "mutable" } });
  const inputs = { ...DEFAULT_INPUTS, rules, type: "azurerm_linux_virtual_machine_scale_set" };
  const settings = { ...settingsOf(inputs), reveal: [], facts };
  const session = new Session(compare(side(1), side(2), pairOptions(settings)), settings);
  expect(exportOf(session, "package", true).run?.unlike).toMatchSnapshot();
});

describe("a keyed list whose key has no cost", () => {
  const side = { disks: [{ name: "boot", kind: "ssd" }] };
  const KEYED = { disks: "keyed(name)", "disks[*].kind": "immutable" };

  test.each(["package", "typescript", "python"] as const)(
    "gets a question instead of the code: %s",
    (kind) => {
      const { text, openLists } = page(side, side, { "*": KEYED }).exported(kind);
      expect([text, openLists]).toEqual(["", new Map([["disks", ["disks[*].name"]]])]);
    },
  );

  test("is not asked about if the npm module ignores it", async () => {
    const { decide } = await moduleOf(
      page(side, side, { "*": KEYED }, ignoring("disks")).exported("package"),
    );
    expect(decide(side, { disks: [] }).action).toBe("no-op");
  });

  test("is answered by a forcing cost beside a normalizer that providers lack", async () => {
    const now = { disks: [...side.disks, { name: "data", kind: "hdd" }] };
    const { exported } = page(side, now, { "*": { ...KEYED, "disks[*].name": ["url", "immutable"] } });
    const { decide } = await moduleOf(exported("package"));
    expect(decide(side, now).action).toBe("replace");

    // A provider throws for the unsupported rule, and the dialog says so.
    const { text: source, forecast } = exported("typescript");
    const [answer] = await runTypeScript([{ source, pairs: [{ old: side, now }] }]);
    expect([answer?.diffs[0]?.isRefused, forecast?.isExistingRefused]).toEqual([true, true]);
  });

  test("does not hold back the rule file", () => {
    expect(JSON.parse(page(side, side, { "*": KEYED }).exported("rules").text)).toEqual({ "*": KEYED });
  });

  test.each([
    ["mutable", "update"],
    ["immutable", "replace"],
  ])("once it is %s, gives a module that decides on %s for an added element", async (cost, action) => {
    const { exported } = page(side, side, { "*": { ...KEYED, "disks[*].name": cost } });
    const { decide } = await moduleOf(exported("package"));
    expect(decide(side, { disks: [...side.disks, { name: "data", kind: "hdd" }] }).action).toBe(action);
  });
});

describe("Old's role", () => {
  const [old, now] = [{ zone: "a", note: "x" }, { zone: "b" }];

  test.each<[string, object, Choices, Record<string, string>]>([
    ["an open question", {}, {}, { inputs: "replace", response: "no-op" }],
    ["an ignored key", { note: "ignore" }, {}, { inputs: "replace" }],
    ["a key that the service sets", { note: "computed" }, {}, { response: "no-op" }],
    ["a removed key", {}, { oldIs: "inputs" }, { inputs: "replace" }],
  ])("with %s", async (_, answer, choices, actions) => {
    const exported = page(old, now, { "*": { zone: "immutable", ...answer } }, choices).exported("package");
    const { calls = [], unlike } = exported.run ?? {};
    expect([Object.fromEntries(calls.map(({ role, action }) => [role, action])), unlike]).toEqual([
      actions,
      undefined,
    ]);
    expect("testDecide" in (await moduleOf(exported))).toBe(calls.length === 1);
  });
});

describe("an ignored path", () => {
  const [old, now] = [
    { net: { cidr: "a", key: "k-1" }, size: 1 },
    { net: { cidr: "b", key: "k-2" }, size: 1 },
  ];
  const own = {
    net: "immutable",
    "net.cidr": ["computed", "immutable"],
    "net.key": ["trim", "secret"],
    size: "immutable",
  };
  const expected = { net: "ignore", "net.key": "secret", size: "immutable" };

  test("takes the place of the rules at and below it, except secret", async () => {
    const { exported } = page(old, now, { "*": own }, ignoring("net"));
    const { rules, decide } = await moduleOf(exported("package"));
    expect([rules, decide(old, now).action]).toEqual([{ "*": expected }, "no-op"]);
    expect([JSON.parse(exported("rules").text), exported("rules").lacks]).toEqual([
      { "*": expected },
      undefined,
    ]);
  });

  test("keeps `unique`, so another key's replacement still deletes first", async () => {
    const rules = { "*": { name: ["immutable", "unique"], zone: "immutable" } };
    const old = { name: "jobs", zone: "a" };
    const now = { ...old, zone: "b" };
    const { exported } = page(old, now, rules, ignoring("name"));

    expect((await moduleOf(exported("package"))).decide(old, now).deleteBeforeReplace).toBe(true);
    expect(JSON.parse(exported("rules").text)["*"].name.toSorted()).toEqual(["ignore", "unique"]);
  });

  test.each<[string, object, boolean]>([
    ["disks[*]", {}, true],
    ["disks[0].size", { disks: "keyed(name)" }, true],
    ["disks[*].size", {}, false],
  ])("%s beside %j has a limit that the sample does not show: %s", (path, rules, hasLimit) => {
    const side = (zone: string) => ({ zone, disks: [{ name: "a", size: 1 }] });
    const { exported } = page(side("a"), side("b"), { "*": { zone: "immutable", ...rules } }, ignoring(path));
    expect([exported("package").run?.unlike, exported("rules").lacks].map(Boolean)).toEqual([
      hasLimit,
      hasLimit,
    ]);
  });

  test("becomes a rule beside one that stays an option", () => {
    const side = (zone: string) => ({ zone, disks: [{ name: "a", kind: zone }] });
    const rules = { "*": { zone: "immutable", disks: "keyed(name)" } };
    const { text, lacks } = page(side("a"), side("b"), rules, ignoring("zone", "disks[0].kind")).exported(
      "rules",
    );

    expect(JSON.parse(text)).toEqual({ "*": { zone: "ignore", disks: "keyed(name)" } });
    expect(lacks).toContain("`--ignore-changes 'disks[0].kind'`");
  });

  test("changes no other type's rules", () => {
    const others = { "*": { net: "immutable" }, queue: own };
    const { exported } = page(old, now, { ...others, topic: own }, { ...ignoring("net"), type: "topic" });
    expect(JSON.parse(exported("rules").text)).toEqual({ ...others, topic: expected });
  });

  test.each<[string, object, Props, string]>([
    ["be refused", { a: { ports: "immutable" }, b: {} }, { ports: [2] }, "ports"],
    ["hide an added element", {}, { ports: [1, 2] }, "ports[*]"],
  ])("stays an option if the rule file would %s", (_, rules, now, path) => {
    const { text, lacks } = page({ ports: [1] }, now, rules, ignoring(path)).exported("rules");
    expect(JSON.parse(text)).toEqual(rules);
    expect(lacks).toContain(`--ignore-changes '${path}'`);
  });
});

describe("with seeded answers and options", () => {
  const IGNORED = [
    "health",
    "health.interval",
    "listeners",
    "listeners[*].port",
    "env",
    "env[*]",
    "name",
    "*",
  ];

  function trial(seed: number) {
    const random = seeded(seed);
    const { pair, rules } = nestedPair(seed);
    const { __provider: _code, __defaults: _defaults, ...inputs } = pair.old;
    const { __provider: _newCode, __defaults: _newDefaults, ...now } = pair.now;

    const old = { ...inputs, ...[{}, { id: 7 }, { id: null }][random(3)] };
    const answers = { ...rules, ...[{}, {}, { id: "computed" }, { id: "immutable" }][random(4)] };
    const type = ["", "gateway"][random(2)] as string;
    const choices: Choices = {
      type,
      rulesApplied: true,
      oldIs: ([undefined, "inputs", "state"] as const)[random(3)],
      dialect: random(5) === 0 ? "pulumi" : "json",
      options: {
        ignoreChanges: IGNORED.filter(() => random(7) === 0),
        ...(random(8) === 0 && { remote: JSON.stringify({ ...old, name: "other" }) }),
      },
    };
    const pageWith = (own: object) => page(old, now, { [type || "*"]: own }, choices);

    const { openLists = [] } = pageWith(answers).exported("typescript");
    const keys = [...openLists.values()].flat();
    const costs = keys.map((key) => [key, ["mutable", "immutable"][random(2)]]);
    return { old, now, choices, ...pageWith({ ...answers, ...Object.fromEntries(costs) }) };
  }

  const seeds = Array.from({ length: scaled(140) }, (_, index) => index + 1);

  test.for(seeds)("the npm module gives the verdict, or names the reason: seed %i", async (seed) => {
    const { old, now, action, exported } = trial(seed);
    const { run, lacks, ...source } = exported("package");
    const { decide } = await moduleOf(source);
    const call = () => (run?.calls[0]?.role === "response" ? decide(now, now, old) : decide(old, now));

    if (run?.unlike === undefined) {
      const result = call();
      expect(result.unrepaired.length > 0 ? "replace" : result.action).toBe(action);
    } else {
      // That the results differ is no reason.
      expect(lacks ?? run.unlike).not.toMatch(/unlike the page\.$/);
    }
  });

  test("the Pulumi code does", async () => {
    const trials = seeds.map(trial).map((each) => ({ ...each, code: each.exported("typescript") }));
    const answers = await runTypeScript(
      trials.map(({ old, now, code }) => ({ source: code.text, pairs: [{ old, now }] })),
    );

    for (const [index, { action, code }] of trials.entries()) {
      const { changes, replaces = [], isRefused = false } = answers[index]?.diffs[0] ?? {};
      const given = replaces.length > 0 ? "replace" : ["no-op", "update"][Number(changes)];
      const label = `seed ${seeds[index]}`;
      expect(isRefused, label).toBe(code.forecast?.isExistingRefused);
      if (!isRefused && code.lacks === undefined) expect(given, label).toBe(action);
    }
  });

  test.for(seeds)("the rule file does, with the options that it names: seed %i", (seed) => {
    const { old, now, action, choices, exported } = trial(seed);
    const { text, lacks = "" } = exported("rules");
    const { remote, ignoreChanges } = choices.options ?? {};
    const named: Choices = {
      ...(lacks.includes("--type") && { type: choices.type as string }),
      ...(lacks.includes("--dialect pulumi") && { dialect: "pulumi" }),
      oldIs: /--old-is (\w+)/.exec(lacks)?.[1] as Inputs["oldIs"],
      rulesApplied: lacks.includes("--rules-applied"),
      options: {
        ...(lacks.includes("--remote") && remote && { remote }),
        ...(lacks.includes("--ignore-changes") && ignoreChanges && { ignoreChanges }),
      },
    };
    expect(page(old, now, JSON.parse(text), named).action).toBe(action);
  });
});
