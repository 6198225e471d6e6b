// Adapts the core's rules and keywords to the runtime's functions.

import type { GeneratorRule, GeneratorTerm } from "../generated/boundary.js";

/** A keyword and its arguments. */
export interface Term extends Pick<GeneratorTerm, "name" | "kind" | "written"> {
  /** The resource options `ignoreChanges` and `replaceOnChanges` are keywords of their own family. */
  family: GeneratorTerm["family"] | "option";
  arguments: readonly unknown[];
  /** Only for a scope keyword: the normalizers before it in its rule, which its arguments pass through. */
  earlier?: readonly Term[];
}

/** A path pattern and its keywords. */
export interface PatternRule extends Omit<GeneratorRule, "terms"> {
  terms: readonly Term[];
}

export const isOneOf =
  (...names: string[]) =>
  ({ name }: Pick<Term, "name">) =>
    names.includes(name);

export const patternRule = ({ terms, ...rule }: GeneratorRule): PatternRule => ({
  ...rule,
  // Drop `secret`, which only affects display and needs no generated code.
  terms: withFilledEmpties(terms.filter(({ name }) => name !== "secret").map(termOf)).map(withEarlier),
});

const termOf = (term: GeneratorTerm): Term => ({
  ...term,
  arguments: term.arguments.map((json) => JSON.parse(json)),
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
