// Which moves are recommended, and what they are predicted to avoid. scripts/real-tools/terraform/ checks both with Terraform.

import { describe, expect, test } from "vitest";
import { type Plan, review } from "whyreplace";
import { facts } from "whyreplace/provider-facts";
import { predictedBy, type Steps, stepsOf } from "../../../scripts/real-tools/terraform/judge.mjs";
import { readPlan } from "../../support/corpus.js";
import { type Planned, planOf, REPLACE } from "../../support/plans.js";

const MOVE_KINDS = ["move", "adopt", "for-each", "renumber"];

/** The recommended blocks and commands as `from > to`, the resources with only a candidate, and the avoided destructions. */
function decisionOf(report: Plan) {
  const { blocks, commands } = stepsOf(report);
  const isCandidate = ({ address, fixes: [fix] }: Plan["resources"][number]) =>
    fix?.address === address && fix.when !== "recommended" && MOVE_KINDS.includes(fix.kind);
  return {
    moves: [
      ...blocks.map((block) => block.replace(/.*from = (.*)\n {2}to {3}= (.*)\n\}/s, "$1 > $2")),
      ...commands.map(([, , from, to]) => `${from} > ${to}`),
    ],
    candidates: report.resources.filter(isCandidate).map(({ address }) => address),
    avoided: predictedBy(report),
  };
}

const decide = (plan: string | Buffer) => decisionOf(review(plan, { facts }));
const NOTHING = { moves: [], candidates: [], avoided: 0 };

describe("recorded plans", () => {
  test.each<[name: string, expected: object]>([
    ["other-object.json", NOTHING],
    ["other-account.json", NOTHING],
    ["phantom-shift.json", NOTHING],
    ["partial-shift.json", NOTHING],
    ["other-disk.json", { ...NOTHING, candidates: ['aws_ebs_volume.home["alice"]'] }],
    ["other-owner.json", { ...NOTHING, candidates: ['random_password.user["alice"]'] }],
    ["tied-rename.txt", { ...NOTHING, candidates: [0, 1, 2].map((index) => `random_password.p[${index}]`) }],
    ["still-declared.json", { moves: ["terraform_data.old[0] > terraform_data.new[0]"], avoided: 1 }],
    ["rename-through-local.json", { moves: ["module.ra_lan > module.ra_core"], avoided: 2 }],
    [
      "hidden-rename.json",
      {
        moves: ['module.ka_disk[0] > module.ka_disk["left"]', 'module.ka_disk[1] > module.ka_disk["right"]'],
        avoided: 2,
      },
    ],
  ])("%s", (name, expected) => {
    expect(decide(readPlan(`moves/${name}`))).toMatchObject(expected);
  });

  test("a dependent behind a local value names the renamed object, and gets its fix", () => {
    const [dependent] = review(readPlan("moves/rename-through-local.json"), { facts }).resources;
    expect(dependent).toMatchObject({
      because: [{ path: "vpc_id", of: "module.ra_core.aws_vpc.main" }],
      avoidedByMoves: true,
    });
    expect(dependent?.fixes[0]).toMatchObject({ kind: "move", when: "recommended", avoids: 2 });
  });

  test("a move that leaves an update is avoidable, but a real change", () => {
    const [volume] = review(readPlan("moves/hidden-rename.json"), { facts }).resources;
    expect(volume).toMatchObject({ avoidedByMoves: true, reallyChanges: "yes" });
  });
});

interface Replan {
  seed: number;
  plan: string;
  steps: Steps;
  avoided: number;
}

const replans: Replan[] = JSON.parse(String(readPlan("moves/replans.json")));

test.each(replans)("scenario $seed gets the moves that Terraform confirmed", ({ plan, steps, avoided }) => {
  const report = review(plan);
  expect([stepsOf(report), predictedBy(report)]).toEqual([steps, avoided]);
});

const instanceEdits: { name: string; inputs: Omit<Replan, "seed">[] }[] = JSON.parse(
  String(readPlan("moves/module-instances.json")),
);

test.each(instanceEdits)("$name gets the moves that Terraform confirmed", ({ inputs }) => {
  for (const { plan, steps, avoided } of inputs) {
    const report = review(plan);
    expect([stepsOf(report), predictedBy(report)]).toEqual([steps, avoided]);
  }
});

