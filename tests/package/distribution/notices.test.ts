// Bundled third-party code ships with its license notices.
/** @module-tag smoke */

import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, inject, test } from "vitest";
import { pageFolder } from "../../../scripts/build/built.mjs";

const read = (name: string) => readFileSync(join(inject("package"), "dist", "package", name), "utf8");
const notices = read("THIRD-PARTY-NOTICES.txt");

test("crates named in the module are in the notices and the bill of materials", () => {
  // Panic messages name their source file.
  const files = read("whyreplace.wasm").matchAll(/\/crates\/([\w-]+)-(\d[\w.]*)\/src/g);
  const crates = new Set([...files].map(([, name, version]) => `${name} ${version}`));
  expect(crates.size).toBeGreaterThan(2);
  const { components } = JSON.parse(read("sbom.cdx.json")) as {
    components: { name: string; version: string }[];
  };
  const billed = components.map(({ name, version }) => `${name} ${version}`);
  for (const crate of crates) {
    expect(notices).toContain(`\n- ${crate} (`);
    expect(billed).toContain(crate);
  }
});

test("a script lists its packages, and a single-file page has all notices", () => {
  expect(read("element.js").split("\n")[0]).toMatch(
    /^\/\*! Contains .*\blit\b.*: see THIRD-PARTY-NOTICES\.txt \*\/$/,
  );
  expect(notices).toContain("Copyright (c) 2017 Google LLC");
  expect(notices).not.toContain("-->");
  for (const name of ["why-replace.html", "embed.html"]) {
    expect(readFileSync(join(pageFolder, name), "utf8")).toContain(notices);
  }
  expect(readFileSync(join(pageFolder, "THIRD-PARTY-NOTICES.txt"), "utf8")).toBe(notices);
});
