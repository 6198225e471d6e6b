// @ts-check
// Behavior that providers implement in code instead of in the schema.

/** @typedef {import("./describe.mjs").Fact} Fact */

/**
 * @param {string} type
 * @param {import("./schema.mjs").Schema} schema
 * @param {import("./inspect.mjs").Inspected | undefined} inspected
 * @returns {(fact: Fact) => Partial<Fact>} The changes to a top-level fact.
 */
export function correctionsFor(type, schema, inspected) {
  return ({ name, cost, presence, children = [] }) => {
    const behaviors = inspected?.behaviors;
    // The SDK adds an `id`, and declares it optional although it cannot be set.
    if (name === "id" && behaviors && !behaviors.has(name)) return { presence: "x" };
    if (name === "region" && type.startsWith("aws_") && presence !== "x" && schema.get(name)?.computed) {
      return { cost: "!", presence: "c" };
    }
    // The Google provider merges `labels` into `effective_labels`, and annotations likewise.
    if (cost === "" && presence !== "x" && behaviors?.get(`effective_${name}`)?.forces) return { cost: "?" };
    // These look computed, but the provider resets them when they are omitted.
    if (name === "deletion_policy" && type.startsWith("google_") && presence === "c") {
      const documented = schema.get(name)?.description?.match(/Defaults to "([A-Z_]+)"\./)?.[1];
      return documented ? { presence: "", default: documented } : { presence: "d" };
    }
    if (name.startsWith("local_authentication_") && type === "azurerm_log_analytics_workspace")
      return { presence: "d" };
    // It is declared as computed, but the provider resets it if it is omitted.
    if (name === "public_network_access" && type === "azurerm_storage_account")
      return { presence: "", default: "Enabled" };
    // The provider adds `domain_name` to the names.
    if (name === "subject_alternative_names" && type === "aws_acm_certificate") return { isLenient: true };
    if (name === "version" && type === "helm_release") return { presence: "d" };
    if (name === "spec" && /^kubernetes_persistent_volume(_v1)?$/.test(type)) {
      const withSource = children.map((child) =>
        child.name === "persistent_volume_source" ? { ...child, cost: "!" } : child,
      );
      return { children: withSource };
    }
    return {};
  };
}
