// @ts-check
// Lists the zero values that a manifest could set, from the API server's OpenAPI schemas.

/**
 * @typedef {{ $ref?: string, type?: string, items?: Schema, properties?: Record<string, Schema>, "x-kubernetes-group-version-kind"?: { group: string, version: string, kind: string }[] }} Schema
 * @typedef {{ path: string[], value: string | number | boolean }} ZeroEdit
 */

/** @type {Record<string, ZeroEdit["value"]>} */
const ZERO = { string: "", integer: 0, boolean: false };

/** The server owns these, or stores them as written. */
const SKIPPED = ["metadata", "status", "openAPIV3Schema"];

/**
 * Returns an edit for each scalar field that the live object lacks, inside an object that the manifest has.
 *
 * @param {Record<string, Schema>} definitions
 * @param {import("./kubernetes-manifests.mjs").Manifest} manifest
 * @param {object} live
 * @returns {ZeroEdit[]}
 */
export function zeroEdits(definitions, manifest, live) {
  /** @type {(reference: Schema | undefined, written: unknown, stored: unknown, path: string[]) => ZeroEdit[]} */
  function visit(reference, written, stored, path) {
    const schema = definitions[reference?.$ref?.split("/").pop() ?? ""] ?? reference ?? {};
    if (written === undefined && stored === undefined) {
      const value = ZERO[reference?.type ?? ""];
      return value === undefined ? [] : [{ path, value }];
    }
    if (!written || !stored) return [];
    const keys = Object.keys(schema.items ? written : (schema.properties ?? {}));
    return keys
      .filter((key) => !SKIPPED.includes(key))
      .flatMap((key) =>
        visit(schema.items ?? schema.properties?.[key], Object(written)[key], Object(stored)[key], [
          ...path,
          key,
        ]),
      );
  }
  const root = Object.values(definitions).find((schema) =>
    schema["x-kubernetes-group-version-kind"]?.some(
      ({ group, version, kind }) =>
        kind === manifest.kind && manifest.apiVersion === (group ? `${group}/${version}` : version),
    ),
  );
  return visit(root, manifest, live, []);
}
