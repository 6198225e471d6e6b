// Derives one cause for each cascade root, for reports that were stored without causes.

import type { Because } from "../generated/types.js";
import { happensTo, isChanging } from "../model/actions.js";
import { type Lookup, lookupIn } from "../model/lookup.js";
import type { PlanCause, Resource } from "../model/report.js";

export function rootCauses(resources: readonly Resource[]): PlanCause[] {
  return [...dependentsByRoot(resources)].map(([root, affected]) => ({
    kind: "resource",
    sources: [],
    probable: false,
    path: null,
    old: null,
    new: null,
    forces: [root.id],
    affects: affected.map(({ id }) => id),
    creates: [],
    reads: [],
    pending: [],
    fixes: [],
  }));
}

/** Maps each resource that changes for a reason of its own to those that change because of it. */
function dependentsByRoot(resources: readonly Resource[]): Map<Resource, Resource[]> {
  const lookup = lookupIn(resources);
  const changes = resources.filter(isChanging);
  const dependents = new Map<Resource, Resource[]>();
  const sources = new Map<Resource, Resource[]>();
  for (const resource of changes) {
    const found = sourcesOf(resource, lookup);
    const others = found.filter((source) => source !== undefined);
    if (others.length > 0) sources.set(resource, others);
    const hasOwnCause = others.length < found.length;
    const isRoot = others.length === 0 || hasOwnCause;
    if (isRoot) dependents.set(resource, []);
  }

  const roots = new Map<Resource, Resource>();
  // Follow a source up to its root, because a trigger can be a dependent itself. In a cycle, the first
  // resource that is reached twice becomes the root.
  const rootOf = (source: Resource): Resource => {
    const chain = new Set<Resource>();
    let last = source;
    while (!dependents.has(last) && !roots.has(last) && !chain.has(last)) {
      chain.add(last);
      last = sources.get(last)?.[0] ?? last;
    }

    const root = roots.get(last) ?? last;
    if (!dependents.has(root)) dependents.set(root, []);
    for (const each of chain) roots.set(each, root);
    return root;
  };

  for (const [resource, all] of sources) {
    for (const root of new Set(all.map(rootOf))) if (root !== resource) dependents.get(root)?.push(resource);
  }
  return dependents;
}

const LINKING_EVENTS: readonly Because["event"][] = [null, "dependency", "trigger", "provider"];

/** The changing resource behind each cause, or undefined for a cause of the resource's own. */
function sourcesOf(resource: Resource, lookup: Lookup): (Resource | undefined)[] {
  const { because, causedBy } = resource;
  // If the first cause is a replaced provider, ignore the others: it replaces its resources in any case.
  const causes = because[0]?.event === "provider" && causedBy ? because.slice(0, 1) : because;
  return causes.map(({ event, of }) => {
    const source = of !== null && LINKING_EVENTS.includes(event) ? lookup(resource, of) : undefined;
    return source && isChanging(source) && !mayAwait(resource, source) ? source : undefined;
  });
}

/** Whether updating the source first may cancel the replacement, which is advice for the dependent. */
const mayAwait = (resource: Resource, source: Resource): boolean =>
  happensTo(source).action === "update" &&
  happensTo(resource).action === "replace" &&
  happensTo(resource).certainty === "possible" &&
  resource.fixes[0]?.kind === "stage";
