import { type Diagnostic, rulesIn } from "whyreplace";
import { mergeRules, readRuleFile, setWords } from "#package/bridge/rules.js";
import { NO_RULES } from "./inputs.js";
import { describeKeyword } from "./keywords.js";
import { readSource, textOf } from "./source.js";

export interface RuleFileText {
  text: string;
  /** Whether it was converted from another tool's format, such as a provider schema. */
  isConverted: boolean;
}

/** A rule of the page, of which files replace some keywords. */
export interface OverriddenRule {
  type: string;
  path: string;
  replaced: string[];
  kept: string[];
}

export interface LoadedRuleFile {
  name: string;
  diagnostics: Diagnostic[];
  /** Null if the file has errors. */
  loaded: (RuleFileText & { rules: number; types: number; skippedTypes: number }) | null;
}

/** Reads a rule file, and counts its rules for `types` or, by default, for all types. */
export async function loadRuleFile(file: File, types?: readonly string[]): Promise<LoadedRuleFile> {
  const { rules: content, diagnostics, isUsable, isConverted } = readRuleFile(await readSource(file));
  if (!isUsable) return { name: file.name, diagnostics, loaded: null };
  const text = textOf(content);
  const all = rulesIn(text) ?? [];
  const used = all.filter(({ type }) => types?.includes(type) ?? true);
  const rules = used.reduce((count, { rules }) => count + rules.length, 0);
  const loaded = { text, isConverted, rules, types: used.length, skippedTypes: all.length - used.length };
  return { name: file.name, diagnostics, loaded };
}

/** Merges files into the page's rules, optionally only for some types. Among the files, the earlier cost wins. */
export function withRuleFiles(
  rules: string,
  files: readonly RuleFileText[],
  types?: readonly string[],
): string {
  let remaining = rules;
  for (const { type, path, kept } of overriddenRules(rules, files, types))
    remaining = setWords(remaining, type, path, kept);
  return merged(remaining, files, types);
}

/** A file replaces the keywords of its families. `secret` neither replaces nor is replaced. A converted file replaces nothing. */
export function overriddenRules(
  rules: string,
  files: readonly RuleFileText[],
  types?: readonly string[],
): OverriddenRule[] {
  const written = files.filter(({ isConverted }) => !isConverted);
  if (written.length === 0) return [];

  const [ofAll, ofWritten] = [keywordsIn(files, types), keywordsIn(written, types)];
  return rulesOf(rules).flatMap(({ type, path, words, key }) => {
    const loaded = ofAll.get(key) ?? [];
    const families =
      ofWritten
        .get(key)
        ?.filter((word) => word !== "secret" && loaded.includes(word))
        .map(familyOf) ?? [];
    const isReplaced = (word: string) =>
      word !== "secret" && !loaded.includes(word) && families.includes(familyOf(word));

    const replaced = words.filter(isReplaced);
    return replaced.length === 0
      ? []
      : { type, path, replaced, kept: words.filter((word) => !isReplaced(word)) };
  });
}

const familyOf = (keyword: string) => describeKeyword(keyword)?.family;

const merged = (rules: string, files: readonly RuleFileText[], types?: readonly string[]): string =>
  mergeRules(
    rules,
    files.map(({ text }) => text),
    types,
  );

const rulesOf = (text: string) =>
  (rulesIn(text) ?? []).flatMap(({ type, rules }) =>
    rules.map((rule) => ({ ...rule, type, key: JSON.stringify([type, rule.path]) })),
  );

const keywordsIn = (files: readonly RuleFileText[], types?: readonly string[]): Map<string, string[]> =>
  new Map(rulesOf(merged(NO_RULES, files, types)).map(({ key, words }) => [key, words]));
