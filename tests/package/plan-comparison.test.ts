// Two plans, before and after a change of the configuration, through the packed package: is the loss gone, and is nothing new lost?

import { describe, expect, test } from "vitest";
import type { ComparedPlans, Fate, Obstacle } from "whyreplace";
import { expectHarmless, HOSTILE, withoutMessages } from "../support/harmless.js";
import { loadedPackage } from "../support/packed.js";
import { type Planned, planOf, replaced, updated } from "../support/plans.js";

const { comparePlans, plansToMarkdown, review } = await loadedPackage();

const compared = (old: string, now: string) => comparePlans(review(old), review(now));
const markdown = (old: string, now: string) => plansToMarkdown(compared(old, now));

/** The first line: what the new plan comes to beside the old one. */
const opening = (old: string, now: string) => markdown(old, now).split("\n")[0];
const fates = ({ losses }: ComparedPlans) =>
  losses.map(({ fate, old, new: now }) => [fate, (now ?? old)?.address]);

const same = (address: string, resource: Planned["resource"] = {}): Planned => ({
  address,
  actions: ["no-op"],
  before: '{"a": 1}',
  after: '{"a": 1}',
  resource,
});
const deleted = (address: string, resource: Planned["resource"] = {}): Planned => ({
  address,
  actions: ["delete"],
  before: '{"a": 1}',
  resource,
});
const created = (address: string): Planned => ({ address, actions: ["create"], after: '{"a": 1}' });
const orders = replaced("db.orders", "size", "1", "2");
const users = replaced("db.users", "size", "1", "2");
const now = (address: string) => ({ previous_address: JSON.stringify(address) });

