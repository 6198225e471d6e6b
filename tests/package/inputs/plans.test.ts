// The plans of tests/plans/, read through the packed package as tests/core/plans.rs reads them in the core.

import { describe, expect, test } from "vitest";
import type { ActionCounts, Because, Finding, Options, Plan, Resource, ShownValue } from "whyreplace";
import * as whyreplace from "whyreplace";
import { afterAccepting, suggestionsUpTo } from "../../support/accepted.js";
import { planCases } from "../../support/cases.js";

describe("plans", () => {
  test.each(planCases())("$file: $name", ({ plan, expectations }) => {
    let report: Plan | undefined;
    for (const { rules, expect: expected } of expectations) {
      const options = rules === undefined ? {} : { rules };
      const next = report?.decide(options) ?? whyreplace.review(plan, options);
      report?.dispose();
      report = next;
      const { notes, ...rest } = JSON.parse(JSON.stringify(expected), forPackage);
      const { notes: said, ...outcome } = told(report, options);
      expect(outcome).toMatchObject(rest);
      if (notes !== undefined) expect(said).toContain(notes);
    }
    report?.dispose();
  });
});

/** Only the core has the strict outcome, `plain`. */
function forPackage(name: string, value: unknown): unknown {
  if (name === "plain") return undefined;
  return name === "fixes" ? (value as string[]).map(brief) : value;
}

/** Every field that a case can assert, in the format of the case files. */
function told(report: Plan, options: Options) {
  const { format, summary, diagnostics, resources, drift, outputs } = report;
  const resource = (each: Resource) => toldResource(each, report, options);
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

function toldResource(each: Resource, report: Plan, options: Options) {
  const { verdict, happens, because, fixes, affects, findings, ...rest } = each;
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
    get likely() {
      const accepted = afterAccepting(report, suggestionsUpTo("likely", findings), options);
      return [...accepted.resources, ...accepted.outputs].find(({ id }) => id === each.id)?.verdict.action;
    },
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
  };
}
