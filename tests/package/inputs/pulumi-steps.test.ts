// The order, certainty and deletions of Pulumi's steps, each with its near misses.
// pulumi-engine.test.ts has recordings of the real engine.

import { describe, expect, test } from "vitest";
import { type GateCondition, gate, type Plan, review, reviewStacks, toMarkdown, toText } from "whyreplace";
import { CREATE, call, REPLACEMENT, SKIPPED } from "../../support/provider-log.js";
import { block, providers, urn } from "../../support/pulumi-text.js";

const TABLE = "aws:dynamodb/table:Table";
const PROVIDER = "pulumi:providers:aws";
const STORE = "shop:index:Store";
const UNKNOWN = "04da6b54-80e4-46f7-96ec-b56ff0331ba9";
const STACK_ROW = "    pulumi:pulumi:Stack shop-dev  ";
const DELETED_FIRST = { pendingReplacement: true };
const CREATED_FIRST = { delete: true };

const resultOf = (plan: Plan, condition: GateCondition) => gate(plan, { failOn: [condition] }).result;
const named = (plan: Plan, name: string) =>
  plan.resources.find(({ address }) => address.endsWith(`::${name}`));
const adviceOf = (plan: Plan, name: string) => named(plan, name)?.fixes[0]?.text;

const preview = (steps: object[], rest = {}) => review(JSON.stringify({ steps, changeSummary: {}, ...rest }));

const progress = (rows: string[], totals: string, command = "Previewing update") =>
  `${command} (dev):\n${rows.join("\n")}\nResources:\n    ${totals}\n\n`;

function diff(blocks: string[], totals: string) {
  const stack = `  pulumi:pulumi:Stack: (same)\n    [urn=${urn("pulumi:pulumi:Stack", "shop-dev")}]`;
  return progress([stack, ...blocks.map((each) => each.trimEnd().replace(/^/gm, "    "))], totals);
}

/** A step that changes the key of a table. */
function rekeyed(name: string, { op = "replace", key = "cart", old = {}, now = {}, reasons = ["hashKey"] }) {
  const state = { urn: urn(TABLE, name), type: TABLE, custom: true };
  return {
    op,
    urn: state.urn,
    oldState: { ...state, id: `${name}-1`, inputs: { hashKey: "id" }, ...old },
    newState: { ...state, inputs: { hashKey: key }, ...now },
    replaceReasons: reasons,
  };
}

describe("a gate on text without stderr", () => {
  const clean = diff([], "1 unchanged");

  test.each([
    ["a pass on --diff", clean, true],
    ["a failure", diff([block("delete", TABLE, "carts")], "- 1 to delete"), false],
    ["the default text", progress([STACK_ROW], "1 unchanged"), false],
    ["JSON", JSON.stringify({ steps: [rekeyed("carts", { op: "update", reasons: [] })] }), false],
  ])("whether %s states an assumption", (_, input, isStated) => {
    const plan = review(input);
    const options = { gate: gate(plan, { failOn: ["destroy"] }) };
    for (const print of [toText, toMarkdown])
      expect(print(plan, options).includes("assumes that Pulumi succeeded")).toBe(isStated);
  });

  test("a pass states it beside another format too", () => {
    const json = { steps: [rekeyed("carts", { op: "update", reasons: [] })] };
    const plan = reviewStacks([
      { name: "a", input: clean },
      { name: "b", input: json },
    ]);
    expect(toText(plan, { gate: gate(plan, { failOn: ["destroy"] }) })).toContain(
      "assumes that Pulumi succeeded",
    );
  });

  const uses = (name: string) => `[provider=${urn(PROVIDER, name)}::1]`;
  test.each([
    ["an unknown setting", ['~ profile: "ci" => [unknown]'], uses("eu"), "failed"],
    ["the older spelling", ["+ profile: output<string>"], uses("eu"), "failed"],
    ["a nested one", ["~ assumeRole: {", '  ~ roleArn: "a" => [unknown]', "}"], uses("eu"), "failed"],
    ["a switch to that provider", ["+ profile: [unknown]"], providers("us", "eu"), "failed"],
    ["a known setting", ['~ profile: "ci" => "[unknown]"'], uses("eu"), "passed"],
    ["another provider's unknown", ["+ profile: [unknown]"], uses("us"), "passed"],
  ])("an update under a provider: %s", (_, settings, reference, result) => {
    const table = block("update", TABLE, "carts", reference, '~ hashKey: "id" => "cart"');
    const plan = review(diff([block("update", PROVIDER, "eu", ...settings), table], "~ 2 to update"));
    for (const condition of ["replace", "destroy", "data-loss", "stateful"] as const)
      expect(resultOf(plan, condition)).toBe(result);
  });
});

