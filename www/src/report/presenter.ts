// What the page shows of a report, made of the report alone: in the worker, and in the page of one that was made before.

import {
  type Action,
  type Finding,
  type PlainPlan,
  type PlainReport,
  type Resource,
  replacementOrder,
  type ShownValue,
} from "whyreplace";
import { isLost } from "#package/impact.js";
import { isPlan, resourcesOf, spellingsOf } from "#package/resources.js";
import { becauseOf, happensTo, isAvoidable, isDetailed, reallyText } from "#package/text/answer.js";
import {
  type Difference,
  differencesOf,
  displayRank,
  PLAIN,
  supportedSuggestions,
} from "#package/text/differences.js";
import { isCleared } from "#package/text/labels.js";
import { pairSummary } from "#package/text/pair-summary.js";
import { planSentences, toldPlan } from "#package/text/plan.js";
import { predicateOf } from "#package/text/resource.js";
import { stakeText, stakeWeight } from "#package/text/stakes.js";
import { firstOf, joined, startOf } from "#package/text/strings.js";
import { isLess } from "#package/text/verdict.js";
import type {
  About,
  Answer,
  Column,
  Item,
  PlanAnswer,
  PlanSection,
  Problem,
  Row,
  Rows,
  Shape,
  ToldChange,
  Value,
  Why,
} from "./types.js";
import { SECTIONS } from "./types.js";

/** What the table shows of a value at first. */
const SHOWN_CHARACTERS = 200;

/** A report, the resource of it that is shown, and what was found there in the order in which the table shows it. */
export interface Held<Kind extends PlainReport = PlainReport> {
  report: Kind;
  /** Where in the report the resource stands. */
  section: PlanSection;
  resource: Resource | undefined;
  /** The same one as if there were no rules: none changes what a plan does to whom. */
  planned: Resource | undefined;
  differences: Difference[];
}

/** A report with the resource that is shown; its rows stay where they were before, if it was shown then. */
export function holding<Kind extends PlainReport>(
  report: Kind,
  { resource: chosen }: Shape,
  before?: Held,
): Held<Kind> {
  const all = itemsOf(report);
  const shown = isPlan(report) ? all.find(({ resource: { id } }) => id === chosen) : all[0];
  const resource = shown?.resource;
  const differences = resource === undefined ? [] : differencesOf(resource);
  const isSame = before?.resource !== undefined && before.resource.id === resource?.id;
  return {
    report,
    section: shown?.section ?? "resources",
    resource,
    planned: resource,
    differences: isSame ? inOrderOf(before.differences, differences) : differences,
  };
}

/** A resource, and where in the report it stands. */
interface Placed {
  section: PlanSection;
  resource: Resource;
}

/** The resources of all sections. */
function itemsOf(report: PlainReport): Placed[] {
  return SECTIONS.flatMap((section) => {
    const resources = isPlan(report) ? report[section] : section === "resources" ? resourcesOf(report) : [];
    return resources.map((resource) => ({ section, resource }));
  });
}

/** Why each of some resources changes. */
export function whysOf(report: PlainReport, resources: readonly number[]): Map<number, Why> {
  const asked = itemsOf(report).filter(({ resource }) => resources.includes(resource.id));
  return new Map(asked.map((item) => [item.resource.id, whyOf(item)]));
}

function whyOf({ section, resource }: Placed): Why {
  // What is done already can only be named.
  if (section === "drift") return { because: changedIn(resource), isAvoidable: false };
  return {
    because: becauseOf(resource.because, PLAIN),
    isAvoidable: isAvoidable(resource) && happensTo(resource).action !== "no-op",
  };
}

const changedIn = ({ because }: Resource) =>
  joined(
    firstOf(
      because.flatMap(({ path }) => (path ? PLAIN.code(path) : [])),
      3,
    ),
  );

/** Changes up to which all are told: of each it must be found out why it changes. */
const FEW_CHANGES = 100;

/** What a plan comes to. Of a long one only what is lost is told, and the rest counted. */
function openingOf(report: PlainPlan): string[] {
  const { resources } = report;
  const isShort = resources.filter(isDetailed).length <= FEW_CHANGES;
  const told = isShort ? resources : resources.filter(isLost);
  return planSentences(report, toldPlan(told, PLAIN), PLAIN);
}

