import { spawnSync } from "node:child_process";
import { expect, test } from "vitest";

/** Returns the standard error of a process whose main thread blocks for a while. */
function progressDuring(milliseconds: number, isTTY: boolean): string {
  const program = `
    import { startProgress, stopProgress } from "./dist/js/cli/progress.js";
    process.stderr.isTTY = ${isTTY};
    startProgress();
    Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, ${milliseconds});
    stopProgress();`;
  return spawnSync(process.execPath, ["--input-type=module", "-e", program], { encoding: "utf8", env: {} })
    .stderr;
}

test("slow work shows progress on a terminal, and erases it", () => {
  const lines = progressDuring(3000, true).split("\r");
  expect([lines[1], lines.at(-1)]).toEqual(["whyreplace: analyzing (1 s)", "\x1b[K"]);
});

test("quick work and logs get no progress", () => {
  expect([progressDuring(0, true), progressDuring(1500, false)]).toEqual(["", ""]);
});
