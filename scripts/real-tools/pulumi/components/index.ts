// Two stores of one type, each with a nested shelf, and a table outside both. `KEYS` has the key of each resource that is edited.

import * as pulumi from "@pulumi/pulumi";

const keys: Record<string, string> = JSON.parse(process.env.KEYS ?? "{}");

const provider: pulumi.dynamic.ResourceProvider = {
  create: async (inputs) => ({ id: `table-${inputs.key}`, outs: inputs }),
  diff: async (_id, olds, news) =>
    olds.key === news.key ? { changes: false } : { changes: true, replaces: ["key"] },
};

function table(name: string, parent?: pulumi.Resource): pulumi.Resource {
  class Table extends pulumi.dynamic.Resource {}
  return new Table(provider, name, { key: keys[name] ?? "id" }, { parent });
}

function store(name: string): void {
  const parent = new pulumi.ComponentResource("shop:index:Store", name, { tier: keys[name] ?? "small" });
  table(`${name}-table`, parent);

  const shelf = new pulumi.ComponentResource("shop:index:Shelf", `${name}-shelf`, {}, { parent });
  table(`${name}-archive`, shelf);
}

store("orders");
store("billing");
table("sessions");
