// The packed package's web entry in a browser, without a bundler.
/** @module-tag smoke */

import { join } from "node:path";
import { expect, inject, test } from "vitest";
import { Site } from "../support/browser/page.js";

const site = await Site.open(join(inject("package"), "dist", "package"));

test.each([
  ["from its own scripts", "undefined"],
  ["from a URL", '"/whyreplace.wasm"'],
  ["from a response", 'fetch("/whyreplace.wasm")'],
  ["from bytes", 'await (await fetch("/whyreplace.wasm")).arrayBuffer()'],
])("starts %s", async (_, source) => {
  const { page } = await site.tab();
  await page.goto(`${site.url}rules.schema.json`);
  const action = await page.evaluate(`(async () => {
    const { init, compare } = await import("/index.js");
    await Promise.all([init(${source}), init(${source})]);
    return compare('{"a": "1"}', '{"a": 1}', { rules: { "*": { a: "integer" } } }).verdict.action;
  })()`);
  expect(action).toBe("no-op");
});
