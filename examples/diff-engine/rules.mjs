// @ts-check
// Describes how the cloud API treats each property.

import { defineRules, init, secret } from "whyreplace";
import { Redacted } from "./world.mjs";

await init();

export const rules = defineRules({
  "*": { type: "ignore", id: "ignore" },
  Vpc: { cidr: "immutable", distributeAcrossAzs: "integer" },
  Vm: {
    instanceType: "immutable",
    network: ["ref", "immutable"],
    securityGroups: "set",
    "securityGroups[*]": "ref",
  },
  Database: {
    version: ["version-prefix", "immutable"],
    vpc: ["ref", "immutable"],
    backup: "allow-extra",
    "backup.days": "integer",
  },
  Role: { name: "immutable" },
});

/**
 * Without this, every password would equal every other, and the comparison would warn about it.
 * @type {(key: string, value: unknown) => unknown}
 */
export const replacer = (_key, value) => (value instanceof Redacted ? secret(value.reveal()) : value);
