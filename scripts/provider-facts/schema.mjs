// @ts-check
// Reads the output of `terraform providers schema -json` as one tree of attributes and blocks.

/**
 * @typedef {string | [string, CtyType] | ["object", Record<string, CtyType>]} CtyType
 * @typedef {{ attributes?: Record<string, JsonAttribute>, block_types?: Record<string, JsonBlockType> }} JsonBlock
 * @typedef {{ nesting_mode: string, block: JsonBlock, min_items?: number, max_items?: number }} JsonBlockType
 * @typedef {Partial<Record<"required" | "optional" | "computed" | "sensitive" | "write_only", boolean>>} JsonFlags
 * @typedef {JsonFlags & { description?: string, type?: CtyType, nested_type?: JsonBlock & { nesting_mode: string } }} JsonAttribute
 */

/**
 * @typedef {object} Declared
 * @property {"attribute" | "block" | "member"} kind A member of an object type has no flags of its own.
 * @property {string} nesting `list`, `set`, `map` or `single`.
 * @property {string} [primitive] The type of a leaf, or of its elements.
 * @property {string} [description]
 * @property {boolean} [required]
 * @property {boolean} [readOnly]
 * @property {boolean} [computed]
 * @property {boolean} [sensitive]
 * @property {boolean} [writeOnly]
 * @property {boolean} [atMostOne]
 * @property {Schema} [children]
 *
 * @typedef {Map<string, Declared>} Schema
 */

/**
 * The facts that only the provider's memory holds. See inspect.mjs.
 *
 * @typedef {object} Behavior
 * @property {"always" | "length" | "sometimes" | undefined} forces
 * @property {boolean} required
 * @property {boolean} readOnly
 * @property {boolean} computed
 * @property {boolean} sensitive
 * @property {boolean} atMostOne
 * @property {"all" | "some"} [hashes] The fields that identify an element of an SDK set.
 * @property {boolean} hasDefault
 * @property {string | number | boolean | undefined} staticDefault
 * @property {string[]} normalizers The names of its diff-suppress and state functions.
 * @property {Behaviors | undefined} children
 *
 * @typedef {Map<string, Behavior>} Behaviors
 */

/**
 * @param {CtyType} type
 * @returns {Pick<Declared, "nesting" | "primitive" | "children">}
 */
function shapeOf(type) {
  if (typeof type === "string") return { nesting: "single", primitive: type };
  const [nesting, inner] = type;
  if (typeof inner === "string") return { nesting, primitive: inner };
  if (Array.isArray(inner)) return inner[0] === "object" ? { ...shapeOf(inner), nesting } : { nesting };
  /** @type {Schema} */
  const children = new Map();
  for (const [name, member] of Object.entries(inner))
    children.set(name, { kind: "member", ...shapeOf(member) });
  return { nesting: "single", children };
}

/**
 * @param {JsonBlock} block
 * @returns {Schema}
 */
function parseBlock({ attributes = {}, block_types = {} }) {
  /** @type {Schema} */
  const schema = new Map();
  for (const [name, { description = "", type = "dynamic", nested_type, ...flags }] of Object.entries(
    attributes,
  )) {
    schema.set(name, {
      kind: "attribute",
      ...(nested_type
        ? { nesting: nested_type.nesting_mode, children: parseBlock(nested_type) }
        : shapeOf(type)),
      description,
      required: Boolean(flags.required),
      readOnly: !flags.required && !flags.optional,
      computed: Boolean(flags.computed),
      sensitive: Boolean(flags.sensitive),
      writeOnly: Boolean(flags.write_only),
    });
  }
  for (const [name, { nesting_mode, block, min_items = 0, max_items }] of Object.entries(block_types)) {
    schema.set(name, {
      kind: "block",
      nesting: nesting_mode,
      required: min_items > 0,
      atMostOne: max_items === 1,
      children: parseBlock(block),
    });
  }
  return schema;
}

/**
 * @param {string} json
 * @returns {Map<string, Schema>} By resource type.
 */
export function parseSchemas(json) {
  /** @type {{ provider_schemas: Record<string, { resource_schemas: Record<string, { block: JsonBlock }> }> }} */
  const { provider_schemas } = JSON.parse(json);
  const types = Object.values(provider_schemas).flatMap((provider) =>
    Object.entries(provider.resource_schemas),
  );
  return new Map(types.map(([type, { block }]) => [type, parseBlock(block)]));
}

/** The SDK or a provider's wrapper adds these to a resource's own schema. */
export const INJECTED = new Set(["id", "timeouts", "region"]);

/**
 * Whether a structure in memory has the names and flags of the declared schema.
 *
 * @param {Schema} schema
 * @param {Behaviors} behaviors
 * @returns {boolean}
 */
export function matchesSchema(schema, behaviors, isRoot = true) {
  if (![...behaviors.keys()].every((name) => schema.has(name))) return false;
  return [...schema].every(([name, declared]) => {
    const behavior = behaviors.get(name);
    if (!behavior) return isRoot && INJECTED.has(name);
    if (declared.kind === "attribute") {
      if (declared.readOnly !== behavior.readOnly || declared.computed !== behavior.computed) return false;
    }
    if (!declared.children || !behavior.children) return declared.kind !== "block";
    return matchesSchema(declared.children, behavior.children, false);
  });
}
