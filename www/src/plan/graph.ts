// The picture of who is hit: a tree that grows to the right, in which those that are hit alike share a box.

import type { Action, Affected } from "whyreplace";

/** Boxes from which on those that are alike share one. */
const ALIKE = 4;

/** Sizes in units of the picture. */
export const BOX = { width: 224, height: 30, right: 52, below: 10 };

/** A resource, or several that the same happens to because of the same one. */
export interface GraphBox {
  addresses: string[];
  action: Action;
  /** The property that takes something from the one before it. */
  property: string | null;
  x: number;
  y: number;
  /** The box that it hangs on; null for the root. */
  from: GraphBox | null;
}

export interface Graph {
  boxes: GraphBox[];
  width: number;
  height: number;
}

/** Places a resource and those that are hit because of it. */
export function graphOf(address: string, action: Action, hit: readonly Affected[]): Graph {
  const boxes: GraphBox[] = [];
  let rows = 0;
  const place = (box: Omit<GraphBox, "x" | "y">, depth: number): GraphBox => {
    const placed: GraphBox = { ...box, x: depth * (BOX.width + BOX.right), y: 0 };
    boxes.push(placed);
    const first = rows;
    for (const next of nextTo(box.addresses, hit)) place({ ...next, from: placed }, depth + 1);
    // It stands beside the first of those that hang on it.
    placed.y = first * (BOX.height + BOX.below);
    if (rows === first) rows += 1;
    return placed;
  };
  place({ addresses: [address], action, property: null, from: null }, 0);
  return {
    boxes,
    width: Math.max(...boxes.map(({ x }) => x)) + BOX.width,
    height: rows * (BOX.height + BOX.below) - BOX.below,
  };
}

type Next = Pick<GraphBox, "addresses" | "action" | "property">;

/** What hangs on some resources directly. */
function nextTo(addresses: readonly string[], hit: readonly Affected[]): Next[] {
  const groups = new Map<string, Next>();
  const alone: Next[] = [];
  const direct = hit.filter(({ via }) => addresses.includes(via.at(-1)?.from ?? ""));
  const leads = new Set(hit.map(({ via }) => via.at(-1)?.from));
  for (const { address, action, via } of direct) {
    const { property = null } = via.at(-1) ?? {};
    // What leads on has a box of its own.
    const name = leads.has(address) ? address : JSON.stringify([typeIn(address), action, property]);
    const group = groups.get(name);
    if (group === undefined) groups.set(name, { addresses: [address], action, property });
    else group.addresses.push(address);
  }
  for (const group of groups.values()) {
    if (group.addresses.length >= ALIKE) alone.push(group);
    else alone.push(...group.addresses.map((address) => ({ ...group, addresses: [address] })));
  }
  return alone;
}

/** An address without its name and key. */
const typeIn = (address: string) => address.replace(/(?:\.|::)[^.:]*$/, "");
