// @ts-check
// Reads the structures of terraform-plugin-framework (package resource/schema).

/**
 * @typedef {import("./go-memory.mjs").GoValue} GoValue
 * @typedef {import("./schema.mjs").Behavior} Behavior
 * @typedef {import("./schema.mjs").Behaviors} Behaviors
 */

/** RequiresReplace and RequiresReplaceIfConfigured are instances of RequiresReplaceIf with these descriptions. */
const ALWAYS = /^If the value of this attribute changes, Terraform will destroy and recreate the resource\.$/;
const IF_CONFIGURED = /^If the value of this attribute is configured and changes, Terraform will destroy/;

/** Any other plan modifier may supply a default. */
const KEEPS_VALUE = /^\w+planmodifier\.(requiresReplaceIf|use(NonNull)?StateForUnknown)Modifier$/;

/**
 * @param {GoValue} value
 * @param {string} name
 */
const isSet = (value, name) => value.has(name) && value.scalar(name) === true;

/**
 * @param {GoValue[]} modifiers
 * @param {boolean} changesOnlyIfConfigured
 * @returns {Behavior["forces"]}
 */
function replacementOf(modifiers, changesOnlyIfConfigured) {
  const replacing = modifiers.filter(({ typeName }) => /replace/i.test(typeName));
  const isUnconditional = replacing.some((modifier) => {
    const description = modifier.has("ifFunc") ? String(modifier.scalar("description")) : "";
    return ALWAYS.test(description) || (changesOnlyIfConfigured && IF_CONFIGURED.test(description));
  });
  if (isUnconditional) return "always";
  return replacing.length > 0 ? "sometimes" : undefined;
}

/** @param {GoValue} attribute */
function defaultOf(attribute) {
  if (!attribute.has("Default") || attribute.pointer("Default") === 0) return undefined;
  const provider = attribute.memory.interfaceValue(attribute.field("Default").address);
  const isStatic = /^(bool|string|int32|int64|float64)default\.static/.test(provider.typeName);
  return { value: isStatic ? provider.scalar("defaultVal") : undefined };
}

/**
 * @param {GoValue} attribute An attribute or a block.
 * @returns {Behavior}
 */
function readAttribute(attribute) {
  const object = attribute.has("NestedObject") ? attribute.field("NestedObject") : attribute;
  // Some resources reuse the attribute types of data sources, which have no plan modifiers.
  const modified = [...new Set([attribute, object])].filter((each) => each.has("PlanModifiers"));
  const modifiers = modified.flatMap((each) => each.interfaces("PlanModifiers"));
  const validators = attribute.interfaces("Validators");
  const computed = isSet(attribute, "Computed");
  const required =
    isSet(attribute, "Required") ||
    validators.some(({ typeName }) => typeName.endsWith(".isRequiredValidator"));
  const declaredDefault = defaultOf(attribute);
  const mayHaveDefault = computed && modifiers.some(({ typeName }) => !KEEPS_VALUE.test(typeName));
  const hasDefault = declaredDefault !== undefined || mayHaveDefault;
  return {
    forces: replacementOf(modifiers, required || (computed && !hasDefault)),
    required,
    readOnly: computed && !isSet(attribute, "Optional"),
    computed,
    sensitive: isSet(attribute, "Sensitive") || isSet(attribute, "WriteOnly"),
    atMostOne: validators.some(
      (validator) =>
        /^(list|set)validator\.size(AtMost|Between)/.test(validator.typeName) &&
        validator.scalar("max") === 1,
    ),
    hasDefault,
    staticDefault: declaredDefault?.value,
    normalizers: [],
    children: object.has("Attributes") ? readFrameworkObject(object) : undefined,
  };
}

/**
 * @param {GoValue} object A schema or a nested object.
 * @returns {Behaviors}
 */
export function readFrameworkObject(object) {
  const { memory } = object;
  const maps = ["Attributes", "Blocks"].filter((name) => object.has(name));
  const entries = maps.flatMap((name) => memory.mapEntries(object.pointer(name), 16));
  return new Map(entries.map(([name, at]) => [name, readAttribute(memory.interfaceValue(at))]));
}

/**
 * The schemas of data sources and ephemeral resources have no version.
 *
 * @param {GoValue} value
 */
export const isFrameworkSchema = (value) =>
  ["Attributes", "Blocks", "Version"].every((name) => value.has(name));
