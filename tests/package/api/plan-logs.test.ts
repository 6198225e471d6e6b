// Two logs of `terraform plan`, which name unchanged objects only in their `Refreshing state...` lines.

import { expect, test } from "vitest";
import { comparePlans, type Fate, type Obstacle, plansToMarkdown, review } from "whyreplace";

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
  ["no such lines in the old log", REPLACEMENT, QUEUE + NO_CHANGES, null, "gone"],
  ["an old log without its start", QUEUE + REPLACEMENT, DB + QUEUE + NO_CHANGES, null, "gone"],
  ["that, and another ID", QUEUE + REPLACEMENT, refresh("t.db", "db-2") + QUEUE + NO_CHANGES, null, "open"],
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
