// How Pulumi reports read: names, baselines, components, protection and failures.

import { describe, expect, test } from "vitest";
import { gate, review, toMarkdown, toText } from "whyreplace";
import { facts } from "whyreplace/provider-facts";
import { tableName } from "#package/text/names.js";

const urnOf = (type: string, name: string) => `urn:pulumi:prod::shop::${type}::${name}`;

interface Step {
  op: string;
  type: string;
  name: string;
  old?: object;
  now?: object;
  rest?: object;
}

function stepOf({ op, type, name, old, now, rest }: Step) {
  const urn = urnOf(type, name);
  const state = (fields: object | undefined) =>
    fields && { urn, type: type.split("$").at(-1), custom: true, ...fields };
  return { op, urn, oldState: state(old && { id: `${name}-1`, ...old }), newState: state(now), ...rest };
}

const preview = (steps: Step[], rest: object = {}) =>
  review(JSON.stringify({ steps: steps.map(stepOf), changeSummary: {}, ...rest }), { facts });

const QUEUE = "aws:sqs/queue:Queue";
const COMPONENT = { custom: false, id: undefined };
const STACK = { type: "pulumi:pulumi:Stack", name: "shop-prod", old: COMPONENT, now: COMPONENT };

describe("names", () => {
  test.each([
    [urnOf("shop:index:Worker$aws:lambda/function:Function", "mailer"), "aws:lambda:Function mailer"],
    [urnOf("kubernetes:apps/v1:Deployment", "web"), "kubernetes:apps/v1:Deployment web"],
    [urnOf("gcp:projects/iAMMember:IAMMember", "a::b"), "gcp:projects:IAMMember a::b"],
    ["aws:sqs:Queue::jobs", "aws:sqs:Queue jobs"],
    ["(unknown resource)", undefined],
  ])("%s is %s", (address, name) => {
    expect(tableName(address)).toBe(name);
  });

  test("two resources that would read alike keep their parent types", () => {
    const types = [`shop:index:Store$${QUEUE}`, QUEUE, "aws:sns/topic:Topic"];
    const plan = preview(types.map((type) => ({ op: "create", type, name: "jobs", now: { inputs: {} } })));
    expect(plan.resources.map(({ shortName }) => shortName)).toEqual([
      undefined,
      undefined,
      "aws:sns:Topic jobs",
    ]);
  });
});

test("an input that the step omits is printed, but is no cause", () => {
  const rest = { detailedDiff: { version: { kind: "update", inputDiff: true } } };
  const old = { inputs: { version: 1, note: "a" }, outputs: { other: 1 } };
  const type = "pulumi-nodejs:dynamic:Resource";
  const [resource] = preview([
    { op: "update", type, name: "x", old, now: { inputs: { version: 2, note: "b" } }, rest },
  ]).resources;

  expect(resource?.rows?.map(({ path }) => path)).toEqual(["version", "note"]);
  expect(resource?.because.map(({ path }) => path)).toEqual(["version"]);
});

test("components and default providers are named without a warning, and stay in the gate", () => {
  const plan = preview([
    { op: "delete", type: "shop:index:Link", name: "orders-link", old: COMPONENT },
    {
      op: "create",
      type: "shop:index:Site",
      name: "site",
      now: { ...COMPONENT, inputs: { domain: "a.test" } },
    },
    { op: "delete", type: "pulumi:providers:aws", name: "default_6_66_2", old: { inputs: {} } },
  ]);

  expect(plan.resources.map(({ isComponent }) => isComponent)).toEqual([true, true, false]);
  expect(gate(plan, { failOn: ["delete"] }).result).toBe("failed");
  expect(toMarkdown(plan)).toMatchSnapshot();
});

test("a title counts a removed component, as the totals do", () => {
  const role = (name: string) => ({ op: "delete", type: "aws:iam/role:Role", name, old: { inputs: {} } });
  const plan = preview([
    role("a"),
    role("b"),
    { op: "delete", type: "shop:index:Link", name: "c", old: COMPONENT },
  ]);
  expect(toMarkdown(plan).match(/\d+ (?:destructive changes|to destroy)/g)).toMatchSnapshot();
});

