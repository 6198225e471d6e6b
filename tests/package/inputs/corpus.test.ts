// Real plans, read whole: the format of each, and how many of each action it states, as scripts/generate/corpus-counts.mjs counted
// them. Third-party plans are not committed, and are tested only if WHYREPLACE_CORPUS is set.

import { describe, expect, test } from "vitest";
import * as whyreplace from "whyreplace";
import counts from "../../corpus-counts.json";
import { isAvailable, readPlan } from "../../support/corpus.js";

describe("real plans", () => {
  const available = Object.entries(counts).filter(([file]) => isAvailable(file));

  test.for(available)("%s", ([file, expected]) => {
    const report = whyreplace.review(readPlan(file));
    const stated = Object.fromEntries(
      Object.entries(report.summary.happens)
        .filter(([, count]) => count > 0)
        .sort(),
    );
    expect({ format: report.format, stated }).toEqual(expected);
    if (report.format === "refused") {
      const said = report.diagnostics.filter(({ severity }) => severity === "error");
      expect(said.flatMap(({ notes }) => notes).join(" ")).not.toBe("");
    }
    report.dispose();
  });
});
