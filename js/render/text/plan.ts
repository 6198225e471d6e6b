// Prints a plan: totals, alerts, the changes of each stack, and remarks.

import {
  ACCESS_TITLE,
  alertedResources,
  DECLARATIONS_TITLE,
  omissionCaption,
  RESOLVED_TITLE,
  TABLES_TITLE,
} from "../../view/captions.js";
import { TRACE_TITLE } from "../../view/plan/change/trace.js";
import { plainText } from "../../view/rich-text.js";
import type { ChangeView, PlanAlert, PlanSummary, PlanView, SectionView } from "../../view/types.js";
import { attributeLines } from "./attributes.js";
import { changeLines, listLines } from "./change.js";
import { indent, type Line, paragraphs, richLine, styled, wrap } from "./lines.js";

export function planLines({ causes, summary, risk, sections, resolved }: PlanView, columns: number): Line[] {
  // Print the risk headline only if there is no risk. Otherwise the alerts state it, so print the causes.
  const overview = risk.worst === "none" ? plainText(risk.headline) || causes : causes;
  const alerted = alertedResources(summary);
  const print = (alert: PlanAlert) => alertLines(alert, columns);
  return paragraphs([
    [...totalsLines(summary), ...(overview === "" ? [] : [[styled("bold", `${overview}.`)]])],
    ...summary.alerts.filter(({ level }) => level !== "note").map(print),
    summary.alerts.filter(({ level }) => level === "note").flatMap(print),
    ...sections.map((section) => sectionLines(section, columns, alerted)),
    listLines(`${RESOLVED_TITLE}:`, resolved, (text) => wrap(richLine(text), columns - 2)),
    summary.remarks.flatMap((remark) => wrap(richLine(remark), columns, "")),
    summary.unread ? wrap(richLine(summary.unread), columns, "") : [],
  ]);
}

const totalsLines = ({ subject, headline, quiet }: PlanSummary): Line[] =>
  quiet?.action ? [] : [[styled("bold", `${subject}: ${headline}.`)]];

/** Repeats the totals and the gravest alerts at the end of a report whose start has scrolled away. */
export const closingLines = ({ summary }: PlanView, columns: number): Line[] => [
  ...totalsLines(summary),
  ...summary.alerts.flatMap((alert) =>
    alert.level === "note" ? [] : alertLines({ ...alert, details: [] }, columns),
  ),
];

function alertLines({ level, text, details }: PlanAlert, columns: number): Line[] {
  return [
    ...wrap(richLine(text, level === "note" ? undefined : level), columns, ""),
    ...indent(
      details.flatMap((detail) => wrap(richLine(detail), columns - 2)),
      2,
    ),
  ];
}

function sectionLines(section: SectionView, columns: number, alerted: ReadonlySet<number>): Line[] {
  const { title, headline, destructive, updates, others, drift, outputs, traces } = section;
  const print = (change: ChangeView) => changeLines(change, columns, alerted);
  const isOther = ({ changesAccess }: ChangeView) => !changesAccess;
  const access = [...updates.items, ...others.items].filter((change) => !isOther(change));
  const rest = [...updates.items, ...others.items].filter(isOther);

  const omissions = omissionCaption(section);
  const traceLines = traces.items.flatMap(({ name, calls }) => [
    [name],
    ...indent(
      calls.flatMap((call) => wrap(richLine(call), columns - 4)),
      2,
    ),
  ]);
  return paragraphs([
    title.length === 0 ? [] : [richLine(["== ", ...title, `: ${headline}`], "bold")],
    ...destructive.items.map(print),
    titled(
      TABLES_TITLE,
      section.tables.flat().map((line) => [line]),
    ),
    titled(ACCESS_TITLE, paragraphs(access.map(print))),
    access.length + section.tables.length > 0 && rest.length > 0 ? [[styled("bold", "Other changes:")]] : [],
    ...updates.items.filter((change) => isOther(change) && !change.keyLines).map(print),
    updates.items.filter(({ keyLines }) => keyLines).flatMap(print),
    ...withoutGaps(others.items.filter(isOther).map(print)),
    section.components.flatMap((text) => wrap(richLine(text), columns)),
    titled("Drift", drift.items.flatMap(print)),
    titled(DECLARATIONS_TITLE, indent(attributeLines(section.declarations.items, columns - 2), 2)),
    titled("Outputs", indent(attributeLines(outputs.items, columns - 2), 2)),
    titled(TRACE_TITLE, indent(traceLines, 2)),
    omissions === "" ? [] : wrap([styled("dim", omissions)], columns),
  ]);
}

/** Merges adjacent blocks of a single line, so that no blank lines separate them. */
function withoutGaps(blocks: readonly Line[][]): Line[][] {
  const merged: Line[][] = [];
  for (const [index, block] of blocks.entries()) {
    if (block.length === 1 && blocks[index - 1]?.length === 1) merged.at(-1)?.push(...block);
    else merged.push([...block]);
  }
  return merged;
}

const titled = (title: string, lines: Line[]): Line[] =>
  lines.length === 0 ? [] : [[styled("bold", `${title}:`)], ...lines];
