// Implements `--emit moves`: HCL on standard output, and everything else on standard error.

import { OTHER_PROVIDER } from "../advice/moves.js";
import type { Stack } from "../generated/types.js";
import { happensTo } from "../model/actions.js";
import type { Plan, Report } from "../model/report.js";
import { isPlan } from "../model/resources.js";
import { type DocumentNames, diagnosticText } from "../render/text/diagnostics.js";
import { groupBy } from "../text/collections.js";
import { escapeBracketedCommands } from "../text/log-commands.js";
import { firstOf, joined, pluralize } from "../text/strings.js";
import { addressAsHcl } from "../tools/terraform-address.js";
import {
  canSelectMoves,
  type MoveSelection,
  movesAsHcl,
  type OmissionReason,
  type Rename,
  selectMoves,
} from "../tools/terraform-moves.js";
import { UserError } from "./exit.js";
import { printMessages } from "./terminal.js";

const MAX_LISTED = 20;

const REASONS: Record<OmissionReason, string> = {
  shifted: "shifted indexes need `for_each` first",
  "type-change": "a type change needs `removed` and `import` blocks",
  "old-version": "`moved` blocks require Terraform 1.1 or later",
  "remote-module": "moves in a remote module require Terraform 1.3 or later",
  "unreadable-address": "the address is redacted or malformed",
  "already-moved": "the object was already moved to an address that is not in the configuration",
  "target-exists": "the target is already in state",
  "source-declared": "the old resource is still in the configuration",
  "masked-values": "the values are masked or damaged",
  ambiguous: "the match is ambiguous",
  "siblings-differ": "other resources of the two modules differ, so these may be different objects",
  "similar-name": "only their names are alike, so they may be different objects",
  "values-differ": "some values differ, so they may be different objects",
  generated: "only the settings of a generated value are equal",
  rotation: "the move may cancel a rotation",
  "needs-other": "another move that it needs is left out",
  "may-replace": "the object may be replaced at its new address too",
  "parent-in-doubt": "the move of a resource that it depends on is in doubt",
  "destroys-other": "the moves avoid no destruction",
  "unlisted-members": "the input omits resources that would move too",
  stateful: "a resource may hold data, and no cloud identifier confirms the match",
};

/** Prints the messages and returns the HCL. Throws unless the input is one complete plan. */
export function emitMoves(report: Report, names: DocumentNames, verbose: boolean): string {
  const [plan, stack] = checkedPlan(report, names);
  const selection = selectMoves(plan, stack);
  const listed = (lines: string[]) =>
    firstOf(lines, verbose ? Infinity : MAX_LISTED).map((line) => `  ${line}`);
  printMessages([...omissions(selection, listed), ...caveats(selection, listed), summary(selection, plan)]);
  return escapeBracketedCommands(movesAsHcl(selection.moves) + withheldComment(selection));
}

/** If one omission takes other moves with it, the file says so too. */
function withheldComment({ omitted }: MoveSelection): string {
  if (!omitted.some(({ reason }) => reason === "needs-other")) return "";
  // Print a placeholder for a malformed address, which could have a line break that ends the HCL comment.
  const name = (address: string) => addressAsHcl(address) ?? "(unreadable address)";
  const lines = [...groupBy(omitted, ({ reason }) => reason)].flatMap(([reason, moves]) => [
    `# Left out because ${REASONS[reason]}:`,
    ...moves.map(({ from, to }) => `#   ${name(from)}${to === null ? "" : ` -> ${name(to)}`}`),
  ]);
  return `\n${lines.join("\n")}\n`;
}

/** A missing part of a plan may have a better candidate for any match. */
function checkedPlan(report: Report, names: DocumentNames): [Plan, Stack] {
  const errors = report.diagnostics
    .filter(({ severity, code }) => severity === "error" || code === "plan-version")
    .map((error) => diagnosticText(error, names));
  if (errors.length > 0) {
    const lines = firstOf(errors, MAX_LISTED);
    throw new UserError(["--emit moves requires complete, valid input:", ...lines].join("\n"));
  }
  const [stack, ...others] = isPlan(report) ? report.stacks : [];
  if (others.length > 0) {
    throw new UserError(
      `--emit moves requires one stack, but the input has ${others.length + 1}. Run it on each plan: the blocks belong in that stack's root module.`,
    );
  }
  if (!isPlan(report) || stack === undefined || !canSelectMoves(report)) {
    throw new UserError(
      "--emit moves requires an unapplied Terraform or OpenTofu plan: its text, a saved plan, or the output of `show -json`.",
    );
  }
  if (!stack.complete)
    throw new UserError("--emit moves requires a complete plan, without `-target` or deferred changes.");
  return [report, stack];
}

type Lister = (lines: string[]) => string[];

function omissions({ omitted }: MoveSelection, listed: Lister): string[] {
  if (omitted.length === 0) return [];
  return [
    ...[...groupBy(omitted, ({ reason }) => reason)].flatMap(([reason, moves]) => [
      `warning: left out because ${REASONS[reason]}:`,
      ...listed(moves.map(({ from, to }) => (to === null ? from : `${from} -> ${to}`))),
    ]),
    "note: run without --emit to see the suggested fixes.",
  ];
}

function caveats({ declared }: MoveSelection, listed: Lister): string[] {
  const section = (heading: string, lines: string[]) => (lines.length > 0 ? [heading, ...listed(lines)] : []);
  return [
    ...section(
      "note: other changes remain after these moves, as updates:",
      [...groupBy(declared, ({ fix }) => joined(fix.remaining))]
        .filter(([remaining]) => remaining !== "")
        .map(([remaining, group]) => `${joined(group.map(({ to }) => to))}: ${remaining}`),
    ),
    ...section(
      "note: matched by values, not by a cloud identifier. Check that these are renames:",
      declared.filter(({ fix }) => fix.grade !== "certain").map(({ from, to }) => `${from} -> ${to}`),
    ),
    ...section(
      `note: the provider has several configurations. ${OTHER_PROVIDER}`,
      declared.filter(mayCrossProviders).map(({ from, to }) => `${from} -> ${to}`),
    ),
  ];
}

const mayCrossProviders = ({ fix: { situation } }: Rename): boolean =>
  situation.name === "Renamed" && situation.mayCrossProviders;

function summary({ moves, declared, omitted }: MoveSelection, { resources }: Plan): string {
  if (moves.length === 0)
    return `note: no ${omitted.length > 0 ? "`moved` blocks printed" : "renames found"}.`;
  const deleted = resources.filter((resource) => happensTo(resource).action === "delete").length;
  return `note: printed ${pluralize(moves.length, "`moved` block")} for ${declared.length} of ${pluralize(deleted, "deleted resource")}. Add the output to the root module and plan again.`;
}
