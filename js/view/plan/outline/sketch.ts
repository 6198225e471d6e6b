// Compares the values of every resource in a large group by their sketches, so that only a few need their findings.

import { groupingKeys } from "../../../bridge/source.js";
import type { ValueSketch } from "../../../generated/boundary.js";
import type { Resource } from "../../../model/report.js";
import { countBy, groupBy } from "../../../text/collections.js";
import { firstSegments, isElementSegment, segmentsOf } from "../../../text/path-syntax.js";
import { textOrEmpty } from "../../values/display.js";
import { commonEnds } from "../../values/text-diff.js";
import { unusualFirst } from "../../values/unusual.js";

/** The distinct sets of values for which rows are built. It exceeds the number that a group shows. */
const MAX_CANDIDATES = 200;
/** As in src/plan/trace/analysis/grouping.rs. */
const SKETCH_LENGTH = 200;

export interface Candidates {
  /** The resources with the most unusual values. */
  resources: Resource[];
  /** The number of distinct sets of values in the whole group. */
  variants: number;
  /** Whether any two resources of the whole group may differ at or below a path. */
  varies(path: string): boolean;
}

/**
 * Picks the roots with the most unusual values, so that a large group builds rows only for those. Returns null if
 * the group has few enough distinct values to build the rows of all.
 */
export function candidatesOf(roots: readonly Resource[]): Candidates | null {
  if (roots.length <= MAX_CANDIDATES) return null;

  const keyOf = ({ path, key }: ValueSketch) => `${path}\n${key}`;
  const sketched = roots.map((resource) => ({ resource, values: sketchesOf(resource) }));
  const variants = [...groupBy(sketched, ({ values }) => values.map(keyOf).join("\n")).values()].map(
    (all) => ({
      values: all[0].values,
      resources: all.map(({ resource }) => resource),
    }),
  );
  if (variants.length <= MAX_CANDIDATES) return null;

  const all = variants.flatMap(({ values }) => values);
  const uses = countBy(all.map(keyOf));
  const isVarying = (value: ValueSketch) => uses.get(keyOf(value)) !== variants.length;
  const bases = [...new Set(all.filter(isVarying).map(({ path }) => baseOf(path)))];

  return {
    resources: unusualFirst(variants, ({ values }) => values.filter(isVarying))
      .slice(0, MAX_CANDIDATES)
      .flatMap(({ resources }) => resources),
    variants: variants.length,
    // Assume that any path inside a list element varies, because sketches lack its selector and context.
    varies: (path) =>
      isInElement(path) || bases.some((base) => base.startsWith(baseOf(path)) || path.startsWith(base)),
  };
}

function sketchesOf(resource: Resource): ValueSketch[] {
  const sketch = (path: string, old: string, now: string, text: string): ValueSketch => ({
    path,
    key: `${old}\0${now}`,
    text,
  });
  return (
    groupingKeys(resource)?.values ?? [
      ...resource.values.flatMap(({ path, value, origin }) =>
        origin === "set" ? sketch(path, "", textOrEmpty(value), textOrEmpty(value)) : [],
      ),
      ...resource.findings.flatMap((each) => {
        const [old, now] = [textOrEmpty(each.old), textOrEmpty(each.new)];
        return each.class === "unknown" ? [] : sketch(each.path, old, now, changedPart(old, now));
      }),
    ]
  );
}

function changedPart(old: string, now: string): string {
  const [common] = commonEnds(old, now);
  const rest = (now || old).slice(common < SKETCH_LENGTH / 2 ? 0 : common);
  return [...rest.slice(0, 2 * SKETCH_LENGTH)].slice(0, SKETCH_LENGTH).join("");
}

/** The path above its first list element. A row may name that element by its key, where a sketch has its index. */
function baseOf(path: string): string {
  const element = segmentsOf(path).findIndex(isElementSegment);
  return element < 0 ? path : firstSegments(path, element);
}

const isInElement = (path: string): boolean => segmentsOf(path).slice(0, -1).some(isElementSegment);
