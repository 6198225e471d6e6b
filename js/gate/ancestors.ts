// Finds the resources around a Pulumi resource. A URN has their types, and only the `parent` of a listed resource has a name.

import { parentUrn, realAddresses } from "../bridge/source.js";
import type { Report, Resource } from "../model/report.js";
import { resourcesOf } from "../model/resources.js";
import { addressParts, enclosingTypes, isUrn, shortAddress } from "../text/names.js";

/** A component, or any other parent but the stack. */
export interface PulumiAncestor {
  /** The start of its URN, which names the stack and the project. */
  prefix: string;
  /** Its type after those of its own ancestors, as in its URN. */
  types: string;
  /** Unredacted. Undefined if the input does not show it. */
  urn: string | undefined;
}

/** Returns a function that lists the ancestors of a resource, nearest first. */
export function ancestorsIn(report: Report): (resource: Resource) => PulumiAncestor[] {
  const addressOf = (resource: Resource) => realAddresses(resource, report).address;
  let listed: Map<string | undefined, Resource> | undefined;

  return (resource) => {
    const address = addressOf(resource);
    const prefix = address.slice(0, -shortAddress(address).length);

    const ancestors: PulumiAncestor[] = [];
    let child: Resource | undefined = resource;
    for (const types of enclosingTypes(address)) {
      const urn: string | undefined = child && parentUrn(child, report);
      ancestors.push({ prefix, types, urn });

      listed ??= new Map(resourcesOf(report).map((each) => [addressOf(each), each]));
      child = listed.get(urn);
    }
    return ancestors;
  };
}

/** The types in the URNs of some resources, as in {@link PulumiAncestor.types}. */
export const listedTypes = (resources: readonly Resource[]): Set<string> =>
  new Set(resources.flatMap(({ address }) => (isUrn(address) ? addressParts(address).module : [])));