describe("default providers", () => {
  const provider = (name: string) => ({
    op: "create",
    type: "pulumi:providers:acme",
    name,
    now: { inputs: {} },
  });

  test("are those whose name starts with `default`, as for the engine", () => {
    const plan = preview(["default", "default_1_2_0", "default_github_/acme", "east"].map(provider));
    expect(plan.resources.map(({ isDefaultProvider }) => isDefaultProvider)).toEqual([
      true,
      true,
      true,
      false,
    ]);
  });

  test("keep the totals of a report that was saved without the field", () => {
    const plan = preview(["default_1_2_0", "default_github_/acme", "east"].map(provider));
    const saved = JSON.stringify(plan, (key, value) => (key === "isDefaultProvider" ? undefined : value));

    expect(toText(plan)).toContain("1 to create");
    expect(toText(JSON.parse(saved))).toContain("2 to create");
  });

  test("are not upgraded by a switch between two names without a version", () => {
    const side = (name: string) => ({ inputs: {}, provider: `${urnOf("pulumi:providers:aws", name)}::1` });
    const adviceFor = (old: string, now: string) =>
      toText(preview([{ op: "update", type: QUEUE, name: "jobs", old: side(old), now: side(now) }]))
        .replaceAll(/\s+/g, " ")
        .replaceAll("default_", "");
    expect(adviceFor("default_east", "default_west")).toBe(adviceFor("east", "west"));
  });
});

describe("a replacement in JSON", () => {
  const UNKNOWN = "04da6b54-80e4-46f7-96ec-b56ff0331ba9";
  const replaced = (old: object, now: object, rest: object) =>
    preview([
      {
        op: "replace",
        type: "acme:index:Pool",
        name: "edge",
        old: { inputs: old },
        now: { inputs: now },
        rest,
      },
    ]).resources[0];
  const detail = (kinds: Record<string, string>) =>
    Object.fromEntries(Object.entries(kinds).map(([path, kind]) => [path, { kind, inputDiff: true }]));

  test.each([
    [{ replaceReasons: ["engine"] }, "definite"],
    [{ replaceReasons: ["engine", "spec"] }, "definite"],
    [{ replaceReasons: ["id"] }, "definite"],
    [
      {
        replaceReasons: ["spec"],
        detailedDiff: detail({ "spec.zone": "update-replace", "spec.size": "update" }),
      },
      "possible",
    ],
  ])("with %j is %s", (rest, certainty) => {
    const old = { engine: "a", spec: { zone: "a", size: 1 } };
    const now = { engine: "b", spec: { zone: UNKNOWN, size: 2 } };
    expect(replaced(old, now, rest)?.happens?.certainty).toBe(certainty);
  });

  test.each([
    [{ "rules[0].port": "update", "rules[0].kind": "update" }, ["rules[0].port"]],
    [{ "rules[0].port": "update-replace", "rules[0].kind": "update-replace" }, ["rules[0].port"]],
    [{ "rules[0].port": "update", "rules[0].kind": "update-replace" }, ["rules[0].port", "rules[0].kind"]],
    [{ "rules[0].port": "update", "rules[0].key": "update" }, ["rules[0].port", "rules[0].key"]],
    [{ "rules[0].port": "update", "rules[1].kind": "update" }, ["rules[0].port", "rules[1].kind"]],
  ])("omits equal members only of an element whose edit explains them: %j", (kinds, paths) => {
    const rules = (port: number) => ({ rules: [{ port, kind: "tcp", key: "[secret]" }, { kind: "udp" }] });
    const resource = replaced(rules(22), rules(23), { detailedDiff: detail(kinds) });
    expect(resource?.rows?.map(({ path }) => path)).toEqual(paths);
  });
});

test("a creation folds tagsAll only if it equals tags", () => {
  const originOf = (tagsAll: object) => {
    const now = { inputs: { tags: { a: "1" }, tagsAll } };
    const [resource] = preview([{ op: "create", type: QUEUE, name: "jobs", now }]).resources;
    return resource?.values.find(({ path }) => path.startsWith("tagsAll"))?.origin;
  };
  expect([originOf({ a: "1" }), originOf({ a: "1", team: "ops" })]).toEqual(["computed", "set"]);
});

