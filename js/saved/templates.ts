// Derives the classifications that the core did not store before 0.8.0.

import { hasHandle } from "../bridge/source.js";
import type { DiffRow, RowMark, TemplateForm } from "../generated/types.js";
import { happensTo } from "../model/actions.js";
import type { PlainPlan, Resource } from "../model/report.js";

const ASSET_HASH =
  /(?<=["/])[\da-f]{64}(?=\.\w+")|(?<=(?:container-assets-[^":]*(?:::[^":]*)*|aws-cdk\/assets):)[\da-f]{64}(?=")/;

const CDK_KEY = /^Metadata\["aws:(?:asset|cdk):/;
const CDK_MAP = /^\{(?:\s*"aws:(?:asset|cdk):[^"]*"\s*:\s*(?:"[^"]*"|\w+)\s*,?)*\s*\}$/;

/** Adds `templateForm`, the marks of rows and `successor` where a stored plan lacks them. */
export function withClassifications(plan: PlainPlan): PlainPlan {
  const successors = successorIds(plan);
  const complete = (resource: Resource): Resource => {
    if (hasHandle(resource)) return resource;

    const successor = resource.successor ?? successors.get(resource.id) ?? null;
    return { ...withTemplateForm(resource, plan), successor };
  };
  return { ...plan, resources: plan.resources.map(complete), drift: plan.drift.map(complete) };
}

/** A cause lists its creations in the order of the deletions that they continue. */
function successorIds({ causes, resources }: PlainPlan): Map<number, number | undefined> {
  const deleted = new Set(
    resources.filter((each) => happensTo(each).action === "delete").map(({ id }) => id),
  );
  return new Map(
    causes.flatMap(({ forces, creates }) =>
      forces
        .filter((id) => deleted.has(id) && creates?.length > 0)
        .map((id, index) => [id, creates[index]] as const),
    ),
  );
}

function withTemplateForm(resource: Resource, { format }: PlainPlan): Resource {
  const templateForm = resource.templateForm ? undefined : formOf(resource.type, format);
  if (templateForm === undefined) return resource;

  const { rows, successorRows } = resource;
  return {
    ...resource,
    templateForm,
    ...(rows && { rows: rows.map(withMark) }),
    successorRows: successorRows?.map(withMark) ?? null,
  };
}

function formOf(type: string, format: string): TemplateForm | undefined {
  if (format === "pairs") return /^(?:AWS|Custom)::/.test(type) ? "listed" : undefined;
  return /^(?:cloudformation|cdk)/.test(format) && type !== "" ? "declared" : undefined;
}

function withMark(row: DiffRow): DiffRow {
  const mark = markOf(row);
  return mark ? { ...row, mark } : row;
}

function markOf({ path, class: classification, old, new: now }: DiffRow): RowMark | null {
  const isCdkMap = path === "Metadata" && [old, now].every((side) => !side || CDK_MAP.test(side.text ?? ""));
  if (isCdkMap || CDK_KEY.test(path)) return "bookkeeping";
  if (classification !== "real" || path === "TemplateURL") return null;

  const [before, after] = [old?.text ?? "", now?.text ?? ""];
  const [oldHash, newHash] = [before, after].map((text) => ASSET_HASH.exec(text)?.[0]);
  if (!oldHash || !newHash || oldHash.startsWith(newHash.slice(0, 8))) return null;
  return before.replace(oldHash, newHash) === after ? "asset" : null;
}
