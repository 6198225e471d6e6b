// The options that decide a verdict on two documents, and the exports that each of them reaches.

import type { Conclusion } from "whyreplace";
import { shellWord } from "#package/text/literals.js";
import type { Settings } from "./inputs.js";

/** The npm module, a Pulumi provider's code, or the rule file. A report has every option. */
export type ExportTarget = "package" | "provider" | "rules";

export interface StatedOption {
  name: string;
  /** Its form on the command line. */
  flag?: string;
  reaches: readonly ExportTarget[];
}

const CODE = ["package", "provider"] as const;

/** `hasDismissedType` says whether the documents would otherwise have an inferred type. */
export function statedOptions(
  settings: Omit<Settings, "reveal">,
  conclusion: Conclusion | undefined,
  hasDismissedType = false,
): StatedOption[] {
  const { oldIs, dialect, ignoreChanges = [], providerFacts } = settings;
  // A known tool reads no rules, whatever the option says.
  const { rulesApplied } = conclusion ?? settings;
  const ignoring = ignoreChanges.map((path) => `--ignore-changes ${shellWord(path)}`).join(" ");

  const all: [isSet: unknown, StatedOption][] = [
    [oldIs === "inputs", { name: "Old is the previous input", flag: "--old-is inputs", reaches: CODE }],
    [oldIs === "state", { name: "Old is state", flag: "--old-is state", reaches: CODE }],
    [rulesApplied, { name: "provider applies the rules", flag: "--rules-applied", reaches: CODE }],
    [dialect === "pulumi", { name: "Pulumi dialect", flag: "--dialect pulumi", reaches: ["provider"] }],
    [ignoring, { name: "ignored changes", flag: ignoring, reaches: CODE }],
    [settings.remote, { name: "live state", flag: "--remote FILE", reaches: [] }],
    [settings.providerDiff, { name: "provider Diff response", flag: "--provider-diff FILE", reaches: [] }],
    [settings.updateOutputs, { name: "update outputs", flag: "--update-outputs FILE", reaches: [] }],
    [providerFacts === false, { name: "no provider facts", flag: "--no-facts", reaches: CODE }],
    [hasDismissedType, { name: "no inferred type", reaches: CODE }],
  ];
  return all.flatMap(([isSet, option]) => (isSet ? option : []));
}

/** Names the options that an export lacks, if it lacks any. */
export function lackingOptions(
  target: ExportTarget,
  options: readonly StatedOption[],
  type = "",
): string | undefined {
  const ofType = { name: "resource type", flag: `--type ${shellWord(type)}`, reaches: CODE };
  const all: StatedOption[] = [...(type === "" ? [] : [ofType]), ...options];
  const lacking = all.filter(({ reaches }) => !reaches.includes(target));
  if (lacking.length === 0) return undefined;

  const flags = lacking.flatMap(({ flag }) => flag ?? []).join(" ");
  const remedy = target === "rules" && flags !== "" ? ` On the command line, add \`${flags}\`.` : "";
  return `Options that this file lacks: ${lacking.map(({ name }) => name).join(", ")}.${remedy}`;
}
