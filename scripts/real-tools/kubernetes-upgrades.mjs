// @ts-check
// Applies one written manifest after another, and checks the verdict on the two and its fix against the API server.

import { edited } from "./kubernetes-checks.mjs";
import { NAMESPACE } from "./kubernetes-manifests.mjs";

/**
 * @typedef {import("./kubernetes-manifests.mjs").Manifest} Manifest
 * @typedef {"updated" | "second object" | "immutable" | "invalid"} UpgradeAnswer
 * @typedef {{ subject: string, old: Manifest, now: Manifest, answer: UpgradeAnswer }} Upgrade
 * @typedef {{ expected: { verdict: string }, reasons: { kind: string }[] }} UpgradeConclusion
 * @typedef {(old: Manifest, now: Manifest) => { conclusion: UpgradeConclusion, correctedNew(): string | null }} Compare
 * @typedef {(manifest: Manifest, isDryRun: boolean) => Promise<{ ok: boolean, body: any }>} Apply
 */

const LABELS = { app: "crane", tier: "yard" };
const CONTAINERS = [{ name: "main", image: "crane:1", env: [{ name: "PORT", value: "80" }] }];

/** @type {(apiVersion: string, kind: string, name: string, spec: object) => Manifest} */
const manifest = (apiVersion, kind, name, spec) => ({ apiVersion, kind, metadata: { name }, spec });

/** @type {(name: string, suspend: boolean) => Manifest} */
const job = (name, suspend) =>
  manifest("batch/v1", "Job", name, {
    ...(suspend && { suspend }),
    template: { metadata: { labels: LABELS }, spec: { containers: CONTAINERS, restartPolicy: "Never" } },
  });

const DEPLOYMENT = manifest("apps/v1", "Deployment", "upgraded", {
  selector: { matchLabels: LABELS },
  template: { metadata: { labels: LABELS }, spec: { containers: CONTAINERS } },
});

const CLAIM = manifest("v1", "PersistentVolumeClaim", "upgraded", {
  accessModes: ["ReadWriteOnce"],
  storageClassName: "slow",
  resources: { requests: { storage: "1Gi" } },
});

const BALANCER = manifest("v1", "Service", "upgraded", {
  type: "LoadBalancer",
  loadBalancerClass: "example.com/inner",
  ports: [{ port: 80 }],
});

/** @type {(subject: string, answer: UpgradeAnswer, old: Manifest, edits: Record<string, unknown>) => Upgrade} */
function upgrade(subject, answer, old, edits) {
  const now = Object.entries(edits).reduce(
    (each, [path, value]) => edited(each, path.split("."), value),
    old,
  );
  return { subject, old, now, answer };
}

/** @type {(labels: Record<string, string>) => Record<string, unknown>} */
const selecting = (labels) => ({
  "spec.selector.matchLabels": labels,
  "spec.template.metadata.labels": labels,
});

const POD_LABEL = { "spec.template.metadata.labels.tier": "dock" };

/** Each has the answer of Kubernetes 1.34, which `npm test` relies on and `checkUpgrades` confirms. */
export const UPGRADES = [
  upgrade("a written namespace", "updated", DEPLOYMENT, { "metadata.namespace": NAMESPACE }),
  upgrade("another name", "second object", DEPLOYMENT, { "metadata.name": "renamed" }),
  upgrade("another namespace", "second object", edited(DEPLOYMENT, ["metadata", "namespace"], NAMESPACE), {
    "metadata.namespace": "kube-public",
  }),
  upgrade("a removed selector label", "immutable", DEPLOYMENT, selecting({ app: "crane" })),
  upgrade("a renamed selector label", "immutable", DEPLOYMENT, selecting({ app: "crane", area: "yard" })),
  upgrade("an added selector label", "immutable", DEPLOYMENT, selecting({ ...LABELS, area: "north" })),
  upgrade("a selected pod label", "invalid", DEPLOYMENT, POD_LABEL),
  upgrade("a removed pod label", "invalid", DEPLOYMENT, {
    "spec.template.metadata.labels": { app: "crane" },
  }),
  upgrade("an added pod label", "updated", DEPLOYMENT, { "spec.template.metadata.labels.area": "north" }),
  upgrade("a removed variable", "updated", DEPLOYMENT, { "spec.template.spec.containers.0.env": undefined }),
  upgrade("a number in a variable", "invalid", DEPLOYMENT, {
    "spec.template.spec.containers.0.env.0.value": 81,
  }),
  upgrade("a Job's pod label", "immutable", job("upgraded", false), POD_LABEL),
  upgrade("a Job's pod label and image", "immutable", job("upgraded", false), {
    ...POD_LABEL,
    "spec.template.spec.containers.0.image": "crane:2",
  }),
  upgrade("a Job's node selector", "immutable", job("upgraded", false), {
    "spec.template.spec.nodeSelector": { disk: "fast" },
  }),
  upgrade("a suspended Job's pod label", "updated", job("upgraded-suspended", true), POD_LABEL),
  upgrade("a claim's class", "immutable", CLAIM, { "spec.storageClassName": "fast" }),
  upgrade("a claim's removed class", "immutable", CLAIM, { "spec.storageClassName": undefined }),
  upgrade("a balancer's class", "immutable", BALANCER, { "spec.loadBalancerClass": "example.com/outer" }),
  upgrade("a balancer's removed class", "immutable", BALANCER, { "spec.loadBalancerClass": undefined }),
  upgrade("a class that goes with the type", "updated", BALANCER, {
    "spec.type": "ClusterIP",
    "spec.loadBalancerClass": undefined,
  }),
];

/** @type {(conclusion: UpgradeConclusion) => UpgradeAnswer} An undecided verdict raises no alarm, so it counts as an update. */
export function predictedAnswer({ expected: { verdict }, reasons }) {
  if (verdict === "rejected") return "invalid";
  if (verdict !== "replace" && verdict !== "likely-replace") return "updated";
  return reasons.some(({ kind }) => kind === "other-object") ? "second object" : "immutable";
}

/** @type {(apply: Apply, manifest: Manifest, uid: string) => Promise<UpgradeAnswer>} */
async function serverAnswer(apply, manifest, uid) {
  const { ok, body } = await apply(manifest, true);
  if (ok) return body.metadata.uid === uid ? "updated" : "second object";
  return /immutable|may not change/.test(body.message) ? "immutable" : "invalid";
}

/** @type {(apply: Apply, compare: Compare) => Promise<void>} */
export async function checkUpgrades(apply, compare) {
  const problems = [];
  let fixes = 0;

  for (const { subject, old, now, answer } of UPGRADES) {
    const created = await apply(old, false);
    if (!created.ok) throw new Error(created.body.message);

    const { uid } = created.body.metadata;
    const report = compare(old, now);
    const [actual, predicted] = [await serverAnswer(apply, now, uid), predictedAnswer(report.conclusion)];
    if (actual !== answer || actual !== predicted)
      problems.push(`${subject}: ${actual}, but listed as ${answer} and predicted as ${predicted}`);

    const corrected = report.correctedNew();
    if (corrected === null) continue;
    fixes++;
    const afterFix = await serverAnswer(apply, JSON.parse(corrected), uid);
    if (afterFix !== "updated") problems.push(`${subject}: ${afterFix} after the fix`);
  }

  for (const problem of problems) console.log(`wrong: ${problem}`);
  console.log(`upgrades: ${problems.length} wrong, of ${UPGRADES.length} verdicts and ${fixes} fixes`);
  if (problems.length > 0) process.exitCode = 1;
}
