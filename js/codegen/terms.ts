// Parses rule keywords and their arguments.

import { CATALOGUE } from "../generated/catalogue.js";
import type { WordDescription } from "../generated/types.js";
import type { PatternStep } from "./pattern.js";
import type { WrittenRule } from "./rules.js";

/** A keyword and its arguments. */
export interface Term extends Pick<WordDescription, "name" | "kind"> {
  /** The resource options `ignoreChanges` and `replaceOnChanges` are keywords of their own family. */
  family: WordDescription["family"] | "option";
  arguments: readonly unknown[];
  /** The keyword's source text. */
  written: string;
  /** Only for a scope keyword: the normalizers before it in its rule, which its arguments pass through. */
  earlier?: readonly Term[];
}

/** A path pattern and its keywords. */
export interface PatternRule extends Pick<WrittenRule, "isFallback"> {
  /** The pattern as it is written. */
  path: string;
  steps: readonly PatternStep[];
  terms: readonly Term[];
}

export const isOneOf =
  (...names: string[]) =>
  ({ name }: Term) =>
    names.includes(name);

export const patternRule = ({ words, ...rule }: WrittenRule): PatternRule => ({
  ...rule,
  // Drop `secret`, which only affects display and needs no generated code.
  terms: withFilledEmpties(words.map(termOf).filter(({ name }) => name !== "secret")).map(withEarlier),
});

function withEarlier(term: Term, index: number, terms: readonly Term[]): Term {
  if (!isOneOf("optional", "backend-default")(term) || term.arguments.length === 0) return term;
  return { ...term, earlier: terms.slice(0, index).filter(({ family }) => family === "equality") };
}

export const optionTerm = (name: "ignoreChanges" | "replaceOnChanges"): Term => ({
  name,
  family: "option",
  kind: null,
  arguments: [],
  written: name,
});

/** Merges `empty-is-missing` and a following `default` into one keyword. */
function withFilledEmpties(terms: readonly Term[]): readonly Term[] {
  const first = terms.findIndex(({ name }) => name === "empty-is-missing");
  const isFilled = first >= 0 && terms.slice(first).some(({ name }) => name === "default");
  if (!isFilled) return terms;
  return terms
    .filter((_, index) => index !== first)
    .map((term) => (term.name === "default" ? { ...term, name: "default-of-empty" } : term));
}

/** A quoted string or a bare argument. */
const ARGUMENT = /"(?:[^"\\]|\\.)*"|[^\s,"][^,"]*/gs;

function termOf(written: string): Term {
  const [, name = "", inBrackets = ""] = /^([\w-]+)\s*(?:\((.*)\))?$/s.exec(written) ?? [];
  const { family = "cost", kind = null } = CATALOGUE.find((word) => word.name === name) ?? {};
  return { name, family, kind, arguments: (inBrackets.match(ARGUMENT) ?? []).map(argumentOf), written };
}

/** Parses a JSON scalar or bare word. For `unit=s`, returns the value. */
function argumentOf(text: string): unknown {
  try {
    return JSON.parse(text) as unknown;
  } catch {
    return text.slice(text.indexOf("=") + 1).trim();
  }
}
