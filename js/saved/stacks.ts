// Derives stacks for reports that were stored without them. Formats added since need no entry here.

import type { Tool } from "../generated/types.js";
import type { PlainPlan, Resource } from "../model/report.js";
import { qualify } from "../model/stacks.js";

/**
 * Adds `stacks` to a plan that was stored without them. Concatenated Terraform plans stay one stack: the stored
 * report does not record their boundaries.
 */
export function withStacks(plan: PlainPlan): PlainPlan {
  if (plan.stacks !== undefined) return plan;

  const { format, resources, drift, outputs, diagnostics } = plan;
  const tool = toolOfFormat(format);
  const nameOf = ({ address }: Resource) => {
    const urn = tool.cli === "pulumi" ? /^urn:pulumi:([^:]+)::([^:]+)::/.exec(address) : null;
    return urn && `${urn[2]}/${urn[1]}`;
  };
  const [first = "default", ...others] = new Set(
    [...resources, ...drift].flatMap((each) => nameOf(each) ?? []),
  );

  const complete = !diagnostics.some(
    ({ document, severity, code }) =>
      document === "plan" && (severity === "error" || code === "plan-continued"),
  );
  const names = format === "refused" ? [] : [first, ...others];
  const stacks = names.map((name) => ({
    name,
    tool,
    version: null,
    complete,
    omitsUnchanged: format === "pulumi-preview",
  }));

  const assign = (resource: Resource) => qualify({ ...resource, stack: nameOf(resource) ?? first }, stacks);
  return {
    ...plan,
    stacks,
    resources: resources.map(assign),
    drift: drift.map(assign),
    outputs: outputs.map(assign),
  };
}

function toolOfFormat(format: string): Tool {
  const cli = /^(?:terraform|pulumi|databricks)/.exec(format)?.[0] ?? null;
  const isPulumi = cli === "pulumi";
  return {
    id: cli ?? "custom",
    cli,
    appliesPlan: cli === "terraform",
    countsUnchanged: !isPulumi,
    strictImports: isPulumi,
    namesStacks: isPulumi,
  };
}