/** Plans of Terraform, each reduced from one that it made after such a change. */
describe("what became of a loss", () => {
  test.each<[name: string, old: Planned[], now: Planned[], fates: [Fate, string][], opening: string]>([
    [
      "it is gone",
      [orders, same("db.a")],
      [same("db.orders"), same("db.a")],
      [["gone", "db.orders"]],
      "The replace of `db.orders` is gone. Nothing new is destroyed.",
    ],
    [
      "it is only updated",
      [orders],
      [updated("db.orders", '{"a": 1}', '{"a": 2}')],
      [["gone", "db.orders"]],
      "The replace of `db.orders` is gone: it will be updated in place. Nothing new is destroyed.",
    ],
    [
      "it is still there",
      [orders],
      [orders],
      [["same", "db.orders"]],
      "Still: `db.orders` will be destroyed and created again, because `size` changes. Nothing new is destroyed.",
    ],
    [
      "another one came in its place",
      [orders, same("db.a")],
      [same("db.orders"), deleted("db.a", { action_reason: '"delete_because_no_resource_config"' })],
      [
        ["gone", "db.orders"],
        ["new", "db.a"],
      ],
      "New: `db.a` will be destroyed, because nothing in the code has this address any more. The replace of `db.orders` is gone.",
    ],
    [
      "a replace became a delete",
      [orders],
      [deleted("db.orders"), same("db.a")],
      [["now-deleted", "db.orders"]],
      "No longer a replace, but a delete: `db.orders` will be destroyed, and the plan does not say why. Nothing new is destroyed.",
    ],
    [
      "a delete became a replace",
      [deleted("db.orders")],
      [orders],
      [["now-replaced", "db.orders"]],
      "No longer a delete, but a replace: `db.orders` will be destroyed and created again, because `size` changes. Nothing new is destroyed.",
    ],
    [
      "a `moved` block keeps it",
      [deleted("db.a"), created("db.b")],
      [same("db.b", now("db.a"))],
      [["gone", "db.b"]],
      "The delete of `db.a` is gone: it is now `db.b`. Nothing new is destroyed.",
    ],
    [
      "a `moved` block keeps it, and another one has its address now",
      [deleted("db.a"), created("db.b")],
      [created("db.a"), updated("db.b", '{"a": 1}', '{"a": 2}')].map((each) =>
        each.address === "db.b" ? { ...each, resource: now("db.a") } : each,
      ),
      [["gone", "db.b"]],
      "The delete of `db.a` is gone: it is now `db.b` and will be updated in place. Nothing new is destroyed.",
    ],
    [
      "it moved in both plans, as did another one",
      [{ ...replaced("db.b", "size", "1", "2"), resource: now("db.a") }, same("db.c", now("db.b"))],
      [same("db.b", now("db.a")), same("db.c", now("db.b"))],
      [["gone", "db.b"]],
      "The replace of `db.b` is gone. Nothing new is destroyed.",
    ],
    [
      "a `removed` block forgets it",
      [deleted("db.a")],
      [{ ...same("db.a"), actions: ["forget"], after: "null" }],
      [["gone", "db.a"]],
      "The delete of `db.a` is gone: it will no longer be managed, and not deleted. Nothing new is destroyed.",
    ],
    [
      "it was taken out of the state, or `-target` leaves it out",
      [deleted("db.a"), same("db.b")],
      [same("db.b")],
      [["open", "db.a"]],
      "No longer managed, or left out of the new plan: `db.a`. Nothing new is destroyed.",
    ],
    [
      "nobody knows the old object any more",
      [orders],
      [created("db.orders")],
      [["open", "db.orders"]],
      "No longer known, and created again: `db.orders`. Nothing new is destroyed.",
    ],
    [
      "an object that a failed run left is another one than the living one",
      [orders, deleted("db.orders", { deposed: '"5f"' })],
      [same("db.orders"), deleted("db.orders", { deposed: '"5f"' })],
      [
        ["gone", "db.orders"],
        ["same", "db.orders"],
      ],
      "Still: `db.orders (deposed 5f)` will be destroyed, because an earlier replacement did not finish. The replace of `db.orders` is gone. Nothing new is destroyed.",
    ],
    [
      "the old object is only forgotten now",
      [orders],
      [{ ...orders, actions: ["create", "forget"] }],
      [["gone", "db.orders"]],
      "The replace of `db.orders` is gone: it will be created again, and the old one forgotten: it goes on to exist. Nothing new is destroyed.",
    ],
    [
      "what was to be created is imported now",
      [orders, created("db.a")],
      [same("db.orders"), { ...same("db.a"), change: { importing: '{"id": "a"}' } }],
      [["gone", "db.orders"]],
      "The replace of `db.orders` is gone. Nothing new is destroyed.",
    ],
    [
      "there was none, and there is none",
      [same("db.a")],
      [same("db.a"), created("db.b")],
      [],
      "Neither plan destroys anything.",
    ],
    [
      "what was left alone is changed now",
      [orders, same("db.a")],
      [same("db.orders"), updated("db.a", '{"a": 1}', '{"a": 2}')],
      [["gone", "db.orders"]],
      "The replace of `db.orders` is gone. Nothing new is destroyed. 1 resource changes that did not before.",
    ],
    [
      "those that are alike are told at once",
      [orders, users, deleted("db.a")],
      [same("db.orders"), same("db.users"), same("db.a")],
      [
        ["gone", "db.orders"],
        ["gone", "db.users"],
        ["gone", "db.a"],
      ],
      "The replaces of `db.orders` and `db.users` are gone. The delete of `db.a` is gone. Nothing new is destroyed.",
    ],
  ])("%s", (_, old, next, expected, sentence) => {
    expect(fates(compared(planOf(old), planOf(next)))).toEqual(expected);
    expect(opening(planOf(old), planOf(next))).toBe(sentence);
  });
});

test("what is put off to a later run is not safe", () => {
  const plan = JSON.parse(planOf([same("db.a"), orders])) as { resource_changes: object[] };
  const [kept, resource_change] = plan.resource_changes;
  const deferred_changes = [{ reason: "provider_config_unknown", resource_change }];
  const later = JSON.stringify({ ...plan, resource_changes: [kept], deferred_changes });
  expect(opening(planOf([same("db.a"), orders]), later)).toBe(
    "Put off to a later run: `db.orders`. Nothing new is destroyed.",
  );
});

