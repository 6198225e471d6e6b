// The same provider with whyreplace, which implements `diff`, builds the PATCH body and checks the outputs.

import { defineRules } from "whyreplace";
import { callApi, common } from "./topics.mjs";

// Throws on a misspelled rule, before any resource is compared.
const rules = defineRules({
  "*": {
    name: "immutable",
    cleanup_policy: ["case-insensitive", "immutable"],
    partitions: ["integer", "increase-only"],
    retention_ms: "integer",
    created_at: ["computed", "stable"],
    __provider: "ignore",
  },
});

async function compareTopic(olds, news, updateOutputs) {
  // Pulumi serializes dynamic providers, so import the package inside the function.
  const { compare, init } = await import("whyreplace");
  await init();
  // Topic names must be unique.
  const deleteBeforeReplace = olds.name === news.name;
  return compare(olds, news, { rules, oldIs: "state", deleteBeforeReplace, updateOutputs });
}

export const provider = {
  ...common,
  async diff(_id, olds, news) {
    return (await compareTopic(olds, news)).verdict;
  },
  async update(id, olds, news) {
    // Compare with the live topic so that a repeated update is idempotent.
    const { updateBody } = await compareTopic(await callApi("GET", `/${id}`), news);
    const properties = updateBody?.set ?? [];
    const body = Object.fromEntries(properties.map((property) => [property, news[property]]));
    if (properties.length > 0) await callApi("PATCH", `/${id}`, body);
    const outs = await callApi("GET", `/${id}`);
    const { diagnostics } = await compareTopic(olds, news, outs);
    for (const { document, message } of diagnostics) if (document === "update-outputs") console.warn(message);
    return { outs };
  },
};
