// Generates the page's module for `whyreplace/diff`, and runs its call on the two documents that it comes from.

import { redacted } from "../../bridge/source.js";
import { type StrictDecision, type StrictResult, strictDiff } from "../../bridge/strict-diff.js";
import type { GeneratorRule } from "../../generated/boundary.js";
import { isUnaligned } from "../../model/conclusion.js";
import type { Comparison } from "../../model/report.js";
import { type Material, materialOf } from "../material.js";
import { isKey } from "../pattern.js";
import { forcesReplace } from "../plan.js";
import { documentsOf } from "../sample.js";
import { isOneOf } from "../terms.js";
import { type Unwrapped, unwrappedInputs } from "../wrappers.js";
import { isInexact, withIgnored } from "./ignored.js";
import { inferredTypeText } from "./inferred-type.js";
import { packageRules } from "./rules.js";
import { type PackageModule, type PackageTest, packageSource } from "./source.js";
import { BESIDE } from "./wrapper.js";

/** The verdict that the page displays for the documents. */
export interface ShownVerdict {
  action: string | undefined;
  /** The keys that only Old has, and whether an answer has taken each out of the comparison. */
  question: readonly { isComputed: boolean }[];
}

type OldRole = "inputs" | "response";

export interface PackageCall extends StrictResult {
  role: OldRole;
}

/** Its texts are redacted. */
export interface PackageRun {
  /** One for each role that Old may have, unless `diff` throws. */
  calls: PackageCall[];
  /** Why the call does not give the page's verdict, if it does not. */
  unlike: string | undefined;
}

const OTHER_SHAPE = "`diff` does not rename keys. Convert each response to the shape of the inputs.";
const IGNORED_ELEMENTS =
  'An `ignore` rule treats `[*]` and list elements differently than "Ignored changes" does.';

/** For a log of differences, which has no documents to run the call on. */
export function untriedSource(ruleSet: string): string {
  const { rules, wrappers } = materialOf(ruleSet);
  return packageSource({ rules: packageRules(rules, { old: {}, now: {} }), wrappers });
}

/** @throws RuleError for rules that `diff` refuses. */
export function packageExport(
  ruleSet: string,
  comparison: Comparison,
  shown: ShownVerdict,
): { source: string; run: PackageRun } {
  const material = materialOf(ruleSet, comparison);
  const { wrappers, differing } = material;
  const sides = unwrappedInputs(comparison, wrappers);
  // Inputs do not show what the service returns.
  const response = material.options.oldIs === "inputs" ? {} : sides.old;
  const applying = withIgnored(material.rules, material.ignoreChanges);
  const rules = packageRules(applying, { old: response, now: sides.now });
  if (wrappers.inputs.length > 0) rules.set(BESIDE, ["mutable", "write-only"]);

  const roles = rolesOf(material, shown);
  const tried = roles.map((role) => ({ role, decision: decide(rules, sides, role) }));
  const calls = tried.flatMap(({ role, decision }) =>
    "Ok" in decision ? { role, ...shownResult(decision.Ok, comparison) } : [],
  );

  // While the question is open, the page counts its keys as removed, as the first call does.
  const judged = tried.find(({ decision }) => "Err" in decision) ?? tried[0];
  const reason =
    (judged && mismatchReason(judged.decision, shown, comparison, material)) ?? limitOf(material);
  const unlike = reason && redacted(reason, comparison);

  const isTestable = unlike === undefined && differing.length > 0 && roles.length === 1;
  const test = isTestable ? testOf(rules, documentsOf(differing), roles[0]) : undefined;
  return { source: packageSource({ rules, wrappers, warning: unlike, test }), run: { calls, unlike } };
}