describe("where the plans do not say it, nothing is called safe", () => {
  const errored = planOf([same("db.orders")]).replace("{", '{"errored": true, ');
  const pulumi = '{"changeSummary": {"same": 3}}';
  test.each<[name: string, old: string, now: string, obstacle: Obstacle, opening: string]>([
    [
      "the new plan is none",
      planOf([orders]),
      "{}",
      "refused",
      "These plans cannot be compared: one of them cannot be read.",
    ],
    [
      "the old plan is none",
      "",
      planOf([orders]),
      "refused",
      "These plans cannot be compared: one of them cannot be read.",
    ],
    [
      "the new plan failed",
      planOf([orders]),
      errored,
      "incomplete",
      "A part of these plans is missing or cannot be read. The replace of `db.orders` is gone.",
    ],
    [
      "the old plan failed",
      errored,
      planOf([same("db.orders")]),
      "incomplete",
      "A part of these plans is missing or cannot be read.",
    ],
    [
      "two tools",
      planOf([orders]),
      pulumi,
      "other-tool",
      "These plans cannot be compared: they are of different tools.",
    ],
    [
      "two stacks",
      planOf([orders]),
      planOf([same("net.a")]),
      "other-stack",
      "These plans cannot be compared: their resources or resource IDs differ. They belong to different stacks, or the first was applied.",
    ],
    [
      "the old plan was applied in between",
      planOf([orders, created("db.a")]),
      planOf([same("db.orders"), same("db.a")]),
      "applied",
      "Something was applied between these plans: what is gone here may be destroyed already. The replace of `db.orders` is gone.",
    ],
  ])("%s", (_, old, next, obstacle, sentence) => {
    const plans = compared(old, next);
    expect(plans.obstacle).toBe(obstacle);
    expect(plansToMarkdown(plans).split("\n")[0]).toBe(sentence);
    const isUnread = obstacle === "refused" || obstacle === "incomplete";
    expect(plans.diagnostics.some(({ severity }) => severity === "error")).toBe(isUnread);
  });

  test("a plan without resources says nothing of those of the other one", () => {
    expect(fates(compared(planOf([orders]), planOf([])))).toEqual([["open", "db.orders"]]);
  });
});

describe("previews of Pulumi leave out what stays as it is", () => {
  const urn = (name: string, stack = "dev") => `urn:pulumi:${stack}::shop::b:Bucket::${name}`;
  const step = (op: string, name: string, stack?: string) => {
    const state = { urn: urn(name, stack), type: "b:Bucket", inputs: { acl: op } };
    return { op, urn: state.urn, oldState: state, newState: state };
  };
  const preview = (...steps: object[]) => JSON.stringify({ changeSummary: { same: 1 }, steps });

  test("a run that is over has come true", () => {
    const state = { urn: urn("logs"), type: "b:Bucket", inputs: { acl: "x" } };
    const events = [
      {
        sequence: 1,
        timestamp: 1,
        resourcePreEvent: { metadata: { op: "replace", urn: state.urn, old: state, new: state } },
      },
      { sequence: 2, timestamp: 1, summaryEvent: { isPreview: false, result: "succeeded" } },
    ];
    const run = events.map((event) => JSON.stringify(event)).join("\n");
    expect(compared(run, preview()).obstacle).toBe("applied");
  });

  test.each<[name: string, now: string, opening: string]>([
    ["a replace", preview(), "The replace of `b:Bucket::logs` is gone. Nothing new is destroyed."],
    [
      "a replace, and something else happens",
      preview(step("update", "other")),
      "The replace of `b:Bucket::logs` is gone. Nothing new is destroyed. 1 resource changes that did not before.",
    ],
    [
      "in another stack that says nothing",
      preview(step("update", "other", "production")),
      "These plans cannot be compared: their resources or resource IDs differ. They belong to different stacks, or the first was applied.",
    ],
  ])("%s", (_, next, sentence) => {
    expect(opening(preview(step("replace", "logs")), next)).toBe(sentence);
  });

  test("an alias keeps what had another name", () => {
    const { newState } = step("update", "files");
    const aliased = { ...step("update", "logs"), urn: newState.urn, newState };
    expect(opening(preview(step("delete", "logs"), step("create", "files")), preview(aliased))).toBe(
      "The delete of `b:Bucket::logs` is gone: it is now `b:Bucket::files` and will be updated in place. Nothing new is destroyed.",
    );
  });
});

