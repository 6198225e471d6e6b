// The risks of a plan as the inspector shows them: links below the title, a line for each other kind, and a label in each row.

import type { PlainPlan, Resource } from "../../model/report.js";
import { countBy, groupBy, type Truncated, truncate } from "../../text/collections.js";
import { displayName } from "../plan/resource/labels.js";
import { linkedName } from "../plan/resource/links.js";
import { dataAssurance, otherRisks } from "../plan/summary/other-risks.js";
import { withoutUntyped } from "../plan/summary/quiet-form.js";
import type { RiskStatement } from "../plan/summary/risk-statement.js";
import { RISK_KINDS, risksOf } from "../plan/summary/risks.js";
import type { PlanHeading } from "../report.js";
import { enumerate, rich } from "../rich-text.js";
import type { RiskView } from "../types.js";
import type { ResourceLink, RiskLabel, RiskListView } from "./types.js";

const MAX_LINKED_RESOURCES = 6;

/** These titles name their resource or stack, or count more resources than links would help with. */
const UNLINKED_TITLES: readonly RiskView["worst"][] = ["none", "destruction", "export-in-use"];

export interface RiskList {
  view: RiskListView;
  risksOfRow(resource: Resource): RiskLabel[];
}

export function riskList(plan: PlainPlan, { risk: { worst }, isIncomplete, summary }: PlanHeading): RiskList {
  const risks = risksOf(plan.resources);
  const statements = otherRisks(
    summary.quiet ? withoutUntyped(risks) : risks,
    worst,
    plan.stacks,
    plan.resources,
  );
  statements.sort((a, b) => rankOf(a) - rankOf(b));

  const inTitle = worst === "none" || UNLINKED_TITLES.includes(worst) ? undefined : risks.get(worst);
  const view = {
    // Link the resources of the title's risk. Omit a single one, which the title names, except for security.
    atRisk: linksTo(inTitle && (inTitle.length > 1 || worst === "security") ? inTitle : []),
    assurance: dataAssurance(risks, worst, !isIncomplete),
    lines: statements.map(riskLine),
  };

  const mentions = statements.flatMap((statement) =>
    statement.resources.map((resource) => ({ resource, statement })),
  );
  const byResource = groupBy(mentions, ({ resource }) => resource);
  const risksOfRow = (resource: Resource): RiskLabel[] =>
    (byResource.get(resource) ?? [])
      .map(({ statement: { kind, labelOf } }) => ({ kind, text: labelOf(resource) }))
      .filter(({ text }) => text.length > 0);

  return { view, risksOfRow };
}

const rankOf = ({ kind }: RiskStatement): number =>
  kind === "protection" ? RISK_KINDS.length : RISK_KINDS.indexOf(kind);

/** A sentence that only counts its resources gets their names, so that it has links too. */
function riskLine({ kind, text, resources }: RiskStatement): RiskLabel {
  const hasLinks = text.some((part) => typeof part !== "string" && part.resource !== undefined);
  if (hasLinks || resources.length === 0) return { kind, text };
  return { kind, text: rich`${text} See ${enumerate(resources, linkedName)}.` };
}

/** An object's own name is shorter than its address, but need not be unique. */
function linksTo(resources: readonly Resource[]): Truncated<ResourceLink> {
  const uses = countBy(resources.slice(0, MAX_LINKED_RESOURCES).map(({ objectName }) => objectName ?? ""));
  return truncate(resources, MAX_LINKED_RESOURCES, (resource) => {
    const { id, objectName } = resource;
    return { id, name: objectName && uses.get(objectName) === 1 ? objectName : displayName(resource) };
  });
}
