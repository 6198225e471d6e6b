// @ts-check
// Reads the output of `pulumi preview --json` without whyreplace.

import { createHash } from "node:crypto";

/**
 * Returns the operation of each resource that changes, by name.
 * @type {(preview: string) => Record<string, string>}
 */
export function changesIn(preview) {
  /** @type {{ steps: { urn: string, op: string }[] }} */
  const { steps } = JSON.parse(preview);
  const changes = steps.filter(({ op }) => !["same", "create-replacement", "delete-replaced"].includes(op));
  return Object.fromEntries(changes.map(({ urn, op }) => [urn.split("::").at(-1), op]));
}

/** @type {(project: import("./project.mjs").Project, env?: Record<string, string>) => Promise<Record<string, string>>} */
export const previewChanges = async (project, env) =>
  changesIn(await project.output("pulumi preview --json", env));

/**
 * Prepares a preview for recording. It drops source positions, and shortens serialized code to its hash.
 * @type {(preview: string) => unknown}
 */
export function trimmed(preview) {
  return JSON.parse(preview, (key, value) => {
    if (key === "sourcePosition" || key === "stackTrace") return undefined;
    const isCode = key === "__provider" && typeof value === "string" && value !== "[secret]";
    return isCode ? `// ${createHash("sha256").update(value).digest("hex").slice(0, 8)}` : value;
  });
}
