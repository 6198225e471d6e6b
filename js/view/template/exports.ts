// Words the failure of a stack that changes an export while another stack is deployed with an import of it.

import type { ExportInUse, Stack } from "../../generated/types.js";
import { stackLabel } from "../../model/stacks.js";
import { code, enumerate, rich } from "../rich-text.js";
import type { PlanAlert, RichText } from "../types.js";

/** Those of the `stacks` that change an export in use, with the names that reports print for `all` stacks. */
export function exportersIn(stacks: readonly Stack[], all: readonly Stack[]): Stack[] {
  const label = (name: string) => stackLabel(name, all);
  return stacks.flatMap(({ exportsInUse = [], ...stack }) => {
    const named = exportsInUse.map((each) => ({ ...each, importers: each.importers.map(label) }));
    return named.length === 0 ? [] : { ...stack, name: label(stack.name), exportsInUse: named };
  });
}

const importersOf = (exports: readonly ExportInUse[]): string[] => [
  ...new Set(exports.flatMap(({ importers }) => importers)),
];

export function exportHeadline({ name, exportsInUse = [] }: Stack): RichText {
  const verb = exportsInUse.every(({ isRemoved }) => isRemoved) ? "removes" : "changes";
  const object = exportsInUse.length === 1 ? "an export" : `${exportsInUse.length} exports`;
  const importers = importersOf(exportsInUse);
  const imports = importers.length === 1 ? "imports" : "import";
  return rich`${code(name)} ${verb} ${object} that the deployed ${enumerate(importers, code)} ${imports}`;
}

export const exportLabel = ({ exportsInUse = [] }: Stack): string =>
  `Fails while ${importersOf(exportsInUse).join(", ")} still uses its export`;

export function exportAlert({ name, exportsInUse = [] }: Stack): PlanAlert {
  const details = exportsInUse.map(({ output, isRemoved, importers }) => {
    const users = enumerate(importers, code);
    return isRemoved
      ? rich`Keep ${code(output)} with ${code("exportValue")} until ${users} is deployed without the import.`
      : rich`${code(output)} can change only after ${users} is deployed without the import.`;
  });

  const text = rich`The update of ${code(name)} fails while its export is in use.`;
  return { kind: "obstacle", level: "warning", text, details, resources: [], concerned: [] };
}