/** Keys that only Old has may be removed inputs, so they decide no role until the user says that the service sets one. */
function rolesOf(
  { options, rules, wrappers }: Material,
  { question }: ShownVerdict,
): [OldRole, ...OldRole[]] {
  if (options.oldIs !== undefined) return [options.oldIs === "state" ? "response" : "inputs"];

  const hasRule = (keyword: string) =>
    rules.some(({ terms, isFallback }) => !isFallback && terms.some(isOneOf(keyword)));
  const hasServiceKey = hasRule("computed") && question.some(({ isComputed }) => isComputed);
  const hasOwnWrapper = String(wrappers.inputs) !== String(wrappers.response);
  if (hasServiceKey || hasOwnWrapper || hasRule("write-only")) return ["response"];

  return question.length > 0 ? ["inputs", "response"] : ["inputs"];
}

/** Calls `decide(New, New, Old)` for a response, and otherwise `decide(Old, New)`. */
function decide(rules: PackageModule["rules"], { old, now }: Unwrapped, role: OldRole): StrictDecision {
  const ruleSet = JSON.stringify({ "*": Object.fromEntries(rules) });
  return role === "response" ? strictDiff(ruleSet, now, now, old) : strictDiff(ruleSet, old, now);
}

function testOf(rules: PackageModule["rules"], sample: Unwrapped, role: OldRole): PackageTest | undefined {
  const decision = decide(rules, sample, role);
  return "Ok" in decision
    ? { ...sample, isOldResponse: role === "response", result: decision.Ok }
    : undefined;
}

/** Only an edit replaces, so the page's replacement for a response corresponds to `unrepaired`. */
const asVerdict = ({ action, unrepaired }: StrictResult): string =>
  unrepaired.length > 0 ? "replace" : action;

function mismatchReason(
  decision: StrictDecision,
  shown: ShownVerdict,
  { conclusion }: Comparison,
  { hasConvertedKeys, ignoreChanges }: Material,
): string | undefined {
  // If the keys do not match, the call can agree only by chance.
  if (hasConvertedKeys || isUnaligned(conclusion)) return OTHER_SHAPE;
  if ("Ok" in decision && asVerdict(decision.Ok) === shown.action) return undefined;

  if (conclusion.inferred ?? conclusion.candidates) return inferredTypeText(conclusion.inferred?.type);
  if ("Err" in decision) return `\`diff\` throws: ${decision.Err[1]}.`;

  const { action, unrepaired } = decision.Ok;
  const result = unrepaired.length > 0 ? "finds an immutable difference" : `gives ${action}`;
  const ignoresElements = ignoreChanges.some(({ steps }) => steps?.some((step) => !isKey(step)));
  return `\`diff\` ${result} here, unlike the page.${ignoresElements ? ` ${IGNORED_ELEMENTS}` : ""}`;
}

/** Where the module differs from the page on other edits than the sample's. */
function limitOf({ rules, ignoreChanges }: Material): string | undefined {
  if (isInexact(rules, ignoreChanges)) return IGNORED_ELEMENTS;

  const list = rules.find((rule) => rule.terms.some(isOneOf("keyed")) && hasForcingFact(rule, rules));
  return (
    list &&
    `\`diff\` has no provider facts, so the cost of its key alone decides whether adding or removing an element of \`${list.path}\` replaces.`
  );
}

/** Whether a member of a list's elements forces replacement, and provider facts say that or key the list. */
function hasForcingFact(list: GeneratorRule, rules: readonly GeneratorRule[]): boolean {
  const isMember = ({ steps }: GeneratorRule) =>
    steps.length > list.steps.length + 1 && list.steps.every((step, index) => step === steps[index]);
  return rules.some(
    (rule) => (list.isFallback || rule.isFallback) && isMember(rule) && rule.terms.some(forcesReplace),
  );
}

/** A key can be a secret. */
function shownResult(result: StrictResult, comparison: Comparison): StrictResult {
  const shown = (names: readonly string[]) => names.map((name) => redacted(name, comparison));
  const { action, changedKeys, replaces, unrepaired } = result;
  return {
    action,
    changedKeys: shown(changedKeys),
    replaces: shown(replaces),
    unrepaired: shown(unrepaired),
  };
}
