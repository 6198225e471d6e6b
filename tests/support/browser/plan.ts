// A small Terraform plan with one resource for each kind of row.

interface Change {
  address: string;
  actions: string[];
  before?: object | null;
  after?: object | null;
  more?: object;
}

function entry({ address, actions, before = null, after = null, more = {} }: Change) {
  const [type, name] = address.split(".");
  const change = {
    actions,
    before,
    after,
    after_unknown: {},
    before_sensitive: {},
    after_sensitive: {},
    ...more,
  };
  return { address, mode: "managed", type, name, provider_name: "example.com/acme/store", change };
}

const REPLACE = ["delete", "create"];
const topic = (partitions: unknown) => ({ id: "t-1", name: "orders", partitions });

const CHANGES: readonly Change[] = [
  {
    address: "store_topic.orders",
    actions: REPLACE,
    before: topic("6"),
    after: topic(6),
    more: { replace_paths: [["partitions"]], after_unknown: { id: true } },
  },
  {
    address: "store_topic.events",
    actions: REPLACE,
    before: topic("12"),
    after: topic(12),
    more: { replace_paths: [["partitions"]] },
  },
  {
    address: "store_topic.renamed",
    actions: REPLACE,
    before: { label: "x", ports: [], size: "1", tags: { a: "b" }, name: "a" },
    after: { label: "X", size: 1, tags: { a: "b " }, name: "b" },
    more: { replace_paths: [["name"]] },
  },
  {
    address: "store_view.latest",
    actions: REPLACE,
    before: { topic: "t-1" },
    after: {},
    more: { after_unknown: { topic: true }, replace_paths: [["topic"]] },
  },
  {
    address: "store_bucket.logs",
    actions: ["update"],
    before: { days: 7, password: "correct horse" },
    after: { days: 30, password: "battery staple" },
    more: { before_sensitive: { password: true }, after_sensitive: { password: true } },
  },
  { address: "store_key.gone", actions: ["delete"], before: { name: "k" } },
  { address: "store_key.fresh", actions: ["create"], after: { name: "k" } },
  { address: "store_key.same", actions: ["no-op"], before: { name: "k" }, after: { name: "k" } },
];

export const TOTALS = "Plan: 1 to create, 1 to update, 4 to replace, 1 to destroy.";

/** The rows of the plan's document. The last is an output. The drift loads on request. */
export const ROWS = [
  "store_topic.orders",
  "store_view.latest",
  "store_key.gone",
  "store_key.fresh",
  "store_topic.events",
  "store_topic.renamed",
  "store_bucket.logs",
  "address",
];

const EXPRESSIONS = {
  "store_topic.orders": { partitions: { constant_value: 6 } },
  "store_topic.events": { partitions: { constant_value: 12 } },
  "store_view.latest": { topic: { references: ["store_topic.orders.id", "store_topic.orders"] } },
};

/** Each updates another attribute. */
const updates = (count: number): Change[] =>
  Array.from({ length: count }, (_, at) => ({
    address: `store_item.n${at}`,
    actions: ["update"],
    before: { [`at${at}`]: at },
    after: { [`at${at}`]: at + 1 },
  }));

/** The plan, with so many further updates. */
export function terraformPlan(more = 0): string {
  const changes = [...CHANGES, ...updates(more)].map(entry);
  const drifted = entry({
    address: "store_key.same",
    actions: ["update"],
    before: { name: "k" },
    after: { name: "K" },
  });
  return JSON.stringify({
    format_version: "1.2",
    terraform_version: "1.11.4",
    resource_changes: changes.map((change) => ({
      ...change,
      action_reason: reasonOf(change.change.actions),
    })),
    resource_drift: [drifted],
    output_changes: {
      address: {
        actions: ["update"],
        before: "x",
        after: "y",
        after_unknown: false,
        before_sensitive: false,
        after_sensitive: false,
      },
    },
    configuration: {
      root_module: {
        resources: changes.map(({ address, type, name }) => ({
          address,
          mode: "managed",
          type,
          name,
          expressions: EXPRESSIONS[address as keyof typeof EXPRESSIONS] ?? {},
        })),
      },
    },
  });
}

/** The plan, with so many drifted resources. */
export function driftedPlan(count: number): string {
  return JSON.stringify({ ...JSON.parse(terraformPlan()), resource_drift: updates(count).map(entry) });
}

/** The plan without resource changes, and with at most one other kind of change. */
export function calmPlan(others = ""): string {
  const plan = JSON.parse(terraformPlan());
  const isCalm = ({ change }: { change: Change }) => change.actions[0] === "no-op";
  plan.resource_changes = plan.resource_changes.filter(isCalm);
  for (const name of ["output_changes", "resource_drift"]) if (name !== others) plan[name] = undefined;
  return JSON.stringify(plan);
}

/** A plan in which one resource causes the given number of replacements. */
export function alikePlan(count: number): string {
  const main = {
    address: "store_net.main",
    before: { size: 1, id: "n-1" },
    after: { size: 2 },
    more: { after_unknown: { id: true }, replace_paths: [["size"]] },
  };
  const hosts = Array.from({ length: count }, (_, at) => ({
    address: `store_host.n${at}`,
    before: { net: "n-1", name: `n${at}` },
    after: { name: `n${at}` },
    more: { after_unknown: { net: true }, replace_paths: [["net"]] },
  }));
  const changes = [main, ...hosts].map((change) => entry({ actions: REPLACE, ...change }));
  const resources = hosts.map(({ address }) => ({
    address,
    expressions: { net: { references: ["store_net.main.id", "store_net.main"] } },
  }));
  return JSON.stringify({
    format_version: "1.2",
    resource_changes: changes,
    configuration: { root_module: { resources } },
  });
}

/** Only the live page may show it. */
export const UNCHANGED_VALUE = "kept-as-it-is";

export const WITH_UNCHANGED_VALUE = JSON.stringify({
  format_version: "1.2",
  resource_changes: [
    entry({
      address: "store_disk.main",
      actions: ["update"],
      before: { size: 1, note: UNCHANGED_VALUE },
      after: { size: 2, note: UNCHANGED_VALUE },
    }),
  ],
});

/** A Databricks plan. Each change has three sides, an action and sometimes a reason. */
export function databricksPlan(): string {
  const change = (action: string, sides: object, reason?: string) => ({ action, reason, ...sides });
  return JSON.stringify({
    plan_version: 2,
    cli_version: "1.0.0",
    plan: {
      "resources.jobs.etl": {
        action: "update",
        id: "1",
        new_state: { value: { name: "etl" } },
        remote_state: { name: "etl" },
        changes: {
          "tasks[task_key='main'].retries": change("update", { old: 1, new: 2, remote: "1" }),
          "tasks[task_key='main'].run_if": change("skip", { remote: "ALL_SUCCESS" }, "backend_default"),
          "tags['team']": change("skip", { old: "a", new: "b", remote: "b" }, "remote_already_set"),
          description: change("update", { old: "x".repeat(300), new: "y", remote: "z".repeat(300) }),
        },
      },
      "resources.pipelines.flow": {
        action: "recreate",
        changes: {
          storage: change("recreate", { old: "/a", new: "/b", remote: "/a" }, "immutable"),
        },
      },
      "resources.volumes.v": { action: "skip" },
    },
  });
}

const reasonOf = (actions: string[]) => (actions === REPLACE ? "replace_because_cannot_update" : undefined);
