// The presentation of each tool. Its semantics are in the report, as `Stack.tool`.

import type { Format, PairTool, Tool } from "../generated/types.js";
import { CLOUDFORMATION } from "./cloudformation/fixes.js";
import { DATABRICKS } from "./databricks.js";
import { PULUMI } from "./pulumi.js";
import { TERRAFORM } from "./terraform.js";
import type { ToolAdvice } from "./tool-advice.js";

/** By tool ID. */
export const TOOL_ADVICE: Readonly<Record<string, ToolAdvice>> = {
  terraform: TERRAFORM,
  pulumi: PULUMI,
  databricks: DATABRICKS,
  cloudformation: CLOUDFORMATION,
};

/** For a tool whose language is unknown. */
export const GENERIC_ADVICE: ToolAdvice = {
  usesRowPaths: true,
  assign: (_, { properties }) => {
    const members = properties.map(({ name, recorded }) => `${JSON.stringify(name)}: ${recorded}`);
    return [{ language: "json", code: `{${members.join(", ")}}` }];
  },
};

/** Whether the tool's default output is a table that names the changed keys without their values. */
export const hasKeyTable = (tool: { id: string } | undefined): boolean => tool?.id === "pulumi";

/** The command whose output has the keys of deposed objects, which the tool's other formats can lack. */
export const jsonPlanCommand = (tool: Tool | undefined): string | undefined =>
  tool?.id === "terraform" ? `${tool.cli} show -json` : undefined;

/** Display names. */
export const FORMAT = {
  "terraform-plan": "Terraform plan",
  "terraform-text": "Terraform or OpenTofu plan text",
  "terraform-stream": "Terraform message stream",
  "pulumi-text": "Pulumi preview text",
  "pulumi-preview": "Pulumi preview",
  "pulumi-events": "Pulumi engine events",
  "pulumi-export": "Pulumi export",
  "terraform-state": "Terraform state",
  "pulumi-grpc-log": "Pulumi provider log",
  "databricks-plan": "Databricks plan",
  "cloudformation-change-set": "CloudFormation change set",
  "cloudformation-templates": "CloudFormation templates",
  "cdk-diff": "CDK diff",
  "diff-log": "log of differences",
  pairs: "list of pairs",
  mixed: "plans in several formats",
  pair: "pair",
  refused: "not a plan",
} satisfies Record<Format, string>;

/** The formats that never have values. Such input is partial by nature, and is no excerpt of a plan. */
export const WITHOUT_VALUES: readonly Format[] = ["terraform-stream"];

/** The formats that can list the changed keys of a resource without their values. */
export const WITH_KEY_LISTS: readonly Format[] = ["pulumi-text"];

/** The formats that list every resource, changed or not. */
export const WITH_ALL_RESOURCES: readonly Format[] = ["terraform-plan", "cloudformation-templates"];

/** The formats that name unchanged objects only in their refresh lines. */
export const WITH_REFRESH_LINES: readonly Format[] = ["terraform-text"];

/** The formats in which users paste an update that returns after each apply. */
export const WITH_RECURRING_UPDATES: readonly Format[] = ["terraform-text"];

export const PAIR_TOOL_NAMES = {
  terraform: "Terraform",
  pulumi: "Pulumi",
  cloudformation: "CloudFormation",
  kubernetes: "Kubernetes",
} satisfies Record<PairTool, string>;
