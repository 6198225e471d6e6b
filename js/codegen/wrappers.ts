// The objects around a resource that the core has removed before it compared two documents.

import type { PairKeys } from "../bridge/source.js";
import type { Language } from "./language.js";
import { valueCode } from "./layout.js";
import { ANY, ELEMENT, isKey, type PatternStep, stepsOf } from "./pattern.js";
import { bySpecificity, type WrittenRule } from "./rules.js";
import type { Feature } from "./template.js";

/** The path to the resource in each document. It is empty if that document is not wrapped. */
export interface Wrappers {
  /** In New. */
  inputs: readonly PatternStep[];
  /** In Old. */
  response: readonly PatternStep[];
  /** Whether all keys beside a wrapper belong to the resource, and not only those that both documents have. */
  isMerged: boolean;
}

export const NO_WRAPPERS: Wrappers = { inputs: [], response: [], isMerged: false };

export const wrappersOf = ({ oldRoot, newRoot, isMerged }: PairKeys): Wrappers => ({
  inputs: stepsOf(newRoot),
  response: stepsOf(oldRoot),
  isMerged,
});

export function wrapperFeatures({ inputs, response, isMerged }: Wrappers): Feature[] {
  const features: Feature[] = [];
  if (inputs.length > 0) features.push("wrapper", "inputWrapper");
  if (response.length > 0) features.push("wrapper", "responseWrapper");
  if (isMerged) features.push("merged");
  return features;
}

/** Declares the paths of the wrappers. */
export function wrapperLines(language: Language, { inputs, response }: Wrappers): string[] {
  const declaration = (name: string, note: string, steps: readonly PatternStep[]) => {
    if (steps.length === 0) return [];
    const path = steps.map((step) => (isKey(step) ? step.slice(1) : step));
    return [`${language.comment} ${note}`, language.constant(name, valueCode(language, path))];
  };
  return [
    ...declaration(
      "INPUT_WRAPPER",
      "The inputs may be wrapped in this. Their state is then wrapped too.",
      inputs,
    ),
    ...declaration("RESPONSE_WRAPPER", "A response may be wrapped in this.", response),
  ];
}

/** Adds a copy of each rule that was written for a wrapped document, for the same values without the wrapper. */
export function withUnwrappedRules(
  rules: readonly WrittenRule[],
  { inputs, response }: Wrappers,
): WrittenRule[] {
  const copies = [response, inputs].flatMap((wrapper) =>
    rules
      .filter((rule) => entersWrapper(rule.steps, wrapper))
      .map((rule) => ({ ...rule, steps: rule.steps.slice(wrapper.length) })),
  );
  return [...rules, ...copies].sort(bySpecificity);
}

/** A bare `*` needs no copy, because it already matches every key inside. */
function entersWrapper(pattern: readonly PatternStep[], wrapper: readonly PatternStep[]): boolean {
  if (wrapper.length === 0 || (pattern.length === 1 && pattern[0] === ANY)) return false;

  const matches = (step: PatternStep, index: number) =>
    step === wrapper[index] || step === ANY || (step === ELEMENT && Number.isInteger(wrapper[index]));
  return pattern.slice(0, wrapper.length).every(matches);
}
