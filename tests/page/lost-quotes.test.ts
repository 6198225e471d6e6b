// The page shows the note on lost quotes below its row, and reads a printed pair as the CLI does.
/** @module-tag browser */

import { beforeEach, expect, test } from "vitest";
import { Site } from "../support/browser/page.js";

const site = await Site.open();
const shown = await site.tab();
beforeEach(() => site.page());

const notes = () => shown.page.locator("tbody.row .condition").allInnerTexts();

test.each([
  ["a changed value", '"1.1"'],
  ["an undecided value, in place of its condition", "1.1"],
])("the note is below %s", async (_, value) => {
  await shown.compare('{"version": "1.10"}', `{"version": ${value}}`, "");
  expect(await notes()).toEqual([expect.stringContaining("Quotes may be missing")]);
});

test("Python's None is no string", async () => {
  await shown.after(() => shown.paste("old: {'zone': 'None'}\nnew: {'zone': None}"));
  expect(await shown.attributes("tbody.row", "data-row")).toEqual(["zone"]);
});
