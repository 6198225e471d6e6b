// Searches the documentation in the browser. Queries are never sent anywhere.

import { indexSections, type Section, type SectionLink, type SectionSearch } from "./search-index.js";

const MAX_RESULTS = 8;
/** Written by scripts/build/documentation.mjs. It is a module because the site's policy forbids fetch(). */
const SECTIONS_MODULE = "./sections.js";

const input = document.querySelector("search input") as HTMLInputElement;
const list = document.querySelector("search ul") as HTMLUListElement;
const status = document.querySelector("search output") as HTMLOutputElement;
let search: Promise<SectionSearch> | undefined;

input.addEventListener("input", showResults);
input.addEventListener("keydown", async ({ key }) => {
  if (key !== "Enter") return;
  await showResults();
  list.querySelector("a")?.click();
});
input.closest("search")?.addEventListener("keydown", (event) => {
  const step = { ArrowDown: 1, ArrowUp: -1 }[event.key];
  if (step !== undefined) {
    event.preventDefault();
    void moveFocus(step);
  } else if (event.key === "Escape") {
    input.focus();
    list.replaceChildren();
    status.value = "";
  }
});
// After Back, a browser restores the query without an event, and only after `pageshow`.
addEventListener("pageshow", () => setTimeout(() => input.value && showResults()));

/** Moves between the field and the results, which it opens again after Escape. */
async function moveFocus(step: number): Promise<void> {
  if (document.activeElement === input) await showResults();

  const stops: HTMLElement[] = [input, ...list.querySelectorAll("a")];
  stops[stops.indexOf(document.activeElement as HTMLElement) + step]?.focus();
}

async function showResults(): Promise<void> {
  search ??= loadSearch();
  const find = await search.catch(() => undefined);
  if (find === undefined) {
    // A browser does not request a failed module again.
    status.value = "The search could not be loaded. Reload the page.";
    return;
  }

  const results = find(input.value);
  list.replaceChildren(...results.slice(0, MAX_RESULTS).map(resultItem));
  const count = results.length === 0 ? "No results" : `${list.children.length} of ${results.length} shown`;
  status.value = input.value.trim() === "" ? "" : count;
}

async function loadSearch(): Promise<SectionSearch> {
  const { sections } = (await import(/* @vite-ignore */ SECTIONS_MODULE)) as { sections: Section[] };
  return indexSections(sections);
}

function resultItem({ page, heading, href }: SectionLink): HTMLLIElement {
  const item = document.createElement("li");
  const textContent = page === heading ? page : `${page} › ${heading}`;
  item.append(Object.assign(document.createElement("a"), { href, textContent }));
  return item;
}
