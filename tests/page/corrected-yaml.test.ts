// Applying a fix to YAML.
/** @module-tag browser */

import { expect, test } from "vitest";
import { recordToasts, Site } from "../support/browser/page.js";

const site = await Site.open();

test.each([
  ["keeps its comments", "a: 1 # note\nb: 1", /^a: "1" # note/, []],
  [
    "becomes JSON if an alias is in the way",
    "a: &x 1\nb: *x",
    /^\{\n {2}"a": "1",/,
    [expect.stringContaining("is JSON")],
  ],
])("corrected YAML %s", async (_, now, corrected, notes) => {
  const shown = await site.page();
  await shown.compare('{"a": "1", "b": 1}', now);
  const toasts = await recordToasts(shown.page);
  await shown.after(() => shown.page.getByRole("button", { name: "Try the edits" }).click());

  expect(await shown.text("new")).toMatch(corrected);
  expect(await toasts()).toEqual(notes);
});