describe("small plans", () => {
  const typeOf = (address: string) =>
    JSON.stringify(
      address
        .replace(/\[.*?\]/g, "")
        .split(".")
        .at(-2),
    );
  const change = (
    address: string,
    actions: string[],
    before: object | null,
    after: object | null,
  ): Planned => ({
    address,
    actions,
    before: JSON.stringify(before),
    after: JSON.stringify(after),
    resource: { type: typeOf(address) },
  });
  const renamed = (from: string, to: string, values: object, edits: object = {}) => [
    change(from, ["delete"], { id: `id-of-${from}`, ...values }, null),
    change(to, ["create"], null, { ...values, ...edits }),
  ];
  const ORDERS = { name: "orders" };
  const PASSWORD = { length: 24 };

  test.each<[name: string, changes: Planned[], expected: object]>([
    [
      "an equal name links a pair whose update remains",
      renamed("aws_sqs_queue.a", "aws_sqs_queue.b", { ...ORDERS, delay_seconds: 5 }, { delay_seconds: 9 }),
      { moves: ["aws_sqs_queue.a > aws_sqs_queue.b"], avoided: 1 },
    ],
    [
      "a forcing difference leaves nothing to avoid",
      renamed("aws_sqs_queue.a", "aws_sqs_queue.b", ORDERS, { fifo_queue: true }),
      NOTHING,
    ],
    [
      "a difference of unknown effect makes a candidate",
      renamed("demo_a.a", "demo_a.b", { ...ORDERS, size: 1 }, { size: 2 }),
      { ...NOTHING, candidates: ["demo_a.a"] },
    ],
    [
      "values that trade places are a difference",
      renamed(
        "terraform_data.a",
        "terraform_data.b",
        { triggers_replace: { from: "north", to: "south" } },
        { triggers_replace: { from: "south", to: "north" } },
      ),
      NOTHING,
    ],
    [
      "a generated secret moves with its module",
      [
        ...renamed("module.a.demo_a.x", "module.b.demo_a.x", ORDERS),
        ...renamed("module.a.random_password.x", "module.b.random_password.x", PASSWORD),
      ],
      { moves: ["module.a > module.b"], avoided: 2 },
    ],
    [
      "another user's module instance gets none of the old one's objects",
      [
        ...renamed(
          'module.user["al"].aws_iam_user.x',
          'module.user["bo"].aws_iam_user.x',
          { name: "al" },
          { name: "bo" },
        ),
        ...renamed('module.user["al"].aws_kms_key.x', 'module.user["bo"].aws_kms_key.x', {
          key_usage: "SIGN_VERIFY",
        }),
      ],
      { moves: [], avoided: 0 },
    ],
    [
      "members that lead to different instances do not move",
      [
        ...renamed('module.m["a"].aws_sqs_queue.in', 'module.m["x"].aws_sqs_queue.in', { name: "orders-in" }),
        ...renamed('module.m["a"].aws_sqs_queue.out', 'module.m["y"].aws_sqs_queue.out', {
          name: "orders-out",
        }),
        ...renamed('module.m["b"].aws_sqs_queue.in', 'module.m["y"].aws_sqs_queue.in', { name: "emails-in" }),
        ...renamed('module.m["b"].aws_sqs_queue.out', 'module.m["x"].aws_sqs_queue.out', {
          name: "emails-out",
        }),
      ],
      NOTHING,
    ],
    [
      "an instance that is split keeps the moves of its members",
      [
        ...renamed('module.m["a"].aws_sqs_queue.in', 'module.m["x"].aws_sqs_queue.in', { name: "orders-in" }),
        ...renamed('module.m["a"].aws_sqs_queue.out', 'module.m["y"].aws_sqs_queue.out', {
          name: "orders-out",
        }),
      ],
      {
        moves: [
          'module.m["a"].aws_sqs_queue.in > module.m["x"].aws_sqs_queue.in',
          'module.m["a"].aws_sqs_queue.out > module.m["y"].aws_sqs_queue.out',
        ],
      },
    ],
    [
      "a label that names another item is no conversion to for_each",
      renamed(
        "aws_ebs_volume.x[0]",
        'aws_ebs_volume.x["bob"]',
        { size: 50, tags: { Name: "home-alice" } },
        { tags: { Name: "home-bob" } },
      ),
      { moves: [], avoided: 0 },
    ],
    [
      "null_resource moves to terraform_data",
      [
        change("null_resource.x", ["delete"], { id: "1", triggers: { script: "migrate.sh" } }, null),
        change("terraform_data.x", ["create"], null, { triggers_replace: { script: "migrate.sh" } }),
      ],
      { moves: ["null_resource.x > terraform_data.x"], avoided: 1 },
    ],
    [
      "a shift of updates is a candidate, because it destroys another object",
      [
        change("aws_ebs_volume.x[0]", ["update"], { tags: { Name: "alice" } }, { tags: { Name: "bobby" } }),
        change("aws_ebs_volume.x[1]", ["delete"], { tags: { Name: "bobby" } }, null),
      ],
      { ...NOTHING, candidates: ["aws_ebs_volume.x[1]"] },
    ],
    [
      "the instances of a module shift",
      [
        {
          ...change("module.m[0].aws_sqs_queue.x", REPLACE, { name: "emails" }, ORDERS),
          change: { replace_paths: '[["name"]]' },
        },
        change("module.m[1].aws_sqs_queue.x", ["delete"], ORDERS, null),
      ],
      {
        moves: ["module.m[0] > module.m_removed", "module.m[1] > module.m[0]"],
        avoided: 1,
      },
    ],
  ])("%s", (_, changes, expected) => {
    expect(decide(planOf(changes))).toMatchObject(expected);
    expect(decide(planOf([...changes].reverse()))).toMatchObject(expected);
  });

  test("a module that is still called does not move as a whole", () => {
    const configuration = JSON.stringify({
      root_module: { module_calls: { a: { module: {} }, b: { module: {} } } },
    });
    expect(
      decide(planOf(renamed("module.a.demo_a.x", "module.b.demo_a.x", ORDERS), { configuration })).moves,
    ).toEqual(["module.a.demo_a.x > module.b.demo_a.x"]);
  });
});

