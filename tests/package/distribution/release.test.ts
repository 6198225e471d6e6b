// The release script in a minimal checkout, and the workflows that call it.

import { spawnSync } from "node:child_process";
import {
  cpSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  writeFileSync,
} from "node:fs";
import { dirname, join } from "node:path";
import { expect, inject, test } from "vitest";

const CHANGELOG =
  "# Changelog\n\n## 1.2.30\n\nNewer.\n\n## 1.2.3\n\n### Added\n\n- A flag.\n\n## 1.2.2\n\nOlder.\n";
const TESTED = { "dist/whyreplace-1.2.3.tgz": "abc" };
/** The SHA-256 of "abc", from FIPS 180. */
const DIGEST = "ba7816bf8f01cfea414140de5dae2223b00361a396177a9cb410ff61f20015ad";

function release(args: string[], files: Record<string, string> = {}) {
  const cwd = mkdtempSync(join(dirname(inject("package")), "release-"));
  cpSync("scripts", join(cwd, "scripts"), { recursive: true });
  mkdirSync(join(cwd, "dist"));
  const all = {
    "package.json": '{"name": "whyreplace", "version": "1.2.3"}',
    "CHANGELOG.md": CHANGELOG,
    ...files,
  };
  for (const [name, text] of Object.entries(all)) writeFileSync(join(cwd, name), text);
  const { status, stderr } = spawnSync(process.execPath, ["scripts/release/release.mjs", ...args], {
    cwd,
    encoding: "utf8",
  });
  const folder = join(cwd, "dist", "release");
  const names = existsSync(folder) ? readdirSync(folder) : [];
  const written = Object.fromEntries(names.map((name) => [name, readFileSync(join(folder, name), "utf8")]));
  return { status, stderr, written };
}

test("a release has the tested tarball, its checksum and its version's notes", () => {
  expect(release(["v1.2.3"], TESTED).written).toEqual({
    "whyreplace-1.2.3.tgz": "abc",
    "whyreplace-1.2.3.tgz.sha256": `${DIGEST}  whyreplace-1.2.3.tgz\n`,
    "notes.md": "### Added\n\n- A flag.\n",
  });
});

test("--check needs no build, and writes nothing", () => {
  expect(release(["v1.2.3", "--check"])).toEqual({ status: 0, stderr: "", written: {} });
});

test.each<[string, string[], Record<string, string>, string]>([
  ["no tag", [], TESTED, "usage"],
  ["another version's tag", ["v1.2.4"], TESTED, "Expected v1.2.3"],
  ["a tag without its prefix", ["1.2.3", "--check"], TESTED, "Expected v1.2.3"],
  ["no notes", ["v1.2.3", "--check"], { "CHANGELOG.md": "## Unreleased\n\n- A flag.\n" }, "no notes"],
  ["empty notes", ["v1.2.3", "--check"], { "CHANGELOG.md": "## 1.2.3\n\n## 1.2.2\n\nOlder.\n" }, "no notes"],
  ["no tested tarball", ["v1.2.3"], {}, "Run npm run test:release first"],
])("a release with %s is refused", (_, args, files, message) => {
  expect(release(args, files)).toEqual({ status: 1, stderr: expect.stringContaining(message), written: {} });
});

test("the crate and the lock file have the package's version", () => {
  const versionIn = (file: string) => /^ *"?version"?(?::| =) "(.*)"/m.exec(readFileSync(file, "utf8"))?.[1];
  const { version } = JSON.parse(readFileSync("package.json", "utf8"));
  expect(["Cargo.toml", "package-lock.json"].map(versionIn)).toEqual([version, version]);
});

const workflows = readdirSync(".github/workflows").map((name) => `.github/workflows/${name}`);

test.each(["action.yml", ...workflows])("%s pins its actions to commits", (file) => {
  const references = readFileSync(file, "utf8").match(/(?<=uses: ).*/g);
  expect(references?.filter((reference) => !/@[\da-f]{40} # v[\d.]+$/.test(reference))).toEqual([]);
});

test("releases are built with the exact Rust version that is tested", () => {
  const [tested, released] = ["test", "release"].map(
    (name) => /RUSTUP_TOOLCHAIN: (\S+)/.exec(readFileSync(`.github/workflows/${name}.yml`, "utf8"))?.[1],
  );
  expect(tested).toMatch(/^\d+\.\d+\.\d+$/);
  expect(released).toBe(tested);
});
