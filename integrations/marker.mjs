// @ts-check
// The hidden first line of an untitled comment, which identifies the step that owns it.

import { createHash } from "node:crypto";
import { existsSync, realpathSync } from "node:fs";
import { relative } from "node:path";

const COMMIT_HASH = /(?<![\da-f])[\da-f]{40}(?:[\da-f]{24})?(?![\da-f])/g;

/**
 * Returns a marker that is the same for every push, such as `<!-- whyreplace step 3f9c0a71d2e4b658 -->`.
 * The names are hashed, because a matrix may hold values that a comment must not show.
 * @param {(string | undefined)[]} names What distinguishes the step from the others of its pull request.
 * @param {string | undefined} checkout The repository's directory, which varies between runners.
 * @returns {string}
 */
export function stepMarker(names, checkout = "") {
  // All callers of a reusable workflow have the same job and step, but seldom the same directory.
  // The working directory has its symbolic links resolved, so the checkout needs that too.
  const directory = relative(existsSync(checkout) ? realpathSync(checkout) : checkout, process.cwd());
  const identity = JSON.stringify([...names, directory]).replace(COMMIT_HASH, "");
  return `<!-- whyreplace step ${digest(identity)} -->`;
}

/** @type {(text: string) => string} */
export const digest = (text) => createHash("sha256").update(text).digest("hex").slice(0, 16);