describe("protect", () => {
  const table = (info: string) =>
    review(
      `Previewing update (prod):\n     Type  Name  Plan  Info\n     pulumi:pulumi:Stack  shop-prod\n     └─ aws:rds:Instance  orders     ${info}\n\nResources:\n    2 unchanged\n`,
    );
  const block = (lock: string) =>
    review(
      `Previewing update (prod):\n      aws:rds/instance:Instance: (same) ${lock}\n        [urn=${urnOf("aws:rds/instance:Instance", "orders")}]\nResources:\n    2 unchanged\n`,
    );
  const json = (before: boolean, after: boolean) =>
    preview([{ op: "same", type: QUEUE, name: "orders", old: { protect: before }, now: { protect: after } }]);

  test.each([
    ["turned off in JSON", json(true, false), [true]],
    ["turned on in JSON", json(false, true), []],
    ["changed in the table", table("[diff: ~protect]"), [false]],
    ["turned off in a block", block("🔓"), [true]],
    ["turned on in a block", block("🔒"), []],
  ])("%s", (_, plan, certainties) => {
    expect(plan.stacks[0]?.removedProtections?.map(({ isCertain }) => isCertain) ?? []).toEqual(certainties);
    expect(gate(plan, { failOn: ["any"] }).result).toBe("passed");
  });

  test("is named below the title", () => {
    expect(toMarkdown(json(true, false))).toMatchSnapshot();
  });
});

test("a failure names its resource, without the provider's message", () => {
  const diagnostics = [
    { urn: urnOf(QUEUE, "refunds"), severity: "error", message: "token hunter2 is invalid" },
  ];
  const text = toText(preview([{ op: "same", ...STACK }], { diagnostics }));

  expect(text).toMatchSnapshot();
  expect(text).not.toContain("hunter2");
});

test.each([
  ["refresh", "drift"],
  ["same", "resources"],
] as const)("if the stack's step is %s, a deletion is among the %s", (op, section) => {
  const plan = preview([
    { op, ...STACK },
    { op: "delete", type: QUEUE, name: "jobs", old: { inputs: {} } },
  ]);
  expect(plan[section].filter(({ happens }) => happens?.action === "delete")).toHaveLength(1);
});

test("a list of steps can fail a gate, but cannot pass one", () => {
  const { op, urn, oldState, newState } = stepOf({
    op: "update",
    type: QUEUE,
    name: "jobs",
    old: { inputs: { a: 1 } },
    now: { inputs: { a: 2 } },
  });
  const steps = JSON.stringify([{ op, urn, type: QUEUE, old: oldState, new: newState }]);
  const resultOf = (input: string, condition: "update" | "destroy") =>
    gate(review(input), { failOn: [condition] }).result;

  expect(review(steps).format).toBe("pulumi-events");
  expect([resultOf(steps, "update"), resultOf(steps, "destroy"), resultOf("[]", "destroy")]).toEqual([
    "failed",
    "undecided",
    "passed",
  ]);
});

describe("a deletion after a refresh of the same object is planned", () => {
  const table = { type: "aws:dynamodb/table:Table", name: "carts", old: { inputs: { name: "carts" } } };
  const steps = [
    { op: "refresh", ...STACK },
    { op: "refresh", ...table, now: table.old },
    { op: "delete", ...table },
  ];

  test("in a destroy that keeps the stack", () => {
    const plan = preview(steps, { changeSummary: { delete: 1 } });

    expect(plan.drift).toEqual([]);
    expect(gate(plan, { failOn: ["data-loss"] }).result).toBe("failed");
  });

  test("in a list of steps", () => {
    const list = steps.map((step) => {
      const { op, urn, oldState, newState } = stepOf(step);
      return { op, urn, type: step.type, old: oldState, new: newState };
    });
    const plan = review(JSON.stringify(list));

    expect(plan.drift).toEqual([]);
    expect(plan.resources.map(({ happens }) => happens?.action)).toContain("delete");
  });
});

test.each([
  ["names its owner", "db:index:Instance", { viewOf: urnOf("db:index:Cluster", "orders") }],
  ["comes from a Terraform module", "rds:tf:aws_db_instance", {}],
])("a view that %s is a cloud object", (_, type, fields) => {
  const plan = preview([
    { op: "delete", type, name: "orders", old: { ...COMPONENT, ...fields, inputs: {} } },
  ]);

  expect(plan.resources[0]?.isComponent).toBeFalsy();
  expect(gate(plan, { failOn: ["stateful"] }).result).toBe("failed");
});

test.each([
  ["production", "Plan: No resource changes, 1 read with changed inputs."],
  ["staging", "Plan: No changes."],
])("a stack reference that read staging now reads %s", (name, headline) => {
  const reference = { type: "pulumi:pulumi:StackReference", name: "network" };
  const text = toText(
    preview([{ op: "read", ...reference, old: { inputs: { name: "staging" } }, now: { inputs: { name } } }]),
  );

  expect(text.split("\n")[0]).toBe(headline);
  expect(text).toMatchSnapshot();
});

