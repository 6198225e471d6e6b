// The report as plain text, for a terminal and for the previews of other tools.

import type { ComparedPlans } from "../compared-plans.js";
import type { Action, Diagnostic } from "../generated/types.js";
import type { PlainPlan, PlainReport, Resource } from "../report.js";
import { isWholePlan, resourcesOf, spellingsOf } from "../resources.js";
import { toolOf } from "../stacks.js";
import { happensTo, isPast } from "../text/answer.js";
import { toldPlans } from "../text/compared-plans.js";
import { CONVERSATION, conversationLines, conversing } from "../text/conversation.js";
import {
  type Difference,
  differencesOf,
  differenceText,
  offeredSuggestion,
  PLAIN,
  suggestionText,
} from "../text/differences.js";
import { outcomeLine, pairSummary, spellingText } from "../text/pair-summary.js";
import { changedOutputs, outsideLines, planSentence, type ToldPlan, toldPlan } from "../text/plan.js";
import {
  nameOf,
  namesOf,
  outputSentence,
  resourceLines,
  resourceSentence,
  type ToldResource,
} from "../text/resource.js";
import { stepsIn, type ToldStep } from "../text/steps.js";
import { unlessEmpty } from "../text/strings.js";
import { countsLine } from "../text/verdict.js";
import { bySeverity, type DocumentNames, diagnosticText } from "./diagnostics.js";
import { type Line, type Piece, rendered, type Style } from "./lines.js";

const STYLE = {
  "no-op": "unchanged",
  read: "unchanged",
  forget: "change",
  import: "unchanged",
  create: "create",
  update: "change",
  replace: "danger",
  delete: "danger",
} satisfies Record<Action, Style>;

/** Resources of a plan that are told one by one; the rest is counted. */
const TOLD = 20;

/** Further ones that are named. */
const REST = 50;

/** Notes of one kind that are printed; the rest is counted. */
const NOTES = 3;

/**
 * What is said of a report, or of one resource of a plan, as the command line prints it: what happens, why, and what can be done.
 *
 * @param columns Where lines are broken; without it they are not.
 */
export function toText(told: PlainReport | Resource, columns?: number): string {
  return rendered("address" in told ? resourceBlock(told) : asText(told, {}), false, columns);
}

function resourceBlock(resource: Resource): Line[] {
  const told = { resource, alike: [], followers: [] };
  const predicate = countedPredicate(resource);
  if (predicate === null) return block(told, resourceSentence(told, PLAIN), stepsIn(PLAIN)(told));
  return block(told, `${PLAIN.code(nameOf(resource))} ${predicate}.`);
}

/** What happens to a resource that the text of its plan only counts; null for any other. */
function countedPredicate(resource: Resource): string | null {
  if (resource.deferred !== null) return "is put off to a later run";
  const { action } = happensTo(resource);
  if (action === "no-op") return "stays as it is";
  const participle = COUNTED[action];
  return participle === undefined ? null : `${isPast(resource) ? "was" : "will be"} ${participle}`;
}

const COUNTED: Partial<Record<Action, string>> = {
  read: "read",
  create: "created",
  import: "imported",
  forget: "forgotten: it goes on to exist",
};

/** What happens and why comes first, then each resource with what differs in it, and last what is to be said. */
export function asText(report: PlainReport, names: DocumentNames): Line[] {
  // Of what could not be read there is nothing to tell but why.
  if (report.format === "refused") return notes(report.diagnostics, names);
  const blocks = isWholePlan(report)
    ? planBlocks(report)
    : resourcesOf(report).flatMap((resource) => pairBlocks(resource, report));
  return paragraphs([...blocks, notes(report.diagnostics, names)]);
}

/** Two plans: what became of what either destroys, then each resource that still changes. */
export function plansText(plans: ComparedPlans, names: DocumentNames): Line[] {
  const { opening, parts, gone } = toldPlans(plans, PLAIN);
  return paragraphs([
    opened(opening),
    ...parts.flatMap(({ name, plan }) => {
      const blocks = [...changeBlocks(plan), plan.others.map((line): Line => [line])];
      const isTitled = parts.length > 1 && blocks.some((lines) => lines.length > 0);
      return isTitled ? [[[`${name}:`]], ...blocks] : blocks;
    }),
    gone.map((line) => [line]),
    notes(plans.diagnostics, names),
  ]);
}

/** Blocks with an empty line between them. */
const paragraphs = (blocks: readonly Line[][]): Line[] =>
  blocks
    .filter((lines) => lines.length > 0)
    .flatMap((lines, index) => (index === 0 ? lines : [[], ...lines]));

const opened = (sentence: string): Line[] => [[{ text: sentence, style: "strong" }]];

