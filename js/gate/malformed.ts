// Finds mistakes in the patterns of `only`. A pattern that can never match would switch the gate off.

import { redacted } from "../bridge/source.js";
import type { Report } from "../model/report.js";
import { isPlan } from "../model/resources.js";
import type { GateRequest } from "./obstacles.js";
import { isUsedByOnly, wholeText } from "./patterns.js";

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
  const stacks = report.stacks.map(({ name }) => name).filter(Boolean);
  const qualified = report.resources.flatMap(({ qualifiedAddress }) => qualifiedAddress ?? []);
  return [...stacks, ...stacks.map((stack) => `${stack}/`), ...qualified].some((text) => whole.test(text));
}
