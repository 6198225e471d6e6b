// @ts-check
// Describes how the cloud API treats each property.

import { secret } from "whyreplace/diff";
import { Redacted } from "./world.mjs";

export const rules = {
  "*": { type: "ignore", id: "ignore" },
  Vpc: { cidr: "immutable" },
  Vm: {
    instanceType: "immutable",
    network: ["ref", "immutable"],
    securityGroups: "set",
    "securityGroups[*]": "ref",
  },
  Database: {
    version: ["version-prefix", "immutable"],
    vpc: ["ref", "immutable"],
  },
  Role: { name: "immutable" },
};

/**
 * Unwraps each password. Without this, `diff` throws, because the wrapper's JSON hides every change.
 * `secret` keeps the password out of reports.
 * @type {(key: string, value: unknown) => unknown}
 */
export const replacer = (_key, value) => (value instanceof Redacted ? secret(value.reveal()) : value);
