// Run-time aliases for the names of the first 0.1.0. An alias shares the current value and never evaluates a lazy field early.

import type {
  Action,
  ActionCounts,
  Affects,
  Diagnostic,
  Finding,
  Group,
  Summary,
} from "../generated/types.js";
import type { ComparedResource, PlainComparison, PlainReport, Resource } from "../model/report.js";
import { isPlan, resourcesOf, withOthers } from "../model/resources.js";
import type { ActionCount, AliasedSummary, ResourceAliases } from "./types.js";

const ACTIONS: readonly Action[] = [
  "no-op",
  "read",
  "forget",
  "import",
  "create",
  "update",
  "replace",
  "delete",
];

/** Builds a complete per-action table, weakest action first. */
export function actionCounts(count: (action: Action) => number): ActionCounts {
  return Object.fromEntries(ACTIONS.map((action) => [action, count(action)])) as ActionCounts;
}

/** Adds `stated`, `decided` and `omitted` in place. */
export function aliasSummary(summary: Summary): AliasedSummary {
  const list = (counts: ActionCounts): ActionCount[] =>
    ACTIONS.map((action) => ({ action, count: counts[action] })).filter(({ count }) => count > 0);
  return Object.assign(summary, {
    stated: list(summary.happens),
    decided: list(summary.verdicts),
    omitted: 0,
  });
}

/** Adds `raw`, `stated` and, unless `suggested` is still to be defined lazily, `proposed` in place. */
export function aliasResource(
  resource: Partial<Pick<ComparedResource, "plain" | "happens" | "suggested">>,
): void {
  const aliases = resource as Record<keyof ResourceAliases, unknown>;
  aliases.raw = resource.plain;
  aliases.stated = resource.happens;
  if (resource.suggested !== undefined) aliases.proposed = resource.suggested;
}

/** Adds `proposal` and `moved` to findings or groups in place. */
export function aliasFindings<Item extends Finding | Group>(items: Item[]): Item[] {
  for (const item of items as (Item & { proposal: unknown; moved: unknown })[]) {
    item.proposal = item.suggestion;
    item.moved ??= null;
  }
  return items;
}

const ARRAY_METHODS =
  "at entries every filter find findIndex findLast flatMap forEach includes indexOf keys map reduce slice some toSorted values";

/** Lets `affects` be read like the array it once was. The additions are not enumerable, so it still serializes as an object. */
export function aliasAffects(affects: Affects): Affects {
  const { listed } = affects;
  for (const key of [...listed.keys(), "length", Symbol.iterator, ...ARRAY_METHODS.split(" ")]) {
    Object.defineProperty(affects, key, { value: Reflect.get(listed, key) });
  }
  return affects;
}

/** Names a diagnostic's document after the deprecated option, if the caller used that option. */
export function aliasDiagnostics(
  diagnostics: Diagnostic[],
  options: { answer?: unknown; outs?: unknown } = {},
): Diagnostic[] {
  for (const diagnostic of diagnostics as { document: string }[]) {
    if (diagnostic.document === "provider-diff" && options.answer !== undefined)
      diagnostic.document = "answer";
    if (diagnostic.document === "update-outputs" && options.outs !== undefined) diagnostic.document = "outs";
  }
  return diagnostics;
}

const PLAN_FIELDS = ["summary", "resources", "drift", "outputs"];
const planViews = new WeakMap<PlainComparison, object>();

/** A comparison presented as a plan with one resource, built on first use. */
export function planView(comparison: PlainComparison): object {
  const cached = planViews.get(comparison);
  if (cached !== undefined) return cached;
  const resources = resourcesOf(comparison).map(aliasPairResource);
  const count = (matches: (resource: Resource) => boolean): number => resources.filter(matches).length;
  const spurious = (action: Action): number =>
    count(
      ({ happens, plain, verdict }) =>
        (happens ?? plain).action === action && ACTIONS.indexOf(verdict.action) < ACTIONS.indexOf(action),
    );
  const summary = aliasSummary({
    resources: resources.length,
    happens: actionCounts((action) => count(({ happens }) => happens?.action === action)),
    verdicts: actionCounts((action) => count(({ verdict }) => verdict.action === action)),
    spuriousReplaces: spurious("replace"),
    spuriousUpdates: spurious("update"),
  });
  const view = { summary, resources, drift: [], outputs: [] };
  planViews.set(comparison, view);
  return view;
}

function aliasPairResource(resource: Resource): Resource {
  Object.assign(resource, {
    raw: resource.plain,
    stated: resource.happens,
    affects: Object.defineProperties([], nonEnumerable(resource.affects)),
  });
  return Object.defineProperty(resource, "proposed", { enumerable: true, get: () => resource.suggested });
}

function nonEnumerable(fields: object): PropertyDescriptorMap {
  return Object.fromEntries(Object.entries(fields).map(([name, value]) => [name, { value }]));
}

/**
 * The root of a live comparison's prototype chain, which serves {@link planView}. Getters would make `"resources" in report` true,
 * and callers use that test to recognize a plan.
 */
export const PLAN_VIEW_PROTOTYPE: object = /* @__PURE__ */ new Proxy(
  {},
  {
    get: (target, name, receiver: PlainComparison): unknown =>
      PLAN_FIELDS.includes(name as string)
        ? Reflect.get(planView(receiver), name)
        : Reflect.get(target, name, receiver),
  },
);

/** Adds {@link planView} to a plain comparison in place, without changing its JSON. */
export function aliasComparison(comparison: PlainComparison): PlainComparison {
  return Object.setPrototypeOf(comparison, PLAN_VIEW_PROTOTYPE);
}

/** Adds every alias to a plain report in place. */
export function aliasReport(report: PlainReport): PlainReport {
  if (!isPlan(report)) {
    aliasFindings([...report.findings, ...report.groups]);
    return aliasComparison(report);
  }
  for (const resource of withOthers(report)) {
    // Skip a resource that already has its aliases, as those of a lazy report do.
    if ("raw" in resource) continue;
    aliasResource(resource);
    aliasFindings([...resource.findings, ...resource.groups]);
    aliasAffects(resource.affects);
  }
  aliasSummary(report.summary);
  return Object.assign(report, { identical: false });
}
