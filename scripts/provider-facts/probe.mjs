// @ts-check
// Checks table rows independently of the memory reader, by asking the provider to plan one change at a time.

import { createHash } from "node:crypto";
import { startPlugin } from "./plugin.mjs";
import { flagsAlong, sortByKey } from "./table.mjs";

/**
 * @typedef {import("./schema.mjs").Declared} Declared
 * @typedef {import("./schema.mjs").Schema} Schema
 * @typedef {import("./table.mjs").TypeRow} TypeRow
 * @typedef {import("./wire.mjs").Value} Value
 * @typedef {Awaited<ReturnType<typeof startPlugin>>} Plugin
 */

const SEED = "whyreplace";
const SAMPLED_TYPES = 60;
const MAX_PATHS_PER_TYPE = 40;

/** @type {Record<string, [Value, Value]>} */
const EXAMPLES = { string: ["before", "after"], number: [10, 20], bool: [false, true] };

/**
 * The settable leaves, breadth first.
 *
 * @param {Schema} root
 */
function leafPaths(root) {
  const leaves = [];
  const queue = [{ schema: root, prefix: /** @type {string[]} */ ([]) }];
  for (const { schema, prefix } of queue) {
    for (const [name, { readOnly, writeOnly, children, primitive = "" }] of schema) {
      if (readOnly || writeOnly || /^(id|region|tags_all|timeouts)$/.test(name)) continue;
      if (children) queue.push({ schema: children, prefix: [...prefix, name] });
      else if (primitive in EXAMPLES) leaves.push([...prefix, name]);
    }
    if (leaves.length >= MAX_PATHS_PER_TYPE) break;
  }
  return leaves.slice(0, MAX_PATHS_PER_TYPE);
}

/**
 * An object with its required values, in which the leaf at `path` has the example at index `side`.
 *
 * @param {Schema} schema
 * @param {string[]} path
 * @param {0 | 1} side
 * @returns {Record<string, Value>}
 */
function example(schema, [target, ...rest], side) {
  /**
   * @param {Declared} declared
   * @param {boolean} isTarget
   * @returns {Value}
   */
  function build({ kind, nesting, required, children, primitive = "" }, isTarget) {
    if (!isTarget && !required) return kind === "block" && nesting !== "single" ? [] : null;
    const element = children
      ? example(children, isTarget ? rest : [], side)
      : (EXAMPLES[primitive]?.[isTarget ? side : 0] ?? null);
    if (nesting === "single" || element === null) return element;
    return nesting === "map" ? { key: element } : [element];
  }
  return Object.fromEntries([...schema].map(([name, declared]) => [name, build(declared, name === target)]));
}

/**
 * @param {Plugin} plugin
 * @param {string} type
 * @param {Schema} schema
 * @param {string[]} path
 * @returns {Promise<boolean | "crashed" | "inconclusive">}
 */
async function forcesReplacement(plugin, type, schema, path) {
  // Without a region, the AWS provider would read its own configuration.
  const region =
    type.startsWith("aws_") && schema.get("region")?.readOnly === false ? { region: "us-east-1" } : {};
  const id = schema.has("id") ? { id: "id" } : {};
  /** @param {0 | 1} side */
  async function planTo(side) {
    const prior = { ...example(schema, path, 0), ...region, ...id };
    const config = { ...example(schema, path, side), ...region };
    const forcing = await plugin.plan(type, { prior, proposed: { ...config, ...id }, config });
    return typeof forcing === "string"
      ? forcing
      : forcing.some((each) => `${path.join(".")}.`.startsWith(`${each}.`));
  }
  // The state lacks defaults, so even a plan without a change can force replacement of the enclosing block.
  const control = await planTo(0);
  if (control !== false) return control === "crashed" ? control : "inconclusive";
  const answer = await planTo(1);
  return answer === "rejected" ? "inconclusive" : answer;
}

/**
 * @param {string} binary
 * @param {Map<string, Schema>} schemas
 * @param {Map<string, TypeRow>} rows
 */
export async function probe(binary, schemas, rows) {
  /** @param {string} type */
  const hash = (type) => createHash("sha256").update(`${SEED}:${type}`).digest("hex");
  const shuffled = sortByKey([...rows].map(([type, row]) => [hash(type), { type, row }]));
  const result = { paths: 0, forcing: 0, disagreements: /** @type {string[]} */ ([]) };
  let plugin = await startPlugin(binary, {});
  try {
    for (const [, { type, row }] of shuffled.slice(0, SAMPLED_TYPES)) {
      const schema = schemas.get(type) ?? new Map();
      for (const path of leafPaths(schema)) {
        const flags = flagsAlong(row, path.join(".")).join("");
        if (flags.includes("?") || flags.includes("x")) continue;
        const forces = await forcesReplacement(plugin, type, schema, path);
        if (forces === "inconclusive") continue;
        // Many types panic without a provider configuration.
        if (forces === "crashed") {
          await plugin.stop();
          plugin = await startPlugin(binary, {});
          break;
        }
        result.paths++;
        if (forces) result.forcing++;
        if (forces !== flags.includes("!")) {
          result.disagreements.push(
            `${type}.${path.join(".")} ${forces ? "forces" : "does not force"} replacement`,
          );
        }
      }
    }
  } finally {
    await plugin.stop();
  }
  return result;
}
