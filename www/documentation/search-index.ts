// Ranks the sections of the documentation for a query.

import MiniSearch from "minisearch";

/** A section, as scripts/build/documentation.mjs lists it. */
export interface Section {
  page: string;
  heading: string;
  text: string;
  href: string;
}

export type SectionLink = Omit<Section, "text">;

/** Returns the matching sections, best first. */
export type SectionSearch = (query: string) => SectionLink[];

export function indexSections(sections: readonly Section[]): SectionSearch {
  const index = new MiniSearch({
    fields: ["page", "heading", "text"],
    storeFields: ["page", "heading", "href"],
    searchOptions: { prefix: true, fuzzy: 0.15, combineWith: "AND", boost: { heading: 4, page: 2 } },
  });
  index.addAll(sections.map((section, id) => ({ id, ...section })));

  return (query) => index.search(query).map(({ page, heading, href }) => ({ page, heading, href }));
}
