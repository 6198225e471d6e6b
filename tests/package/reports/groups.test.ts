// Similar changes share a row, and those that differ stay visible.

import { expect, test } from "vitest";
import { review, toText } from "whyreplace";
import { planView } from "#package/view/report.js";
import { plainText } from "#package/view/rich-text.js";
import { spanText } from "#package/view/values/display.js";
import { readPlan } from "../../support/corpus.js";
import { type Planned, planOf, replaced, updated } from "../../support/plans.js";

const range = <Item>(length: number, make: (index: number) => Item) =>
  Array.from({ length }, (_, index) => make(index));

const rowsOf = (plan: Planned[] | Uint8Array, verbose = false) =>
  planView(review(Array.isArray(plan) ? planOf(plan) : plan), { verbose }).sections.flatMap(
    ({ destructive, updates, others }) => [destructive, updates, others].flatMap(({ items }) => items),
  );

test("one edit is one row across types, with a pattern for each", () => {
  const tag = (address: string) => updated(address, '{"tags": {"v": "1"}}', '{"tags": {"v": "2"}}');
  const [row, ...others] = rowsOf([
    ...range(4, (index) => tag(`a.svc${index}`)),
    tag("b.x[0]"),
    tag("b.x[1]"),
    tag("c.y"),
  ]);
  expect([others, plainText(row?.title ?? [])]).toEqual([[], "7 resources"]);
  expect(row?.members.items).toMatchObject([
    { name: "a.svc*", count: 4, keys: ["0", "1", "2", "3"] },
    { name: "b.x[*]", count: 2 },
    { name: "c.y", count: 1 },
  ]);
});

test.each([40, 2000])("an unusual value among %d different ones comes first", (count) => {
  const cidr = (index: number) => (index === count - 3 ? "172.16.0.0/12" : `10.${index}.7.0/24`);
  const [row] = rowsOf(
    range(count, (index) => updated(`t.r${index}`, '{"a": "x", "b": 1}', `{"a": "${cidr(index)}", "b": 2}`)),
  );
  expect(row).toMatchObject({ count, variants: count, attributes: [{ path: "b" }] });
  expect(row?.members.items[0]?.attributes.map((each) => spanText(each.new?.spans ?? []))).toEqual([
    '"172.16.0.0/12"',
  ]);
  expect(row?.members.omitted).toBe(Math.max(0, count - 50));
});

test("a value that only the last of many resources lacks is not called shared, live or stored", () => {
  const after = (index: number) =>
    JSON.stringify({ name: `n${index}`, size: index === 499 ? 3 : 2, zone: "b" });
  const plan = review(
    planOf(
      range(500, (index) => updated(`t.r${index}`, '{"name": "", "size": 1, "zone": "a"}', after(index))),
    ),
  );
  const [row] = planView(plan).sections[0]?.updates.items ?? [];
  expect([row?.attributes.map(({ path }) => path), row?.members.items[0]?.name]).toEqual([
    ["zone"],
    "t.r499",
  ]);
  expect(toText(JSON.parse(JSON.stringify(plan)))).toBe(toText(plan));
});

test("an outlier comes first, even if no value has a majority", () => {
  const policy = (index: number) => (index === 97 ? "PowerUser" : index % 2 ? "ReadOnly" : `Custom${index}`);
  const after = (index: number) => JSON.stringify({ role: `role-${index}`, policy: policy(index) });
  const [row] = rowsOf(
    range(100, (index) => ({ address: `t.r${index}`, actions: ["create"], after: after(index) })),
  );
  expect(row?.members.items[0]?.name).toBe("t.r97");
});

test("a create with an extra attribute comes first", () => {
  const after = (index: number) =>
    JSON.stringify({ name: `n${index}`, ...(index === 90 && { public: true }) });
  const [row] = rowsOf(
    range(100, (index) => ({ address: `t.r${index}`, actions: ["create"], after: after(index) })),
  );
  expect(row?.members.items[0]).toMatchObject({
    name: "t.r90",
    attributes: [{ path: "name" }, { path: "public" }],
  });
});

test("resources with many changes are grouped, and their rows are limited", () => {
  const values = (offset: number) =>
    JSON.stringify(Object.fromEntries(range(40, (key) => [`k${key}`, key + offset])));
  const rows = rowsOf(range(20, (index) => updated(`t.r${index}`, values(100), values(200 + index))));
  expect(rows).toMatchObject([{ count: 20, members: { omitted: 17 } }]);
  expect(rows[0]?.members.items[0]?.note).toEqual(["(10 over the limit)"]);
});

test("advice that quotes one of several values names its resource", () => {
  const [row] = rowsOf(range(5, (index) => replaced(`t.r${index}`, "name", `"a${index}"`, '"b"')));
  expect(row?.advice).toMatchObject([{ kind: "keep", subject: "t.r0" }]);
});

test("a renamed module is one cause with one block", () => {
  const [cause] = rowsOf(readPlan("terraform-aws/d-module-renamed.json"));
  expect([cause?.count, cause?.advice.flatMap(({ snippets }) => snippets)]).toMatchObject([
    2,
    [{ language: "hcl" }],
  ]);
});

