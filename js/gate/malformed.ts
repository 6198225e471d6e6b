// Finds mistakes in the patterns of `only`. A pattern that can never match would switch the gate off.

import { realAddresses, redacted } from "../bridge/source.js";
import type { GateReason } from "../model/gate.js";
import type { Report, Resource } from "../model/report.js";
import { isPlan } from "../model/resources.js";
import { INSTANCE_KEY, relativeAddresses } from "../text/names.js";
import { isWithinOneEdit } from "../text/spelling.js";
import { WITH_ALL_RESOURCES } from "../tools/index.js";
import { type GateRequest, reason } from "./obstacles.js";
import { isUsedByOnly, namesStack, type ResourceTest, wholeText } from "./patterns.js";

/** An instance key. A wildcard can stand for its start or its end. */
const KEYS = [
  /\["(?:[^"\\]|\\.)*"\*?\]/g,
  /(?:\[?\*|\[)"[^"]*"?\*\]?/g,
  /\[\d*\*(?:[^\]]*["*\d])?\]|\[\d+\]|\[\d*\*/g,
  /\*"?[^"[\]]*"\]|\*\d*\]/g,
];

/** A type or an address of any tool, without instance keys. */
const TYPE_OR_ADDRESS = /^[\p{L}\p{N}_*][\p{L}\p{N}_*.:/$@-]*(?<![.:/])$/u;

/** The name at the end of a URN, which can contain commas and spaces. */
const PULUMI_NAME = /(?<=\w:[\w*]\S*::|^\*::)[^:]+$/;

/** The length of a name such as `ecs`. */
const MAX_ABBREVIATION = 3;

/** Describes the first malformed pattern, if there is one. */
export function malformedPattern(report: Report, { only = [], name }: GateRequest): string | undefined {
  for (const pattern of only.filter((each) => !isUsedByOnly(each, report))) {
    const option = name("only", redacted(pattern, report));
    if (matchesStack(pattern, report))
      return `${option} matches only a stack's name. Patterns match types and addresses; to gate one stack, pass it alone.`;

    const bare = KEYS.reduce((text, key) => text.replace(key, "*"), pattern.replace(PULUMI_NAME, "*"));
    if (TYPE_OR_ADDRESS.test(bare) && !pattern.startsWith("[")) continue;
    if (/[\w*]\[/.test(bare))
      return `${option} has an invalid instance key. Protect its quotes from the shell, as in 'module.app["prod"]'.`;
    if (/\S[\s,;|]+\S/.test(bare))
      return `${option} matches nothing. Repeat ${name("only")} for each pattern.`;
    return `${option} is not a resource type or address.`;
  }
  return undefined;
}

function matchesStack(pattern: string, report: Report): boolean {
  if (!isPlan(report) || /^\*+$/.test(pattern)) return false;

  const whole = wholeText(pattern);
  const qualified = report.resources.flatMap(({ qualifiedAddress }) => qualifiedAddress ?? []);
  return namesStack(pattern, report) || qualified.some((text) => whole.test(text));
}

/**
 * Reports a pattern that names no resource of a whole plan, but nearly names one that `wouldFail`. Any other unmatched pattern passes:
 * stacks can share a workflow, and most formats omit the unchanged resources that it may name.
 */
export function misspelledPattern(
  report: Report,
  { only = [], name }: GateRequest,
  wouldFail: ResourceTest,
): GateReason[] {
  if (!isPlan(report) || !WITH_ALL_RESOURCES.includes(report.format)) return [];
  if (!report.stacks.every(({ complete }) => complete)) return [];

  for (const pattern of only.filter((each) => !isUsedByOnly(each, report))) {
    const [intended] = report.resources
      .filter(wouldFail)
      .flatMap((each) => similarNames(pattern, each, report));
    if (intended === undefined) continue;

    const problem = `${name("only", redacted(pattern, report))} matches no resource.`;
    const advice = `Did you mean ${redacted(intended, report)}? If not, exempt its changes with ${name("except")}.`;
    return [reason("unsupported", `${problem} ${advice}`)];
  }
  return [];
}

/** The type, modules, address or construct of a resource that are one edit away from a pattern, apart from instance keys and a final wildcard. */
function similarNames(pattern: string, resource: Resource, report: Report): string[] {
  const written = pattern.replace(INSTANCE_KEY, "").replace(/\.?\*$/, "");
  const address = realAddresses(resource, report).address.replace(INSTANCE_KEY, "");
  const prefixes = relativeAddresses(address).flatMap((each) =>
    each.split(".").map((_, index, parts) => parts.slice(0, index + 1).join(".")),
  );

  return [resource.type, ...prefixes, resource.constructName ?? address].filter((each) => {
    // Substituting a letter of a type or of an abbreviation often gives another one, as in `aws_ecs_cluster` and
    // `aws_eks_cluster`, or `module.ecs` and `module.efs`.
    const substitution = each !== resource.type && differingName(written, each).length > MAX_ABBREVIATION;
    return each !== written && isWithinOneEdit(written, each, { substitution });
  });
}

/** The first name in an address that the pattern spells differently. */
function differingName(pattern: string, address: string): string {
  const names = pattern.split(".");
  return address.split(".").find((name, index) => name !== names[index]) ?? "";
}
