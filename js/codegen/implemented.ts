// Converts a planned tree back to rules, so that the core can judge two documents as generated code does.

import type { PathStep } from "../generated/types.js";
import { SOME_ELEMENTS } from "./pattern.js";
import type { RuleNode } from "./plan.js";
import { isOneOf, type PatternRule, type Term } from "./terms.js";

type PathKeywords = [path: string, keywords: string[]];

/** Between two documents, this keyword only ends the inherited scope. */
const END_OF_SCOPE = "ignore-remote";

/** Returns the rules that generated code applies to a state without `_inputKeys`. */
export const implementedRules = (root: RuleNode): string => ruleSetText(rulesBelow(root, "", false));

/**
 * The same, for a comparison with the resource's options. Where those make a keyed list go by position, its key
 * still says whether elements come and go in place.
 */
export const rulesUnderOptions = (root: RuleNode): string => implementedRules(withKeysKept(root));

function withKeysKept(node: RuleNode): RuleNode {
  const { keyedRule, equality, each, others } = node;
  const keyed = equality.some(isOneOf("keyed")) ? [] : (keyedRule?.terms.filter(isOneOf("keyed")) ?? []);
  const mapped = <Step>(children: ReadonlyMap<Step, RuleNode>) =>
    new Map([...children].map(([step, child]) => [step, withKeysKept(child)]));
  return {
    ...node,
    equality: [...equality, ...keyed],
    keys: mapped(node.keys),
    at: mapped(node.at),
    named: mapped(node.named),
    each: each && withKeysKept(each),
    others: others && withKeysKept(others),
  };
}

/** The same without `write-only`. What differs only under these rules updates once. */
export const rulesSeeingAdded = (root: RuleNode): string =>
  ruleSetText(
    rulesBelow(root, "", false).map(([path, keywords]) => [
      path,
      keywords.map((keyword) => (/^write-only\b/.test(keyword) ? END_OF_SCOPE : keyword)),
    ]),
  );

/** The same for a state that `outputs()` wrote, in which a `write-only` value always equals its input. */
export const rulesAfterOutputs = (root: RuleNode): string => ruleSetText(rulesBelow(root, "", true));

/** Unlike an object, the text can have two rules for one path. */
function ruleSetText(entries: readonly PathKeywords[]): string {
  const members = entries.map((entry) => entry.map((part) => JSON.stringify(part)).join(":"));
  return `{"*":{${members.join()}}}`;
}

function rulesBelow(node: RuleNode, path: string, keepsInputs: boolean, isSelected = false): PathKeywords[] {
  if (keepsInputs && [node, node.each].some((each) => each?.scope?.some(isOneOf("write-only")))) {
    return [[path || "*", ["ignore"]]];
  }

  // Under a selector, a cost for all elements would also count when that element comes or goes.
  const isForAll = (rule: PatternRule) => !rule.steps.includes(SOME_ELEMENTS);
  const repeatsCost = isSelected && node.costRules.length > 0 && node.costRules.every(isForAll);
  const own = rulesOf(repeatsCost ? { ...node, cost: null } : node).map(
    (keywords): PathKeywords => [path || "*", keywords],
  );
  const isOpaque = node.equality.some(isOneOf("json"));
  const selected = new Set(node.named.values());
  const below = childrenOf(node).flatMap(([segment, child]) =>
    rulesBelow(child, path + segment, keepsInputs && !isOpaque, isSelected || selected.has(child)),
  );
  return [...own, ...below];
}

function rulesOf({ cost, scope, equality, isOneRule }: RuleNode): string[][] {
  const written = (term: Term) =>
    term.name === "default-of-empty" ? ["empty-is-missing", term.written] : term.written;

  // An empty scope means that its keyword is unsupported, but it still ends the inherited scope.
  const scopeKeywords = scope?.length === 0 ? [END_OF_SCOPE] : (scope ?? []).flatMap(written);
  const costAndScope = cost === null ? scopeKeywords : [cost, ...scopeKeywords];
  const normalizers = equality.flatMap(written);

  // In one rule with the scope, a normalizer such as `null-is-missing` would make a blank count as omitted.
  const rules = isOneRule ? [[...costAndScope, ...normalizers]] : [costAndScope, normalizers];
  return rules.filter((keywords) => keywords.length > 0);
}

export function childrenOf({
  keys,
  at,
  named,
  each,
  others,
  equality,
}: RuleNode): [segment: string, node: RuleNode][] {
  const quoted = (text: string) => `"${text.replace(/[\\"*]/g, "\\$&")}"`;
  const [listKey] = equality.find(isOneOf("keyed"))?.arguments ?? [];

  const children: [string, RuleNode][] = [];
  for (const [key, node] of keys) children.push([`[${quoted(key)}]`, node]);
  for (const [index, node] of at) children.push([`[${index}]`, node]);
  for (const [name, node] of named) children.push([`[${String(listKey)}=${quoted(name)}]`, node]);
  if (each !== null) children.push(["[*]", each]);
  if (others !== null) children.push(['["*"]', others]);
  return children;
}

/** The nodes that a path leads through, starting with `node`. They end where the rules do. */
export function nodesAlong(
  node: RuleNode | null | undefined,
  [step, ...rest]: readonly PathStep[],
): RuleNode[] {
  if (!node) return [];
  if (step === undefined) return [node];

  const atIndex = typeof step === "number" ? node.at.get(step) : undefined;
  const child = typeof step === "string" ? (node.keys.get(step) ?? node.others) : (atIndex ?? node.each);
  return [node, ...nodesAlong(child, rest)];
}
