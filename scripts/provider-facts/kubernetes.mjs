// @ts-check
// Expands data/providers/kubernetes-api.json, in which `use` names a shared set of children.

import { createNode, expandNode, sortByKey } from "./table.mjs";

/**
 * @typedef {{ is?: string, default?: import("./table.mjs").Scalar, equal?: string, use?: string, in?: Fields }} Field
 * @typedef {{ [name: string]: string | Field }} Fields
 * @typedef {{ shared: Record<string, Fields>, kinds: Record<string, Field> }} Definitions
 */

/**
 * @param {Field} field
 * @param {Definitions["shared"]} shared
 * @param {import("./table.mjs").Nodes} inherited
 * @returns {import("./table.mjs").Nodes}
 */
function expandChildren({ use, in: own = {} }, shared, inherited = {}) {
  if (use !== undefined && !shared[use])
    throw new Error(`kubernetes-api.json: unknown shared fields "${use}"`);
  const nodes = { ...inherited, ...(use && expandChildren({ in: shared[use] ?? {} }, shared)) };
  for (const [name, written] of Object.entries(own)) {
    const base = expandNode(nodes[name] ?? "");
    const field = typeof written === "string" ? { is: written } : written;
    const children = expandChildren(field, shared, base.in);
    nodes[name] = createNode(field.is ?? base.is, { ...base, ...field, in: children });
  }
  return Object.fromEntries(sortByKey(Object.entries(nodes)));
}

/**
 * @param {Definitions} definitions
 * @returns {[string, import("./table.mjs").TypeRow][]}
 */
export const expandKinds = ({ shared, kinds }) =>
  Object.entries(kinds).map(([kind, field]) => [
    `kubernetes:${kind}`,
    { attributes: expandChildren(field, shared, expandChildren({ use: "object" }, shared)) },
  ]);
