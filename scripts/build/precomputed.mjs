// @ts-check
// Analyzes an example with the built package, for the element's `precomputed` slot.

import { createRequire } from "node:module";
import { join } from "node:path";
import { packageFolder } from "./built.mjs";

/**
 * @param {{ old?: unknown, new?: unknown, plan?: unknown }} example The documents. Other fields are options of `compare` or `review`.
 * @returns {string} The slot's HTML.
 */
export function precomputedSlot({ old, new: now, plan, ...settings }) {
  // The package does not exist yet when the build imports this file.
  const require = createRequire(import.meta.url);
  const { compare, review } = require(join(packageFolder, "index.cjs"));
  const options = { ...settings, facts: require(join(packageFolder, "provider-facts.cjs")).facts };
  const report = plan === undefined ? compare(old, now, options) : review(plan, options);
  const text = JSON.stringify(report).replaceAll("&", "&amp;").replaceAll("<", "&lt;");
  return `<div slot="precomputed" hidden>${text}</div>`;
}
