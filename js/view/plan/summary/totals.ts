// Counts the actions of a plan or stack, and states them in one line.

import { happensTo, hasAction, isDeclared, isPast, isRevision, isRoutine } from "../../../model/actions.js";
import { listedDeclarations } from "../../../model/declarations.js";
import { onlyFollowsLatest } from "../../../model/latest-values.js";
import type { PlainPlan, Resource } from "../../../model/report.js";
import { isEditedRead } from "../../../model/rows.js";
import { groupBy, sumBy } from "../../../text/collections.js";
import { pluralize } from "../../../text/strings.js";
import type { ActionTotal } from "../../types.js";
import { actionTerms, onlyLeftState, revisionLabel, routineNoun } from "../resource/labels.js";

const KINDS = ["import", "create", "update", "replace", "delete", "forget", "move", "defer"] as const;

type KindCounts = Map<ActionTotal["kind"], Resource[]>;

/** As in Terraform, a resource that is imported and updated counts toward both totals. So does one that is moved. */
function countKinds(resources: readonly Resource[]): { definite: KindCounts; possible: KindCounts } {
  const definite: KindCounts = new Map();
  const possible: KindCounts = new Map();

  for (const resource of resources.filter(({ isDefaultProvider }) => !isDefaultProvider)) {
    const add = (kind: ActionTotal["kind"], counts = definite) => {
      const counted = counts.get(kind) ?? [];
      counted.push(resource);
      counts.set(kind, counted);
    };
    if (resource.deferred !== null) {
      add("defer");
      continue;
    }
    const { action, certainty, reasons } = happensTo(resource);
    if (action !== "no-op" && action !== "read") add(action, certainty === "possible" ? possible : definite);
    if (action !== "import" && reasons.includes("importing")) add("import");
    if (resource.previousAddress !== null) add("move");
  }
  return { definite, possible };
}

/** The totals that a resource counts toward. */
export function totalKindsOf(resource: Resource): ActionTotal["kind"][] {
  const { definite, possible } = countKinds([resource]);
  return [...definite.keys(), ...possible.keys()];
}

/** Whether every change has already happened, apart from those that a failed update may have left undone. */
export const arePast = (resources: readonly Resource[]): boolean =>
  resources.some(isPast) &&
  resources.filter(hasAction).every((each) => happensTo(each).certainty !== "definite");

/**
 * The totals of a headline. In a template, a new revision counts once, instead of as a creation and a
 * deletion. A resource that only follows a value that the cloud updates, such as the latest image, counts
 * only if nothing else changes.
 */
export function headlineTotals(resources: readonly Resource[]): ActionTotal[] {
  const edited = resources.filter((resource) => !onlyFollowsLatest(resource));
  const counted = edited.some(hasAction) ? edited : resources;

  const isTemplateRevision = (resource: Resource) => isDeclared(resource) && isRevision(resource);
  const others = counted.filter((resource) => !isTemplateRevision(resource));
  const totals = actionTotals(others, routineText);

  const revisions = counted.filter((each) => isTemplateRevision(each) && happensTo(each).action !== "create");
  for (const [label, { length }] of groupBy(revisions, revisionLabel))
    totals.push({ kind: "replace", count: length, text: pluralize(length, label) });
  return totals;
}

/** For example " (new revision)", or " (1 new upload)" if only some of the resources are routine. */
function routineText(resources: readonly Resource[]): string {
  const nounOf = (each: Resource) =>
    happensTo(each).action === "delete" ? "old revision" : routineNoun(each);
  const parts = [...groupBy(resources.filter(isRoutine), nounOf)].map(([noun, { length }]) => {
    if (length < resources.length) return pluralize(length, noun);
    return length === 1 ? noun : `${noun}s`;
  });
  return parts.length === 0 ? "" : ` (${parts.join(", ")})`;
}

