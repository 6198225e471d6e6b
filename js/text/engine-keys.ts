// The keys that Pulumi adds to a resource's inputs for its own use, as in
// crates/resource-diff/src/engine_keys.rs.

/** Metadata that no provider compares. */
export const RECORD_KEYS: readonly string[] = ["__defaults", "__internal"];

/** Unlike a record, a dynamic provider's code is compared by default. */
export const ENGINE_KEYS: readonly string[] = [...RECORD_KEYS, "__provider"];
