// @ts-check
// Compares verdicts with what a Kubernetes API server answered. The tests replay a recording through it.

/**
 * @typedef {import("./kubernetes-manifests.mjs").Manifest} Manifest
 * @typedef {"unchanged" | "changed" | "immutable" | "invalid"} Answer
 * @typedef {{ path: string[], value: unknown, answer: Answer }} Edit
 * @typedef {{ manifest: Manifest, live: Manifest, edits?: Edit[], redundant?: string[] }} Observation
 *   `redundant` has the dotted paths whose removal leaves the stored object unchanged.
 * @typedef {(old: Manifest, now: Manifest) => "no-op" | "update" | "replace" | "rejected" | "undecided"} Judge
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
 * @param {(old: Manifest, now: Manifest) => { verdict: { action: string }, conclusion: { expected: { verdict: string } }, coverage?: { conditional: string[], unlisted: string[] } }} compare
 * @returns {Judge}
 */
export const judgeWith = (compare) => (old, now) => {
  const { verdict, coverage, conclusion } = compare(old, now);
  if (conclusion.expected.verdict === "rejected") return "rejected";
  if (verdict.action === "no-op" || verdict.action === "replace") return verdict.action;
  return coverage?.conditional.length || coverage?.unlisted.length ? "undecided" : "update";
};

/** @type {Record<Answer, string[]>} */
const ACCEPTABLE = {
  unchanged: ["no-op"],
  changed: ["update", "undecided"],
  immutable: ["replace", "undecided"],
  invalid: ["rejected"],
};

/**
 * Runs every check of one object.
 *
 * @param {Observation} observation
 * @param {Judge} judge
 */
export function check({ manifest, live, edits = [], redundant = [] }, judge) {
  const namespaces = new Set([manifest.metadata.namespace, live.metadata.namespace, undefined]);
  return {
    equality: [...namespaces].map((namespace) => {
      const verdict = judge(live, edited(manifest, ["metadata", "namespace"], namespace));
      return { subject: `namespace ${namespace ?? "omitted"}`, verdict, isRight: verdict === "no-op" };
    }),
    edits: edits.map(({ path, value, answer }) => {
      const verdict = judge(live, edited(manifest, path, value));
      return {
        subject: `${path.join(".")} (${answer})`,
        verdict,
        isRight: ACCEPTABLE[answer].includes(verdict),
      };
    }),
    removals: removablePaths(manifest)
      .filter((path) => !redundant.includes(path.join(".")))
      .map((path) => {
        const verdict = judge(live, edited(manifest, path));
        return { subject: `without ${path.join(".")}`, verdict, isRight: verdict !== "no-op" };
      }),
  };
}
