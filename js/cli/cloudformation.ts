// Compares two CloudFormation templates or two `cdk.out` folders.

import { reviewTemplateStacks, reviewTemplates } from "../api/cloudformation.js";
import { schemas } from "../generated/cloudformation-schemas.js";
import type { PlanOptions } from "../model/options.js";
import type { Plan } from "../model/report.js";
import { decodeText } from "../text/encoding.js";
import { areTemplates } from "../tools/cloudformation/detect.js";
import { type AssemblyStack, readAssembly } from "./cloud-assembly.js";
import { UserError } from "./exit.js";

/** The arguments of --old-parameter and --parameter. */
export type ParameterFlags = readonly [old: readonly string[], now: readonly string[]];

/** CloudFormation accepts 1 MB. Much larger files are plans or states, and are not worth decoding. */
const MAX_TEMPLATE_BYTES = 16 * 2 ** 20;
const ASSIGNMENT = /^(?:([^:=]+):(?!:))?((?:AWS::)?\w+)=(.*)$/s;

/** Returns undefined if the files are not templates. */
export function templateReport(
  old: Uint8Array,
  now: Uint8Array,
  flags: ParameterFlags,
  options: PlanOptions,
): Plan | undefined {
  const [oldText, newText] = [textOf(old), textOf(now)];
  if (!areTemplates(oldText, newText)) {
    if (flags.flat().length === 0) return undefined;
    throw new UserError("--parameter and --old-parameter require two CloudFormation templates.");
  }
  checkNames(flags, [
    ["", oldText],
    ["", newText],
  ]);
  return reviewTemplates(old, now, {
    ...options,
    schemas,
    oldParameters: valuesFor("", flags[0]),
    parameters: valuesFor("", flags[1]),
  });
}

/** Predicts the changes between the stacks of two `cdk.out` directories. */
export async function assemblyReport(
  oldFolder: string,
  newFolder: string,
  flags: ParameterFlags,
  options: PlanOptions,
): Promise<Plan> {
  const [old, now] = [await stacksIn(oldFolder), await stacksIn(newFolder)];
  checkNames(
    flags,
    [...old, ...now].map(([name, { template }]) => [name, template]),
  );

  const [oldAssignments, newAssignments] = flags;
  const stacks = pairStacks(old, now).map(([name, before, after]) => ({
    name,
    displayName: name.endsWith(" (old)") ? undefined : (after ?? before)?.displayName,
    isRemoved: after === undefined,
    old: before?.template ?? "{}",
    now: after?.template ?? "{}",
    oldParameters: valuesFor(name, oldAssignments),
    parameters: { ...before?.environment, ...after?.environment, ...valuesFor(name, newAssignments) },
    oldNestedTemplates: before?.nested,
    nestedTemplates: after?.nested,
    removesProtection: before?.isProtected === true && after?.isProtected === false,
    ...(before?.tags && after?.tags && { oldTags: before.tags, tags: after.tags }),
  }));
  return reviewTemplateStacks(stacks, schemas, options);
}

/** A file that is too large or undecodable gives empty text. The comparison later reports the cause. */
function textOf(bytes: Uint8Array): string {
  return bytes.length > MAX_TEMPLATE_BYTES ? "" : (decodeText(bytes) ?? "");
}

type AssemblyStacks = ReadonlyMap<string, AssemblyStack>;
type StackPair = [name: string, old: AssemblyStack | undefined, now: AssemblyStack | undefined];

async function stacksIn(folder: string): Promise<AssemblyStacks> {
  const stacks = await readAssembly(folder);
  if (stacks.size === 0)
    throw new UserError(`${folder}: no stacks in this directory. Run \`cdk synth\` first.`);
  return stacks;
}

/** CloudFormation identifies a stack by its name, account and region, whatever its construct ID is. */
function pairStacks(old: AssemblyStacks, now: AssemblyStacks): StackPair[] {
  const remaining = new Map(old);
  const identity = ({ environment }: AssemblyStack) => JSON.stringify(environment);
  const renamed = new Map(
    [...old].filter(([id]) => !now.has(id)).map(([id, stack]) => [identity(stack), id]),
  );
  renamed.delete("{}");

  const pairs = [...now].map(([id, after]): StackPair => {
    const oldId = old.has(id) ? id : (renamed.get(identity(after)) ?? id);
    const before = remaining.get(oldId);
    const isElsewhere = Object.entries(after.environment).some(
      ([key, value]) => (before?.environment[key] ?? value) !== value,
    );
    if (isElsewhere) return [id, undefined, after];
    remaining.delete(oldId);
    return [id, before, after];
  });

  return [
    ...pairs,
    ...[...remaining].map(([id, before]): StackPair => [now.has(id) ? `${id} (old)` : id, before, undefined]),
  ];
}

function parseAssignment(text: string): { stack: string | undefined; name: string; value: string } {
  const [, stack, name, value = ""] = ASSIGNMENT.exec(text) ?? [];
  // Leave the argument out of the error message, because it may be a secret.
  if (name === undefined)
    throw new UserError("--parameter and --old-parameter take NAME=VALUE or STACK:NAME=VALUE.");
  return { stack, name, value };
}

/** A value for one stack overrides a value for all. */
function valuesFor(stack: string, assignments: readonly string[]): Record<string, string> {
  const parsed = assignments.map(parseAssignment);
  const applicable = [undefined, stack].flatMap((scope) => parsed.filter((each) => each.stack === scope));
  return Object.fromEntries(applicable.map(({ name, value }) => [name, value]));
}

/** A misspelled --old-parameter would hide a change. */
function checkNames(flags: ParameterFlags, templates: readonly [stack: string, text: string][]): void {
  for (const { stack, name } of flags.flat().map(parseAssignment)) {
    const isDeclared = (text: string) =>
      name.startsWith("AWS::") || new RegExp(`(?:\\b|\\\\n)${name}[\\\\"' ]*:`).test(text);
    if (!templates.some(([id, text]) => (stack ?? id) === id && isDeclared(text)))
      throw new UserError(
        `no template declares the parameter ${stack === undefined ? "" : `${stack}:`}${name}.`,
      );
  }
}
