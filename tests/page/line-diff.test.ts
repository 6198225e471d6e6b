// A pasted line diff with several objects.
/** @module-tag browser */

import { expect, test } from "vitest";
import { Site, violations } from "../support/browser/page.js";

const site = await Site.open();

const retyped = (name: string) => `--- live\n+++ ${name}\n@@ -1 +1 @@\n-size: 2\n+size: "2"\n`;
const DIFF = retyped("mill") + retyped("kiln");

test("each object has a table, and advice for providers waits for a rule", async () => {
  const shown = await site.page();
  const { page } = shown;
  await shown.clear();
  await shown.after(() => shown.paste(DIFF));

  await expect.poll(() => page.locator(".object h2 code").allInnerTexts()).toEqual(["mill", "kiln"]);
  expect(await page.locator(".object tbody.row").count()).toBe(2);
  expect(await page.getByText("If this returns after each apply").count()).toBe(1);
  expect(
    await page
      .locator(".object")
      .getByText(/Normalize /)
      .count(),
  ).toBe(0);
  expect(await violations(shown)).toEqual([]);

  await shown.set({ rules: '{"*": {"size": "immutable"}}' });
  await expect
    .poll(() =>
      page
        .locator(".object")
        .getByText(/Normalize /)
        .count(),
    )
    .toBe(2);
});

const dryRun = (name: string) => `--- /tmp/LIVE-1/apps.v1.Deployment.dock.${name}
+++ /tmp/MERGED-2/apps.v1.Deployment.dock.${name}
@@ -1,4 +1,4 @@
 metadata:
-  generation: 1
+  generation: 2
 spec:
-  replicas: 4
+  replicas: 5
`;

test("an object states its verdict only in its title, and the editor marks only its real changes", async () => {
  const shown = await site.page();
  const { page } = shown;
  await shown.clear();
  await shown.after(() => shown.paste(dryRun("horn") + dryRun("lamp")));

  expect(await shown.title()).toBe("2 to update in place");
  expect(await page.locator(".object h2 > span").allInnerTexts()).toEqual([
    "Update in place",
    "Update in place",
  ]);
  expect(await page.locator(".pair").getByText("dry run").count()).toBe(1);
  expect(await page.locator(".object table:not(.without-effects)").count()).toBe(0);
  await expect.poll(() => shown.marks("old")).toContainEqual(expect.stringMatching(/^ignored: .*generation/));
});

test.each(["", "size: 2"])("a diff hides the New editor, until Old is %j", async (text) => {
  const shown = await site.page();
  await shown.clear();
  await shown.field("new").focus();
  await shown.paste(DIFF);

  await shown.field("new").waitFor({ state: "hidden" });
  await shown.page.locator("#old-field:focus").waitFor();

  await shown.fill("old", text);
  await expect.poll(() => shown.field("new").isVisible()).toBe(true);
});

test("the focus reaches an object that was not laid out", async () => {
  const shown = await site.page();
  const diff = Array.from({ length: 40 }, (_, index) => retyped(`mill${index}`)).join("");
  await shown.compare(diff, "");

  const last = shown.page.locator(".object").last();
  expect(await last.evaluate((card) => getComputedStyle(card).contentVisibility)).toBe("auto");

  const details = last.locator("button.disclosure");
  await details.focus();
  const isInView = (button: Element) => {
    const { top, bottom } = button.getBoundingClientRect();
    return button.matches(":focus") && top >= 0 && bottom <= innerHeight;
  };
  await expect.poll(() => details.evaluate(isInView)).toBe(true);
});