describe("protect", () => {
  const step = rekeyed("carts", { old: { protect: true }, now: { protect: true } });
  const locked = block("replace", TABLE, "carts", '~ hashKey: "id" => "cart"').replace(")", ") 🔒");
  const withError = (message: string) =>
    preview([step], { diagnostics: [{ urn: step.urn, severity: "error", message }] });
  const listed = { op: "replace", urn: step.urn, type: TABLE, old: step.oldState, new: step.newState };

  test.each([
    ["a preview that succeeds", () => preview([step])],
    ["a preview with another error", () => withError("no credentials")],
    ["a fragment", () => review(locked)],
    ["a list of steps", () => review(JSON.stringify([listed]))],
  ])("is no safeguard in %s", (_, plan) => {
    expect(named(plan(), "carts")?.atStake).toMatchObject({
      ending: "deleted",
      note: expect.stringContaining("--ignore-protect"),
    });
  });

  test("is a safeguard if the engine refuses", () => {
    const plan = withError(
      `unable to replace resource "${step.urn}"\nas it is currently marked for protection.`,
    );
    expect(named(plan, "carts")?.atStake?.ending).toBe("refused");
  });
});

describe("a replacement without its steps", () => {
  const ROLE = "aws:iam/role:Role";
  const step = (op: string, old = {}) => {
    const state = { urn: urn(ROLE, "api"), type: ROLE, custom: true, id: "api" };
    const [oldState, newState] = [
      { ...state, inputs: { name: "a" }, ...old },
      { ...state, inputs: { name: "b" } },
    ];
    return { op, urn: state.urn, oldState, newState, replaceReasons: ["name"] };
  };
  const STEPS = ["delete-replaced", "replace", "create-replacement"];
  const blocks = (...ops: string[]) =>
    diff(
      ops.map((op) => block(op as "replace", ROLE, "api")),
      "+-1 to replace",
    );
  const TABLE_ROWS = ["     Type  Name  Plan", " +-  └─ aws:iam:Role  api  replace  [diff: ~name]"];

  test.each([
    ["JSON that deletes first", () => preview([step("replace", DELETED_FIRST)]), "undecided"],
    ["JSON without an order", () => preview([step("replace")]), "undecided"],
    ["JSON that creates first", () => preview([step("replace", CREATED_FIRST)]), "passed"],
    ["JSON with the steps", () => preview(STEPS.map((op) => step(op))), "passed"],
    ["--diff", () => review(blocks("replace")), "undecided"],
    ["--diff with the steps", () => review(blocks(...STEPS)), "passed"],
    // A terminal's table never has the steps, but it lists every deleted dependent.
    ["a table", () => review(progress(TABLE_ROWS, "+-1 to replace")), "passed"],
  ])("%s", (_, makePlan, result) => {
    const plan = makePlan();
    for (const condition of ["delete", "data-loss", "stateful"] as const)
      expect(resultOf(plan, condition)).toBe(result);
    expect([resultOf(plan, "replace"), resultOf(plan, "update")]).toEqual(["failed", "passed"]);

    for (const report of [toText(plan), toMarkdown(plan)]) {
      expect(report.includes("--show-replacement-steps")).toBe(result === "undecided");
      expect(/No known (?:stateful|data loss)/.test(report)).toBe(result === "passed");
    }
  });

  test("an external resource is never deleted first", () => {
    const plan = preview([step("replace", { external: true })]);
    expect([resultOf(plan, "delete"), resultOf(plan, "data-loss")]).toEqual(["passed", "passed"]);
  });
});

