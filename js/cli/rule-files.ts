// Merges rule files into one rule set.

import { mergeRules, type RuleFile, readRuleFile, readRules } from "../bridge/rules.js";
import type { Diagnostic } from "../generated/types.js";
import { diagnosticLine } from "../render/text/diagnostics.js";
import { displayName, readInput } from "./documents.js";
import { UserError } from "./exit.js";

/** A provider schema can produce thousands of diagnostics. */
const PRINTED = 20;

/** The rules of all files. */
export interface CombinedRules {
  /** Undefined without rule files. */
  text: Uint8Array | string | undefined;
  /** The file that positions in `text` refer to. Undefined if the text was merged or converted. */
  file: string | undefined;
  /** Diagnostics from converting other tools' files. */
  messages: string[];
}

/** Reads rule files. Earlier files take precedence. */
export async function combinedRules(names: readonly string[]): Promise<CombinedRules> {
  const files: (RuleFile & { content: Uint8Array })[] = [];
  for (const name of names) {
    const content = await readInput(name);
    files.push({ ...usable(name, readRuleFile(content)), content });
  }

  const [first, ...others] = files;
  const [name = ""] = names;
  if (first === undefined) return { text: undefined, file: undefined, messages: [] };
  if (others.length === 0 && !first.isConverted) {
    return { text: first.content, file: displayName(name), messages: [] };
  }

  const converted = files.filter(({ isConverted }) => isConverted);
  const read = readRules(converted.map(({ content }) => content));
  // Other tools' files are converted together, because their order affects their meaning.
  const ruleSets = files.flatMap((file) => {
    if (file === converted[0]) return read.rules;
    return file.isConverted ? [] : file.content;
  });
  return { text: mergeRules("{}", ruleSets), file: undefined, messages: messagesOf(read.diagnostics) };
}

/** Throws if the file has an error. */
function usable(name: string, file: RuleFile): RuleFile {
  if (file.isUsable) return file;
  const errors = file.diagnostics.filter(({ severity }) => severity === "error");
  const lines = errors.slice(0, PRINTED).map((error) => diagnosticLine(error, displayName(name)));
  const help = file.isConverted || errors.every(({ code }) => IN_RULES.has(code)) ? [] : [KINDS];
  throw new UserError([...lines, ...more(errors.length), ...help].join("\n"));
}

/** Errors that imply that the file was recognized as a rule set. */
const IN_RULES: ReadonlySet<string> = new Set([
  "path-syntax",
  "unknown-word",
  "word-argument",
  "rule-conflict",
  "rule-never-matches",
]);

const KINDS =
  "Expected a rule set in JSON or YAML, a Databricks rule file, a Pulumi package schema, or the output of `terraform providers schema -json`.";

function messagesOf(diagnostics: readonly Diagnostic[]): string[] {
  const lines = diagnostics.slice(0, PRINTED).map((each) => diagnosticLine(each, "rule files"));
  return [...lines, ...more(diagnostics.length)];
}

const more = (count: number) => (count > PRINTED ? [`${count - PRINTED} more not shown.`] : []);
