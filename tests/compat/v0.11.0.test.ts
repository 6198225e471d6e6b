// Programs and stored data that are new in release 0.11.0.
/** @module-tag smoke */

import { expect, test } from "vitest";
import { actionsOf, currentReport, testStoredRelease } from "./stored-release.js";
import { fixture } from "./support.js";

test("the objects of a line diff keep their names and actions", () => {
  const saved = JSON.parse(fixture("0.11.0/objects-report.json"));
  expect(actionsOf(currentReport("0.11.0", "%objects.diff"))).toEqual(actionsOf(saved));
});

testStoredRelease("0.11.0", "0.11.0", [
  // Beside other objects, a selector gets a sentence instead of an edit, which could disconnect a Service.
  ["objects", "%objects.diff", "hoist", [".objects.0.report.conclusion.fix.edits.0"]],
  ["reading", "%reading.diff", "annotations"],
]);
