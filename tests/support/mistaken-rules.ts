// Follows the remedy in a refusal of `diff`, as the author of the rules would.

import { compare } from "whyreplace";
import type { DiffOptions } from "whyreplace/diff";
import { diff } from "./diff.js";

type Paths = Record<string, string[]>;

/** The rule that a refusal names, as in `rules["topic"]["env"]: `. */
const LOCATION = /^rules\[(".*?")\]\[(".*?")\]: /;

/** The certainty and order of a replacement, if there is one. Uses `compare`, which refuses nothing. */
export function replacementUnder(old: object, now: object, options: DiffOptions) {
  const report = compare(old, now, { ...options, rulesApplied: true });
  const { action, atLeast, deleteBeforeReplace } = report.verdict;
  report.dispose();
  return action === "replace" ? { isCertain: atLeast === "replace", deleteBeforeReplace } : undefined;
}

/** Corrects the rules until `diff` names no further mistake that has a mechanical remedy. */
export function correctedRules(old: object, now: object, options: DiffOptions): DiffOptions["rules"] {
  const rules = structuredClone(options.rules) as Record<string, Paths>;
  for (let round = 0; round < 10; round++) {
    const message = refusalOf(old, now, { ...options, rules }) ?? "";
    const [, type, path] = LOCATION.exec(message) ?? [];
    if (type === undefined || path === undefined) break;
    if (!correct(rules[JSON.parse(type)] as Paths, JSON.parse(path), message)) break;
  }
  return rules;
}

export function refusalOf(old: object, now: object, options: DiffOptions): string | undefined {
  try {
    diff(old, now, options);
    return undefined;
  } catch (error) {
    if (!(error instanceof TypeError)) throw error;
    return error.message;
  }
}

const namesIn = (list: string) => list.slice(1, -1).split("` and `");

/** Edits one entry, and returns whether the message has a remedy. */
function correct(paths: Paths, path: string, message: string): boolean {
  const wordsAt = (pattern: string) => [paths[pattern] ?? []].flat();

  const [, keywords, members] = /: (`.+?`) cannot apply inside .* members, (`.+`)$/.exec(message) ?? [];
  if (keywords !== undefined && members !== undefined) {
    for (const pattern of namesIn(members)) paths[pattern] = [...wordsAt(pattern), ...namesIn(keywords)];
    return true;
  }

  if (message.endsWith("or use `set`")) {
    paths[path] = wordsAt(path).map((word) => (word.startsWith("keyed") ? "set" : word));
    return true;
  }

  const [, meant] = /did you mean `(.+?)`\?/.exec(message) ?? [];
  if (meant === undefined) return false;
  paths[meant] = [...wordsAt(meant), ...wordsAt(path)];
  delete paths[path];
  return true;
}
