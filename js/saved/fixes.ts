// Upgrades the fixes of stored reports to the fields that the core now supplies.

import { hasHandle } from "../bridge/source.js";
import type { Stake } from "../generated/types.js";
import { happensTo, isAvoidable } from "../model/actions.js";
import type { Fix } from "../model/fix.js";
import { lookupIn } from "../model/lookup.js";
import type { PlainPlan, PlanCause, Resource } from "../model/report.js";
import { groupBy } from "../text/collections.js";

const MIGRATE = "Migrate the data first.";

export const upgradeFixes = (resource: Resource, stored: readonly Fix[]): Fix[] =>
  withPrimary(resource, stored)
    .map(withIntroduction)
    .map((fix) => (fix.recurring || fix.kind === "move" ? { ...fix, notable: true } : fix));

function withPrimary(resource: Resource, stored: readonly Fix[]): Fix[] {
  if (stored.length > 0 && stored.every(({ primary }) => primary !== undefined)) return [...stored];
  const isSpurious = resource.reallyChanges === "no" || resource.reallyChanges === "probably-not";
  const fixes = [...stored, ...migrationOf(resource, stored)].map((fix, index) => ({
    ...fix,
    when: fix.when ?? (isSpurious && index === 0 ? "recommended" : "if-unintended"),
    recurring: fix.recurring ?? false,
    summary: fix.summary ?? (fix.kind === "migrate" ? MIGRATE : fix.text),
  }));
  const first = (wanted: Fix["when"]) =>
    fixes.find(({ when, kind }) => when === wanted && kind !== "protect");
  const recommended = first("recommended");
  const lead = recommended ?? first("if-unintended");
  return fixes.map((fix) => ({
    ...fix,
    primary: fix === lead || (!recommended && fix.when !== "if-unintended"),
  }));
}

/** Early releases have these steps only in `atStake`. */
function migrationOf(resource: Resource, fixes: readonly Fix[]): Fix[] {
  const { address } = resource;
  const atStake: (Stake & { safeOrder?: string[] }) | null = resource.atStake;
  const steps = atStake?.holdsData === "surely" && atStake.ending !== "kept" ? atStake.safeOrder : [];
  if (!Array.isArray(steps) || steps.length === 0 || happensTo(resource).action !== "replace") return [];
  if (isAvoidable(resource) || fixes.some(({ kind }) => kind === "migrate" || kind === "delete-first"))
    return [];
  const text = [MIGRATE, ...steps].join(" ");
  const fields = { recurring: false, primary: true, grade: "certain", cost: "" } as const;
  return [
    { kind: "migrate", when: "if-intended", address, text, summary: MIGRATE, steps, snippets: [], ...fields },
  ];
}

/** A resource's ways to undo or hide its part of an edit. */
const UNDOING: readonly Fix["kind"][] = ["keep", "review", "ignore", "read-early"];

/** 0.4.0 marks fixes as primary although the advice for their cause supersedes them. Later reports are unaffected. */
export function withoutSupersededFixes({ resources, causes }: PlainPlan): Resource[] {
  if (causes.every(({ fixes }) => fixes.length === 0)) return resources;
  const by = (ids: (cause: PlanCause) => number[]) => {
    const byId = groupBy(
      causes.flatMap((cause) => ids(cause).map((id) => ({ id, lead: cause.fixes[0] }))),
      ({ id }) => id,
    );
    return (id: number) => byId.get(id)?.map(({ lead }) => lead);
  };
  const [direct, all] = [by(({ forces }) => forces), by(({ forces, affects }) => [...forces, ...affects])];
  const lookup = lookupIn(resources);
  return resources.map((resource) => {
    if (hasHandle(resource)) return resource;
    const isAvoided = all(resource.id)?.every((lead) => lead?.when === "recommended");
    const isSuperseded = ({ kind, address }: Fix) => {
      const { id } = address === resource.address ? resource : (lookup(resource, address) ?? resource);
      return UNDOING.includes(kind) && (direct(id) ?? all(id))?.every((lead) => lead !== undefined);
    };
    const fixes = resource.fixes.map((fix) =>
      isAvoided || isSuperseded(fix) ? { ...fix, primary: false } : fix,
    );
    return { ...resource, fixes };
  });
}

/** Releases before 0.6.0 store the text before the steps only as the start of `text`. */
export function withIntroduction(fix: Fix): Fix {
  if (fix.introduction !== undefined || !Array.isArray(fix.steps)) return fix;
  return { ...fix, introduction: String(fix.text).replace(fix.steps.join(" "), "").trimEnd() };
}
