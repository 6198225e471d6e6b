// Selects the `moved` blocks for `--emit moves`: the core's recommended renames that can be added without review.

import { adviceOf } from "../bridge/source.js";
import type { AddressMove, Advice, MoveDoubt, Stack } from "../generated/types.js";
import { happensTo, hasEvent, isPast, modifiesObject } from "../model/actions.js";
import type { Plan, Resource } from "../model/report.js";
import { groupBy } from "../text/collections.js";
import { movedBlock, supports } from "./terraform.js";
import { addressAsHcl, withoutLastKey } from "./terraform-address.js";

/** Why a possible rename has no block. */
export type OmissionReason =
  | MoveDoubt
  | "shifted"
  | "type-change"
  | "old-version"
  | "remote-module"
  | "unreadable-address"
  | "stateful"
  | "needs-other";

export interface OmittedMove {
  reason: OmissionReason;
  from: string;
  /** Null for a shifted list. */
  to: string | null;
}

/** A destroyed resource instance and its probable new address. */
export interface Rename extends AddressMove {
  fix: Advice;
  /** The blocks that declare it, which may move its whole module or resource. */
  blocks: AddressMove[];
  /** The old addresses of the objects that must move too. */
  needs: string[];
  reason: OmissionReason | null;
}

export interface MoveSelection {
  /** Sorted by their old address. */
  moves: AddressMove[];
  /** The renames that `moves` declares. */
  declared: Rename[];
  omitted: OmittedMove[];
}

/** Renames are matched by the values of a plan that is not applied yet. */
export const canSelectMoves = ({ format, resources }: Plan): boolean =>
  (format === "terraform-plan" || format === "terraform-text") && !resources.some(isPast);

/** Expects a complete plan of one stack. */
export function selectMoves(plan: Plan, stack: Stack): MoveSelection {
  const renames = plan.resources.flatMap((resource) => renameOf(resource, stack)).sort(byOldAddress);
  const [declared, omitted]: [Rename[], OmittedMove[]] = [[], shiftedLists(plan)];
  const groups = [...groupBy(renames, ({ blocks, from }) => blocks[0]?.from ?? from).values()];
  withholdDependents(groups);
  for (const group of groups) {
    // A block moves all its objects, so if one of them has an obstacle, omit the moves of all.
    const reasons = group.flatMap(({ reason }) => reason ?? []);
    const reason = reasons.find((each) => each !== "stateful") ?? reasons[0] ?? null;
    for (const rename of group) {
      if (reason === null) declared.push(rename);
      else omitted.push({ reason, from: rename.from, to: rename.to });
    }
  }
  const moves = new Map(declared.flatMap(({ blocks }) => blocks).map((move) => [move.from, move]));
  return { moves: [...moves.values()].sort(byOldAddress), declared, omitted };
}

/** Marks each block that needs a move that is not printed. Each group has the renames of one block. */
function withholdDependents(groups: readonly Rename[][]): void {
  const printed = new Set(
    groups
      .filter((group) => group.every(({ reason }) => reason === null))
      .flatMap((group) => group.map(({ from }) => from)),
  );
  const uses = groups.flatMap((group) =>
    group.flatMap(({ needs }) => needs.map((needed) => ({ needed, group }))),
  );
  const users = groupBy(uses, ({ needed }) => needed);
  // The loop also visits the addresses that it appends.
  const withheld = [...users.keys()].filter((address) => !printed.has(address));
  for (const address of withheld) {
    for (const { group } of users.get(address) ?? []) {
      if (!printed.has(group[0]?.from ?? "")) continue;
      for (const rename of group) {
        rename.reason = "needs-other";
        printed.delete(rename.from);
        withheld.push(rename.from);
      }
    }
  }
}

/** Starts with a line break, so that it can be appended to a file that does not end with one. */
export const movesAsHcl = (moves: readonly AddressMove[]): string =>
  moves
    .map(({ from, to }) => movedBlock({ from: addressAsHcl(from) ?? "", to: addressAsHcl(to) ?? "" }))
    .map((lines) => `\n${lines.join("\n")}\n`)
    .join("");

const byOldAddress = (a: AddressMove, b: AddressMove): number =>
  Number(a.from > b.from) - Number(a.from < b.from);

function renameOf(resource: Resource, { tool, version }: Stack): Rename[] {
  const [fix] = happensTo(resource).action === "delete" ? adviceOf(resource) : [];
  if (fix?.situation.name !== "Renamed" && fix?.situation.name !== "Retyped") return [];
  const { situation } = fix;
  const rename = { from: resource.address, to: situation.to, fix };
  if (situation.name === "Retyped") return [{ ...rename, blocks: [], needs: [], reason: "type-change" }];
  const executable = { cli: tool.cli ?? "", version };
  const obstacles: [OmissionReason, boolean][] = [
    ["old-version", !supports("moved", executable)],
    ["remote-module", situation.isExternal && !supports("movedInRemoteModule", executable)],
    ["unreadable-address", [rename.from, rename.to].some((address) => addressAsHcl(address) === null)],
  ];
  const reason =
    obstacles.find(([, holds]) => holds)?.[0] ??
    situation.outcome.doubt ??
    (situation.isUnconfirmed ? "stateful" : null);
  return [{ ...rename, blocks: situation.own, needs: situation.needs, reason }];
}

function shiftedLists({ resources }: Plan): OmittedMove[] {
  const shifted = resources.filter((resource) => modifiesObject(resource) && hasEvent(resource, "shifted"));
  const lists = new Set(shifted.map(({ address }) => withoutLastKey(address)));
  return [...lists].sort().map((from) => ({ reason: "shifted", from, to: null }));
}