describe("a module call that gains or loses its instance keys gets one block", () => {
  /** The members of an instance, of which `marker` has no value that could pair it. */
  const members = (instance: string, action: "delete" | "create", inner = "") =>
    ["database", "queue", "marker[0]", "marker[1]"].map((name) => ({
      address: `${instance}${inner}.terraform_data.${name}`,
      action,
      trigger: name.startsWith("marker") ? undefined : `shop-${name}`,
    }));
  type Member = ReturnType<typeof members>[number];

  const asJson = (all: Member[]) =>
    planOf(
      all.map(({ address, action, trigger }) => ({
        address,
        actions: [action],
        [action === "delete" ? "before" : "after"]: JSON.stringify({ triggers_replace: trigger }),
        resource: { type: '"terraform_data"' },
      })),
    );
  const asText = (all: Member[]) => {
    const blocks = all.map(({ address, action, trigger }) => {
      const [verb, sign, end] = action === "delete" ? ["destroyed", "-", " -> null"] : ["created", "+", ""];
      const row = trigger ? `      ${sign} triggers_replace = "${trigger}"${end}\n` : "";
      return `  # ${address} will be ${verb}\n  ${sign} resource "terraform_data" "a" {\n${row}    }\n`;
    });
    const heading = "Terraform will perform the following actions:";
    return [heading, ...blocks, "Plan: 4 to add, 0 to change, 4 to destroy."].join("\n");
  };

  test.each([
    ["module.shop", "module.shop[0]", ""],
    ["module.shop[0]", "module.shop", ""],
    ["module.shop", 'module.shop["eu"]', ""],
    ["module.shop", "module.shop[0]", ".module.inner"],
  ])("%s to %s%s", (from, to, inner) => {
    const all = [...members(from, "delete", inner), ...members(to, "create", inner)];
    expect([asJson(all), asText(all)].map((plan) => decide(plan).moves)).toEqual(
      Array(2).fill([`${from} > ${to}`]),
    );
  });

  test("also as a candidate, if two instances are alike", () => {
    const created = ["module.shop[0]", "module.shop[1]"].flatMap((instance) => members(instance, "create"));
    const report = review(asJson([...members("module.shop", "delete"), ...created]));
    const snippets = JSON.stringify(report.resources.flatMap(({ fixes }) => fixes));
    expect([decisionOf(report).moves, new Set(snippets.match(/from = [\w.]+/g))]).toEqual([
      [],
      new Set(["from = module.shop"]),
    ]);
  });

  test.each(["eu", "us"])("also if only its database shows that it was %s", (kept) => {
    const instance = (module: string, action: Member["action"], region: string) => [
      { address: `${module}.terraform_data.database`, action, trigger: `${region}-database` },
      { address: `${module}.terraform_data.role`, action, trigger: "monitoring-role" },
    ];
    const plan = asJson([
      ...["eu", "us"].flatMap((region) => instance(`module.shop["${region}"]`, "delete", region)),
      ...instance("module.shop", "create", kept),
    ]);
    expect(decide(plan).moves).toEqual([`module.shop["${kept}"] > module.shop`]);
  });

  test.each([[["queue"]], [["queue", "role"]]])(
    "unless the database is another instance's than %j",
    (others) => {
      const instance = (module: string, action: Member["action"], ofDatabase: string, ofOthers: string) =>
        ["database", ...others].map((name) => ({
          address: `${module}.terraform_data.${name}`,
          action,
          trigger: `${name === "database" ? ofDatabase : ofOthers}-${name}`,
        }));
      const plan = asJson([
        ...instance("module.shop[0]", "delete", "eu", "eu"),
        ...instance("module.shop[1]", "delete", "us", "us"),
        ...instance("module.shop", "create", "us", "eu"),
      ]);
      const snippets = JSON.stringify(review(plan).resources.flatMap(({ fixes }) => fixes));
      expect(new Set(snippets.match(/(?<=from = module\.shop)[^\\]+/g))).toEqual(
        new Set(["[1].terraform_data.database", ...others.map((name) => `[0].terraform_data.${name}`)]),
      );
    },
  );
});