describe("a previewed deletion", () => {
  const UPDATED = " ~  aws:lambda:Function api updated (1s) [diff: ~code]";
  const deletion = (name: string) => ` -  aws:s3:Bucket ${name} delete`;
  const previewed = progress(
    [" ~  aws:lambda:Function api update [diff: ~code]", deletion("a"), deletion("b"), STACK_ROW],
    "~ 1 to update\n    - 2 to delete",
  );
  const up = (rows: string[], totals = "~ 1 updated") =>
    progress([UPDATED, ...rows, STACK_ROW], totals, "Updating");
  const deleted = (text: string) =>
    review(text).resources.flatMap(({ address, happens }) =>
      happens?.action === "delete" ? address.at(-1) : [],
    );

  test.each([
    ["a complete update", up([]), []],
    ["an update that performs one", up([`${deletion("b")}d (1s)`], "~ 1 updated\n    - 1 deleted"), ["b"]],
    ["a failed update", up(["error: update failed"]), ["a", "b"]],
    ["an update without its summary", up([]).replace(/Resources:.*/s, ""), ["a", "b"]],
    ["an update that counts more than it shows", up([], "~ 1 updated\n    - 1 deleted"), ["a", "b"]],
    ["--target", `$ pulumi up --target api\n${up([])}`, ["a", "b"]],
    ["-t", `$ pulumi up -t api\n${up([])}`, ["a", "b"]],
    ["-t=", `$ pulumi up -t=api\n${up([])}`, ["a", "b"]],
    ["--exclude", `$ pulumi up --exclude a\n${up([])}`, ["a", "b"]],
  ])("after %s", (_, update, names) => expect(deleted(previewed + update)).toEqual(names));

  test.each([
    ["beside an update", previewed, 1],
    ["alone", progress([deletion("a"), STACK_ROW], "- 1 to delete"), 0],
    ["once it is performed", previewed + up([`${deletion("b")}d (1s)`], "~ 1 updated\n    - 1 deleted"), 0],
  ])("whether apply() is named %s", (_, text, count) => {
    for (const report of [toText(review(text)), toMarkdown(review(text))]) {
      expect(report.split("apply()").length - 1).toBe(count);
      expect(report).not.toContain("Removed from the configuration");
    }
  });
});

describe("a lone `delete original`", () => {
  const lone = " -- aws:dynamodb:Table carts delete original ";
  const createsFirst = ["++ T create replacement", "+- T replace", "-- T delete original"].map(
    (row) => ` ${row.replace("T", "aws:sqs:Queue jobs")} [diff: ~name]`,
  );
  const failedUpdate = [
    " -- aws:dynamodb:Table carts deleted original (1s)",
    STACK_ROW,
    "error: update failed",
  ];

  test.each([
    ["alone", "deposed", progress([lone], "1 unchanged")],
    ["beside a create-first replacement", "deposed", progress([...createsFirst, lone], "+-1 to replace")],
    ["beside a delete-first one", "removed", progress([...createsFirst, lone].reverse(), "+-1 to replace")],
    ["in a fragment", "removed", lone],
    ["in a failed run", "removed", progress([lone, "error: preview failed"], "1 unchanged")],
    [
      "that only a failed update has",
      "removed",
      progress([STACK_ROW], "2 unchanged") + progress(failedUpdate, "1 unchanged", "Updating"),
    ],
  ])("%s is %s", (_, event, input) => {
    expect(named(review(input), "carts")?.because).toMatchObject([{ event }]);
  });
});

