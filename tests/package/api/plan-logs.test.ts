// Plans against a later log of `terraform plan`, which names unchanged objects only in its `Refreshing state...` lines.

import { expect, test } from "vitest";
import { comparePlans, type Fate, type Obstacle, plansToMarkdown, review } from "whyreplace";
import { type Planned, planOf, REPLACE } from "../../support/plans.js";

const refresh = (address: string, id: string) => `${address}: Refreshing state... [id=${id}]\n`;
const [DB, QUEUE] = [refresh("t.db", "db-1"), refresh("t.queue", "queue-1")];

const plan = (add: number, change: number, destroy: number, ...resources: string[]) =>
  `\nTerraform will perform the following actions:\n\n${resources.join("\n")}\nPlan: ${add} to add, ${change} to change, ${destroy} to destroy.\n`;
const resource = (heading: string, symbol: string, row: string) =>
  `  # ${heading}\n${symbol.padStart(3)} resource "t" "r" {\n      ${row}\n    }\n`;

const replaced = (address = "t.db") =>
  resource(`${address} must be replaced`, "-/+", '~ id = "db-1" -> (known after apply)');
const created = (address: string) => resource(`${address} will be created`, "+", "+ a = 1");
const DELETED = resource("t.db will be destroyed", "-", '- id = "db-1" -> null');
const MOVED = resource("t.db has moved to t.orders", "", '  id = "db-1"');
const FORGOTTEN = resource("t.db will no longer be managed by Terraform", ".", '  id = "db-1"');
const UPDATE = plan(0, 1, 0, resource("t.queue will be updated in-place", "~", "~ a = 1 -> 2"));

const REPLACEMENT = plan(1, 0, 1, replaced());
const NO_CHANGES = "\nNo changes. Your infrastructure matches the configuration.\n";
const LOG = DB + QUEUE + REPLACEMENT;

const unit = (name: string, log: string) =>
  log.replace(/^(?=.|\n)/gm, `10:01:02.123 STDOUT [${name}] terraform: `);

test.each<[name: string, old: string, now: string, obstacle: Obstacle | null, fate: Fate]>([
  ["the same objects", LOG, QUEUE + DB + NO_CHANGES, null, "gone"],
  ["a fix with an unrelated update", LOG, DB + QUEUE + UPDATE, null, "gone"],
  ["another ID", LOG, refresh("t.db", "db-2") + QUEUE + NO_CHANGES, "other-stack", "open"],
  ["another ID of a neighbor", LOG, DB + refresh("t.queue", "q-2") + NO_CHANGES, "other-stack", "open"],
  ["another project", LOG, refresh("t.other", "db-1") + NO_CHANGES, "other-stack", "open"],
  ["an applied deletion", DB + QUEUE + plan(0, 0, 1, DELETED), QUEUE + NO_CHANGES, null, "open"],
  ["a move", LOG, refresh("t.orders", "db-1") + QUEUE + plan(0, 0, 0, MOVED), null, "gone"],
  [
    "a move in the state, which a replacement under the same name resembles",
    DB + QUEUE + plan(1, 0, 1, DELETED, created("t.orders")),
    refresh("t.orders", "db-1") + QUEUE + NO_CHANGES,
    null,
    "open",
  ],
  ["a removed block", LOG, QUEUE + plan(0, 0, 0, FORGOTTEN), null, "gone"],
  ["no such lines in the new log", LOG, NO_CHANGES, null, "gone"],
  ["no such lines in the old log", REPLACEMENT, DB + NO_CHANGES, null, "gone"],
  ["that, and no line for the object", REPLACEMENT, QUEUE + NO_CHANGES, null, "open"],
  ["that, and an unrelated update", REPLACEMENT, DB + QUEUE + UPDATE, null, "gone"],
  ["no such lines, and no common change", REPLACEMENT, UPDATE, "no-overlap", "open"],
  ["no common change with a whole log", LOG, UPDATE, "no-overlap", "open"],
  ["an old log without its start", QUEUE + REPLACEMENT, DB + QUEUE + NO_CHANGES, null, "gone"],
  [
    "that, and another ID",
    QUEUE + REPLACEMENT,
    refresh("t.db", "db-2") + QUEUE + NO_CHANGES,
    "other-stack",
    "open",
  ],
  [
    "a data source with another ID",
    refresh("module.m.data.t.now", "1") + LOG,
    refresh("module.m.data.t.now", "2") + DB + NO_CHANGES,
    null,
    "gone",
  ],
  [
    "an object without an ID",
    `t.db: Refreshing state...\n${REPLACEMENT}`,
    `t.db: Refreshing state...\n${NO_CHANGES}`,
    null,
    "gone",
  ],
  [
    "a move that was undone",
    refresh("t.orders", "db-1") +
      plan(1, 0, 1, replaced("t.orders").replace("\n", "\n  # (moved from t.db)\n")),
    DB + NO_CHANGES,
    null,
    "gone",
  ],
  [
    "an ID that is a name, and an applied creation",
    DB + plan(2, 0, 1, replaced(), created("t.queue")),
    DB + QUEUE + NO_CHANGES,
    "applied",
    "open",
  ],
  [
    "units with the same address, in another order",
    unit("a", LOG) + unit("b", refresh("t.db", "db-2") + NO_CHANGES),
    unit("b", refresh("t.db", "db-2") + NO_CHANGES) + unit("a", DB + QUEUE + NO_CHANGES),
    null,
    "gone",
  ],
  [
    "the same ID only in another unit",
    unit("a", LOG) + unit("b", DB + NO_CHANGES),
    unit("a", QUEUE + NO_CHANGES) + unit("b", DB + NO_CHANGES),
    null,
    "open",
  ],
])("%s", (_, old, now, obstacle, fate) => {
  const plans = comparePlans(review(old), review(now));
  expect([plans.obstacle, plans.losses.map((loss) => loss.fate)]).toEqual([obstacle, [fate]]);
});

