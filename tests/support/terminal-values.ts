// The addresses and values that the plan inspector must show without a click.

import type { PlainPlan } from "#package/model/report.js";
import { isListed } from "#package/view/plan/outline/outline.js";
import { displayName } from "#package/view/plan/resource/labels.js";
import { planView } from "#package/view/report.js";
import type { AttributeView, ChangeView } from "#package/view/types.js";
import { spanText } from "#package/view/values/display.js";

export const changedAddresses = ({ resources }: PlainPlan): string[] =>
  resources.filter(isListed).map((resource) => displayName(resource, false));

/** The changed values that the terminal prints. An abbreviated value is split at each ellipsis. */
export function terminalValues(plan: PlainPlan): string[] {
  const lines = planView(plan).sections.flatMap(({ destructive, updates, others, drift, outputs }) => [
    ...[destructive, updates, others, drift].flatMap(({ items }) => items).flatMap(linesOf),
    ...outputs.items,
  ]);

  const parts = lines.flatMap(changedTexts).flatMap((text) => text.split(/…|\(\d+ more characters\)/));
  return [...new Set(parts.map((part) => part.trim()))];
}

export function changedTexts({ old, new: now, lines }: AttributeView): string[] {
  const values = lines?.filter(({ op }) => op === "delete" || op === "insert") ?? [old, now];
  return values.flatMap((value) => (value ? spanText(value.spans) : []));
}

function linesOf(change: ChangeView): AttributeView[] {
  const { members, cascade, edit } = change;
  const parts = [change, ...members.items, ...(cascade?.nodes ?? []), ...(edit?.shifts.items ?? [])];
  return parts.flatMap(({ attributes }) => attributes);
}
