// The changed parts of a template outside its resources.

import type { Diagnostic } from "../generated/types.js";
import type { PlainPlan, Resource } from "./report.js";
import { rowsOf } from "./rows.js";

/** Whether the CDK writes a declaration for its own use, so that reports only count it. */
export const isCdkDeclaration = (declaration: Resource): boolean =>
  rowsOf(declaration).some(({ mark }) => mark === "bookkeeping");

export const listedDeclarations = ({ declarations = [] }: Pick<PlainPlan, "declarations">): Resource[] =>
  declarations.filter((each) => !isCdkDeclaration(each));

/** Whether a note says what the rows of declarations show. An older saved report has only the note. */
export function repeatsDeclarations(
  { code, notes }: Diagnostic,
  { format, declarations }: PlainPlan,
): boolean {
  if (declarations === undefined || code !== "prediction-cause") return false;

  // Two templates have other causes too, such as a supplied value, but those list no edits.
  return format === "cdk-diff" || notes.length > 0;
}
