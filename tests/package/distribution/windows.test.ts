// The logic that differs on Windows, where the other tests do not run.

import { posix, win32 } from "node:path";
import { expect, test } from "vitest";
import { executablesOn } from "#package/cli/binary-plan.js";
import { unusedDeclarations } from "../../../scripts/build/declarations.mjs";

test("a saved plan is also converted with the program that a setup action renamed", () => {
  expect(executablesOn("win32", ["terraform", "tofu"])).toEqual([
    "terraform",
    "terraform-bin",
    "tofu",
    "tofu-bin",
  ]);
  expect(executablesOn("linux", ["terraform", "tofu"])).toEqual(["terraform", "tofu"]);
});

test.each([
  ["Windows", win32, "C:\\repo\\types", "c:/repo/types/index.d.ts\r\nC:/repo/types/api/used.d.ts"],
  ["POSIX", posix, "/repo/types", "/repo/types/index.d.ts\n/repo/types/api/used.d.ts"],
])("the build deletes only unused declarations on %s", (_, path, folder, listing) => {
  const unused = path.join("api", "unused.d.ts");
  const names = ["index.d.ts", "api", path.join("api", "used.d.ts"), unused];
  expect(unusedDeclarations(folder, names, listing, path)).toEqual([path.join(folder, unused)]);
});
