// Divides a long plan into sections by module, construct or component, and lists what each section changes.

import type { Resource } from "../../model/report.js";
import { countBy, groupBy, truncate } from "../../text/collections.js";
import { addressParts, INSTANCE_KEY, isUrn, modulesOf } from "../../text/names.js";
import { headlineTotals } from "../plan/summary/totals.js";
import type { ContentsLine, ContentsView } from "./types.js";

/** A plan with fewer changes has no sections. */
const MIN_CHANGES = 20;
const MAX_LISTED_SECTIONS = 100;
/** `google_`, `aws:` or `AWS::`. */
const PROVIDER_PREFIX = /^[^_:]+(?:_|::?)/;

/** The name of each change's section. It is empty at the top level. */
export type SectionNames = ReadonlyMap<Resource, string>;

/** Skips the levels that all changes share, so that a plan inside one module is divided by its submodules. */
export function sectionsOf(changes: readonly Resource[]): SectionNames {
  if (changes.length < MIN_CHANGES) return new Map();

  const paths = changes.map(containersOf);
  const [first = []] = paths;
  const shared = first.findIndex((level, index) => paths.some((path) => path[index] !== level));
  const depth = shared === -1 ? first.length : shared;

  const names = paths.map((path) => path.slice(0, depth + 1).join(""));
  return new Map(changes.map((change, index) => [change, names[index] ?? ""]));
}

/** The enclosing modules, constructs or components, outermost first. Each but the first starts with its separator. */
function containersOf({ address, constructName }: Resource): string[] {
  if (constructName) return constructName.split(/(?=\/)/);

  const { module } = addressParts(address);
  if (isUrn(address)) return module.split(/(?=\$)/).slice(0, -1);

  const calls = modulesOf(address).replace(INSTANCE_KEY, "");
  return calls.match(/\.?module\.[^.]+/g) ?? [];
}

export const compareNames = (a: string, b: string): number => Number(a > b) - Number(a < b);

export function contentsOf(sections: SectionNames): ContentsView | null {
  if (sections.size === 0) return null;

  const changes = [...sections.keys()];
  const prefix = commonProvider(changes);
  const byName = [...groupBy(changes, (change) => sections.get(change) ?? "")];
  byName.sort(([a], [b]) => compareNames(a, b));
  return truncate(byName, MAX_LISTED_SECTIONS, ([name, resources]) => contentsLine(name, resources, prefix));
}

function contentsLine(name: string, resources: readonly Resource[], prefix: string): ContentsLine {
  const byType = [...groupBy(resources, ({ type }) => type)].sort(([a], [b]) => compareNames(a, b));
  return {
    name,
    totals: totalsLabel(resources),
    types: byType.map(([type, ofType]) => ({
      label: (type.startsWith(prefix) ? type.slice(prefix.length) : type) || "(no type)",
      ids: ofType.map(({ id }) => id),
    })),
  };
}

/** The prefix of most types, which tells a reader nothing. */
function commonProvider(changes: readonly Resource[]): string {
  const uses = countBy(changes.map(({ type }) => PROVIDER_PREFIX.exec(type)?.[0] ?? ""));
  return [...uses].find(([, count]) => 2 * count > changes.length)?.[0] ?? "";
}

/** For example "15 to replace, 1 to destroy". */
export const totalsLabel = (resources: readonly Resource[]): string =>
  headlineTotals([...new Set(resources)])
    .map(({ text }) => text)
    .join(", ");