test("an import that is replaced in the same run counts as both", () => {
  const queue = { type: QUEUE, name: "jobs", old: { inputs: { name: "a" } } };
  const plan = preview([
    { op: "import", ...queue, now: queue.old },
    { op: "replace", ...queue, now: { inputs: { name: "b" } }, rest: { replaceReasons: ["name"] } },
  ]);

  expect(plan.resources[0]?.happens).toMatchObject({ action: "replace", reasons: ["name", "importing"] });
});

describe("a changed provider has a row", () => {
  const providerOf = (name: string) => `${urnOf("pulumi:providers:aws", name)}::1`;
  const rowsIn = ({ resources }: ReturnType<typeof review>) =>
    resources.flatMap(({ rows = [] }) => rows.map((row) => [row.path, row.old?.text, row.new?.text]));

  test("beside an edit, and equal edits do not share it", () => {
    const update = (name: string, provider: string) => ({
      op: "update",
      type: QUEUE,
      name,
      old: { inputs: { delay: 1 }, provider: providerOf("east") },
      now: { inputs: { delay: 2 }, provider: providerOf(provider) },
    });
    const plan = preview([update("jobs", "east"), update("mail", "west")]);

    expect(rowsIn(plan)).toEqual([
      ["delay", "1", "2"],
      ["delay", "1", "2"],
      ["provider", '"east"', '"west"'],
    ]);
    expect(toText(plan)).toMatchSnapshot();
  });

  test("beside an edited input that is also named provider", () => {
    const old = { inputs: { provider: "github" }, provider: providerOf("east") };
    const now = { inputs: { provider: "gitlab" }, provider: providerOf("west") };

    expect(rowsIn(preview([{ op: "update", type: QUEUE, name: "jobs", old, now }]))).toEqual([
      ["provider", '"github"', '"gitlab"'],
      ["provider", '"east"', '"west"'],
    ]);
  });

  test.each([
    ["an equal", "jobs"],
    ["an edited", "tasks"],
  ])("in the text of a replacement with %s input", (_, name) => {
    const plan = review(`+-${QUEUE}: (replace)
    [id=jobs]
    [urn=${urnOf(QUEUE, "jobs")}]
    [provider: ${providerOf("default_5_41_0")} => ${providerOf("default_6_0_0")}]
  ~ name: "jobs" => "${name}"
`);

    expect(rowsIn(plan)).toContainEqual(["provider", '"default_5_41_0"', '"default_6_0_0"']);
    expect(toText(plan)).toMatchSnapshot();
  });
});

test("in text, an output is added or removed, and no undo sets one", () => {
  const plan = review(`  pulumi:pulumi:Stack: (same)
    [urn=${urnOf(STACK.type, STACK.name)}]
    +-shop:index:Ticket: (replace)
        [id=1]
        [urn=${urnOf("shop:index:Ticket", "first")}]
      ~ seed  : "a" => "b"
      ~ result: 1 => output<string>
    --outputs:--
  + url : "https://example.com"
  - host: "example.com"
Resources:
    +-1 to replace
`);

  expect(plan.outputs.map(({ happens }) => happens?.action)).toEqual(["create", "delete"]);
  expect(toText(plan)).toMatchSnapshot();
});

test("an update shows the lines that differ in a text asset, and marks a named output in its row", () => {
  const code = (status: number) => ({
    "4dabf18193072939515e22adb298388d": "c44067f5952c0a294b673a41bacd8c17",
    hash: String(status).repeat(8),
    text: `def handler(event):\n    log(event)\n    return ${status}\n`,
  });
  const update = (name: string) => ({
    op: "update",
    type: "aws:lambda/function:Function",
    name,
    old: { inputs: { code: code(200) }, outputs: { code: code(200), lastModified: "2026-01-01" } },
    now: { inputs: { code: code(204) } },
    rest: { detailedDiff: { code: { kind: "update", inputDiff: true }, lastModified: { kind: "update" } } },
  });

  expect(toMarkdown(preview([update("orders"), update("mail")]))).toMatchSnapshot();
});

test("an `import-replacement` names the option, in JSON as in text", () => {
  const step = { type: QUEUE, name: "jobs", old: { inputs: {} }, now: { inputs: {} } };
  const json = preview(["import-replacement", "replace"].map((op) => ({ ...step, op })));
  const text = review(`=>${QUEUE}: (import-replacement)\n    [urn=${urnOf(QUEUE, "jobs")}]\n`);

  for (const plan of [json, text]) expect(plan.resources[0]?.because).toMatchObject([{ event: "import" }]);
});
