import type { Affected } from "whyreplace";
import { groupSimilar } from "./listing.js";

export interface CascadeNode {
  item: Affected;
  similar: Affected[];
  children: CascadeNode[];
}

const parentOf = ({ via }: Affected) => via.at(-1)?.from;

/** The tree of the resources that change because of `root`. Similar leaves share a node. */
export function cascadeOf(root: string, affected: readonly Affected[]): CascadeNode[] {
  const parents = new Set(affected.map(parentOf));
  const keyOf = ({ address, action, via }: Affected) => {
    const type = address.replace(/(?:\.|::)[^.:]*$/, "");
    return parents.has(address) ? null : JSON.stringify([type, action, via.at(-1)?.property]);
  };
  // Each parent is expanded once, which ends any cycle in a saved report.
  const unvisited = new Set(parents);
  const childrenOf = (address: string): CascadeNode[] => {
    const direct = unvisited.delete(address) ? affected.filter((item) => parentOf(item) === address) : [];
    return groupSimilar(direct, keyOf).map((node) => ({ ...node, children: childrenOf(node.item.address) }));
  };
  return childrenOf(root);
}
