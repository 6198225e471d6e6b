// The `prepare` hook in an unbuilt checkout, with only stub programs on the PATH.

import { execFileSync, spawnSync } from "node:child_process";
import { cpSync, existsSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { basename, join } from "node:path";
import { describe, expect, onTestFinished, test } from "vitest";
import { developmentStamp } from "../../../scripts/build/built.mjs";
import { npm } from "../../../scripts/process.mjs";

function prepare(
  command: string,
  stubs: readonly string[],
): { status: number | null; stderr: string; usedApt: boolean } {
  const checkout = mkdtempSync(join(tmpdir(), "whyreplace-prepare-"));
  onTestFinished(() => rmSync(checkout, { recursive: true }));
  cpSync(join(import.meta.dirname, "..", "..", "..", "scripts"), join(checkout, "scripts"), {
    recursive: true,
  });
  for (const name of [...stubs, "apt-get"])
    writeFileSync(join(checkout, name), `#!/bin/sh\necho stub\n: > ${name}.called\n`, { mode: 0o755 });
  const env = { PATH: checkout, npm_command: command, npm_config_local_prefix: checkout };
  const { status, stderr } = spawnSync(process.execPath, ["scripts/build/prepare.mjs"], {
    cwd: checkout,
    env,
    encoding: "utf8",
  });
  return { status, stderr, usedApt: existsSync(join(checkout, "apt-get.called")) };
}

describe.skipIf(process.platform === "win32")("prepare", () => {
  test("fails without Rust", () => {
    expect(prepare("pack", [])).toEqual({
      status: 1,
      stderr: expect.stringContaining("rustup.rs"),
      usedApt: false,
    });
  });

  test("fails without the WebAssembly target, and installs no system package", () => {
    expect(prepare("pack", ["cargo"])).toEqual({
      status: 1,
      stderr: expect.stringContaining("wasm32-unknown-unknown"),
      usedApt: false,
    });
  });

  test.each(["ci", "install"])("does not build for npm %s in the checkout", (command) => {
    expect(prepare(command, []).status).toBe(0);
  });
});

test("npm packs the modules only from a release build", { tags: "smoke" }, () => {
  const [program = "", ...first] = npm();
  const args = [...first, "pack", "--dry-run", "--json", "--ignore-scripts"];
  const [{ files }] = JSON.parse(execFileSync(program, args, { encoding: "utf8" })) as [
    { files: { path: string }[] },
  ];
  const modules = files
    .map(({ path }) => basename(path))
    .filter((name) => /^(?:diff|module)-text\.js$|\.wasm$/.test(name));
  const released = ["diff-text.js", "diff.wasm", "module-text.js", "whyreplace.wasm"];
  expect(modules.sort()).toEqual(existsSync(developmentStamp) ? [] : released);
});
