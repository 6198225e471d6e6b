// @ts-check
// Resources that a strict `diff` replaces without an edit, and what a reader does on the report's advice.

/**
 * @typedef {object} Scenario
 * @property {string} key The key that `diff` compares.
 * @property {unknown} [input] Its value in the program.
 * @property {unknown} [drift] The value that it gets outside Pulumi.
 * @property {import("../../../../js/index.js").Fix["kind"]} kind Of the report's primary fix.
 * @property {{ input?: unknown, corrections?: string[], ignoreChanges?: string[] }} remedy See index.ts.
 * @property {string} [nextStep] Pulumi's step after the remedy, unless nothing changes.
 */

const MISMATCH = /** @type {const} */ ({ key: "partitions", input: 3, kind: "provider" });
const ORDER = /** @type {const} */ ({ key: "zones", input: ["b", "a"], kind: "provider" });
const DRIFT = /** @type {const} */ ({ key: "tier", input: "basic", drift: "premium", kind: "provider" });
const RETURNED = { remedy: { corrections: ["return", "update"] }, nextStep: "update" };

/** @type {Record<string, Scenario>} */
export const SCENARIOS = {
  mismatch: { ...MISMATCH, remedy: { corrections: ["normalize"] } },
  mismatchWorkaround: { ...MISMATCH, remedy: { input: "3" } },
  order: { ...ORDER, remedy: { corrections: ["normalize"] } },
  orderWorkaround: { ...ORDER, remedy: { input: ["a", "b"] } },
  emptyInput: { key: "note", input: "", kind: "return", ...RETURNED },
  emptyState: { key: "script", input: "run", kind: "provider", ...RETURNED },
  unreturned: { key: "body", input: "text", kind: "return", ...RETURNED },
  output: { key: "endpoint", kind: "provider", remedy: { corrections: ["skip"] } },
  driftKept: { ...DRIFT, remedy: { input: "premium" } },
  driftAllowed: { ...DRIFT, remedy: { corrections: ["skip"] } },
  driftedNumber: { key: "partitions", input: 3, drift: 12, kind: "keep", remedy: { input: "12" } },

  // The report does not advise this, because it does not help.
  driftIgnored: { ...DRIFT, remedy: { ignoreChanges: ["tier"] }, nextStep: "replace" },
};

/**
 * Returns the parts of a resource's advice that its scenario states.
 * @type {(plan: import("../../../../js/index.js").PlainPlan, name: string, key: string) => object}
 */
export function adviceOn(plan, name, key) {
  const { fixes = [] } = plan.resources.find(({ address }) => address.endsWith(`::${name}`)) ?? {};
  const primary = fixes.find((fix) => fix.primary);
  return {
    kind: primary?.kind,
    namesKey: primary?.text.includes(`\`${key}`),
    offersIgnoring: JSON.stringify(fixes).includes("ignoreChanges"),
  };
}

/** @type {(scenario: Scenario) => object} */
export const expectedAdvice = ({ kind }) => ({ kind, namesKey: true, offersIgnoring: false });