/** Possible actions have totals of their own, after the definite ones: "1 to replace", "2 possible replacements". */
export function actionTotals(
  resources: readonly Resource[],
  qualify: (counted: readonly Resource[]) => string = () => "",
): ActionTotal[] {
  const { definite, possible } = countKinds(resources);
  const past = arePast(resources);
  return [definite, possible].flatMap((counts) =>
    [...new Set([...KINDS, ...counts.keys()])].flatMap((kind) => {
      const counted = counts.get(kind);
      if (counted === undefined) return [];

      const count = counted.length;
      if (kind === "defer") return { kind, count, text: `${count} deferred` };
      const terms = actionTerms(kind === "delete" && resources.some(onlyLeftState) ? "forget" : kind);
      const text =
        counts === possible
          ? pluralize(count, `possible ${terms.noun}`)
          : `${count} ${past ? terms.past : `to ${terms.verb}`}`;
      return { kind, count, text: kind === "move" ? text : text + qualify(counted) };
    }),
  );
}

interface Completeness {
  isComplete: boolean;
  isPartial: boolean;
  isFragment: boolean;
  /** Whether the report names every part that was not read. */
  namesGaps?: boolean;
}

/** Only a complete plan gets the headline "No changes". A fragment has a note that qualifies its totals. */
export function headlineOf(
  totals: readonly ActionTotal[],
  others: readonly string[],
  { isComplete, isPartial, isFragment, namesGaps }: Completeness,
): string {
  const caveat = isPartial ? " (partial)" : " (incomplete)";
  if (totals.length > 0)
    return totals.map(({ text }) => text).join(", ") + (isComplete || isFragment ? "" : caveat);

  const changes = others.length === 0 ? "changes" : ["resource changes", ...others].join(", ");
  if (isComplete) return `No ${changes}`;
  return isPartial || namesGaps ? `No known ${changes}${caveat}` : "Incomplete, changes unknown";
}

/** Qualifies a headline whose counts include plans that may be one plan, printed several times. */
export function twinsText({ stacks }: Pick<PlainPlan, "stacks">): string {
  const twins = stacks.filter(({ hasTwin }) => hasTwin).length;
  return twins === 0 ? "" : ` (includes ${twins} identical plans)`;
}

/** Whether an output differs only in masks, and the tool does not say that it changes. */
const isUncompared = (output: Resource): boolean =>
  hasAction(output) &&
  output.happens === null &&
  output.counts.masked > 0 &&
  output.counts.real + output.counts.unknown === 0 &&
  output.reallyChanges === "unknown";

/** Counts what the totals leave out, such as "2 changed outputs". */
export function otherChanges(
  plan: Pick<PlainPlan, "resources" | "outputs" | "declarations" | "drift" | "stacks" | "diagnostics">,
): string[] {
  const { resources, outputs, drift, stacks, diagnostics } = plan;
  const providers = resources.filter((each) => each.isDefaultProvider && hasAction(each)).length;
  const protections = sumBy(stacks, ({ removedProtections = [] }) => removedProtections.length);
  const reads = resources.filter(isEditedRead).length;
  const uncompared = outputs.filter(isUncompared).length;
  const changed = outputs.filter(hasAction).length - uncompared;
  const declarations = listedDeclarations(plan).length;
  const drifted = drift.filter(hasAction).length;
  return [
    protections > 0 && pluralize(protections, "changed protection"),
    providers > 0 && pluralize(providers, "changed default provider"),
    reads > 0 && `${pluralize(reads, "read")} with changed inputs`,
    declarations > 0 && pluralize(declarations, "changed declaration"),
    changed > 0 && pluralize(changed, "changed output"),
    uncompared > 0 && `${pluralize(uncompared, "secret output")} not comparable`,
    drifted > 0 && pluralize(drifted, "drifted resource"),
    diagnostics.some(({ code }) => code === "plan-actions") && "actions to invoke",
  ].filter((text) => text !== false);
}
