// The plans of tests/plans/, read through the packed package as tests/core/plans.rs reads them in the core.

import { describe, expect, test } from "vitest";
import type { ActionCounts, Because, Finding, Plan, Resource, ShownValue } from "whyreplace";
import * as whyreplace from "whyreplace";
import { planCases } from "../../support/cases.js";

describe("plans", () => {
  test.each(planCases())("$file: $name", ({ plan, expectations }) => {
    let report: Plan | undefined;
    for (const { rules, expect: expected } of expectations) {
      const options = rules === undefined ? {} : { rules };
      const next = report?.decide(options) ?? whyreplace.review(plan, options);
      report?.dispose();
      report = next;
      const { notes, ...rest } = JSON.parse(JSON.stringify(expected), (name, value) =>
        name === "fixes" ? value.map(brief) : value,
      );
      const { notes: said, ...outcome } = told(report);
      expect(outcome).toMatchObject(rest);
      if (notes !== undefined) expect(said).toContain(notes);
    }
    report?.dispose();
  });
});

/** Every field that a case can assert, in the format of the case files. */
function told(report: Plan) {
  const { format, summary, diagnostics, resources, drift, outputs } = report;
  return {
    format,
    stated: counts(summary.happens),
    decided: counts(summary.verdicts),
    spurious: [summary.spuriousReplaces, summary.spuriousUpdates],
    diagnostics: diagnostics.map(({ code }) => code),
    messages: diagnostics.map(({ message }) => message),
    notes: diagnostics.flatMap(({ notes }) => notes).join(" "),
    resources: resources.map(resource),
    drift: drift.map(resource),
    outputs: outputs.map(resource),
  };
}

const counts = (all: ActionCounts) =>
  Object.fromEntries(Object.entries(all).filter(([, count]) => count > 0));

/** `kind grade`. The core's tests check the details. */
const brief = (fix: string) => /^[a-z-]+(?: (?:likely|ask))?/.exec(fix)?.[0];

function resource(each: Resource) {
  const { verdict, happens, because, fixes, plain, affects, findings, suggested, ...rest } = each;
  return {
    ...rest,
    verdict: verdict.action,
    atLeast: verdict.atLeast,
    certainty: verdict.certainty,
    replaces: verdict.replaces,
    reasons: verdict.reasons,
    deleteBeforeReplace: verdict.deleteBeforeReplace,
    stated: happens?.action ?? null,
    statedReasons: happens?.reasons ?? null,
    order: happens?.order ?? null,
    plain: plain.action,
    likely: suggested.likely.action,
    happens: happens && `${happens.certainty} ${happens.action}`,
    because: because.map(becauseText),
    fixes: fixes.map(({ kind, grade }) => (grade === "certain" ? kind : `${kind} ${grade}`)),
    affects: affects.listed.map(({ address }) => address),
    findings: findings.map(finding),
  };
}

/** Formats `path, event of ADDRESS, outside`, omitting absent parts. */
function becauseText({ path, event, of, by }: Because): string {
  const parts = [path, event, by === "local" ? null : "outside"].filter((part) => part !== null);
  return `${parts.join(", ")}${of === null ? "" : ` of ${of}`}`;
}

function finding(each: Finding) {
  const text = (shown: ShownValue | null) => shown?.text ?? null;
  const { suggestion } = each;
  return {
    ...each,
    old: text(each.old),
    new: text(each.new),
    remote: text(each.remote),
    suggestion: suggestion === null ? null : `${suggestion.grade} ${suggestion.rule.join(" ")}`,
    outcome: suggestion?.outcome?.action ?? null,
  };
}
