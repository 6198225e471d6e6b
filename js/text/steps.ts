// The step that is told about a change: of several resources that are alike, and of a cascade, it is told once.

import type { Fix, Snippet } from "../fixes/fix.js";
import { isDestroyed } from "../impact.js";
import { isAvoidable } from "./answer.js";
import type { Notation } from "./differences.js";
import type { ToldResource } from "./resource.js";
import { startOf, unlessEmpty, withNamedCharacters } from "./strings.js";

/** Resources that are alike whose steps are written out; the report has all. */
const WRITTEN = 10;
/** Characters of one snippet that a reader goes through; the report has all of it. */
const SHOWN = 1_000;

/** A step as it is told. */
export interface ToldStep {
  text: string;
  /** The lines to copy, by their language: of resources that are alike, one may need a block and another one a command. */
  code: ReadonlyMap<Snippet["language"], string[]>;
}

/** The step of each change that is told; what was told for another is not told again: to do it twice may fail. */
export function stepsIn(notation: Notation): (change: ToldResource) => ToldStep | null {
  const steps = new Map<ToldResource, ToldStep | null>();
  const told = new Set<string>();
  const claim = (content: string) => !told.has(content) && told.add(content) !== undefined;
  return (change) => {
    if (!steps.has(change)) steps.set(change, stepOf(change, notation, claim));
    return steps.get(change) ?? null;
  };
}

/** What can be done about what is lost, or changes for nothing. */
function stepOf(
  { resource, alike, followers }: ToldResource,
  notation: Notation,
  claim: (content: string) => boolean,
): ToldStep | null {
  const isWorthIt = [resource, ...followers].some(isDestroyed) || isAvoidable(resource);
  const [wanted] = isWorthIt ? resource.fixes : [];
  const same = [resource, ...alike]
    .slice(0, WRITTEN)
    .flatMap(({ fixes }) => fixes.find(({ kind }) => kind === wanted?.kind) ?? []);
  // One block may hold for all instances of a resource.
  const fixes = same.filter((fix) => claim(`${resource.stack}\n${codeOf(fix) || fix.text}`));
  const [fix] = fixes;
  if (fix === undefined) return null;
  const more = fixes.length === WRITTEN ? alike.length + 1 - WRITTEN : 0;
  const text = [fix.text, ...unlessEmpty(fix.cost), ...(more > 0 ? [`${more} more need the same.`] : [])];
  const code = new Map<Snippet["language"], string[]>();
  for (const each of fixes) {
    for (const { language } of each.snippets.slice(0, 1)) {
      code.set(language, [...(code.get(language) ?? []), ...codeOf(each).split("\n")]);
    }
  }
  return { text: notation.prose(text.join(" ")), code };
}

/** What is to be copied for a step. */
function codeOf({ snippets }: Fix): string {
  const { text, more } = startOf(snippets[0]?.code ?? "", SHOWN);
  const code = more === 0 ? text : `${text} … ${more} more characters: --json has them`;
  // A line break is shown as one.
  return code.split("\n").map(withNamedCharacters).join("\n");
}
