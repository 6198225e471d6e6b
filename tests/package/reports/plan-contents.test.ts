// The contents and sections of a long plan, and the values that similar creations share.

import { expect, test } from "vitest";
import { review } from "whyreplace";
import { similarRows } from "#package/view/document/similar.js";
import type { RowView } from "#package/view/document/types.js";
import { plainText } from "#package/view/rich-text.js";
import { PlanDocument } from "../../../www/src/report/document.js";
import { LONG_CREATIONS, longPlan } from "../../support/long-plan.js";
import { entriesOf } from "../../support/plan-document.js";
import { planOf, replaced } from "../../support/plans.js";

const documentOf = (plan: string | object) => new PlanDocument(review(plan));

const sectionsIn = (plan: string | object) =>
  documentOf(plan)
    .overview()
    .contents[0]?.items.map(({ name, types }) => [
      name,
      ...types.map(({ label, ids }) => `${label} ${ids.length}`),
    ]);

test("a long plan lists its types by module, and a short one has no contents", () => {
  expect(sectionsIn(longPlan())).toEqual([
    ["", "zone 1"],
    ["module.data", "user 12"],
    ["module.web", "rule 12"],
  ]);
  expect(sectionsIn(planOf(LONG_CREATIONS.slice(0, 19)))).toBeUndefined();
});

test("a plan inside one module is divided by its submodules, and one without modules by type", () => {
  const moved = (address: (old: string) => string) =>
    planOf(LONG_CREATIONS.map((change) => ({ ...change, address: address(change.address) })));

  expect(sectionsIn(moved((old) => `module.all["a.b"].${old}`))?.map(([name]) => name)).toEqual([
    "module.all",
    "module.all.module.data",
    "module.all.module.web",
  ]);
  expect(sectionsIn(moved((old) => old.replace(/^module\.\w+\./, "")))).toEqual([
    ["", "rule 12", "user 12", "zone 1"],
  ]);
});

test("Pulumi components and CDK constructs are sections", () => {
  const steps = Array.from({ length: 20 }, (_, index) => {
    const urn = `urn:pulumi:dev::shop::shop:index:${index % 2 ? "Api" : "Site"}$aws:s3/bucket:Bucket::b${index}`;
    return { op: "create", urn, newState: { urn, type: "aws:s3/bucket:Bucket", inputs: {} } };
  });
  expect(sectionsIn({ steps, changeSummary: { create: 20 } })).toEqual([
    ["shop:index:Api", "s3/bucket:Bucket 10"],
    ["shop:index:Site", "s3/bucket:Bucket 10"],
  ]);

  const lines = steps.map(
    (_, index) => `[+] AWS::SQS::Queue ${index % 2 ? "Api" : "Site"}/Q${index} Q${index}ABCD1234`,
  );
  expect(
    sectionsIn(
      ["Stack Shop", "Resources", ...lines, "", "✨  Number of stacks with differences: 1"].join("\n"),
    ),
  ).toEqual([
    ["Api", "SQS::Queue 10"],
    ["Site", "SQS::Queue 10"],
  ]);
});

test("a cause stays before the sections, and every change has one row", () => {
  const document = documentOf(longPlan(replaced("module.web.store_disk.a", "zone", '"a"', '"b"')));
  const titles = document.batch(0).cards.map(({ kind, title }) => `${kind} ${plainText(title)}`);

  expect(titles[0]).toMatch(/^cause /);
  expect(titles.slice(1)).toEqual(["section Top level", "section module.data", "section module.web"]);
  expect(new Set(entriesOf(document).map(({ id }) => id)).size).toBe(26);
  expect(entriesOf(document)).toHaveLength(26);
});

test("similar creations share their equal values, and the others are columns", () => {
  const rows = entriesOf(documentOf(longPlan())).flatMap(({ row }) =>
    row?.name.includes("store_rule") ? row : [],
  );
  const { prefix, shared, columns, members } = similarRows(rows as [RowView]);

  expect(new Set(rows.map(({ similarKey }) => similarKey)).size).toBe(1);
  expect({ prefix, shared: shared.map(({ path }) => path), columns }).toEqual({
    prefix: "module.web.store_rule.",
    shared: ["protocol"],
    columns: ["port"],
  });
  expect(members.map(({ own }) => own.length)).toEqual(Array(12).fill(1));
});
