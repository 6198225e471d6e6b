// @ts-check
// Behavior of top-level attributes that providers implement in code instead of in the schema.

/** @typedef {import("./describe.mjs").Fact} Fact */

/**
 * @param {string} type
 * @param {import("./schema.mjs").Schema} schema
 * @param {import("./inspect.mjs").Inspected | undefined} inspected
 * @returns {(fact: Fact) => Partial<Fact>}
 */
export function correctionsFor(type, schema, inspected) {
  return ({ name, cost, presence }) => {
    const behaviors = inspected?.behaviors;
    // The SDK adds an `id`, and declares it optional although it cannot be set.
    if (name === "id" && behaviors && !behaviors.has(name)) return { presence: "x" };
    if (name === "region" && type.startsWith("aws_") && presence !== "x" && schema.get(name)?.computed) {
      return { cost: "!", presence: "c" };
    }
    // The Google provider merges `labels` into `effective_labels`, and annotations likewise.
    if (cost === "" && presence !== "x" && behaviors?.get(`effective_${name}`)?.forces) return { cost: "?" };
    return {};
  };
}
