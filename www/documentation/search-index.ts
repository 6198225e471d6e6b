// Ranks the sections of the documentation for a query. No section has every word of a question, so each term adds the score of its
// best match: itself, a longer or misspelled word, or a synonym.

import MiniSearch from "minisearch";
import { SUBJECTS } from "./search-subjects.js";
import { completedStems, isStopWord, synonymsOf, termsOf, withParts, wordsOf } from "./search-words.js";

/** A section, as scripts/build/documentation.mjs lists it. */
export interface Section {
  page: string;
  heading: string;
  /** The page's name in the menu. Only its first section has it. */
  menuTitle?: string;
  text: string;
  href: string;
}

export type SectionLink = Omit<Section, "text">;

/** Returns the matching sections, best first. */
export type SectionSearch = (query: string) => SectionLink[];

const FIELD_WEIGHTS = { heading: 3, subjects: 2.5, menuTitle: 1, page: 1, text: 1 };
const INEXACT_WEIGHT = 0.7;
/** A shorter term, such as `pr`, starts too many unrelated words. */
const MIN_PREFIX_LENGTH = 3;

export function indexSections(sections: readonly Section[]): SectionSearch {
  const vocabulary = new Set<string>();
  const index = new MiniSearch({
    fields: Object.keys(FIELD_WEIGHTS),
    tokenize: wordsOf,
    processTerm(word) {
      vocabulary.add(word);
      return termsOf(word);
    },
    // `queryTerms` has stemmed the query.
    searchOptions: { boost: FIELD_WEIGHTS, processTerm: (term) => term, bm25: { k: 1.2, b: 0.4, d: 0.5 } },
  });
  index.addAll(sections.map((section, id) => ({ id, ...section, subjects: subjectsOf(section) })));
  const words = [...vocabulary].flatMap(withParts);

  return (query) => {
    const scores = queryTerms(query).map((term) => scoresOf(term, index, words));
    return sections
      .map((section, id) => ({ section, score: total(scores.flatMap((byId) => byId.get(id) ?? [])) }))
      .filter(({ score }) => score > 0)
      .sort((a, b) => b.score - a.score)
      .map(({ section }) => section);
  };
}

function subjectsOf({ href }: Section): string | undefined {
  const [page = "", anchor = ""] = href.split("#");
  return SUBJECTS[page]?.[anchor];
}

function queryTerms(query: string): string[] {
  const words = wordsOf(query);
  const meaningful = words.filter((word) => !isStopWord(word));
  return [...new Set((meaningful.length > 0 ? meaningful : words).flatMap(termsOf))];
}

/** By section. Only a term that the manual lacks is taken for a typo. */
function scoresOf(term: string, index: MiniSearch, words: readonly string[]): Map<number, number> {
  const related = [...synonymsOf(term), ...completedStems(term, words)];
  const matches = [
    ...index.search(term),
    ...index.search(term, { prefix: term.length >= MIN_PREFIX_LENGTH, boostTerm: () => INEXACT_WEIGHT }),
    ...related.flatMap((other) => index.search(other, { boostTerm: () => INEXACT_WEIGHT })),
  ];
  const found = matches.length > 0 ? matches : index.search(term, { prefix: true, fuzzy: 0.2 });

  const best = new Map<number, number>();
  for (const { id, score } of found) best.set(id, Math.max(score, best.get(id) ?? 0));

  // MiniSearch judges rarity per field, which overrates a common word such as "plan" in a heading.
  const rarity = Math.log(1 + index.documentCount / best.size);
  return new Map([...best].map(([id, score]) => [id, score * rarity]));
}

/** Favors a section that matches more of the terms. */
const total = (scores: number[]): number =>
  scores.reduce((sum, score) => sum + score, 0) * Math.sqrt(scores.length);
