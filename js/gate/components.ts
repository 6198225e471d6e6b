// Pulumi omits an unchanged component, so a pattern of `only` may name one that the input lacks. For a table in `shelf` in `orders`:
//
//   --json                the name `shelf`, as the table's `parent`, and the types of both
//   --diff                the types of both, in the table's URN
//   the default text      nothing, not even that the table is in a component. Only a terminal gets a tree, which is read as a list.
//   --json --show-sames   both names

import { hasKnownType, realAddresses, redacted } from "../bridge/source.js";
import { happensTo } from "../model/actions.js";
import type { GateReason } from "../model/gate.js";
import type { Report, Resource } from "../model/report.js";
import { resourcesOf } from "../model/resources.js";
import { enclosingTypes, isPulumiResource, isUrn, tableName } from "../text/names.js";
import { isTypePattern, mayBeComponentType } from "../tools/pulumi-components.js";
import { ancestorsIn, listedTypes, type PulumiAncestor } from "./ancestors.js";
import { type GateRequest, reason } from "./obstacles.js";
import { onlyMatcher, pulumiNameMatcher, type ResourceTest } from "./patterns.js";

const STACK_TYPE = "pulumi:pulumi:Stack";

/** Matches the prefix of a URN, `TYPE::NAME` or `TYPE NAME`, up to the name. */
const BEFORE_NAME = /^(?:.*::|[^:\s]+:\S+ )/s;

/** Reports a name, URN or type that may be that of a component around a resource that `wouldFail`. */
export function unnamedComponent(
  report: Report,
  { only = [], name }: GateRequest,
  wouldFail: ResourceTest,
): GateReason[] {
  const patterns = only.filter((each) => !isTypePattern(each) || mayBeComponentType(each));
  if (patterns.length === 0) return [];

  const resources = resourcesOf(report).filter((each) => isPulumiResource(each) && each.type !== STACK_TYPE);
  const failing = resources.filter(wouldFail);
  if (failing.length === 0) return [];

  for (const pattern of patterns) {
    const resource = failing.find(possibleContents(pattern, resources, report));
    if (resource === undefined) continue;

    const option = name("only", redacted(pattern, report));
    const place = `${tableName(resource.address) ?? resource.address} ${isUrn(resource.address) ? "is" : "may be"}`;
    const problem = `${option} cannot decide, because ${place} inside a component that the input does not name.`;
    return [reason("incomplete", `${problem} Run Pulumi with --json --show-sames.`)];
  }
  return [];
}

/** Tests whether a pattern may name a component around a resource, although the input does not show that. */
function possibleContents(pattern: string, resources: readonly Resource[], report: Report): ResourceTest {
  const matched = resources.filter(onlyMatcher(pattern, report));
  const unnamedAround = unnamedAncestors(resources, report);

  // Without URNs, only a known type shows that the pattern names no component.
  const namesCloudObject = matched.some((each) => hasKnownType(each, report));

  // A component often passes its name on to a child, so such a match does not rule out the parent.
  const parentsOfMatched = new Set(matched.map(({ address }) => enclosingTypes(address)[0]));
  const isNamed = pulumiNameMatcher(pattern);
  const mayBeMeant = ({ types, prefix }: PulumiAncestor) =>
    (matched.length === 0 || parentsOfMatched.has(types)) &&
    isNamed(`${prefix}${types}::${pattern.replace(BEFORE_NAME, "")}`);

  return (resource) => {
    const { address } = realAddresses(resource, report);
    if (!isUrn(address)) return !namesCloudObject;

    // A URN has the types of all ancestors, so it leaves only their names open.
    return !isTypePattern(pattern) && unnamedAround(resource).some(mayBeMeant);
  };
}

/** An input with unchanged resources has every component, so there a listed type has no further, unnamed ones. */
function unnamedAncestors(
  resources: readonly Resource[],
  report: Report,
): (resource: Resource) => PulumiAncestor[] {
  const hasUnchanged = resources.some((each) => happensTo(each).action === "no-op");
  const named = listedTypes(hasUnchanged ? resources : []);
  const ancestorsOf = ancestorsIn(report);

  return (resource) =>
    ancestorsOf(resource).filter(({ types, urn }) => urn === undefined && !named.has(types));
}
