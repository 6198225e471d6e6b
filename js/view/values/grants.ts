// Finds broad grants in displayed text, so that no abbreviation cuts them.

import { endsInElement, firstSegments } from "../../text/path-syntax.js";

/** A grant is a whole string, a flag that is on, or an address range among other words. */
export function hasGrant(text: string, grants: readonly string[]): boolean {
  return grants.some((grant) => {
    const isRange = /\/\d$/.test(grant);
    return isRange ? text.includes(grant) : text.includes(`"${grant}"`) || text.includes(`${grant} = true`);
  });
}

/** The path of the block that has an attribute. */
export function blockOf(path: string): string {
  let attribute = path;
  while (endsInElement(attribute)) attribute = firstSegments(attribute, -1);
  return firstSegments(attribute, -1);
}
