// A value that only a live Kubernetes object has is open, unless it is a known default or the annotation lists it.

import { describe, expect, test } from "vitest";
import { compare, toText } from "whyreplace";
import { facts } from "whyreplace/provider-facts";

type Fields = Record<string, unknown>;

const object = (apiVersion: string, kind: string, fields: Fields) => ({
  apiVersion,
  kind,
  metadata: { name: "web" },
  ...fields,
});
const deployment = (spec: Fields) => object("apps/v1", "Deployment", { spec: { template: { spec } } });
const service = (...ports: Fields[]) => object("v1", "Service", { spec: { ports } });

function live(manifest: Fields, applied?: Fields) {
  const annotations = applied && {
    "kubectl.kubernetes.io/last-applied-configuration": JSON.stringify(applied),
  };
  return { ...manifest, metadata: { name: "web", uid: "1", annotations } };
}

const variables = (...names: string[]) => names.map((name) => ({ name, value: `${name}-value` }));
const app = (names: string[], fields = {}) => ({
  name: "app",
  image: "app:1",
  env: variables(...names),
  ...fields,
});
const pods = (...containers: Fields[]) => deployment({ containers });
const proxy = { name: "proxy", image: "proxy:1" };

const SPEC = "spec.template.spec";
const manifest = pods(app(["A", "B"]));

describe.each<[string, Fields, Fields, string[]]>([
  ["a last variable", pods(app(["A", "B", "X"])), manifest, [`${SPEC}.containers[0].env[name="X"]`]],
  ["a first variable", pods(app(["X", "A", "B"])), manifest, [`${SPEC}.containers[0].env[name="X"]`]],
  [
    "a sidecar and its variable",
    pods(proxy, app(["A", "X", "B"])),
    manifest,
    [`${SPEC}.containers[name="app"].env[name="X"]`, `${SPEC}.containers[name="proxy"]`],
  ],
  [
    "a key that another container sets",
    pods(app(["A"], { args: ["-v"] }), { ...proxy, args: ["-q"] }),
    pods(app(["A"], { args: ["-v"] }), proxy),
    [`${SPEC}.containers[1].args`],
  ],
  [
    "a port before one with defaults",
    service({ port: 9090, targetPort: 9091 }, { port: 80, targetPort: 80, protocol: "TCP" }),
    service({ port: 80 }),
    ["spec.ports[port=9090]"],
  ],
  [
    "a key of a custom resource",
    object("example.com/v1", "Queue", { spec: { size: 1, tier: "gold" } }),
    object("example.com/v1", "Queue", { spec: { size: 1 } }),
    ["spec.tier"],
  ],
])("%s", (_, stored, written, patterns) => {
  test.each([
    ["without an annotation", undefined],
    ["if the annotation lacks it", written],
  ])("is open %s, and one answer settles it", (_, applied) => {
    const { open, expected, reasons } = compare(live(stored, applied), written, { facts }).conclusion;
    expect(open?.keys.map(({ pattern }) => pattern)).toEqual(patterns);
    expect(expected).toMatchObject({ action: "update", atLeast: "no-op" });
    expect(reasons.filter(({ kind }) => kind === "never-applied")).toHaveLength(
      applied ? patterns.length : 0,
    );

    const rules = { "*": Object.fromEntries(open?.keys.map(({ pattern, rule }) => [pattern, rule]) ?? []) };
    const answered = compare(live(stored, applied), written, { facts, rules });
    expect(answered.conclusion.expected.verdict).toBe("no-change");
    expect(answered.findings.filter((finding) => finding.class !== "ignored")).toEqual([]);
  });

  test("is removed if the annotation lists it", () => {
    const { open, expected } = compare(live(stored, stored), written, { facts }).conclusion;
    expect(open).toBeUndefined();
    expect(expected).toMatchObject({ atLeast: "update", paths: patterns });
  });
});

test.each<[string, Fields, Fields]>([
  ["between two manifests", pods(app(["A", "B", "X"])), manifest],
  ["between two live objects", live(pods(app(["A", "B", "X"]))), live(manifest)],
  [
    "from an atomic list",
    live(deployment({ tolerations: [{ key: "a" }, { key: "b" }] })),
    deployment({ tolerations: [{ key: "a" }] }),
  ],
  ["by an edit of its port", live(service({ port: 80 })), service({ port: 81 })],
])("an element is removed %s", (_, old, now) => {
  const { open, expected } = compare(old, now, { facts }).conclusion;
  expect([open, expected.atLeast]).toEqual([undefined, "update"]);
});

test("an open element hides no edit, and no change of order", () => {
  const old = live(pods(proxy, app(["A", "B", "X"])));
  const pathsFor = (container: Fields) =>
    compare(old, pods(container), { facts }).conclusion.open?.expected.paths;

  expect(pathsFor(app(["A", "B"], { image: "app:2" }))).toEqual([`${SPEC}.containers[name="app"].image`]);
  expect(pathsFor(app(["B", "A"]))).toEqual([`${SPEC}.containers[name="app"].env`]);
});

test("a rule that selects an element by index still applies", () => {
  const rules = { "*": { [`${SPEC}.containers[0].image`]: "immutable" } };
  const old = live(pods(app(["A"]), proxy));
  expect(compare(old, pods(app(["A"], { image: "app:2" })), { facts, rules }).verdict.action).toBe("replace");
});

test("the empty annotations that kubectl records prove no removal", () => {
  const old = live(manifest, { ...manifest, metadata: { name: "web", annotations: {} } });
  Object.assign(old.metadata.annotations ?? {}, { owner: "mesh" });
  expect(compare(old, manifest, { facts }).conclusion.expected.atLeast).toBe("no-op");
});

test("the report on a sidecar that was never applied", () => {
  expect(
    toText(compare(live(pods(proxy, app(["A", "B"])), manifest), manifest, { facts })),
  ).toMatchSnapshot();
});
