// Generates the page's module for `whyreplace/diff`, and runs its call on the two documents that it comes from.

import { redacted } from "../../bridge/source.js";
import { type StrictDecision, type StrictResult, strictDiff } from "../../bridge/strict-diff.js";
import { isUnaligned } from "../../model/conclusion.js";
import type { Comparison } from "../../model/report.js";
import { type Material, materialOf } from "../material.js";
import { documentsOf } from "../sample.js";
import { isOneOf } from "../terms.js";
import { type Unwrapped, unwrappedInputs } from "../wrappers.js";
import { packageRules } from "./rules.js";
import { type PackageModule, packageSource } from "./source.js";
import { BESIDE } from "./wrapper.js";

/** The verdict that the page displays for the documents. */
export interface ShownVerdict {
  action: string | undefined;
  /** Whether it asks who sets the keys that only Old has, or has been told. */
  hasQuestion: boolean;
}

/** Its texts are redacted. */
export interface PackageRun {
  /** Absent if `diff` throws. */
  result: StrictResult | undefined;
  /** Why the call does not give the page's verdict, if it does not. */
  unlike: string | undefined;
}

const OTHER_SHAPE = "`diff` does not rename keys. Convert each response to the shape of the inputs.";
const ASSUMED_TYPE = "The verdict assumes a known type. Only keys that you mark force replacement here.";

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
  const rules = packageRules(material.rules, { old: response, now: sides.now });
  if (wrappers.inputs.length > 0) rules.set(BESIDE, ["mutable", "write-only"]);

  const isOldResponse = isResponse(material, shown);
  const decision = decide(rules, sides, isOldResponse);
  const reason = mismatchReason(decision, shown, comparison, material);
  const unlike = reason && redacted(reason, comparison);

  const sample = documentsOf(differing);
  const tested =
    unlike === undefined && differing.length > 0 ? decide(rules, sample, isOldResponse) : undefined;
  const test = tested && "Ok" in tested ? { ...sample, isOldResponse, result: tested.Ok } : undefined;

  return {
    source: packageSource({ rules, wrappers, warning: unlike, test }),
    run: { result: "Ok" in decision ? shownResult(decision.Ok, comparison) : undefined, unlike },
  };
}

function isResponse({ options, rules, wrappers }: Material, { hasQuestion }: ShownVerdict): boolean {
  if (options.oldIs !== undefined) return options.oldIs === "state";

  const hasWriteOnly = rules.some(
    ({ terms, isFallback }) => !isFallback && terms.some(isOneOf("write-only")),
  );
  return hasQuestion || hasWriteOnly || String(wrappers.inputs) !== String(wrappers.response);
}

/** Calls `decide(New, New, Old)` for a response, and otherwise `decide(Old, New)`. */
function decide(
  rules: PackageModule["rules"],
  { old, now }: Unwrapped,
  isOldResponse: boolean,
): StrictDecision {
  const ruleSet = JSON.stringify({ "*": Object.fromEntries(rules) });
  return isOldResponse ? strictDiff(ruleSet, now, now, old) : strictDiff(ruleSet, old, now);
}

/** Only an edit replaces, so the page's replacement for a response corresponds to `unrepaired`. */
const asVerdict = ({ action, unrepaired }: StrictResult): string =>
  unrepaired.length > 0 ? "replace" : action;

function mismatchReason(
  decision: StrictDecision,
  shown: ShownVerdict,
  { conclusion }: Comparison,
  { hasConvertedKeys }: Material,
): string | undefined {
  // If the keys do not match, the call can agree only by chance.
  if (hasConvertedKeys || isUnaligned(conclusion)) return OTHER_SHAPE;
  if ("Ok" in decision && asVerdict(decision.Ok) === shown.action) return undefined;

  if (conclusion.inferred ?? conclusion.candidates) return ASSUMED_TYPE;
  if ("Err" in decision) return `\`diff\` throws: ${decision.Err[1]}.`;
  if (decision.Ok.unrepaired.length > 0) return "`diff` finds an immutable difference here, unlike the page.";
  return `\`diff\` gives ${decision.Ok.action} here, unlike the page.`;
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
