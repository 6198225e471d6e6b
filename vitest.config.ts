// How the tests run, by `npm test` and by `npx vitest run tests/package/NAME.test.ts`.

import { availableParallelism } from "node:os";
import { defineConfig } from "vitest/config";

/** Long enough for two slow cores that do other things too: a test that waits for its turn has not failed. */
const PATIENCE = 60_000;
/** Shorter, so that a test that fails says what it waited for. */
const POLL_PATIENCE = 30_000;

export default defineConfig({
  test: {
    include: ["tests/**/*.test.ts"],
    globalSetup: "tests/support/pack.ts",
    // Much of a page's test is waiting for the browser, so that two files at once pay off on two cores too.
    maxWorkers: Math.max(2, availableParallelism() - 1),
    testTimeout: PATIENCE,
    hookTimeout: PATIENCE,
    expect: { poll: { timeout: POLL_PATIENCE } },
  },
});