test.each([
  [CREATED_FIRST, "create-first"],
  [DELETED_FIRST, "delete-first"],
  [{ ...CREATED_FIRST, ...DELETED_FIRST }, null],
  [{}, null],
])("without replacement steps, the old state %j gives the order %s", (old, order) => {
  expect(named(preview([rekeyed("carts", { old })]), "carts")?.happens?.order).toBe(order);
});

describe("a dependent with an unknown key", () => {
  const certain = rekeyed("orders", { old: DELETED_FIRST });
  const possible = rekeyed("users", { old: DELETED_FIRST, key: UNKNOWN });
  const dependent = (rest = {}) =>
    rekeyed("carts", { old: DELETED_FIRST, key: UNKNOWN, reasons: [], ...rest });

  test.each([
    ["with a certain source", "definite", [certain, dependent()]],
    ["with a possible source", "possible", [possible, dependent()]],
    ["with either as its source", "possible", [certain, possible, dependent()]],
    ["without a source", "possible", [dependent()]],
    ["with a diff of its own", "possible", [certain, dependent({ reasons: ["hashKey"] })]],
    ["that is created first", "possible", [certain, dependent({ old: CREATED_FIRST })]],
  ])("%s is %s", (_, certainty, steps) => {
    expect(named(preview(steps), "carts")?.happens?.certainty).toBe(certainty);
  });

  test("is not advised to wait for an update if it is deleted first", () => {
    const updated = rekeyed("users", { op: "update", reasons: [] });
    const now = { propertyDependencies: { hashKey: [updated.urn] } };
    const kindsOf = (step: object) =>
      named(preview([certain, updated, step]), "carts")?.fixes.map(({ kind }) => kind);

    expect(kindsOf(dependent({ now, old: CREATED_FIRST, reasons: ["hashKey"] }))).toContain("stage");
    expect(kindsOf(dependent({ now }))).not.toContain("stage");
  });

  test("its advice", () => {
    const printed = review(block("replace", TABLE, "carts", '~ hashKey: "id" => [unknown]'));
    expect(adviceOf(preview([certain, dependent()]), "carts")).toMatchInlineSnapshot(
      `"It depends on a resource whose replacement deletes first, so Pulumi deletes both. Avoid that replacement."`,
    );
    expect(adviceOf(printed, "carts")).toMatchInlineSnapshot(
      `"The value of \`hashKey\` is unknown during the preview. Check where the program gets it. Unless its source is deleted first, \`pulumi up\` compares the real value, and may keep the resource if it is the same."`,
    );
  });
});

describe("progress lines without a symbol", () => {
  const previewed = progress([" +- aws:sqs:Queue jobs replace [diff: ~name]", STACK_ROW], "+-1 to replace");
  const applied = (stackRow: string) =>
    progress([" ~  aws:sqs:Queue jobs updated (1s) [diff: ~tags]", stackRow], "~ 1 updated", "Updating");

  test("join an update to its preview, and either half fails a gate", () => {
    const plan = review(previewed + applied(STACK_ROW));
    expect(plan.resources).toMatchObject([{ happens: { action: "replace", reasons: ["applied-update"] } }]);
    expect([resultOf(plan, "replace"), resultOf(plan, "update")]).toEqual(["failed", "failed"]);
  });

  test("keep two projects apart", () => {
    expect(review(previewed + applied(STACK_ROW.replace("shop", "blog"))).stacks).toHaveLength(2);
  });

  test.each([
    ["    aws:sqs:Queue my jobs  [diff: ~protect]", ["aws:sqs:Queue::my jobs"]],
    ["    aws:sqs:Queue jobs  warning: protect is off", []],
    ["    pulumi:pulumi:Stack shop-dev running [diff: ~protect]", []],
  ])("%j changes the protection of %j", (row, addresses) => {
    const { removedProtections = [] } = review(progress([row], "2 unchanged")).stacks[0] ?? {};
    expect(removedProtections.map(({ address }) => address)).toEqual(addresses);
  });
});