describe("many", () => {
  const all = (made: (at: number) => Planned) => Array.from({ length: 12 }, (_, at) => made(at));
  const gone = all((at) => deleted(`db.a[${at}]`));

  test("moves are counted, and the first of them listed", () => {
    const moved = all((at) => same(`db.b["${at}"]`, now(`db.a[${at}]`)));
    const text = markdown(planOf(gone), planOf(moved));
    expect(text.split("\n")[0]).toBe("All 12 losses are gone. Nothing new is destroyed.");
    expect(text).toContain('\n### Gone\n\n- The delete of `db.a[0]` is gone: it is now `db.b["0"]`.\n');
    expect(text).toContain("\n- 2 more like these.\n");
  });

  test("several plans in one text have the same addresses, and each resource counts", () => {
    const [calm, other] = [planOf([orders]), planOf([same("db.orders"), same("db.a")])];
    const [old, next] = [`${calm}\n${other}`, `${calm}\n${planOf([orders, same("db.a")])}`];
    expect(fates(compared(old, next))).toEqual([
      ["same", "db.orders"],
      ["new", "db.orders"],
    ]);
  });
});

test("each part has what differs in its resources", () => {
  const text = markdown(
    planOf([orders, same("db.users"), same("db.a")]),
    planOf([orders, users, updated("db.a", '{"a": 1}', '{"a": 2}')]),
  );
  expect(withoutMessages(text).split("\n").slice(1).join("\n")).toBe(`
### New

- \`db.users\`
  - MESSAGE
  - MESSAGE
    CODE

### Still

- \`db.orders\`
  - MESSAGE
  - MESSAGE
    CODE

### Also new

- \`db.a\` will be updated in place, because \`a\` changes.
  - MESSAGE
`);
});

test("plain data gives the same", () => {
  const [old, next] = [review(planOf([orders, users])), review(planOf([orders, same("db.users")]))];
  const plans = comparePlans(old, next);
  const plain = JSON.parse(JSON.stringify(plans)) as ComparedPlans;
  expect(plansToMarkdown(plain)).toBe(plansToMarkdown(plans));
  expect(comparePlans(old.toJSON(), next.toJSON())).toEqual(plain);
});

test.each(HOSTILE)("%j breaks nothing", (text) => {
  const key = JSON.stringify(text);
  const resources = [replaced(`db.${text}`, text, '"1"', "1"), deleted(text), deleted(`${text}.a`)];
  const next = [
    resources[0],
    same(`db["${text}"]`, { previous_address: key }),
    updated(`${text}.b`, "{}", key),
  ];
  expectHarmless(markdown(planOf(resources), planOf(next as Planned[])));
  expectHarmless(markdown(planOf(next as Planned[]), planOf(resources)));
});

test("what does not fit is counted", () => {
  const many = Array.from({ length: 200 }, (_, at) => replaced(`db.a${at}`, `size${at}`, "1", "2"));
  const text = plansToMarkdown(compared(planOf([same("db.a0")]), planOf(many)), 2000);
  expect(text.length).toBeLessThanOrEqual(2000);
  expect(text).toMatch(/^New: 200 resources will be destroyed and created again\./);
  expect(text).toMatch(/_Left out: \d+ resources\._/);
});
