// The input and output types of templates.

import type { Advice, Edit, FixedProperty, Situation } from "../generated/types.js";
import type { Prose, Snippet } from "../model/fix.js";
import { code, namesIn, sentences } from "../text/phrases.js";
import {
  type AdviceTarget,
  AVOID_UNKNOWN,
  type ToolAdvice,
  type UnknownValue,
} from "../tools/tool-advice.js";

export interface AdviceContext extends Advice {
  tool: ToolAdvice;
  target: AdviceTarget;
}

export interface Wording extends Prose {
  steps?: readonly string[];
  /** A caveat or side effect. */
  cost?: string | undefined;
  snippets?: Snippet[] | undefined;
  /** The number of destructive changes that the fix is predicted to avoid. */
  avoids?: number;
  /** Whether the changes that the fix leaves may force a replacement. */
  mayReplace?: boolean;
}

export type Templates = {
  [Each in Situation as Each["name"]]: (situation: Each, context: AdviceContext) => Wording;
};

/** Converts sentences from the knowledge base to the tool's names. */
export const known = (text: string | null, { tool, target }: AdviceContext): string | null =>
  text && (tool.translate?.(text, target.type) ?? text);

export const conflictText = (conflict: string | null, context: AdviceContext): string =>
  conflict === null ? "" : `If a separate resource manages it, the two conflict. ${known(conflict, context)}`;

/** The option that ignores these properties, with its limits. Empty if the tool has none. */
export function ignoreOptionText(properties: readonly FixedProperty[], tool: ToolAdvice): string {
  if (properties.length === 0 || !tool.ignoreOption) return "";

  const option = code(tool.ignoreOption(properties));
  if (properties.some(({ form }) => form === "block"))
    return `${option} (which ignores all edits to the whole set)`;
  return hasAssumedIndex(properties) ? `${option} (if it is the first such block)` : option;
}

export const hasAssumedIndex = (properties: readonly FixedProperty[]): boolean =>
  properties.some(({ isIndexAssumed }) => isIndexAssumed);

export const unsetReading = (names: string): string =>
  `Unless you removed ${names}, the service or the provider set the value in state.`;

function unknownRemedy({ isOnlyChange, canTarget }: UnknownValue): string {
  if (isOnlyChange) return "Use a value that is known during planning.";
  return canTarget
    ? "Deploy the source of the value first, to see whether it really changes."
    : AVOID_UNKNOWN;
}

/** `ignorable` has the paths that may be ignored if the provider computes the value. */
export function unknownWording(
  { properties, ignorable }: Pick<Edit, "properties" | "ignorable">,
  value: UnknownValue,
  { tool, target }: AdviceContext,
): Prose {
  const prose = tool.unknownAdvice?.(target, namesIn(properties), value) ?? {
    reading: `The value of ${namesIn(properties)} is not known until apply.`,
    text: unknownRemedy(value),
  };
  if (!value.mayBeComputed) return prose;

  const ignore = ignoreOptionText(ignorable, tool);
  const step = `give each instance its old value${ignore && `, or add ${ignore}`}`;
  const computed = `If the resource does not set it, the provider computes it: ${step}.`;
  return { ...prose, more: sentences(prose.more, computed) };
}