test("a likely rename shows the old value of an attribute that also changes", () => {
  const rows = rowsOf(readPlan("terraform-aws/d-renamed-and-changed-without-moved.json"));
  const retention = rows.map(({ attributes }) => attributes.find(({ path }) => path === "retention_in_days"));
  expect(retention).toMatchObject([{ symbol: "~", old: { type: "number" }, new: { type: "number" } }]);
});

test("the verbose report repeats shared code for each resource", () => {
  const rows = rowsOf(readPlan("terraform-aws/d-subnet-removed-from-middle.json"), true);
  expect(rows.map(({ advice: [first] }) => [first?.repeated, first?.snippets.length])).toEqual(
    range(3, () => [false, 1]),
  );
});

test.each([
  ["scalars", range(12, (index) => `subnet-${index}`), { type: "list" }],
  ["keyed items", range(12, (index) => ({ name: `K${index}`, value: `v${index}` })), null],
])("a reordered list of %s is one row", (_, list, value) => {
  const plan = [updated("t.a", JSON.stringify({ list }), JSON.stringify({ list: [...list].reverse() }))];
  expect(rowsOf(plan)[0]?.attributes).toMatchObject([{ label: "Order differs", old: value, new: value }]);
});

test("only a long report repeats its totals at the end", () => {
  const lines = (count: number) =>
    toText(review(planOf(range(count, (index) => updated(`t.r${index}`, `{"a${index}": 1}`, "{}")))))
      .trimEnd()
      .split("\n");
  expect([2, 20].map((count) => lines(count).at(-1) === lines(count)[0])).toEqual([false, true]);
});

test("creations show many shared values once", () => {
  const shared = Object.fromEntries([..."abcdefghi"].map((key) => [key, key]));
  const created = (name: string) => ({
    address: `t.${name}`,
    actions: ["create"],
    after: JSON.stringify({ ...shared, name }),
  });
  const rows = rowsOf([created("x"), created("y")]);
  expect(rows.map(({ count, attributes }) => [count, attributes.length])).toEqual([[2, 9]]);
});

test("resources with the same edit each count their own hidden attributes", () => {
  const withUnknown = (address: string, unknown: string) => {
    const resource = replaced(address, "zone", '"a"', '"b"');
    return { ...resource, change: { ...resource.change, after_unknown: unknown } };
  };

  const rows = rowsOf([
    withUnknown("t.a", '{"id": true}'),
    withUnknown("t.b", '{"id": true, "arn": true, "owner": true}'),
  ]);
  expect(rows).toMatchObject([{ count: 2, folded: [{ reason: "computed", count: 4 }] }]);
});

const firewall = (port: number) =>
  JSON.stringify({
    rule: [
      { name: "web", protocol: "tcp", port },
      { name: "dns", protocol: "udp", port: 53 },
    ],
  });

test.each([
  ["t.plain", "t.marked"],
  ["t.marked", "t.plain"],
])("%s and %s do not share context that one marks as sensitive", (...addresses) => {
  const marks = '{"rule": [{"protocol": true}, {}]}';
  const plan = addresses.map((address) => ({
    ...updated(address, firewall(80), firewall(81)),
    change: address === "t.marked" ? { before_sensitive: marks, after_sensitive: marks } : {},
  }));

  const showingValue = rowsOf(plan).filter(({ attributes }) => JSON.stringify(attributes).includes("tcp"));
  expect(showingValue).toMatchObject([{ name: "t.plain", count: 1 }]);
});

test("two types do not share context that a rule masks in one", () => {
  const plan = planOf(["plain.a", "masked.a"].map((address) => updated(address, firewall(80), firewall(81))));
  const report = review(plan, { rules: { masked: { "rule[*].protocol": "secret" } } });

  const rows = planView(report).sections.flatMap(({ updates }) => updates.items);
  const showingValue = rows.filter(({ attributes }) => JSON.stringify(attributes).includes("tcp"));
  expect(showingValue).toMatchObject([{ name: "plain.a", count: 1 }]);
});

test.each([
  ["plain", "hidden"],
  ["hidden", "plain"],
])("%s and %s do not share values that one hides with hideDiffs", (...names) => {
  const steps = names.map((name) => {
    const urn = `urn:pulumi:dev::shop::acme:index:App::${name}`;
    const hideDiffs = name === "hidden" ? ["size"] : [];
    const state = (size: string) => ({ urn, type: "acme:index:App", inputs: { size }, hideDiffs });
    return { op: "update", urn, oldState: state("small"), newState: state("large"), diffReasons: ["size"] };
  });

  const rows = rowsOf(Buffer.from(JSON.stringify({ steps, changeSummary: { update: 2 } })));
  const showingValue = rows.filter(({ attributes }) => JSON.stringify(attributes).includes("large"));
  expect(showingValue).toMatchObject([{ name: "acme:index:App plain", count: 1 }]);
});
