// The interface that each target language implements.

import type { OldIs } from "../generated/types.js";
import type { Term } from "./terms.js";

export interface Language {
  /**
   * The function template for each supported keyword. A key such as `boolean(01)` matches those exact
   * arguments. A key such as `default(…)` is a factory that receives the arguments.
   */
  words: Readonly<Record<string, string>>;
  /** Helper types, constants and functions. */
  shared: readonly string[];
  /** The import of each name that may be needed. */
  imports: Readonly<Record<string, string>>;
  /** The names of the helpers that descend into lists and maps. */
  inside: Readonly<Record<Phase, { elements: string; others: string }>>;
  comment: string;
  indent: string;
  /** The separator between functions. */
  gap: string;
  braces: readonly [open: string, close: string];
  literal(scalar: unknown): string;
  /** Renders an object key and its separator. */
  member(name: string): string;
  normalize(forms: string): string;
  changed(pairs: string | null, oldIs: OldIs): string;
  test(old: string, now: string, changed: string): string;
}

/** `forms` normalizes each side separately; `pairs` then compares both sides. */
export type Phase = "forms" | "pairs";

/** Returns the expression for a keyword; null if the language does not support it. */
export function callOf({ words, literal }: Language, term: Term): string | null {
  const made = words[`${term.name}(…)`];
  if (made !== undefined) return `${nameOf(made)}(${term.arguments.map(literal).join(", ")})`;
  // Quoted arguments and scope arguments are reasons, which do not affect the code.
  const hasChoice = term.family === "equality" && /\(\s*[^\s")]/.test(term.written);
  const source = words[hasChoice ? term.written.replaceAll(" ", "") : term.name];
  return source === undefined ? null : nameOf(source);
}

/** Returns the definitions that `code` transitively uses, in template order. */
export function usedBy(language: Language, code: string): string[] {
  const all = new Map(
    [...Object.values(language.words), ...language.shared].map((source) => [nameOf(source), source]),
  );
  const used = new Set<string>();
  const open = [code];
  for (let source = open.pop(); source !== undefined; source = open.pop()) {
    for (const name of namesIn(source)) {
      const found = used.has(name) ? undefined : all.get(name);
      if (found === undefined) continue;
      used.add(name);
      open.push(found);
    }
  }
  return [...all].flatMap(([name, source]) => (used.has(name) ? source.trim() : []));
}

/** Returns the name that a template defines. */
const nameOf = (source: string) => /^(?:def |function |type |const )?(\w+)/m.exec(source)?.[1] ?? "";

/** Returns the identifiers in source code, excluding comments, strings and object keys. */
export function namesIn(source: string): Set<string> {
  const code = source.replace(/\/\*\*.*?\*\/|""".*?"""|"(?:[^"\\\n]|\\.)*"|^\s*(?:#|\/\/).*$/gm, "");
  return new Set(code.match(/\w+\b(?!:)/g));
}
