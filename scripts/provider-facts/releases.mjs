// @ts-check
// The releases that sources.json pins, and their files in the generator's work folder.

import { join } from "node:path";

/**
 * @typedef {{ package: string, version: string, newest?: string }} Pin
 * @typedef {{ prefix: string, plugins: string, binary: string, facts: string }} ReleaseFiles
 */

/**
 * @param {Pin} pin
 * @returns {string[]} The older release first.
 */
export const versionsOf = ({ version, newest }) => (newest ? [version, newest] : [version]);

/**
 * Each release has its own conda prefix, because a prefix holds only one version of a package.
 *
 * @param {string} work
 * @param {string} name
 * @param {string} version
 * @returns {ReleaseFiles}
 */
export function releaseFiles(work, name, version) {
  const prefix = join(work, `${name}-${version}`);
  const plugins = join(prefix, "plugins");
  const folder = join(plugins, "registry.terraform.io", "hashicorp", name, version, "linux_amd64");
  const binary = join(folder, `terraform-provider-${name}_v${version}`);
  return { prefix, plugins, binary, facts: join(prefix, "facts.json") };
}