test("no output has a refreshed ID", () => {
  const [old, now] = [review(LOG), review(`${DB}${refresh("t.queue", "queue-2")}${NO_CHANGES}`)];
  const plans = comparePlans(old, now);
  expect(JSON.stringify([old, now, plans]) + plansToMarkdown(plans)).not.toMatch(/queue-\d/);
});

const db = (before: object, actions = REPLACE, resource = {}): Planned => ({
  address: "t.db",
  actions,
  before: JSON.stringify(before),
  after: actions === REPLACE ? "{}" : "null",
  resource,
});
const KEPT: Planned = {
  address: "t.queue",
  actions: ["no-op"],
  before: '{"id": "queue-1"}',
  after: '{"id": "queue-1"}',
};
const NEW: Planned = { address: "t.orders", actions: ["create"], after: "{}" };
const ID = { id: "db-1" };
const BY_NAME = "t.db: Refreshing state... [name=db]\n";

test.each<[name: string, old: Planned[], lines: string, obstacle: Obstacle | null, fate: Fate]>([
  ["the same ID", [db(ID), KEPT], DB + QUEUE, null, "gone"],
  ["another ID", [db(ID), KEPT], refresh("t.db", "db-2") + QUEUE, "other-stack", "open"],
  ["no line for the object", [db(ID, ["delete"]), KEPT], QUEUE, null, "open"],
  ["no lines", [db(ID), KEPT], "", null, "gone"],
  ["another project", [db(ID), KEPT], refresh("t.other", "db-1"), "other-stack", "open"],
  ["a masked ID", [db(ID), KEPT], refresh("t.db", "***-1") + QUEUE, null, "open"],
  ["a masked ID of a neighbor", [db(ID), KEPT], DB + refresh("t.queue", "***"), null, "gone"],
  ["a name for an object without an ID", [db({ arn: "arn:db", name: "db" })], BY_NAME, null, "gone"],
  ["a name for an object with a numeric ID", [db({ id: 7, name: "db" })], BY_NAME, null, "gone"],
  ["no line for an object without an ID", [db({ name: "db" }), KEPT], QUEUE, null, "open"],
  ["an applied creation", [db(ID), NEW], DB + refresh("t.orders", "o-1"), "applied", "open"],
  ["a move in the state", [db(ID, ["delete"]), NEW, KEPT], refresh("t.orders", "db-1") + QUEUE, null, "open"],
  ["only the successor of a deposed object", [db({}, ["delete"], { deposed: '"5f"' })], DB, null, "open"],
])("JSON, and then a log with %s", (_, old, lines, obstacle, fate) => {
  const plans = comparePlans(review(planOf(old)), review(lines + NO_CHANGES));
  expect([plans.obstacle, plans.losses.map((loss) => loss.fate)]).toEqual([obstacle, [fate]]);
});

test("an object that was deleted outside Terraform shows no apply", () => {
  const vanished = { ...NEW, actions: ["delete"], before: '{"id": "o-1"}', after: "null" };
  const old = review(planOf([db(ID), NEW], { drift: [vanished] }));
  expect(comparePlans(old, review(DB + refresh("t.orders", "o-1") + NO_CHANGES)).obstacle).toBeNull();
});

test("two texts without a common change get the remedy", () => {
  expect(plansToMarkdown(comparePlans(review(REPLACEMENT), review(UPDATE)))).toMatchSnapshot();
});
