// Simulates the Pulumi engine applying a series of edits to one topic.

const EDITS = [
  ["a new topic", { name: "orders", cleanup_policy: "delete", partitions: 3, retention_ms: 604800000 }],
  ["nothing edited", {}],
  ["no partitions", { partitions: 0 }],
  ["6 partitions, kept for 3 days", { partitions: 6, retention_ms: 259200000 }],
  ["nothing edited", {}],
  ["nothing edited", {}],
  ["3 partitions", { partitions: 3 }],
  ["renamed", { name: "sales" }],
];

/** Applies each edit and prints the provider's decision. */
export async function applyEdits(provider) {
  let program = {};
  let topic = {};
  for (const [title, edit] of EDITS) {
    program = { ...program, ...edit };
    const { inputs, failures } = await provider.check(topic.inputs ?? {}, program);
    const step = failures.length > 0 ? rejection(failures) : await stepFor(provider, topic, inputs);
    console.log(`${title}: ${step.title}`);
    if (step.apply) topic = { inputs, ...(await step.apply()) };
  }
  console.log("destroyed");
  const { props } = await provider.read(topic.id, topic.outs);
  await provider.delete(topic.id, props);
}

const rejection = ([{ property, reason }]) => ({ title: `rejected, ${property}: ${reason}` });

async function stepFor(provider, { id, outs }, inputs) {
  const create = () => provider.create(inputs);
  if (!id) return { title: "create", apply: create };

  const { changes, replaces, deleteBeforeReplace } = await provider.diff(id, outs, inputs);
  if (!changes) return { title: "no change" };
  if (replaces.length === 0)
    return { title: "update", apply: async () => ({ id, ...(await provider.update(id, outs, inputs)) }) };

  const remove = () => provider.delete(id, outs);
  const title = `replace because of ${replaces.join(", ")}`;
  return { title, apply: () => (deleteBeforeReplace ? remove().then(create) : createdFirst(create, remove)) };
}

async function createdFirst(create, remove) {
  const created = await create();
  await remove();
  return created;
}
