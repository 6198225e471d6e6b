// The same provider with whyreplace, which implements `diff`, builds the PATCH body and checks the outputs.

import { callApi, common } from "./topics.mjs";

const rules = {
  "*": {
    name: ["immutable", "unique"],
    cleanup_policy: ["case-insensitive", "immutable"],
    partitions: ["integer", "increase-only"],
    retention_ms: "integer",
    created_at: ["computed", "stable"],
  },
};

async function diffTopic(olds, news) {
  // Pulumi serializes dynamic providers, so import the package inside the function.
  const { diff } = await import("whyreplace/diff");

  // "state" suits only scalar inputs that the service never changes. Otherwise, follow docs/providers.md.
  return diff(olds, news, { rules, oldIs: "state" });
}

/** Warns if the outputs of an update would cause another change in the next preview. */
async function checkOutputs(olds, { __provider, ...inputs }, updateOutputs) {
  const { compare } = await import("whyreplace");
  const { diagnostics } = compare(olds, inputs, { rules, oldIs: "state", updateOutputs });
  for (const { document, message } of diagnostics) if (document === "update-outputs") console.warn(message);
}

export const provider = {
  ...common,
  diff: (_id, olds, news) => diffTopic(olds, news),
  async update(id, olds, news) {
    // Compare with the live topic so that a repeated update is idempotent.
    const live = await callApi("GET", `/${id}`);
    const { changes, changedKeys } = await diffTopic({ ...olds, ...live }, news);
    const body = Object.fromEntries(changedKeys.map((key) => [key, news[key]]));
    if (changes) await callApi("PATCH", `/${id}`, body);

    const outs = { ...news, ...(await callApi("GET", `/${id}`)) };
    await checkOutputs(olds, news, outs);
    return { outs };
  },
};
