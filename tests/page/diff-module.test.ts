// `whyreplace/diff` in a browser.
/** @module-tag browser */

import { expect, test } from "vitest";
import { Hosts } from "../support/browser/host.js";

const hosts = await Hosts.open();

test.each([
  ["init()", ""],
  ["init(url)", '"package/diff.wasm"'],
])("diff starts from %s, without a bundler or the main module", async (_, source) => {
  const script = `import("./package/diff.js").then(async ({ diff, init }) => {
    function attempt() {
      try {
        return diff({ n: "3" }, { n: 3 }, { rules: { "*": { n: "immutable" } }, oldIs: "inputs" }).action;
      } catch (error) {
        return error.name;
      }
    }

    const before = attempt();
    await init(${source});
    told.push({ before, after: attempt() });
  });`;
  hosts.site.requests.length = 0;

  const { page } = await hosts.show({ body: "", script, element: null });
  const told = await page.waitForFunction(() => Reflect.get(window, "told")?.[0]);
  expect(await told.jsonValue()).toEqual({
    before: "TypeError",
    after: "replace",
  });
  expect(hosts.site.requests).toContain("GET /package/diff.js");
  expect(hosts.site.requests.join()).not.toMatch(/module-text|whyreplace\.wasm/);
});
