// Snapshots of the public surface. After an addition, build and run `npx vitest run tests/package/distribution/public-api.test.ts --update`.
/** @module-tag smoke */

import { execFileSync } from "node:child_process";
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { parseSync } from "vite";
import { expect, inject, test } from "vitest";

const directory = join(inject("package"), "dist", "package");

/** Omits comments and file names, so that rewording or moving a declaration does not change the snapshot. */
function declarations(file: string): string[] {
  const source = readFileSync(join(directory, file), "utf8").replace(/^\s*\/\*\*.*?\*\/\n/gms, "");
  return parseSync(file, source).program.body.flatMap((node) => {
    if (node.type === "ImportDeclaration" || node.type === "ExportAllDeclaration") return [];
    if (node.type !== "ExportNamedDeclaration" || node.declaration !== null)
      return source.slice(node.start, node.end);
    return node.specifiers.map(({ exported }) => `export { ${source.slice(exported.start, exported.end)} };`);
  });
}

test("type declarations", async () => {
  const names = readdirSync(join(directory, "types-commonjs"), { recursive: true, encoding: "utf8" });
  const files = [
    "element.d.ts",
    ...names.filter((name) => name.endsWith(".d.ts")).map((name) => join("types-commonjs", name)),
  ];
  await expect(`${[...new Set(files.flatMap(declarations))].sort().join("\n")}\n`).toMatchFileSnapshot(
    "../../snapshots/declarations.txt",
  );
});

test("command-line flags", async () => {
  const help = execFileSync(process.execPath, [join(directory, "cli.js"), "--help"], { encoding: "utf8" });
  await expect(
    `${help
      .match(/(?<=^ {2})--\S+(?: \S+)?/gm)
      ?.sort()
      .join("\n")}\n`,
  ).toMatchFileSnapshot("../../snapshots/flags.txt");
});
