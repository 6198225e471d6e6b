// @ts-check
// The rows of `npm run check -- environments` that install the committed HEAD from source. Each compiles the core from scratch.

import { execFileSync } from "node:child_process";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { npm, root } from "../process.mjs";

/**
 * For each route, a function that receives a scratch directory and returns the argument for `npm install`.
 * @type {Record<string, (directory: string) => string>}
 */
export const INSTALLATION_ROUTES = {
  "a git URL": (directory) => `git+${pathToFileURL(clone(directory)).href}`,
  "a tarball packed in a fresh clone": (directory) => {
    const cwd = clone(directory);
    const [program = "npm", ...args] = npm();
    return join(
      cwd,
      execFileSync(program, [...args, "pack", "--silent"], { cwd, encoding: "utf8", stdio: "pipe" }).trim(),
    );
  },
};

/**
 * @param {string} directory
 * @returns {string} The path of the clone.
 */
function clone(directory) {
  const path = join(directory, "clone");
  execFileSync("git", ["clone", "--quiet", root, path]);
  return path;
}
