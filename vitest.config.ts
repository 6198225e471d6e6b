// Configures `npm test` and `npm run test:quick`.

import { availableParallelism } from "node:os";
import { defineConfig } from "vitest/config";

/** Long enough that tests do not time out on two slow, contended cores. */
const PATIENCE = 60_000;
/** Shorter, so that a failure reports what it was polling for. */
const POLL_PATIENCE = 30_000;

export default defineConfig({
  test: {
    include: ["tests/**/*.test.ts"],
    globalSetup: "tests/support/pack.ts",
    // Page tests mostly wait for the browser, so two workers help even on two cores.
    maxWorkers: Math.max(2, availableParallelism() - 1),
    testTimeout: PATIENCE,
    hookTimeout: PATIENCE,
    expect: { poll: { timeout: POLL_PATIENCE } },
  },
});