/** What is told of one resource of a plan. */
function toldOf({ section, resource }: Placed): ToldChange {
  const { action } = happensTo(resource);
  if (section === "outputs") return { change: OUTPUT[action] ?? "", stake: "", really: "" };
  if (section === "drift") {
    const did = action === "delete" ? "deleted" : "changed";
    const change = `was ${did} outside the code, by somebody or by the service.`;
    return { change, stake: "", really: reallyText(resource) };
  }
  const isDone = !isDetailed(resource);
  return {
    change: isDone ? becauseOf(resource.because, PLAIN) : `${predicateOf(resource, PLAIN)}.`,
    stake: stakeText(resource, true, PLAIN),
    really: isDone ? "" : reallyText(resource),
  };
}

/** What happens to an output. */
const OUTPUT: Partial<Record<Action, string>> = { create: "is new.", update: "changes.", delete: "goes." };

/** In the order of earlier ones: a choice in a row must not move the row, nor what comes in its place. */
function inOrderOf(earlier: Difference[], differences: Difference[]): Difference[] {
  const places = new Map<string, number>();
  for (const [index, { path }] of earlier.entries()) {
    for (const part of partsOf(path)) if (!places.has(part)) places.set(part, index);
  }
  const placed = differences.map((difference) => {
    const near = partsOf(difference.path).find((part) => places.has(part)) ?? "";
    // What is new comes behind what was there.
    return { difference, place: (places.get(near) ?? earlier.length) + (near === difference.path ? 0 : 0.5) };
  });
  return placed
    .sort((a, b) => a.place - b.place || displayRank(a.difference) - displayRank(b.difference))
    .map(({ difference }) => difference);
}

/** A path, and those of what it is in, the nearest first; not more than a few. */
function partsOf(path: string): string[] {
  const parts = [path];
  for (let end = path.length; end > 0 && parts.length < 8; ) {
    end = Math.max(path.lastIndexOf(".", end - 1), path.lastIndexOf("[", end - 1));
    if (end > 0) parts.push(path.slice(0, end));
  }
  return parts;
}

export function answer(held: Held, shape: Shape, problems: Problem[]): Answer {
  const { report, resource, differences } = held;
  const isRead = isPlan(report) && report.format !== "refused";
  const isPair = !isPlan(report) && resource !== undefined;
  return {
    ...about(held, shape),
    format: report.format,
    plan: isRead ? planAnswer(report) : null,
    pair: isPair
      ? {
          ...pairSummary(resource, differences, PLAIN, report.identical),
          supportedRules: supportedSuggestions(differences).length,
          spellings: spellingsOf(report).map((spelling) => ({
            ...spelling,
            old: spelling.old && cutTo(spelling.old, SHOWN_CHARACTERS),
            new: spelling.new && cutTo(spelling.new, SHOWN_CHARACTERS),
          })),
        }
      : null,
    problems,
  };
}

function planAnswer(report: PlainPlan): PlanAnswer {
  return {
    summary: report.summary,
    items: itemsOf(report).map(item),
    opening: openingOf(report),
    progress: null,
  };
}

function item({ section, resource }: Placed): Item {
  const { id, address, type, happens, plain, verdict, deposed, causedBy } = resource;
  const { action, certainty } = happens ?? plain;
  return {
    id,
    section,
    address,
    ...(resource.qualifiedAddress && { stack: resource.stack }),
    type,
    action,
    deposed,
    isPossible: certainty === "possible",
    stake: stakeWeight(resource),
    isLost: section === "resources" && isLost(resource),
    replaces: plain.replaces,
    reasons: happens?.reasons ?? [],
    causedBy: causedBy?.address ?? null,
    isSettled: isLess(verdict.action, action),
  };
}

export function about(held: Held, shape: Shape): About {
  const { section, resource, planned, differences } = held;
  return {
    resource: shownOf(resource, planned),
    unlisted: unlistedOf(resource),
    isThreeWay: differences.some(({ findings: [finding] }) => finding?.action != null),
    rulesView: null,
    section,
    told: resource !== undefined && isPlan(held.report) ? toldOf({ section, resource }) : null,
    ...rows(held, 0, shape),
  };
}

/** Of what is ignored, some has a row; what is only spelled differently is unchanged. */
function unlistedOf(resource: Resource | undefined): About["unlisted"] {
  const { unchanged = 0, unmanaged = 0, ignored = 0, spelling = 0 } = resource?.counts ?? {};
  const shown = resource?.findings.filter((finding) => finding.class === "ignored").length ?? 0;
  return { unchanged: unchanged + spelling, ignored: ignored - shown, unmanaged };
}

