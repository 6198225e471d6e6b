// Says when generated code can replace a resource. It says "only if", and so needs no precedence, scope or trial edit.

import type { GeneratorRule } from "../../bridge/generator-rules.js";
import { groupBy } from "../../text/collections.js";
import { segmentsOf } from "../../text/path-syntax.js";
import { code, enumerate, joinRich, rich } from "../../view/rich-text.js";
import type { RichText } from "../../view/types.js";
import type { Material } from "../material.js";
import { ANY, ELEMENT, type PatternStep } from "../pattern.js";
import { forcesReplace } from "../plan.js";
import { isOneOf } from "../terms.js";
import { entersList, ignoreRules, withIgnored } from "./ignored.js";
import { onePerPath, unwrappedPath } from "./rules.js";

const MAX_CLAUSES = 6;

const EVENTS: Record<string, string> = {
  immutable: "changes",
  "increase-only": "decreases or is removed",
  "decrease-only": "increases or is added",
};

/** Clauses that differ only in their subject are joined: "`a` or `b` changes". */
interface Clause {
  before: RichText;
  subject: RichText;
  after: RichText;
}

export function replacementSummary({ rules: all, ignoreChanges }: Material): RichText {
  // A rule for a wrapped document has a shorter copy, which is the one that applies.
  const hasCopy = ({ path, steps }: GeneratorRule) =>
    all.some((other) => other.path === path && other.steps.length < steps.length);
  const applying = withIgnored(
    all.filter((rule) => !hasCopy(rule)),
    ignoreChanges,
  );

  const forcing = onePerPath(applying).filter(({ terms }) => terms.some(forcesReplace));
  const clauses = forcing.map((rule) => clauseOf(rule, applying, ignoreChanges));
  const ignored = enumerate(ignoreRules(ignoreChanges), ({ path }) => code(path));
  return joinRich([sentenceOf(clauses), ignored.length > 0 ? rich`Ignores ${ignored}.` : []]);
}

function sentenceOf(clauses: readonly Clause[]): RichText {
  if (clauses.length === 0) return ["Never replaces: no key is marked."];

  const groups = groupBy(clauses.slice(0, MAX_CLAUSES), ({ before, after }) =>
    JSON.stringify([before, after]),
  );
  const texts = [...groups.values()].map((group) => {
    const { before, after } = group[0];
    const subjects = group.map(({ subject }) => subject);
    const listed = joinRich([joinRich(subjects.slice(0, -1), ", "), subjects.at(-1) ?? []], " or ");
    return joinRich([before, listed, after]);
  });

  const more = clauses.length > MAX_CLAUSES ? `, and ${clauses.length - MAX_CLAUSES} more` : "";
  return rich`Replaces only if ${joinRich(texts, ", or ")}${more}.`;
}

function clauseOf(
  { path, steps, terms }: GeneratorRule,
  rules: readonly GeneratorRule[],
  ignored: Material["ignoreChanges"],
): Clause {
  const event = EVENTS[terms.find(forcesReplace)?.name ?? ""] ?? "changes";
  const depth = steps.lastIndexOf(ELEMENT);
  const isMember = depth > 0 && depth < steps.length - 1;
  if (!isMember) return { before: [], subject: path === ANY ? ["any key"] : code(path), after: [event] };

  const segments = segmentsOf(path);
  const list = code(segments.slice(0, depth).join(""));
  const member = code(
    segments
      .slice(depth + 1)
      .join("")
      .replace(/^\./, ""),
  );

  if (entersList(steps.slice(0, depth), ignored))
    return {
      before: rich`an element of ${list} is added, removed or moved, or its`,
      subject: member,
      after: [event],
    };

  // A provider's fact holds for added and removed elements too.
  const isFact = rules.some(
    (each) => each.isFallback && unwrappedPath(each) === path && each.terms.some(forcesReplace),
  );
  return !isFact && hasMutableKeys(steps.slice(0, depth), rules)
    ? { before: [], subject: member, after: rich`${event} in an existing element of ${list}` }
    : { before: rich`an element of ${list} is added or removed, or its`, subject: member, after: [event] };
}

/** Whether a list is `keyed`, and a rule calls each of its keys `mutable`. Its elements then come and go in place. */
function hasMutableKeys(list: readonly PatternStep[], rules: readonly GeneratorRule[]): boolean {
  const termsAt = (...wanted: PatternStep[]) =>
    rules
      .filter(({ steps }) => JSON.stringify(steps) === JSON.stringify(wanted))
      .flatMap(({ terms }) => terms);

  const keys = termsAt(...list).find(isOneOf("keyed"))?.arguments;
  const costOf = (key: string) =>
    termsAt(...list, ELEMENT, `.${JSON.parse(key)}`).find(({ family }) => family === "cost");
  return keys?.every((key) => costOf(key)?.name === "mutable") ?? false;
}