function planBlocks(report: PlainPlan): Line[][] {
  const plan = toldPlan(report.resources, PLAIN, toolOf(report));
  const outputs = changedOutputs(report);
  const output = (resource: Resource) =>
    block({ resource, alike: [], followers: [] }, outputSentence(resource, PLAIN));
  return [
    opened(planSentence(report, plan, PLAIN)),
    ...changeBlocks(plan),
    plan.others.map((line) => [line]),
    outsideLines(report, PLAIN).map((line) => [line]),
    outputs.slice(0, TOLD).flatMap(output),
    outputs.length > TOLD ? [[`${outputs.length - TOLD} more outputs that change.`]] : [],
    conversations(report.resources),
  ];
}

/** What a log of provider calls has beside what happens. */
function conversations(resources: readonly Resource[]): Line[] {
  const all = conversing(resources);
  const lines = all
    .slice(0, TOLD)
    .flatMap((resource): Line[] => [
      [`  ${nameOf(resource)}`],
      ...conversationLines(resource, PLAIN).map((line): Line => ["    ", line]),
    ]);
  const more = all.length > TOLD ? [[`  ${all.length - TOLD} more: --json has all of them.`]] : [];
  return lines.length === 0 ? [] : [[`${CONVERSATION}:`], ...lines, ...more];
}

/** Each resource with what differs in it; of those that the first sentence names, only what there is besides. */
function changeBlocks({ changes, named }: ToldPlan): Line[][] {
  const rest = changes.slice(TOLD).flatMap(({ resource, alike }) => [resource, ...alike]);
  const stepOf = stepsIn(PLAIN);
  const textOf = (told: ToldResource) =>
    named.has(told) ? nameOf(told.resource) : resourceSentence(told, PLAIN);
  return [
    ...changes
      .slice(0, TOLD)
      .map((told) => block(told, textOf(told), stepOf(told)))
      .filter((lines, index) => !named.has(changes[index] as ToldResource) || lines.length > 1),
    rest.length > 0
      ? [[`${rest.length} more that change: ${namesOf(rest, REST, PLAIN)}. --json has all of them.`]]
      : [],
  ];
}

/** A resource with its mark, and its lines below. */
function block(told: ToldResource, text: string, step: ToldStep | null = null): Line[] {
  const { action } = happensTo(told.resource);
  const mark = { text: `${MARK[action]} `, style: STYLE[action] };
  return [
    [mark, text],
    ...resourceLines(told, PLAIN).map((line): Line => ["    ", line]),
    ...stepLines(step),
  ];
}

/** What can be done, and the lines to copy. */
function stepLines(step: ToldStep | null): Line[] {
  if (step === null) return [];
  const lines = [...step.code.values()].flat();
  const code = lines.map((line): Line => [{ text: `        ${line}`, style: "code" }]);
  return [[faint("    → "), step.text], ...code];
}

/** Terraform's marks, each as one character. */
const MARK = {
  "no-op": " ",
  read: " ",
  forget: ".",
  import: "+",
  create: "+",
  update: "~",
  replace: "±",
  delete: "-",
} satisfies Record<Action, string>;

/** Two documents: whether anything really changes, what a diff answers, and why. */
function pairBlocks(resource: Resource, report: PlainReport): Line[][] {
  const differences = differencesOf(resource);
  const { headline, explanation, outcomes, fix } = pairSummary(resource, differences, PLAIN);
  return [
    [...opened(headline), ...unlessEmpty(explanation).map((text) => [text])],
    [
      ...differences.flatMap(differenceLines),
      ...spellingsOf(report).map((spelling) => [faint("  = "), spellingText(spelling, PLAIN)]),
      ...unlessEmpty(countsLine(resource)).map((counts) => [faint(`  ${counts}`)]),
    ],
    [
      ["Verdict"],
      ...outcomes.map(
        (outcome): Line => ["  ", { text: outcomeLine(outcome), style: STYLE[outcome.action] }],
      ),
      ...unlessEmpty(fix).flatMap((text) => [["Fix"], ["  ", `${text}.`]]),
    ],
  ];
}

/** What a difference is, and below it what would settle it. */
function differenceLines(difference: Difference): Line[] {
  const mark = difference.forcesReplace ? ({ text: "  ! ", style: "danger" } as const) : faint("  - ");
  const suggestion = offeredSuggestion(difference);
  const settles = suggestion === null ? [] : [[faint("      → "), suggestionText(suggestion, PLAIN)]];
  return [[mark, differenceText(difference, PLAIN)], ...settles];
}

const faint = (text: string): Piece => ({ text, style: "faint" });

function notes(diagnostics: readonly Diagnostic[], names: DocumentNames): Line[] {
  const sorted = bySeverity(diagnostics);
  const kinds = new Map<string, Diagnostic[]>();
  for (const each of sorted) kinds.set(each.code, [...(kinds.get(each.code) ?? []), each]);
  return [...kinds.values()].flatMap((alike) => {
    const more = alike.length - NOTES;
    return [
      ...alike.slice(0, NOTES).map((each): Line => [diagnosticText(each, names)]),
      ...(more > 0 ? [[`${more} more of these: --json has all of them.`]] : []),
    ];
  });
}
