// Each example prints the output in its README.md, using the packed package.
/** @module-tag smoke */

import { spawnSync } from "node:child_process";
import { cpSync, readFileSync, writeFileSync } from "node:fs";
import { basename, join } from "node:path";
import { describe, expect, test } from "vitest";
import { packed } from "../../support/packed.js";

const examples = join(packed().folder, "examples");
cpSync(join(import.meta.dirname, "..", "..", "..", "examples"), examples, {
  recursive: true,
  filter: (path) => basename(path) !== "node_modules",
});

/** A command after `$`, and its output. */
const COMMAND = /^```\n\$ (.+)\n([\s\S]*?)^```$/gm;

describe.each([
  ["diff-engine", 3],
  ["pulumi-provider", 2],
])("%s", (name, count) => {
  const folder = join(examples, name);
  const readme = readFileSync(join(folder, "README.md"), "utf8");
  const commands = [...readme.matchAll(COMMAND)].map(([, command = "", printed]) => ({ command, printed }));

  test("has a transcript of each script", () => expect(commands).toHaveLength(count));

  test.each(commands)("$command", ({ command, printed }) => {
    const { status, stdout } = spawnSync(`${command} 2>&1`, { cwd: folder, encoding: "utf8", shell: true });

    expect(stdout).toBe(printed);
    expect(status).toBe(stdout.includes("Gate failed") ? 1 : 0);
  });
});

test("a misspelled rule stops the provider before it changes an existing topic", () => {
  const cwd = join(examples, "pulumi-provider");
  const source = readFileSync(join(cwd, "after.mjs"), "utf8");
  writeFileSync(join(cwd, "typo.mjs"), source.replace('"integer"', '"interger"'));
  const { status, stdout, stderr } = spawnSync(process.execPath, ["run.mjs", "typo"], {
    cwd,
    encoding: "utf8",
  });
  expect(stderr).toMatch(/TypeError.*interger/);
  // The mock service prints every write request.
  const requests = stdout.match(/POST|PATCH|DELETE/g);
  expect({ status, requests }).toEqual({ status: 1, requests: ["POST"] });
});
