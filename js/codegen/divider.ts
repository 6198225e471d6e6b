// Marks the end of the part of a generated file that needs a review.

export const DIVIDER = "The rest follows from the rules above. To change a rule, generate this file again.";

/** Splits generated code before the divider's line. Text without one is all `head`. */
export function splitAtDivider(source: string): { head: string; rest: string } {
  const line = source.search(new RegExp(`^(?://|#) ${DIVIDER}$`, "m"));
  if (line < 0) return { head: source, rest: "" };
  return { head: source.slice(0, line), rest: source.slice(line) };
}
