// Groups and orders the findings of a resource.

import type { Classification, Finding, Group, SettledBy, Suggestion } from "../generated/types.js";
import type { Resource } from "../report.js";
import { isCleared, type LabelFields } from "./labels.js";

/** A finding, or a group of findings that count as one difference. */
export type Difference = {
  path: string;
  /** For a group, the class of its first finding. */
  class: Classification;
  forcesReplace: boolean;
  findings: readonly Finding[];
} & ({ finding: Finding; group?: undefined } | { group: Group; finding?: undefined });

/** Returns the differences in report order, with each group in place of its findings. */
export function differencesIn({ findings, groups }: Pick<Resource, "findings" | "groups">): Difference[] {
  const differences: Difference[] = [];
  const byId = new Map(groups.map((group) => [group.id, { group, findings: [] as Finding[] }]));
  for (const finding of findings) {
    const grouped = finding.group === null ? undefined : byId.get(finding.group);
    if (grouped === undefined) {
      differences.push(differenceOf(finding));
    } else if (grouped.findings.push(finding) === 1) {
      differences.push({ ...commonFields(grouped.group), class: finding.class, ...grouped });
    }
  }
  return differences;
}

export const differenceOf = (finding: Finding): Difference => ({
  ...commonFields(finding),
  class: finding.class,
  finding,
  findings: [finding],
});

const commonFields = ({ path, forcesReplace }: Finding | Group) => ({ path, forcesReplace });

/** Lower ranks are shown first. */
export const displayRank = (difference: Difference) =>
  difference.forcesReplace ? 0 : CLASS_RANK[difference.class];

const CLASS_RANK = { real: 1, unknown: 1, masked: 1, spurious: 2, ignored: 2 } satisfies Record<
  Classification,
  number
>;

/** Returns the causes of replacement first, then real or undecided differences, then resolved ones. */
export function differencesOf(resource: Pick<Resource, "findings" | "groups">): Difference[] {
  return differencesIn(resource).sort((a, b) => displayRank(a) - displayRank(b));
}

/** How text of others is shown among words of ours. */
export interface Notation {
  /** A name or a rule. */
  code(text: string): string;
  /** A sentence of the core's, and the path that it is about. */
  prose(sentence: string, path?: string): string;
}

/** In plain text, and on the page, which sets as code what stands between backticks. */
export const PLAIN: Notation = { code: (text) => `\`${text}\``, prose: (sentence) => sentence };

/** What a difference is, and what settled it. */
export function differenceText({ path, finding, group }: Difference, { code, prose }: Notation): string {
  const { message } = finding ?? group;
  const by = finding?.settledBy ?? null;
  // What needs no rule the message has said.
  const isSaid = by === null || by.kind === "built-in";
  const settled = isSaid ? "" : ` Settled by ${HAS_RULE.has(by.kind) ? code(by.text) : prose(by.text)}.`;
  return prose(message, path) + settled;
}

/** The rule that would resolve a difference. */
export function suggestionOf({ finding, group }: Difference): Suggestion | null {
  return (finding ?? group).suggestion;
}

export const diagnosisOf = (difference: Difference): LabelFields =>
  difference.finding ?? { ...difference.group, class: difference.class, kind: "update" };

/** Whether two known values differ without evidence that they are equivalent. Such a difference is never collapsed. */
export const mayBeRealChange = (difference: Difference): boolean =>
  difference.class === "real" && !isCleared(diagnosisOf(difference));

/** The suggested rules that evidence supports, which can be accepted without asking about each. */
export function supportedSuggestions(differences: readonly Difference[]): Suggestion[] {
  const cleared = differences.filter((difference) => isCleared(diagnosisOf(difference)));
  return cleared
    .flatMap((difference) => suggestionOf(difference) ?? [])
    .filter(({ grade }) => grade !== "ask");
}

/** The suggested rule as it is printed below a message, unless it would only hide a real change. */
export function offeredSuggestion(difference: Difference): Suggestion | null {
  const suggestion = suggestionOf(difference);
  const isThreeWay = difference.finding?.action != null;
  if (suggestion === null || suggestion.grade === "ask" || suggestion.left > 0 || isThreeWay)
    return suggestion;
  if (diagnosisOf(difference).reallyChanges === "yes") return null;
  // The message has already stated the conditions or the evidence.
  return {
    ...suggestion,
    sameIf: null,
    inside: suggestion.inside.map((rule) => ({ ...rule, sameIf: null })),
  };
}

/** What was settled by these is named as `PATTERN: WORDS`. */
const HAS_RULE: ReadonlySet<SettledBy> = new Set<SettledBy>(["rule", "scope"]);

/** A suggestion: what must be true for it, its rules, and what it leaves. */
export function suggestionText(
  { grade, path, rule, sameIf, inside, left }: Suggestion,
  { code, prose }: Notation,
): string {
  const ruleText = (path: string, rule: readonly string[]) => code(`${path}: ${rule.join(", ")}`);
  const others = inside.map((inner) => {
    const condition = inner.sameIf === null ? "" : `if ${prose(inner.sameIf)}, `;
    return `; with it ${condition}${ruleText(inner.path, inner.rule)}`;
  });
  const rest = left === 0 ? "" : `; ${left} real ${left === 1 ? "difference is" : "differences are"} left`;
  const condition = sameIf === null ? "" : prose(sameIf);
  return `${CONDITION[grade](condition)} ${ruleText(path, rule)}${others.join("")}${rest}.`;
}

/** How a suggestion begins: what only the user can know is a question. */
const CONDITION = {
  certain: (sameIf) => (sameIf === "" ? "Suggested rule:" : `If ${sameIf}:`),
  likely: (sameIf) => (sameIf === "" ? "To treat as equal:" : `If ${sameIf}:`),
  ask: (sameIf) =>
    sameIf === "" ? "Only you can know:" : `Only you can know: is it true that ${sameIf}? If so:`,
} satisfies Record<Suggestion["grade"], (sameIf: string) => string>;
