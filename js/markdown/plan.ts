// The Markdown of a whole plan.

import type { PlainPlan } from "../report.js";
import { toolOf } from "../stacks.js";
import { CONVERSATION, conversationLines, conversing } from "../text/conversation.js";
import { changedOutputs, outsideLines, planSentence, type ToldPlan, toldPlan } from "../text/plan.js";
import {
  nameOf,
  outputSentence,
  resourceLines,
  resourceSentence,
  type ToldResource,
} from "../text/resource.js";
import { stepsIn, type ToldStep } from "../text/steps.js";
import { code, codeBlock, NOTATION } from "./quote.js";
import { joinWithin, list, notes, type Section } from "./sections.js";

const RESOURCES = ["resource", "resources"] as const;

/** What happens and why, each resource with what differs in it, and apart from them what was changed outside, and outputs. */
export function planMarkdown(report: PlainPlan, limit: number): string {
  const plan = toldPlan(report.resources, NOTATION, toolOf(report));
  const sections = [
    changesSection("What changes", plan),
    list("Besides", plan.others, ["count", "counts"], (line) => line),
    list("Changed outside", outsideLines(report, NOTATION), RESOURCES, (line) => line),
    blocks(
      "Outputs",
      changedOutputs(report).map((resource) => () => [
        outputSentence(resource, NOTATION),
        ...resourceLines({ resource, alike: [], followers: [] }, NOTATION),
      ]),
    ),
    blocks(
      CONVERSATION,
      conversing(report.resources).map((resource) => () => [
        code(nameOf(resource)),
        ...conversationLines(resource, NOTATION),
      ]),
    ),
    notes(report.diagnostics),
  ];
  return joinWithin([`${planSentence(report, plan, NOTATION)}\n`], sections, limit);
}

/** Each resource with what differs in it; of those that the opening names, only what there is besides. */
export function changesSection(name: string, { changes, named }: ToldPlan): Section {
  const stepOf = stepsIn(NOTATION);
  const lines = (change: ToldResource) => [...resourceLines(change, NOTATION), ...stepLines(stepOf(change))];
  const told = changes.filter((change) => !named.has(change) || lines(change).length > 0);
  return blocks(
    name,
    told.map((change) => {
      const first = named.has(change) ? code(nameOf(change.resource)) : resourceSentence(change, NOTATION);
      return () => [first, ...lines(change)];
    }),
  );
}

/** What can be done, with the lines to copy in a block of code for each language. */
function stepLines(step: ToldStep | null): string[] {
  if (step === null) return [];
  const blocks = [...step.code].map(([language, lines]) => codeBlock(lines, language, "    "));
  return [[step.text, ...blocks].join("\n")];
}

/** Items one after the other, each with its lines, as a whole or not at all. */
function blocks(name: string, items: readonly (() => string[])[]): Section {
  const row = (index: number) => {
    const [first = "", ...lines] = items[index]?.() ?? [];
    return `- ${first}\n${lines.map((line) => `  - ${line}\n`).join("")}`;
  };
  return { head: `\n### ${name}\n\n`, count: items.length, noun: RESOURCES, row };
}
