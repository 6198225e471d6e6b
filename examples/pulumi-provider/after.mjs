// The same provider with whyreplace, which implements `diff`, builds the PATCH body and checks the outputs.

import { callApi, common } from "./topics.mjs";

const rules = {
  "*": {
    name: "immutable",
    cleanup_policy: ["case-insensitive", "immutable"],
    partitions: ["integer", "increase-only"],
    retention_ms: "integer",
    created_at: ["computed", "stable"],
  },
};

async function diffTopic(olds, news) {
  // Pulumi serializes dynamic providers, so import the package inside the function.
  const { diff } = await import("whyreplace/diff");

  // "state" ignores only top-level outputs, which is enough because every input here is a scalar. For nested
  // inputs, follow "Using the package" in docs/providers.md, or a default inside one can force replacement.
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
  async diff(_id, olds, news) {
    const result = await diffTopic(olds, news);

    // Topic names must be unique, so a replacement that keeps the name deletes the topic and its data first.
    const keepsName = news.name !== undefined && !result.changedKeys.includes("name");
    return { ...result, deleteBeforeReplace: keepsName };
  },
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
