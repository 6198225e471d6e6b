// @ts-check
// Finds the declaration files that no entry point needs.

import path from "node:path";

/**
 * @param {string} folder
 * @param {string[]} names The files below `folder`.
 * @param {string} listing The output of `tsc --listFilesOnly`, which has forward slashes on every platform.
 * @param {typeof path.posix} platform
 * @returns {string[]} The paths of the declarations that are not listed.
 */
export function unusedDeclarations(folder, names, listing, platform = path) {
  // `relative` also ignores the case of a drive letter.
  const used = new Set(listing.split(/\r?\n/).map((file) => platform.relative(folder, file)));
  return names
    .filter((name) => name.endsWith(".d.ts") && !used.has(name))
    .map((name) => platform.join(folder, name));
}
