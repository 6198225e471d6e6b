// A fragment is normal input: one note says that it is partial. Only a gate makes that an error.

import type { Diagnostic } from "../../../generated/types.js";
import { happensTo, hasAction, isPast, isRoutine } from "../../../model/actions.js";
import { lacksValues } from "../../../model/labels.js";
import type { PlainPlan, Resource } from "../../../model/report.js";
import { isValuelessReplacement } from "../../../model/rows.js";
import { capitalize } from "../../../text/strings.js";
import { WITH_KEY_LISTS, WITHOUT_VALUES } from "../../../tools/index.js";
import { isPredicted } from "../../../tools/predictions.js";
import { namesUnreadParts } from "../../template/unread.js";
import type { QuietForm, ViewOptions } from "../../types.js";
import { hasOnlyKeys } from "../change/key-lines.js";
import { incompletenessNote, quietForm } from "./quiet-form.js";

const isFragmentError = ({ code }: Diagnostic): boolean => code === "plan-fragment";

/** Whether the input is an excerpt of a plan, as opposed to a failed run, a truncated log or input that was not read. */
export function isShownAsFragment(report: PlainPlan, { gated }: ViewOptions): boolean {
  const errors = report.diagnostics.filter(
    ({ document, severity }) => document === "plan" && severity === "error",
  );
  return (
    !gated &&
    errors.length > 0 &&
    errors.every(isFragmentError) &&
    !WITHOUT_VALUES.includes(report.format) &&
    report.stacks.every(({ complete, inTruncatedLog }) => !complete && !inTruncatedLog) &&
    [report.resources, report.drift, report.outputs].some(({ length }) => length > 0)
  );
}

/**
 * A report that others read, or that was asked to be verbose, keeps everything. So does one of several stacks,
 * because one note cannot speak for them all.
 */
function isQuiet(report: PlainPlan, options: ViewOptions): boolean {
  const { verbose, isReview, isStored } = options;
  const hasSeveralStacks = report.stacks.length > 1;
  return !verbose && !isReview && !isStored && !hasSeveralStacks && isShownAsFragment(report, options);
}

export const quietFormOf = (report: PlainPlan, options: ViewOptions): QuietForm | undefined =>
  isQuiet(report, options) ? quietForm(report) : undefined;

/** The diagnostics with the errors about a fragment as notes, or in the quiet form as one note. */
function withFragmentNotes(report: PlainPlan, options: ViewOptions): Diagnostic[] {
  if (!isShownAsFragment(report, options)) return report.diagnostics;

  const all = report.diagnostics.map(
    (each): Diagnostic => (isFragmentError(each) ? { ...each, severity: "note" } : each),
  );
  const [first, ...others] = all.filter(isFragmentError);
  if (first === undefined || !isQuiet(report, options)) return all;

  const note = incompletenessNote([first, ...others], report, options);
  return all.filter((each) => !others.includes(each)).map((each) => (each === first ? note : each));
}

/** The notes about the form of the input, most important first. Only the verbose report has more than one. */
const INPUT_NOTES: readonly Diagnostic["code"][] = [
  "plan-fragment",
  "plan-dependents",
  "plan-text",
  "plan-repaired",
  "plan-around",
];

/** Whether a note says what the rows of declarations show. */
function repeatsDeclarations({ code, notes }: Diagnostic, { format, declarations }: PlainPlan): boolean {
  if (declarations === undefined || code !== "prediction-cause") return false;

  // For two templates, only a diagnostic that lists edits in its notes repeats the rows. One without notes
  // has another cause, such as a supplied value.
  return !isPredicted(format) || notes.length > 0;
}

/** Returns the diagnostics to display. Those of the report keep their severity. */
export function shownDiagnostics(report: PlainPlan, options: ViewOptions = {}): Diagnostic[] {
  const isRepeated = (each: Diagnostic) =>
    repeatsDeclarations(each, report) || (!options.verbose && namesUnreadParts(each));
  const all = withFragmentNotes(report, options).filter((each) => !isRepeated(each));
  if (options.verbose) return all;

  const nextStep = hasNoteAsNextStep(report) ? all.find(isFormatNote) : undefined;
  const relevant = all.filter((each) => !isFormatNote(each) || each === nextStep || isWithoutValues(report));
  const notes = relevant.filter(({ code, severity }) => severity === "note" && INPUT_NOTES.includes(code));
  const [first] = INPUT_NOTES.flatMap((code) => notes.find((note) => note.code === code) ?? []);
  const omitted = new Set(notes.filter((note) => note !== first && note !== nextStep));
  const shown = relevant.filter((each) => !omitted.has(each));

  // If an update shows no values, keep the note on how to get them. Append it to `first`, the remaining note
  // on the input, if there is one.
  const formatNote = all.find(isFormatNote);
  if (formatNote === undefined || shown.includes(formatNote) || !hasBareUpdate(report)) return shown;
  if (first === undefined) return [...shown, formatNote];
  return shown.map((each) => (each === first ? followedBy(first, formatNote) : each));
}

const followedBy = (note: Diagnostic, { message }: Diagnostic): Diagnostic => ({
  ...note,
  notes: [...note.notes, `${capitalize(message)}.`],
});

const isFormatNote = ({ code }: Diagnostic): boolean => code === "plan-text";

/** Whether one note on a better format takes the place of the next step of each replacement without values. */
export const hasNoteAsNextStep = (report: PlainPlan): boolean =>
  WITH_KEY_LISTS.includes(report.format) &&
  report.diagnostics.some(isFormatNote) &&
  report.resources.some((each) => isValuelessReplacement(each) && !isPast(each) && !isRoutine(each));

/** Whether an update has neither values nor advice, so that only the note says how to go on. */
function hasBareUpdate({ format, resources }: PlainPlan): boolean {
  const isKeyLine = (each: Resource) => WITH_KEY_LISTS.includes(format) && hasOnlyKeys(each);
  return resources
    .filter((each) => happensTo(each).action === "update" && !isPast(each))
    .some((each) => !showsValues(each) && (isKeyLine(each) || isUnexplained(each)));
}

/** An event such as a changed sensitive mark explains an update without any value. */
const isUnexplained = (resource: Resource): boolean =>
  resource.because.every(({ event }) => event === "value-hidden") && resource.fixes.length === 0;

/** Whether the input names changes, but shows none of their values. A better format is then worth a note. */
function isWithoutValues({ format, resources }: PlainPlan): boolean {
  if (WITHOUT_VALUES.includes(format)) return true;

  const changes = resources.filter(hasAction);
  return changes.length > 0 && !changes.some(showsValues);
}

const showsValues = (resource: Resource): boolean =>
  resource.values.length > 0 || !resource.rows.every(lacksValues);
