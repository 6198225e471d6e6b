// Parses the resources in the results that src/wasm/rows.rs writes.

import type { ResourceFields } from "../generated/types.js";

/** The JSON text of {@link ResourceFields}. Each parse yields objects that no other resource shares. */
export type ResourceText = string;

export const fieldsOf = (text: ResourceText): ResourceFields => JSON.parse(text) as ResourceFields;
