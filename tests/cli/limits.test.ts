// Input limits and output errors.
/** @module-tag smoke */

import { type SpawnSyncReturns, spawnSync } from "node:child_process";
import { randomBytes } from "node:crypto";
import { truncateSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { MAX_BYTES, MAX_DEPTH } from "#package/cli/limits.js";
import { packed } from "../support/packed.js";
import { planOf, replaced } from "../support/plans.js";

const { folder, load } = packed();
const api = await load();
const CLI = "node node_modules/whyreplace/dist/package/cli.js";

const shell = (command: string): SpawnSyncReturns<string> =>
  spawnSync("bash", ["-o", "pipefail", "-c", command], { cwd: folder, encoding: "utf8" });

writeFileSync(join(folder, "plan.json"), planOf([replaced("db.main", "port", "1", "2")]));

// Under a real memory limit, V8's own allocations can fail first. This fails only the large buffers that hold input.
const LOW_MEMORY = "NODE_OPTIONS=--require=./low-memory.cjs";
writeFileSync(
  join(folder, "low-memory.cjs"),
  `const allocate = (size) => {
    if (typeof size === "number" && size > 2 ** 26) throw new RangeError("Array buffer allocation failed");
  };
  globalThis.Uint8Array = new Proxy(Uint8Array, {
    construct: (target, args) => (allocate(args[0]), new target(...args)),
  });
  const { allocUnsafeSlow } = Buffer;
  Buffer.allocUnsafeSlow = (size) => (allocate(size), allocUnsafeSlow(size));`,
);

describe.runIf(process.platform === "linux")("command line", () => {
  test.each([
    `${LOW_MEMORY} ${CLI} huge.json`,
    `${LOW_MEMORY} ${CLI} < huge.json`,
    `yes | ${CLI}`,
    `${CLI} <(yes)`,
  ])("rejects oversized input: %s", { tags: "slow" }, (command) => {
    writeFileSync(join(folder, "huge.json"), "");
    truncateSync(join(folder, "huge.json"), MAX_BYTES + 1);
    expect(shell(command)).toMatchObject({ status: 2, stderr: expect.stringContaining("512 MiB") });
  });

  test("reports running out of memory while reading a pipe", () => {
    expect(shell(`yes | ${LOW_MEMORY} ${CLI}`)).toMatchObject({
      status: 2,
      stderr: expect.stringContaining("out of memory"),
    });
  });

  test("names a write error", () => {
    expect(shell(`${CLI} plan.json > /dev/full`)).toMatchObject({
      status: 2,
      stderr: expect.stringContaining("ENOSPC"),
    });
  });

  test.each([
    ["delete --only x", 0],
    ["replace", 1],
    ["invalid", 2],
  ])("keeps the exit code of --fail-on %s with closed streams", (gate, status) => {
    expect(shell(`${CLI} plan.json --fail-on ${gate} 2>&1 | true`).status).toBe(status);
  });
});

test("the nesting limit in --help is the core's", () => {
  const format = (depth: number): string => api.compare("[".repeat(depth) + "]".repeat(depth), "[]").format;
  expect([format(MAX_DEPTH), format(MAX_DEPTH + 1)]).toEqual(["pair", "refused"]);
});

test("a link that a browser would not open is rejected", async () => {
  await expect(api.toFragment({ plan: randomBytes(2_000_000).toString("base64") })).rejects.toThrow(
    RangeError,
  );
});
