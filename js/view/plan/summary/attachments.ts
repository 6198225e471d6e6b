// Warns of replacements that leave an IAM policy detached. With `create_before_destroy`, Terraform attaches the policy again, which
// changes nothing, and then deletes the old attachment, which detaches it. Pulumi's provider deletes the old one first.

import { keepsElement } from "../../../bridge/source.js";
import {
  ATTACHMENT_IDENTITY,
  ATTACHMENT_PRINCIPALS,
  ATTACHMENT_TARGETS,
  ATTACHMENT_TYPES,
} from "../../../generated/impact.js";
import type { DiffRow } from "../../../generated/types.js";
import { happensTo } from "../../../model/actions.js";
import type { Resource } from "../../../model/report.js";
import { addressKey } from "../../../model/stacks.js";
import { groupBy } from "../../../text/collections.js";
import { enumerate, rich } from "../../rich-text.js";
import { linkedName } from "../resource/links.js";
import type { RiskStatement } from "./risk-statement.js";
import type { Risks } from "./risks.js";

const EXPLANATION = "Deleting the old attachment undoes the new one. Plan and apply again to restore it.";

const WARNINGS = {
  certain: "The policy ends up detached",
  unknownIdentity: "The policy ends up detached if the unknown values stay the same",
  unknownPrincipals: "Any principal that stays in the attachment may lose the policy",
};

/** One sentence for the attachments that surely stay the same, and one for each kind of doubt. */
export function detachedPolicies(risks: Risks): RiskStatement[] {
  const destroyed = risks.get("destruction") ?? [];
  const attachments = destroyed.filter(isCreateFirstAttachment);
  if (attachments.length === 0) return [];

  const targets = destroyed.filter(({ type }) => ATTACHMENT_TARGETS.includes(type));
  const replacedTargets = new Set(targets.map((target) => addressKey(target)));
  const undone = attachments.filter(
    (each) => !hasNewIdentity(each, replacedTargets) && keepsPrincipal(each) !== false,
  );

  const groups = [...groupBy(undone, warningFor)];
  const statements = groups.map(([warning, group]) => statementOf(group, warning));

  const last = statements.at(-1);
  if (last) last.text = rich`${last.text} ${EXPLANATION}`;
  return statements;
}

const isCreateFirstAttachment = (resource: Resource): boolean =>
  ATTACHMENT_TYPES.includes(resource.type) && happensTo(resource).order === "create-first";

const identityRows = (attachment: Resource): DiffRow[] =>
  attachment.rows.filter(({ path }) => ATTACHMENT_IDENTITY.includes(path));

/** Whether the policy or the principal differs, or comes from one that is replaced. */
function hasNewIdentity(attachment: Resource, replacedTargets: ReadonlySet<string>): boolean {
  const links = attachment.parents.filter(({ from }) => replacedTargets.has(addressKey(attachment, from)));
  return identityRows(attachment).some(
    (row) => showsBothValues(row) || links.some(({ property }) => property === row.path),
  );
}

const showsBothValues = (row: DiffRow): boolean =>
  row.class !== "unknown" && row.class !== "masked" && row.new?.type !== "unknown";

/** An input without values, or one that is cut off before the cause, may omit a new policy. */
function showsSameIdentity(attachment: Resource): boolean {
  const showsCause = attachment.because.some(({ probable }) => !probable);
  return showsCause && attachment.rows.length > 0 && identityRows(attachment).length === 0;
}

/** `aws_iam_policy_attachment` lists its principals. Only those in both attachments lose the policy. */
function keepsPrincipal(attachment: Resource): boolean | undefined {
  if (!attachment.rows.some(mayRemovePrincipal)) return true;
  return keepsElement(attachment, ATTACHMENT_PRINCIPALS);
}

function mayRemovePrincipal({ path, old }: DiffRow): boolean {
  const wasEmpty = old === null || old.type === "null" || old.text === "[]";
  return !wasEmpty && ATTACHMENT_PRINCIPALS.some((list) => path === list || path.startsWith(`${list}[`));
}

function warningFor(attachment: Resource): string {
  if (keepsPrincipal(attachment) === undefined) return WARNINGS.unknownPrincipals;
  return showsSameIdentity(attachment) ? WARNINGS.certain : WARNINGS.unknownIdentity;
}

function statementOf(resources: readonly Resource[], label: string): RiskStatement {
  return {
    kind: "destruction",
    text: rich`${label}: ${enumerate(resources, linkedName)}.`,
    resources,
    labelOf: () => [`${label}.`],
  };
}