test("an object that two addresses destroy is not moved", () => {
  const listener = (name: string, port: number, id?: string): Planned => {
    const values = JSON.stringify({ id, port, load_balancer_arn: "arn:aws:elb:::lb/shop" });
    const address = `aws_lb_listener.${name}`;
    if (id === undefined) return { address, actions: ["create"], before: "null", after: values };
    return { address, actions: ["delete"], before: values, after: "null" };
  };
  const withSecondId = (id: string) =>
    decide(planOf([listener("a", 80, "arn:aws:elb:::1"), listener("b", 80, id), listener("http", 80)]));
  expect(withSecondId("arn:aws:elb:::1")).toEqual(NOTHING);
  expect(withSecondId("arn:aws:elb:::2").candidates).toEqual(["aws_lb_listener.a"]);
});

describe("a move states that it may cross providers", () => {
  const ROOT = { acme: { name: "acme", expressions: {} } };
  const ALIAS = { "acme.west": { name: "acme", alias: "west" } };
  const REQUIRED = { "module.a:acme": { name: "acme", module_address: "module.a" } };
  const CONFIGURED = { "module.b:acme": { name: "acme", module_address: "module.b", expressions: {} } };
  const OTHER = { other: { name: "other" }, "other.west": { name: "other", alias: "west" } };

  function movesWith(provider_config: object) {
    const values = '"name": "orders-archive", "size": 20';
    const changes: Planned[] = [
      { address: "acme_disk.old", actions: ["delete"], before: `{"id": "orders-archive", ${values}}` },
      { address: "acme_disk.new", actions: ["create"], after: `{${values}}` },
    ];
    const configuration = JSON.stringify({ provider_config, root_module: {} });
    const { resources } = review(planOf(changes, { configuration }));
    return resources.flatMap(({ fixes }) => fixes).filter(({ kind }) => kind === "move");
  }

  test.each<[string, object, boolean]>([
    ["an alias", { ...ROOT, ...ALIAS }, true],
    ["a module's own configuration", { ...ROOT, ...CONFIGURED }, true],
    ["an alias, and a module that uses the implied default", { ...ALIAS, ...REQUIRED }, true],
    ["only an alias", ALIAS, false],
    ["a module that inherits the default", { ...ROOT, ...REQUIRED }, false],
    ["an alias of another provider", { ...ROOT, ...OTHER }, false],
  ])("with %s", (_, providers, isStated) => {
    const [move] = movesWith(providers);
    const [plain] = movesWith(ROOT);

    expect(move).toMatchObject({ when: "recommended", grade: plain?.grade });
    expect(move?.cost.includes("another account")).toBe(isStated);
  });
});