/** The resource without its findings, of which the page gets some. */
function shownOf(resource: Resource | undefined, planned = resource): About["resource"] {
  if (resource === undefined) return null;
  const { findings: _findings, groups: _groups, ...rest } = resource;
  return { ...rest, affects: (planned ?? resource).affects, order: replacementOrder(resource) };
}

/** Rows of the table; those of an open group stand below its own. */
export function rows({ differences, resource, planned }: Held, from: number, { shown, open }: Shape): Rows {
  const causes = new Set(resource?.because.map(({ path }) => path));
  const inPlan =
    planned === undefined || planned === resource ? [] : [...planned.findings, ...planned.groups];
  const forces = new Map(inPlan.map(({ path, forcesReplace }) => [path, forcesReplace]));

  const found = differences.flatMap((difference): (Difference | Finding)[] => {
    const isOpen = difference.group !== undefined && open.includes(difference.path);
    return isOpen ? [difference, ...difference.findings] : [difference];
  });
  const told = (found: Difference | Finding): Row => {
    const shown = row(found);
    const asPlanned = { ...shown, forcesReplace: forces.get(shown.path) ?? shown.forcesReplace };
    return { ...asPlanned, isTold: causes.has(shown.path) || isReal(asPlanned) };
  };
  return { rows: found.slice(from, shown).map(told), total: found.length };
}

/** Whether something changes that is no consequence of another change, nor likely the same. */
const isReal = (row: Row) =>
  row.forcesReplace || (row.class === "real" && !row.consequence && !isCleared(row));

export function row(of: Difference | Finding): Row {
  if (!("findings" in of)) {
    const from = firstShown(of.old?.text ?? "", of.new?.text ?? "");
    const value = (shown: ShownValue | null) => shown && cutTo(shown, SHOWN_CHARACTERS, from);
    const values = { old: value(of.old), new: value(of.new), remote: value(of.remote) };
    return { ...of, ...values, members: 0, listed: 0, isTold: true };
  }
  const [first] = of.findings as [Finding, ...Finding[]];
  if (of.group === undefined) return row(first);
  const { path, cause, message, forcesReplace, suggestion } = of.group;
  const group = { path, cause, message, forcesReplace, suggestion, group: null };
  const [old = null, now = null] = [of.group.old, of.group.new].map(
    (shown) =>
      shown &&
      cutTo({ ...shown, text: shown.text?.replace(/\s*\n\s*/g, " ") ?? null }, Number.POSITIVE_INFINITY),
  );
  const none = {
    old,
    new: now,
    kind: "update" as const,
    remote: null,
    action: null,
    reason: null,
    isTold: true,
  };
  return { ...first, ...group, ...none, members: of.group.total, listed: of.findings.length };
}

/** Characters that are shown before the place where two long values differ. */
const AROUND = 40;

/** Where the part begins that is shown of two values: near the place where they differ. */
function firstShown(old: string, now: string): number {
  if (Math.max(old.length, now.length) <= SHOWN_CHARACTERS) return 0;
  let same = 0;
  while (same < old.length && old.charCodeAt(same) === now.charCodeAt(same)) same++;
  if (same < SHOWN_CHARACTERS / 2 || same === now.length) return 0;
  const from = same - AROUND;
  // Never half of a character.
  return /[\uDC00-\uDFFF]/.test(old.charAt(from)) ? from - 1 : from;
}

function cutTo(shown: ShownValue, most: number, from = 0): Value {
  if (shown.text === null) return { ...shown, before: 0, more: 0 };
  return { ...shown, before: from, ...startOf(dedented(shown.text.slice(from)), most) };
}

/** A document keeps its lines, without the blanks that they had where it stood. */
function dedented(text: string): string {
  const [first = "", ...lines] = text.split("\n");
  const indents = lines.flatMap((line) =>
    line.trim() === "" ? [] : [line.length - line.trimStart().length],
  );
  const least = Math.min(...indents);
  return [first, ...lines.map((line) => line.slice(least))].join("\n");
}

/** A value of the resource that is shown, at the length of `most` characters. */
export function valueAt({ resource }: Held, finding: number, column: Column, most: number): Value | null {
  const shown = resource?.findings.find(({ id }) => id === finding)?.[column];
  return shown ? cutTo(shown, most) : null;
}
