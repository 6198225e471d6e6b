// Gates each object of two streams of manifests by itself, before any pattern or approval applies.

import { type PairedObject, pairingOf } from "../bridge/pairing.js";
import { redacted } from "../bridge/source.js";
import type { GateReason, GateResult } from "../model/gate.js";
import { objectsOf } from "../model/line-diff.js";
import type { Comparison, Resource } from "../model/report.js";
import { resourcesOf } from "../model/resources.js";
import { confirmedWithoutFacts, evaluate, withoutFacts } from "./evaluate.js";
import { changedHook, type GateRequest, reason, rejectedValue } from "./obstacles.js";

export interface GatedObject extends PairedObject {
  /** Its redacted title. */
  address: string;
  /** The change that an approval must name. An unchanged object has none. */
  resource: Resource | undefined;
  fails: boolean;
  passesWithFacts: boolean;
  obstacles: GateReason[];
  /** Those that an approval of its change does not clear. */
  lastingObstacles: GateReason[];
  warnings: GateResult["warnings"];
}

const UNCHANGED: GateResult = {
  result: "passed",
  resources: [],
  reasons: [],
  approved: [],
  exempted: [],
  warnings: [],
};

export function gatedObjects(
  whole: Comparison,
  objects: readonly PairedObject[],
  { failOn, name }: GateRequest,
  factsAreRules: boolean,
): GatedObject[] {
  const request = { failOn, name };
  // Only the whole input knows all secrets, so no object is compared again by itself.
  const unaided = factsAreRules ? [] : comparisonsIn(withoutFacts(whole));
  const comparisons = comparisonsIn(whole);

  return objects.map((object, position) => {
    const [first, second] = [comparisons[position], unaided[position]];
    const own = first ? evaluate(first, request) : UNCHANGED;
    const gate = second && own.result === "passed" ? confirmedWithoutFacts(own, second, request) : own;

    const deciding = gate === own ? first : second;
    const address = redacted(object.titles[0], whole);
    const [resource] = deciding ? resourcesOf(deciding).map((each) => Object.assign(each, { address })) : [];

    const hook = object.changesHook ? [changedHook(request)] : [];
    const isUpdate = resource?.verdict.action === "update";
    return {
      ...object,
      address,
      resource,
      fails: gate.result === "failed",
      passesWithFacts: own.result === "passed",
      obstacles: [...obstaclesOf(gate), ...doubtfulIdentity(object, resource, request), ...hook],
      lastingObstacles: [...(first ? rejectedValue(first, request) : []), ...(isUpdate ? hook : [])],
      warnings: gate.warnings,
    };
  });
}

/** The comparison of each paired object, if it differs. */
function comparisonsIn(whole: Comparison): (Comparison | undefined)[] {
  const listed = objectsOf(whole).map(({ report }) => report as Comparison);
  return (pairingOf(whole)?.objects ?? []).map(({ index }) => (index === null ? undefined : listed[index]));
}

const obstaclesOf = ({ reasons }: GateResult): GateReason[] =>
  reasons.filter(({ code }) => code !== "matched");

function doubtfulIdentity(
  { titles }: PairedObject,
  resource: Resource | undefined,
  { name }: GateRequest,
): GateReason[] {
  const because = (cause: string) => [
    reason("incomplete", `${name("failOn")} cannot decide, because ${cause}.`),
  ];

  if (resource?.verdict.action === "delete")
    return because("a removed object may have been renamed, or New may be truncated");
  return titles.length > 1
    ? because("the namespace or API group may change, which gives another object")
    : [];
}
