// Says once which parts of two templates were not read.

import type { Diagnostic } from "../../generated/types.js";
import type { PlainPlan } from "../../model/report.js";
import { isPredicted } from "../../tools/predictions.js";
import { code, enumerate, joinRich, nonEmpty, rich } from "../rich-text.js";
import type { RichText } from "../types.js";

const SAM = "AWS::Serverless-2016-10-31";

/** Whether an error names nested stacks, modules or transforms. */
export const namesUnreadParts = (diagnostic: Diagnostic): boolean =>
  diagnostic.code === "plan-incomplete" && diagnostic.subjects !== undefined;

/** Whether a prediction is incomplete, and `unreadText` names all that it lacks. */
export function lacksOnlyNamedParts({ format, diagnostics }: PlainPlan): boolean {
  if (!isPredicted(format)) return false;

  const errors = diagnostics.filter(({ severity }) => severity === "error");
  return errors.length > 0 && errors.every(namesUnreadParts);
}

/** For example "Not read: nested stack `Network`. Create a change set to confirm." May be empty. */
export function unreadText({ diagnostics }: PlainPlan): RichText {
  const subjects = diagnostics.filter(namesUnreadParts).flatMap(({ subjects = [] }) => subjects);
  if (subjects.length === 0) return [];

  const namesOf = (wanted: string) => [
    ...new Set(subjects.flatMap(({ label, names }) => (label === wanted ? names : []))),
  ];
  const transforms = namesOf("Transforms");
  const macros = transforms.filter((name) => name !== SAM);
  const parts = nonEmpty(
    named("nested stack", namesOf("Nested stacks")),
    named("module", namesOf("Modules")),
    named("the output of transform", macros),
    transforms.includes(SAM) ? ["the resources that SAM generates"] : [],
  );

  const list = joinRich([joinRich(parts.slice(0, -1), ", "), parts.at(-1) ?? []], ", and ");
  return rich`Not read: ${list}. Create a change set to confirm.`;
}

function named(noun: string, names: readonly string[]): RichText {
  if (names.length === 0) return [];
  return rich`${noun}${names.length > 1 ? "s" : ""} ${enumerate(names, code)}`;
}
