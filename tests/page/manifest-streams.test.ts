// Two files of Kubernetes manifests on the page.
/** @module-tag browser */

import { expect, test } from "vitest";
import { Site, violations } from "../support/browser/page.js";

const site = await Site.open();

test("the gravest object comes first, and whatever is folded can be opened", async () => {
  const shown = await site.page();
  const { page } = shown;
  await shown.example("helm-upgrade");

  await expect
    .poll(() => page.locator(".object h2 code").allInnerTexts())
    .toEqual(["PersistentVolumeClaim tickets", "Deployment ferry", "Service ferry"]);
  expect(await page.locator(".pair").getByText("metadata.labels.chart").count()).toBe(1);
  expect(await page.getByRole("button", { name: /^Try the/ }).count()).toBe(0);
  expect(await page.locator("[data-code=many-resources]").count()).toBe(0);
  expect(await page.locator(".overview .verdict.destroy").count()).toBe(1);

  await page.getByText("In 3 objects").click();
  await page.getByText("ServiceAccount ferry").waitFor();
  await page.getByText("Removed values").click();
  await page.locator(".object-values").getByText("10Gi").waitFor();
  expect(await violations(shown)).toEqual([]);
});

test("reordered objects are no change", async () => {
  const shown = await site.page();
  const stream = (...names: string[]) =>
    names.map((name) => `apiVersion: v1\nkind: Service\nmetadata: {name: ${name}}\n`).join("---\n");
  await shown.compare(stream("a", "b"), stream("b", "a"));

  expect(await shown.title()).toBe("No changes in 2 objects");
});

const SERVICE = { apiVersion: "v1", kind: "Service", metadata: { name: "ferry" } };
const streamWith = (object: object) => JSON.stringify([SERVICE, object]);

test("the details of a schema are counted, and displace no other row", async () => {
  const shown = await site.page();
  const definition = (properties: object) => ({
    apiVersion: "apiextensions.k8s.io/v1",
    kind: "CustomResourceDefinition",
    metadata: { name: "boats.example.com" },
    spec: { versions: [{ name: "v1", schema: { openAPIV3Schema: { properties } } }] },
  });
  const added = Object.fromEntries(
    Array.from({ length: 510 }, (_, at) => [`field${at}`, { type: "string" }]),
  );
  await shown.compare(
    streamWith(definition({ size: { type: "integer" } })),
    streamWith(definition({ ...added, size: { type: "integer", maximum: 9 } })),
  );

  const paths = () => shown.attributes("tbody.row", "data-path");
  expect(await paths()).toEqual([expect.stringMatching(/size\.maximum$/)]);
  expect(await shown.page.locator(".overview .destroy, .more-rows").count()).toBe(0);

  await shown.page.locator("summary", { hasText: "510 new fields" }).click();
  await shown.page.locator(".more-rows").click();
  await expect.poll(paths).toHaveLength(511);
  await expect
    .poll(() => shown.attributes("tbody:focus-within", "data-path"))
    .toEqual([(await paths())[500]]);
});

test.each([
  { lines: 1, isVisible: true },
  { lines: 200, isVisible: false },
])(
  "the values of an added object with $lines lines are visible: $isVisible",
  async ({ lines, isVisible }) => {
    const shown = await site.page();
    const config = { ...SERVICE, kind: "ConfigMap", data: { timetable: "at noon\n".repeat(lines) } };
    await shown.compare(JSON.stringify([SERVICE]), streamWith(config));

    expect(await shown.page.locator(".object-values").isVisible()).toBe(isVisible);
    expect(await shown.page.getByText(/^Added values: \d+$/).isVisible()).toBe(!isVisible);
  },
);

test("other documents come last without a verdict, and numbers keep their spelling", async () => {
  const shown = await site.page();
  const stream = (version: string, mode: string) =>
    `Pulled: ferry-${version}\n---\napiVersion: v1\nkind: Boat\nmetadata: {name: ferry}\nmode: ${mode}\n`;
  await shown.compare(stream("1", "0644"), stream("2", "0600"));

  const titles = shown.page.locator(".object h2");
  await expect.poll(() => titles.locator("code").allInnerTexts()).toEqual(["Boat ferry", "Other documents"]);
  expect((await titles.last().innerText()).trim()).toBe("Other documents");
  expect(await shown.page.locator(".object").first().innerText()).toMatch(/0644.*0600/s);
  expect(await violations(shown)).toEqual([]);
});
