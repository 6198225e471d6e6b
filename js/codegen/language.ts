// The interface that each target language implements.

import type { Term } from "./terms.js";

interface MainTemplates {
  /** The function that holds the rules. */
  rules: string;
  diff: string;
  /** The other exported functions. */
  functions: readonly string[];
  /** The helpers that only this kind of module can use. */
  helpers: readonly string[];
}

/** Definitions are templates; see template.ts. */
export interface Language {
  /**
   * The definition for each supported keyword. A key such as `boolean(01)` matches those exact arguments. A
   * key such as `default(…)` is a factory that receives the arguments.
   */
  words: Readonly<Record<string, string>>;
  /** For rules that fit in lists of property names, and for all others. */
  flat: MainTemplates;
  tree: MainTemplates;
  /** Types, constants and functions that are emitted only if they are used. */
  helpers: readonly string[];
  test: string;
  /** The import of each name that may be needed. */
  imports: Readonly<Record<string, string>>;
  /** The header's lines on how a provider calls the module. */
  usage: readonly string[];
  /** The name of Pulumi's resource option. */
  secretOutputs: string;
  /** The code for two fields of the result. */
  stables: Readonly<Record<"some" | "none", string>>;
  deletesFirst: Readonly<Record<"byRule" | "always" | "never", string>>;
  comment: string;
  indent: string;
  /** The separator between functions. */
  sectionBreak: string;
  braces: readonly [open: string, close: string];
  /** The character after an identifier that is a label, such as an object key or a keyword argument. */
  label: string;
  /** The names of the old and the new value. */
  pair: readonly [old: string, now: string];
  literal(scalar: unknown): string;
  /** Renders an object key and its separator. */
  member(name: string | number): string;
  /** Converts a rule field's name from camel case. */
  field(name: string): string;
  lambda(parameters: string, body: string): string;
  /** Declares a list of strings. */
  constant(name: string, list: string): string;
}

/** Returns the expression for a keyword; null if the language does not support it. */
export function callOf({ words, literal }: Language, term: Term): string | null {
  const made = words[`${term.name}(…)`];
  const isBare = term.arguments.length === 0 && term.name in words;
  if (made !== undefined && !isBare) return `${namesOf(made)[0]}(${term.arguments.map(literal).join(", ")})`;
  // Look up a keyword with its argument only if that is an unquoted choice of an equality keyword. Quoted
  // arguments and scope arguments are reasons, which do not affect the code.
  const hasChoice = term.family === "equality" && /\(\s*[^\s")]/.test(term.written);
  const source = words[hasChoice ? term.written.replaceAll(" ", "") : term.name];
  return source === undefined ? null : (namesOf(source)[0] ?? null);
}

/** Returns the definitions that `code` transitively uses, in their given order. */
export function usedBy(language: Language, code: string, definitions: readonly string[]): string[] {
  const byName = new Map(definitions.flatMap((source) => namesOf(source).map((name) => [name, source])));
  const used = new Set([code]);
  for (const source of used) {
    for (const name of namesIn(language, source)) used.add(byName.get(name) ?? code);
  }
  return [...new Set(definitions)].filter((source) => used.has(source));
}

/** Returns the names that a definition declares. */
const namesOf = (source: string) =>
  /^(?:def |function |type |const \[?)?(\w+(?:, \w+)*)/m.exec(source)?.[1]?.split(", ") ?? [];

const STRING_OR_COMMENT = /\/\*\*.*?\*\/|""".*?"""|"(?:[^"\\\n]|\\.)*"|(?:^| )(?:#|\/\/) .*$/gm;

/** Returns the identifiers in source code, excluding comments, strings, labels and member names. */
export function namesIn({ label }: Language, source: string): Set<string> {
  const code = source.replace(STRING_OR_COMMENT, "");
  return new Set(code.match(new RegExp(String.raw`(?<![^.]\.)\b\w+\b(?!\??${label})`, "g")));
}
