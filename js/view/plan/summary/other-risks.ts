// The risks below a report's title. The comment joins their sentences, and the page lists them and repeats each in its rows.

import type { Stack } from "../../../generated/types.js";
import type { Resource } from "../../../model/report.js";
import { rich } from "../../rich-text.js";
import type { RichText, RiskView } from "../../types.js";
import { asSentence, securityFacts, weakeningText } from "../resource/security-notices.js";
import { detachedPolicies } from "./attachments.js";
import { protectionFacts } from "./protections.js";
import type { RiskStatement } from "./risk-statement.js";
import type { RiskKind, Risks } from "./risks.js";
import { DATA_ALERTS, unknownTypesText } from "./summary.js";

export const WEAKENING_LABEL: RichText = ["May weaken security."];

const DATA_LABELS: Partial<Record<RiskKind, RichText>> = {
  unknown: ["Unknown effect on data."],
  standing: ["Possible in any deployment."],
};

/** The risks to data, and then those to security and safeguards. `worst` is in the title. */
export function otherRisks(
  risks: Risks,
  worst: RiskView["worst"],
  stacks: readonly Stack[],
  resources: readonly Resource[],
): RiskStatement[] {
  return [
    ...dataStatements(risks, worst),
    ...detachedPolicies(risks),
    ...weakeningStatements(risks, worst),
    ...securityFacts(risks),
    ...protectionFacts(stacks, resources),
  ];
}

/** Reassures the reader of a plan that destroys something, if nothing is known to be at stake. */
export function dataAssurance(risks: Risks, worst: RiskView["worst"], isComplete: boolean): RichText {
  const isHarmless = worst === "destruction" && isComplete && dataStatements(risks, worst).length === 0;
  return isHarmless ? ["No known data loss."] : [];
}

function dataStatements(risks: Risks, worst: RiskView["worst"]): RiskStatement[] {
  const statements: RiskStatement[] = [];
  for (const [kind, resources] of risks) {
    const alert = DATA_ALERTS[kind];
    // Skip the worst risk, which the headline states, and deferred changes, which have their own paragraph.
    if (alert === undefined || kind === worst || kind === "deferred") continue;

    const text = kind === "unknown" ? unknownTypesText(resources) : alert.describe(resources);
    statements.push({ kind, text, resources, labelOf: () => DATA_LABELS[kind] ?? [] });
  }
  return statements;
}

/** The title only counts these changes, so they get a sentence even if they are the worst. */
function weakeningStatements(risks: Risks, worst: RiskView["worst"]): RiskStatement[] {
  const resources = risks.get("security");
  if (resources === undefined) return [];

  const changes = weakeningText(resources);
  const text = worst === "security" ? asSentence(changes) : rich`May weaken security: ${changes}.`;
  return [{ kind: "security", text, resources, labelOf: () => WEAKENING_LABEL }];
}
