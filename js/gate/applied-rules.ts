// Says what `rulesApplied` would change in a gate on two documents, by deciding the gate again with that option.
//
//   As written   With the rules applied   Result
//   stops        passes                   It stops, and a warning names the option.
//   passes       stops                    Undecided, if the option was omitted. `update` would miss a replacement that the rules make an update.
//
// No input shows whether a provider applies the rules, so the gate cannot know which decision is the true one. It gates the one as
// written, and uses the other only to warn or to withhold a pass. The price is a second comparison of the documents. That is skipped
// for a passing gate whose verdict does not depend on the option. Where provider facts apply, the option has no effect, so
// `missesUpdate` approximates the second decision by the verdict after normalizing. That one also counts suggested rules, and so may
// stop a gate that the user's rules alone would pass.

import { dependsOnOmittedOption, optionsOf } from "../bridge/source.js";
import type { GateWarning } from "../model/gate.js";
import { objectsOf } from "../model/line-diff.js";
import type { Comparison } from "../model/report.js";
import type { GateDecision } from "./evaluate.js";
import { type GateRequest, reason } from "./obstacles.js";

type Evaluate = (report: Comparison, request: GateRequest) => GateDecision;

export function evaluateBothWays(report: Comparison, request: GateRequest, evaluate: Evaluate): GateDecision {
  const written = evaluate(report, request);
  const passes = written.result === "passed";
  if (passes && missesUpdate(report, request, evaluate)) {
    const message = `${request.name("failOn", "update")} cannot decide, because your rules would make a replacement an update, but the tool does not apply them.`;
    return { ...written, result: "undecided", reasons: [reason("unknown-cost", message)] };
  }

  const mayDiffer = partsOf(report).some(passes ? dependsOnOmittedOption : disregardsRules);
  if (!mayDiffer || passesWithAppliedRules(report, request, evaluate) === passes) return written;

  const [gate, option] = [request.name("failOn"), request.name("rulesApplied")];
  if (passes) {
    const message = `${gate} cannot decide, because your rules change the action. If the provider applies them, pass ${option}.`;
    return { ...written, result: "undecided", reasons: [reason("unknown-cost", message)] };
  }

  const warning: GateWarning = {
    code: "unapplied-rules",
    message: `The gate would pass with ${option}. Use that option only if the provider applies your rules.`,
  };
  return { ...written, warnings: [...written.warnings, warning] };
}

/** Where provider facts apply, the option has no effect, so deciding again would not find such a replacement. */
function missesUpdate(report: Comparison, request: GateRequest, evaluate: Evaluate): boolean {
  const isUpdateByRules = ({ coverage, conclusion, findings }: Comparison) =>
    coverage.source !== null &&
    conclusion.expected.action === "replace" &&
    conclusion.normalized.action === "update" &&
    findings.some(({ settledBy }) => settledBy?.kind === "rule" && settledBy.source === undefined);
  return (
    request.failOn.includes("update") &&
    partsOf(report).some((part) => optionsOf(part).rules !== undefined && isUpdateByRules(part)) &&
    evaluate(report, { ...request, failOn: ["replace"] }).result !== "passed"
  );
}

function partsOf(report: Comparison): Comparison[] {
  if (report.format === "refused") return [];
  return report.objects ? objectsOf(report).map((object) => object.report as Comparison) : [report];
}

/** The option has no effect where provider facts apply. */
function disregardsRules(part: Comparison): boolean {
  const { rules, rulesApplied } = optionsOf(part);
  return rules !== undefined && !rulesApplied && part.coverage.source === null;
}

function passesWithAppliedRules(report: Comparison, request: GateRequest, evaluate: Evaluate): boolean {
  const applied = report.decide({ ...optionsOf(report), rulesApplied: true });
  try {
    return evaluate(applied, request).result === "passed";
  } finally {
    applied.dispose();
  }
}
