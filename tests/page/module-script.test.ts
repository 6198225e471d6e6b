import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { moduleScript } from "../../www/build/module-script.js";

test("the hosted page's script decodes to the module", () => {
  const module = readFileSync("dist/package/diff.wasm");
  const decode = new Function(moduleScript(module).replace("export default", "return"));
  expect(module.equals(decode())).toBe(true);
});
