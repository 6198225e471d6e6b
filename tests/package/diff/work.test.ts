// Looking for mistaken rules adds little work to a replacement.
/** @module-tag slow */

import { expect, test } from "vitest";
import { countedDiff } from "../../support/work.js";

const diff = await countedDiff();

/** The work of a repeated call, which finds its rules compiled and indexed. */
function workOf(old: object, now: object, paths: Record<string, string>, action: string): number {
  const call = () => diff(old, now, { rules: { "*": paths }, oldIs: "inputs" });
  expect(call().action).toBe(action);
  return call().work;
}

const numbered = <Value>(count: number, entry: (index: number) => [string, Value]) =>
  Object.fromEntries(Array.from({ length: count }, (_, index) => entry(index)));

test("rules that share a prefix with the edit cost little more than unrelated ones", () => {
  const job = (...containers: object[]) => ({ spec: { containers } });
  const main = { name: "main" };
  const sidecar = { name: "proxy", env: numbered(100, (index) => [`VARIABLE_${index}`, "on"]) };
  const workUnder = (prefix: string) => {
    const options = numbered(100, (index) => [`${prefix}[*].option${index}`, "integer"]);
    return workOf(job(main), job(main, sidecar), { spec: "immutable", ...options }, "replace");
  };

  expect(workUnder("spec.containers") / workUnder("other.workers")).toBeLessThan(2);
});

test("the search for typos in a map of forcing changes costs about as much as deciding them", () => {
  const resource = (offset: number) => ({
    name: "queue",
    settings: numbered(500, (index) => [`setting${index}`, index + offset]),
  });
  const workWith = (cost: string, action: string) =>
    workOf(resource(0), resource(1), { "*.*": "integer", name: "immutable", settings: cost }, action);

  expect(workWith("immutable", "replace") / workWith("mutable", "update")).toBeLessThan(2.5);
});
