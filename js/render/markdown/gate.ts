// The result of the gate in a comment: the resources that fail it, the entries that would approve them, and the approved ones.

import { totalOf } from "../../text/collections.js";
import { actionCaption, allowCaption, allowFileLines, gateCaption } from "../../view/captions.js";
import { code, rich } from "../../view/rich-text.js";
import type { GateView } from "../../view/types.js";
import { bold, codeBlock, inline, listItem } from "./escape.js";
import { details, type MarkdownBlock, paragraph } from "./layout.js";

/** For example "**Gate failed** (`--fail-on destroy`): `aws_vpc.main` (replace)." */
export function gateText(gate: GateView): string {
  const { result, flags, failing } = gate;
  const conditions = flags === "" ? [] : rich` (${code(flags)})`;
  const names = failing.names.length === 0 ? [] : rich`: ${failing.names}`;
  const hint = result === "undecided" && gate.hasFlags ? " The log has the cause." : "";
  return bold(gateCaption({ ...gate, flags: "" })) + inline(rich`${conditions}${names}.${hint}`);
}

export function gateNotes({ notes, approved: { items, omitted } }: GateView): MarkdownBlock[] {
  const approvals = items.map(
    (each) => rich`${code(each.name)} (${actionCaption(each)}), until ${code(each.until)}: ${each.reason}`,
  );
  if (omitted > 0) approvals.push(rich`${omitted} more`);
  return [
    { kind: "summary line", rows: notes.map(listItem) },
    { kind: "summary line", open: "**Approved:**\n\n", rows: approvals.map(listItem) },
  ];
}

export function allowBlock(gate: GateView): MarkdownBlock {
  const count = totalOf(gate.allowEntries);
  if (count === 0) return paragraph("suggestion", "");
  const lines = allowFileLines(gate);
  const means = gate.hasFlags ? " with <code>--allow</code>" : "";
  const summary = `<b>To pass the gate:</b> Approve the ${count === 1 ? "change" : "changes"}${means}.`;
  const entries = lines.length === 0 ? "" : `\n${codeBlock(lines, "json")}`;
  return paragraph("suggestion", details(summary, `${inline(allowCaption(gate))}\n${entries}`));
}
