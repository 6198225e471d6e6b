// Gates on two streams of manifests. tests/cli/cases/pairs/stream-gates has their wording, and their other obstacles.

import { expect, test } from "vitest";
import { type Approval, compare, type GateOptions, gate, toText } from "whyreplace";
import { asHook, crane, horn, list, object, streams } from "../../support/manifests.js";

const account = object("ServiceAccount miller");
const silo = object("PersistentVolumeClaim silo");

const upgrade = (old: object[], now: object[]) =>
  streams([account, ...old], [account, ...now], { rules: {} });

const allowing = (action: Approval["action"], address: string) => ({
  allow: [{ address, action, reason: "Planned", until: "2099-01-01" }],
});

const wheel = (group: string) => object("Wheel north", { apiVersion: `${group}/v1` });

test.each<[string, object[], object[], Partial<GateOptions>, string]>([
  ["an addition", [], [silo], {}, "passed"],
  ["a removal", [silo], [], {}, "undecided"],
  ["an approved removal", [silo], [], allowing("delete", "PersistentVolumeClaim silo"), "passed"],
  ["a removal out of scope", [silo], [], { only: ["ServiceAccount"] }, "passed"],
  ["a replacement beside a removal", [silo, crane("a")], [crane("b")], {}, "failed"],
  ["an approved replacement", [crane("a")], [crane("b")], allowing("replace", "Deployment crane"), "passed"],
  [
    "an approved replacement with a wrong type",
    [crane("a")],
    [crane("b", { replicas: "2" })],
    allowing("replace", "Deployment crane"),
    "undecided",
  ],
  ["an added object with a wrong type", [], [horn(80)], {}, "undecided"],
  ["an exempt new hook", [silo], [asHook(silo)], { except: ["* silo"] }, "passed"],
  [
    "a Namespace that becomes a hook, out of scope",
    [object("Namespace yard")],
    [asHook(object("Namespace yard"))],
    { only: ["ServiceAccount"] },
    "undecided",
  ],
  ["a List that becomes a hook", [list(silo)], [asHook({ ...list(silo), metadata: {} })], {}, "undecided"],
  [
    "a guessed pair, exempt by one title",
    [object("Service a")],
    [object("Service x/a")],
    { except: ["Service x/a"] },
    "undecided",
  ],
  [
    "a guessed pair, exempt by its kind",
    [object("Service a")],
    [object("Service x/a")],
    { except: ["Service"] },
    "passed",
  ],
  [
    "an approved guessed pair",
    [object("Service a")],
    [object("Service x/a")],
    allowing("update", "Service x/a"),
    "passed",
  ],
  [
    "an approved move to another group",
    [wheel("a.example")],
    [wheel("b.example")],
    allowing("delete", "Wheel north"),
    "passed",
  ],
])("the gate on replacements, for %s", (_, old, now, options, result) => {
  expect(gate(upgrade(old, now), { failOn: ["replace"], ...options }).result).toBe(result);
});

test("the result lists what is exempt and what is approved", () => {
  const report = upgrade([silo, crane("a"), horn("a")], [crane("b"), horn("b")]);
  const except = ["Deployment", "ConfigMap", "Job"];

  expect(
    gate(report, { failOn: ["destroy"], except, ...allowing("delete", "PersistentVolumeClaim silo") }),
  ).toMatchObject({
    result: "passed",
    exempted: [{ address: "Deployment crane" }],
    approved: [{ resource: { address: "PersistentVolumeClaim silo" } }],
    warnings: [{ code: "unused-pattern" }],
  });
});

test("a title with a secret is approved by its real name, which is never printed", () => {
  const secret = object("Secret door", { stringData: { password: "ferncanary" } });
  const report = upgrade([secret, object("Service ferncanary")], [secret]);
  const gates = ["Service ferncanary", "Service (secret)"].map((address) =>
    gate(report, { failOn: ["delete"], ...allowing("delete", address) }),
  );

  expect(gates.map(({ result }) => result)).toEqual(["passed", "failed"]);
  expect(gates.map((each) => toText(report, { gate: each })).join()).not.toContain("ferncanary");
});

test("streams that are compared as lists pass no gate", () => {
  const reports = [
    compare(JSON.stringify([silo]), JSON.stringify([silo])),
    streams([silo, silo], [silo]),
    streams(silo, list(), { type: "t" }),
  ];
  for (const report of reports) expect(gate(report, { failOn: ["delete"] }).result).toBe("undecided");
});

test("a single manifest that Helm deletes passes no gate", () => {
  expect(gate(streams(silo, asHook(silo)), { failOn: ["delete"] }).result).toBe("undecided");
});
