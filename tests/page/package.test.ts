// The packed package's web entries in a browser, without a bundler.
/** @module-tag smoke */

import { join } from "node:path";
import { describe, expect, inject, test } from "vitest";
import { Site } from "../support/browser/page.js";

const site = await Site.open(join(inject("package"), "dist", "package"));

/** Runs the body of an async function on the package's origin, and returns its result. */
async function inNewTab(body: string): Promise<unknown> {
  const { page } = await site.tab();
  await page.goto(`${site.url}rules.schema.json`);
  return page.evaluate(`(async () => {${body}})()`);
}

test.each([
  ["from its own scripts", "undefined"],
  ["from a URL", '"/whyreplace.wasm"'],
  ["from a response", 'fetch("/whyreplace.wasm")'],
  ["from bytes", 'await (await fetch("/whyreplace.wasm")).arrayBuffer()'],
])("starts %s", async (_, source) => {
  const action = await inNewTab(`
    const { init, compare } = await import("/index.js");
    await Promise.all([init(${source}), init(${source})]);
    return compare('{"a": "1"}', '{"a": 1}', { rules: { "*": { a: "integer" } }, rulesApplied: true }).verdict.action;
  `);
  expect(action).toBe("no-op");
});

describe("whyreplace/diff", () => {
  const DECIDE = 'diff({ a: "1" }, { a: 1 }, { rules: { "*": { a: "integer" } }, oldIs: "inputs" }).action';

  test.each([
    ["from its own scripts", "undefined", "/diff-text.js"],
    ["from a URL", '"/diff.wasm"', "/diff.wasm"],
    ["from a response", 'fetch("/diff.wasm")', "/diff.wasm"],
    ["from bytes", 'await (await fetch("/diff.wasm")).arrayBuffer()', "/diff.wasm"],
  ])("starts %s, and downloads only its own files", async (_, source, moduleFile) => {
    site.requests.length = 0;
    const action = await inNewTab(`
      const { init, diff } = await import("/diff.js");
      await Promise.all([init(${source}), init(${source})]);
      return ${DECIDE};
    `);

    const downloads = new Set(site.requests.filter((request) => /\.(?:js|wasm)$/.test(request)));
    expect(action).toBe("no-op");
    expect(downloads).toEqual(new Set(["GET /diff.js", "GET /diff-shared-diff.js", `GET ${moduleFile}`]));
  });

  test("throws until its own init() has resolved", async () => {
    const outcomes = await inNewTab(`
      const { init, diff } = await import("/diff.js");
      function attempt() {
        try {
          return ${DECIDE};
        } catch ({ name, message }) {
          return { name, message };
        }
      }

      await (await import("/index.js")).init();
      const before = attempt();
      const loading = init();
      const during = attempt();
      await loading;
      return { before, during, after: attempt() };
    `);

    const error = { name: "TypeError", message: 'call and await init() from "whyreplace/diff" first' };
    expect(outcomes).toEqual({ before: error, during: error, after: "no-op" });
  });
});
