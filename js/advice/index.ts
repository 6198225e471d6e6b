// Words the core's advice for the user's tool, with one template for each situation.

import type { Advice, Situation, Stack } from "../generated/types.js";
import type { Fix } from "../model/fix.js";
import { code, codeList, sentences } from "../text/phrases.js";
import { GENERIC_ADVICE, TOOL_ADVICE } from "../tools/index.js";
import { isDynamic, languageAdvice } from "../tools/pulumi.js";
import { ACTIONS } from "./actions.js";
import { CAUSES } from "./causes.js";
import { DYNAMIC, DYNAMIC_VARIANTS } from "./dynamic.js";
import { withModulePin } from "./module-upgrade.js";
import { MOVES } from "./moves.js";
import { OWNERS } from "./owners.js";
import { PREVIEWS } from "./previews.js";
import { REVIEWS } from "./reviews.js";
import type { AdviceContext, Templates, Wording } from "./template.js";
import { VALUES } from "./values.js";

const TEMPLATES: Templates = {
  ...MOVES,
  ...ACTIONS,
  ...PREVIEWS,
  ...OWNERS,
  ...REVIEWS,
  ...VALUES,
  ...CAUSES,
  ...DYNAMIC,
};

const DYNAMIC_TEMPLATES: Templates = { ...TEMPLATES, ...DYNAMIC_VARIANTS };

/** Turns the core's structured advice into a fix, worded for the stack's tool. */
export function fixOf(advice: Advice, stack: Stack | undefined): Fix {
  const { situation, kind, when, recurring, primary, notable, grade, resource, externalModule } = advice;
  const { ignoreOption, ...general } =
    languageAdvice(resource.type) ?? TOOL_ADVICE[stack?.tool.id ?? ""] ?? GENERIC_ADVICE;
  const tool = ignoreOption && !resource.isExternal ? { ...general, ignoreOption } : general;
  const target = { ...resource, cli: stack?.tool.cli ?? "", version: stack?.version ?? null };

  const templates = isDynamic(resource.type) ? DYNAMIC_TEMPLATES : TEMPLATES;
  const template = templates[situation.name] as (situation: Situation, context: AdviceContext) => Wording;
  const context = { ...advice, tool, target };
  const wording = withModulePin(template(situation, context), advice);
  const { reading, text, more, steps = [], cost = "", snippets = [], avoids } = wording;

  const introduction = sentences(
    reading,
    text,
    more,
    externalModuleText(advice),
    remainingText(advice, wording),
  );

  return {
    kind,
    when,
    recurring,
    primary,
    ...(notable && { notable }),
    address: resource.address,
    text: sentences(introduction, ...steps),
    ...(advice.isForQuestions && { reviewText: undoText(advice, context) }),
    summary: text,
    ...(steps.length > 0 && { introduction, steps: [...steps] }),
    cost,
    grade,
    ...(avoids !== undefined && { avoids }),
    snippets: externalModule === null ? snippets : [],
  };
}

function undoText(advice: Advice, context: AdviceContext): string {
  if (advice.undo === null) return "";

  const situation = { name: "Edited", edit: advice.undo, cause: null } as const;
  const wording = VALUES.Edited(situation, { ...context, recurring: false });
  const { text, cost } = withModulePin(wording, { ...advice, situation });
  return sentences(text, externalModuleText(advice), cost);
}

function externalModuleText({ kind, externalModule }: Advice): string {
  if (externalModule === null) return "";
  return kind === "ignore"
    ? `Only the external module ${code(externalModule)} can declare this.`
    : `The resource is in the external module ${code(externalModule)}.`;
}

/** Only moves are simulated, so nothing else says what the next plan has. */
const SIMULATED: readonly Advice["kind"][] = ["move", "adopt", "renumber", "for-each"];

function remainingText({ kind, remaining }: Advice, { mayReplace }: Wording): string {
  if (remaining.length === 0) return "";
  const names = codeList(remaining);
  if (mayReplace) return `The change to ${names} may still force a replacement.`;
  if (SIMULATED.includes(kind)) return `The change to ${names} remains.`;
  return `The change to ${names} also forces replacement.`;
}
