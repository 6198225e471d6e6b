// @ts-check
// Compares verdicts with what a Kubernetes API server answered. The tests replay a recording through it.

/**
 * @typedef {import("./kubernetes-manifests.mjs").Manifest} Manifest
 * @typedef {"unchanged" | "changed" | "immutable" | "invalid"} Answer
 * @typedef {{ path: string[], value: unknown, answer: Answer }} Edit
 * @typedef {{ manifest: Manifest, live: Manifest, edits?: Edit[], redundant?: string[] }} Observation
 *   `redundant` has the dotted paths whose removal leaves the stored object unchanged.
 * @typedef {Record<string, string[]>} Rules
 * @typedef {{ pattern: string, rule: string[] }} OpenKey
 * @typedef {"no-op" | "update" | "replace" | "rejected" | "undecided"} Verdict
 * @typedef {(old: Manifest, now: Manifest, rules?: Rules) => { verdict: Verdict, open: OpenKey[] }} Judge
 */

/** @param {Manifest} manifest */
export const nameOf = ({ kind, metadata }) => `${kind}/${metadata.name}`;

/**
 * Copies a manifest with another value at a path, or without the value.
 *
 * @param {Manifest} manifest
 * @param {string[]} path
 * @param {unknown} [value]
 * @returns {Manifest}
 */
export function edited(manifest, path, value) {
  const copy = JSON.parse(JSON.stringify(manifest));
  const parent = path.slice(0, -1).reduce((node, key) => node[key], copy);
  const key = path.at(-1) ?? "";
  if (value !== undefined) parent[key] = value;
  else if (Array.isArray(parent)) parent.splice(Number(key), 1);
  else delete parent[key];
  return copy;
}

/** @type {(value: unknown) => string[][]} */
const pathsIn = (value) =>
  Object.entries(typeof value === "object" ? (value ?? {}) : {})
    .filter(([, child]) => child !== null)
    .flatMap(([key, child]) => [[key], ...pathsIn(child).map((path) => [key, ...path])]);

/**
 * The paths of all members and elements, except those that address the object, and nulls: server-side apply takes a null
 * for a claim on what admission plugins add there.
 *
 * @param {Manifest} manifest
 */
export const removablePaths = (manifest) =>
  pathsIn(manifest).filter((path) => !/^(apiVersion|kind|metadata(\.name(space)?)?)$/.test(path.join(".")));

/**
 * @typedef {object} Report
 * @property {{ action: string }} verdict
 * @property {{ expected: { verdict: string }, open?: { keys: OpenKey[], expected: { action: string } } }} conclusion
 * @property {{ conditional: string[], unlisted: string[] }} [coverage]
 */

/** @type {(report: Report) => Verdict} */
function verdictOf({ verdict, coverage, conclusion }) {
  if (conclusion.expected.verdict === "rejected") return "rejected";
  if (conclusion.open?.expected.action === "no-op") return "undecided";
  if (verdict.action === "no-op" || verdict.action === "replace") return verdict.action;
  return coverage?.conditional.length || coverage?.unlisted.length ? "undecided" : "update";
}

/**
 * @param {(old: Manifest, now: Manifest, rules: { "*": Rules }) => Report} compare
 * @returns {Judge}
 */
export const judgeWith =
  (compare) =>
  (old, now, rules = {}) => {
    const report = compare(old, now, { "*": rules });
    return { verdict: verdictOf(report), open: report.conclusion.open?.keys ?? [] };
  };

/** @type {Record<Answer, string[]>} */
const ACCEPTABLE = {
  unchanged: ["no-op"],
  changed: ["update", "undecided"],
  immutable: ["replace", "undecided"],
  invalid: ["rejected"],
};

/**
 * Runs every check of one object. The cluster has set the keys that are open for the unchanged manifest, so every check
 * gets that answer.
 *
 * @param {Observation} observation
 * @param {Judge} judge
 */
export function check({ manifest, live, edits = [], redundant = [] }, judge) {
  const namespaces = new Set([manifest.metadata.namespace, live.metadata.namespace, undefined]);
  const { open } = judge(live, manifest);
  const answers = Object.fromEntries(open.map(({ pattern, rule }) => [pattern, rule]));
  const verdictOn = (/** @type {Manifest} */ now) => judge(live, now, answers).verdict;

  return {
    open: Object.keys(answers),
    equality: [...namespaces].map((namespace) => {
      const verdict = verdictOn(edited(manifest, ["metadata", "namespace"], namespace));
      return { subject: `namespace ${namespace ?? "omitted"}`, verdict, isRight: verdict === "no-op" };
    }),
    edits: edits.map(({ path, value, answer }) => {
      const verdict = verdictOn(edited(manifest, path, value));
      return {
        subject: `${path.join(".")} (${answer})`,
        verdict,
        isRight: ACCEPTABLE[answer].includes(verdict),
      };
    }),
    removals: removablePaths(manifest)
      .filter((path) => !redundant.includes(path.join(".")))
      .map((path) => {
        const verdict = verdictOn(edited(manifest, path));
        return { subject: `without ${path.join(".")}`, verdict, isRight: verdict !== "no-op" };
      }),
  };
}
