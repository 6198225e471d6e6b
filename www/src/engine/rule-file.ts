import { type Diagnostic, rulesIn } from "whyreplace";
import { readRuleFile } from "#package/bridge/rules.js";
import { readSource, textOf } from "./source.js";

export interface LoadedRuleFile {
  name: string;
  diagnostics: Diagnostic[];
  /** Null if the file has errors. */
  loaded: { text: string; rules: number; types: number; skippedTypes: number } | null;
}

/** Reads a rule file, and counts its rules for `types` or, by default, for all types. */
export async function loadRuleFile(file: File, types?: readonly string[]): Promise<LoadedRuleFile> {
  const { rules: content, diagnostics, isUsable } = readRuleFile(await readSource(file));
  if (!isUsable) return { name: file.name, diagnostics, loaded: null };
  const text = textOf(content);
  const all = rulesIn(text) ?? [];
  const used = all.filter(({ type }) => types?.includes(type) ?? true);
  const rules = used.reduce((count, { rules }) => count + rules.length, 0);
  const loaded = { text, rules, types: used.length, skippedTypes: all.length - used.length };
  return { name: file.name, diagnostics, loaded };
}
