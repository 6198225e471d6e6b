// Searches the names, attributes and values of a plan's resources. A masked value has no text, so it never matches.

import { unchangedValuesOf, usableSource } from "#package/bridge/source.js";
import { hasAction } from "#package/model/actions.js";
import type { PlainPlan, Resource } from "#package/model/report.js";
import { qualifiedName } from "#package/model/stacks.js";
import { textOrEmpty } from "#package/view/values/display.js";
import { displayPath } from "#package/view/values/json-format.js";
import type { SearchResult } from "./document-types.js";

/** The longest time that a message to the worker waits for the indexing. */
const SLICE_MS = 10;

interface SearchedField {
  path: string;
  /** The path and its values, in lowercase. */
  text: string;
}

export const wordsOf = (query: string): string[] => query.toLowerCase().match(/\S+/g) ?? [];

export class PlanSearch {
  readonly #fields = new Map<Resource, SearchedField[]>();

  constructor(private readonly plan: PlainPlan) {}

  /** Indexes a plan with a handle between other work, so that the first search need not wait. Stops when the plan is disposed. */
  async prepare(resources: Iterable<Resource>): Promise<void> {
    let sliceEnd = 0;
    for (const resource of resources) {
      if (performance.now() >= sliceEnd) {
        await new Promise((resolve) => setTimeout(resolve));
        sliceEnd = performance.now() + SLICE_MS;
      }
      if (usableSource(this.plan) === undefined) return;
      this.#fieldsOf(resource);
    }
  }

  /** A resource matches if it has every word of the query. After `budgetMs`, those that are not indexed yet match only by name. */
  find(resources: Iterable<Resource>, query: string, budgetMs = Infinity): SearchResult {
    const words = wordsOf(query);
    const matches = new Map<number, string>();
    const deadline = performance.now() + budgetMs;
    let isPartial = false;

    for (const resource of resources) {
      const { stack, address, previousAddress, constructPath, shortName, type } = resource;
      const name = [qualifiedName(stack, address), address, previousAddress, constructPath, shortName, type]
        .join(" ")
        .toLowerCase();
      const missing = words.filter((word) => !name.includes(word));
      if (missing.length > 0 && !this.#fields.has(resource) && performance.now() >= deadline) {
        isPartial = true;
        continue;
      }
      const found = missing.map((word) => this.#fieldsOf(resource).find(({ text }) => text.includes(word)));
      if (!found.includes(undefined)) matches.set(resource.id, found.at(-1)?.path ?? "");
    }
    return { matches, isPartial };
  }

  #fieldsOf(resource: Resource): SearchedField[] {
    const fields = this.#fields.get(resource) ?? fieldsOf(resource, this.plan);
    this.#fields.set(resource, fields);
    return fields;
  }
}

function fieldsOf(resource: Resource, plan: PlainPlan): SearchedField[] {
  const changed = resource.rows.map((row) => {
    const context = row.context?.flatMap(({ values }) => values.map(({ text }) => text)) ?? [];
    return field(row.label, [textOrEmpty(row.old), textOrEmpty(row.new), ...context]);
  });

  const values = [...resource.values, ...(hasAction(resource) ? unchangedValuesOf(plan, resource) : [])];
  return [
    ...changed,
    field("", [resource.objectName ?? ""]),
    ...values.map(({ path, value }) => field(path, [textOrEmpty(value)])),
  ];
}

const field = (path: string, texts: readonly string[]): SearchedField => ({
  path: displayPath(path),
  text: [path, ...texts].join(" ").toLowerCase(),
});
