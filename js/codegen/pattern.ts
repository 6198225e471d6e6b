// Splits a path pattern into segments.

import { QUOTED_KEY, SEGMENT } from "../text/path-syntax.js";

/** Wildcards for any list element, and for any element or key. */
export const ELEMENT = "[*]";
export const ANY = "*";
/** Segments that select conditionally: `[name="PORT"]` and `["aws:*"]`. */
export const SOME_ELEMENTS = "[?]";
export const SOME_KEYS = "?";

/** One pattern segment. Keys start with a dot, and numbers are list indexes. */
export type PatternStep =
  `.${string}` | number | typeof ELEMENT | typeof ANY | typeof SOME_ELEMENTS | typeof SOME_KEYS;

/** Splits a pattern in the core's notation into segments. */
export function stepsOf(path: string): PatternStep[] {
  return [...path.matchAll(SEGMENT)].map(([, name, inBrackets = ""]): PatternStep => {
    if (name !== undefined) return name === "*" ? ANY : `.${name}`;
    if (inBrackets === "*") return ELEMENT;
    if (/^\d+$/.test(inBrackets)) return Number(inBrackets);
    if (!QUOTED_KEY.test(inBrackets)) return SOME_ELEMENTS;
    const key = inBrackets.slice(1, -1);
    if (key === "*") return ANY;
    return key.replace(/\\./gs, "").includes("*") ? SOME_KEYS : `.${key.replace(/\\(.)/gs, "$1")}`;
  });
}

/** Splits a Pulumi property path, in which `[*]` also matches keys. Null unless it is well formed. */
export function optionStepsOf(path: string): PatternStep[] | null {
  const steps = stepsOf(path).map((step) => (step === ELEMENT ? ANY : step));
  const isWhole = /^[^.]/.test(path) && path.replace(SEGMENT, "") === "";
  return isWhole && !steps.includes(SOME_ELEMENTS) ? steps : null;
}

export const isKey = (step: PatternStep | null | undefined): step is `.${string}` =>
  typeof step === "string" && step.startsWith(".");

const LESS_SPECIFIC: readonly PatternStep[] = [SOME_KEYS, SOME_ELEMENTS, ELEMENT, ANY];

/** Lower ranks are more specific. */
export const rankOf = (step: PatternStep) => LESS_SPECIFIC.indexOf(step) + 1;