describe("the alias of a component's child", () => {
  /** The steps of `outer/inner/table`, whose object is called `object`. */
  function stepsOf(op: "create" | "delete", path: string, object: string) {
    const names = path.split("/");
    const types = names.map((_, depth) => (depth === names.length - 1 ? TABLE : STORE));
    const urns = names.map((name, depth) => urn(types.slice(0, depth + 1).join("$"), name));

    return urns.map((urn, depth) => {
      const custom = types[depth] === TABLE;
      const inputs = custom ? { name: object, hashKey: "id" } : {};
      const state = { urn, type: types[depth], custom, parent: urns[depth - 1], inputs };
      return { op, urn, [op === "create" ? "newState" : "oldState"]: state };
    });
  }

  test.each([
    ["with its prefix", { "orders/orders-db": "sales/sales-db" }, ["orders"]],
    ["with a sibling", { "a/a-db": "b/b-db", "a/a-log": "b/b-log" }, ["a"]],
    ["at any depth", { "a/a-eu/a-eu-db": "b/b-eu/b-eu-db" }, ["a"]],
    ["with its suffix", { "orders/db-orders": "sales/db-sales" }, ["db-orders"]],
    ["in a split", { "a/a-db": "b/b-db", "a/a-log": "c/c-log" }, ["a-db", "a-log"]],
    ["in a merge", { "a/a-db": "c/c-db", "b/b-log": "c/c-log" }, ["a-db", "b-log"]],
    ["that had no parent", { db: "sales/db" }, ["db"]],
  ])("%s", (_, renames, aliased) => {
    const steps = Object.entries(renames).flatMap(([from, to], index) => [
      ...stepsOf("create", to, `shop-${index}`),
      ...stepsOf("delete", from, `shop-${index}`),
    ]);
    const plan = preview([...new Map(steps.map((step) => [step.urn, step])).values()]);

    const moves = plan.resources.flatMap(({ fixes }) => fixes).filter(({ kind }) => kind === "move");
    expect(new Set(moves.map(({ address }) => address.split("::").at(-1)))).toEqual(new Set(aliased));
  });
});

describe("a provider log", () => {
  const previewedCreation = call("Create", { properties: { partitions: 3 }, preview: true }, {});

  test.each([
    ["replace", "passed"],
    ["update", "passed"],
    ["delete", "undecided"],
    ["destroy", "undecided"],
    ["data-loss", "undecided"],
    ["stateful", "undecided"],
  ] as const)("of a preview: %s is %s", (condition, result) => {
    for (const log of [SKIPPED, previewedCreation]) expect(resultOf(review(log), condition)).toBe(result);
  });

  test("of a preview still fails a gate on what it shows", () => {
    const diffed = REPLACEMENT.split("\n").slice(0, 2).join("\n");
    expect(resultOf(review(diffed), "destroy")).toBe("failed");
  });

  test("of an update shows its deletions", () => {
    expect(resultOf(review(CREATE), "destroy")).toBe("passed");
  });
});

test.each([
  ["is no damage", ["]"], "passed"],
  ["does not hide a missing bracket", [], "undecided"],
])("a text asset in a list %s", (_, end, result) => {
  const files = ["files: [", "    [0]: asset(text:a7937b6) {", '        "first"', "        }", ...end];
  const plan = review(
    diff([block("update", TABLE, "carts", "~ readCapacity: 1 => 2", ...files)], "~ 1 to update"),
  );
  expect(resultOf(plan, "replace")).toBe(result);
});

test("a refresh step compares no inputs", () => {
  const state = { inputs: { __provider: "[secret]" } };
  const plan = preview([rekeyed("carts", { op: "refresh", old: state, now: state, reasons: [] })]);
  expect(named(plan, "carts")?.rows).toEqual([]);
});
