// Which test files run on a machine without a browser.

import { expect, test } from "vitest";
import { skippedBrowserNote, testFiles } from "../../../scripts/checks/suites.mjs";

test("npm test skips only the files that open a browser, and counts them", () => {
  const kept = testFiles("development", false);
  const skipped = testFiles("development", true).filter((file) => !kept.includes(file));

  expect(kept).toContain("tests/page/documentation.test.ts");
  expect(skipped).toContain("tests/page/element.test.ts");
  expect(skipped).toContain("tests/page/subpath.test.ts");
  expect(skipped.filter((file) => !file.startsWith("tests/page/"))).toEqual([]);
  expect(skippedBrowserNote()).toContain(`Skipped ${skipped.length} of`);
});

test("the release suite skips nothing", () => {
  expect(testFiles("release", false)).toEqual(testFiles("release", true));
});
