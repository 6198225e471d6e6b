// Splits a rule's path pattern into segments.

/** Wildcards for any list element, and for any element or key. */
export const ELEMENT = "[*]";
export const ANY = "*";
/** A segment that selects elements or keys conditionally. */
export const SOME = "?";

/** One pattern segment. Keys start with a dot. */
export type PatternStep = `.${string}` | typeof ELEMENT | typeof ANY | typeof SOME;

/** A name or a bracketed selector. */
const STEP = /\.?([^.[]+)|\[((?:"(?:[^"\\]|\\.)*"|[^"\]])*)\]/gs;

/** A quoted key without wildcards. */
const QUOTED_KEY = /^"((?:[^"\\*]|\\.)*)"$/s;

/** Splits a pattern in the core's notation into segments. */
export function stepsOf(path: string): PatternStep[] {
  return [...path.matchAll(STEP)].map(([, name, inBrackets = ""]): PatternStep => {
    if (name !== undefined) return name === "*" ? ANY : `.${name}`;
    if (inBrackets === "*") return ELEMENT;
    const key = QUOTED_KEY.exec(inBrackets)?.[1];
    return key === undefined ? SOME : `.${key.replace(/\\(.)/gs, "$1")}`;
  });
}
