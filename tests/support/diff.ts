// Runs each call of `diff` through both entry points.

import { expect } from "vitest";
import * as large from "whyreplace";
import * as small from "whyreplace/diff";

function outcomeOf(run: () => small.Diff): { result: small.Diff } | { error: unknown } {
  try {
    return { result: run() };
  } catch (error) {
    return { error };
  }
}

/** Returns or throws as `whyreplace/diff` does. The test fails if the main entry point does otherwise. */
export const diff: typeof small.diff = (old, now, options) => {
  const outcome = outcomeOf(() => small.diff(old, now, options));
  // A hard assertion would throw, and so satisfy a test that expects a refusal.
  expect.soft(outcomeOf(() => large.diff(old, now, options))).toStrictEqual(outcome);

  if ("error" in outcome) throw outcome.error;
  return outcome.result;
};
