// @ts-check
// Usage: unshare -n node provider-answers.mjs WORK_DIR TYPE...
// Everything that runs a provider. Writes each type's answers to its cache file.

import { createHash } from "node:crypto";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { root, runAsScript } from "../process.mjs";
import { startPlugin } from "../provider-facts/plugin.mjs";
import { releaseFiles } from "../provider-facts/releases.mjs";
import { documentsOf } from "./provider-cases.mjs";
import { generateEdits } from "./provider-edits.mjs";
import { actionOf, configOf, propose, stateOf } from "./provider-state.mjs";
import { openTerraform } from "./provider-terraform.mjs";

/**
 * @typedef {import("../provider-facts/schema.mjs").Schema} Schema
 * @typedef {import("./provider-cases.mjs").Answer} Answer
 * @typedef {import("./provider-cases.mjs").Edit} Edit
 * @typedef {import("./provider-cases.mjs").Fields} Fields
 *
 * @typedef {object} Resource
 * @property {Fields} base A realistic configuration.
 * @property {string} [id] Its ID, if the provider reads it while planning.
 * @property {boolean} [needsConfiguration] Only Terraform can plan it, so it gets no generated edits.
 * @property {Edit[]} [examples] Both sides of its conditional replacements.
 * @property {Edit[]} [terraform] Edits that Terraform plans, such as a scalar in another type.
 *
 * @typedef {"rejected" | "crashed" | "unstable"} Discarded Unstable: Old against Old is not a no-op.
 * @typedef {{ edit: Edit, isExample: boolean, answer: Answer | Discarded }} Asked
 */

/** @param {string[]} path */
const read = (...path) => readFileSync(join(root, ...path), "utf8");

/** @type {Record<string, Resource>} */
export const RESOURCES = JSON.parse(read("scripts", "real-tools", "provider-resources.json"));
/** @type {Record<string, { version: string }>} */
const SOURCES = JSON.parse(read("data", "providers", "sources.json"));

/** @param {string} type */
function providerOf(type) {
  const [name = ""] = type.split("_");
  return { name, version: SOURCES[name]?.version ?? "" };
}

/**
 * The name changes with the provider's version, the resource and the generator of edits.
 *
 * @param {string} work
 * @param {string} type
 */
export function cacheFile(work, type) {
  const inputs = [providerOf(type), RESOURCES[type], read("scripts", "real-tools", "provider-edits.mjs")];
  const hash = createHash("sha256").update(JSON.stringify(inputs)).digest("hex");
  return join(work, "real-tools", `${type}-${hash.slice(0, 12)}.json`);
}

/**
 * Plans the examples and the generated edits. The provider restarts after a crash.
 *
 * @param {string} binary
 * @param {string} type
 * @param {Schema} schema
 * @param {Resource} resource
 */
export async function askProvider(binary, type, schema, { base, id = "example", examples = [] }) {
  let plugin = await startPlugin(binary, {});
  async function restart() {
    await plugin.stop();
    plugin = await startPlugin(binary, {});
    return /** @type {const} */ ("crashed");
  }
  // Without a region, the AWS provider would read its own configuration.
  const region =
    type.startsWith("aws_") && schema.get("region")?.readOnly === false ? { region: "us-east-1" } : {};
  /** @param {Fields} document */
  const validate = async (document) =>
    (await plugin.validationErrors(type, configOf(schema, document))) ?? [await restart()];

  /**
   * @param {Fields | null} prior
   * @param {Fields} document
   */
  async function plan(prior, document) {
    if ((await validate(document)).length > 0) return "rejected";
    const config = configOf(schema, { ...document, ...region });
    const result = await plugin.planInDetail(type, {
      prior,
      config,
      proposed: propose(schema, config, prior),
    });
    if (!result) return restart();
    return result.errors.length > 0 ? "rejected" : result;
  }

  /**
   * @param {Fields} document
   * @returns {Promise<Fields | Discarded>}
   */
  async function create(document) {
    const creation = await plan(null, document);
    if (typeof creation === "string") return creation;
    const state = { ...stateOf(schema, creation.planned), ...(schema.has("id") && { id }) };
    const control = await plan(state, document);
    if (typeof control === "string") return control;
    return actionOf(schema, state, control) === "no-op" ? state : "unstable";
  }

  /** @type {Map<string, Fields | Discarded>} */
  const states = new Map();
  /** @param {Edit} edit */
  async function answer(edit) {
    const [old, now] = documentsOf(base, edit);
    const key = JSON.stringify(old);
    const state = states.get(key) ?? (await create(old));
    states.set(key, state);
    if (typeof state === "string") return state;
    const result = await plan(state, now);
    return typeof result === "string" ? result : actionOf(schema, state, result);
  }

  try {
    const state = await create(base);
    if (typeof state === "string") throw new Error(`${type}: the base is ${state}. ${await validate(base)}`);
    /** @type {Asked[]} */
    const asked = [];
    for (const edit of [...examples, ...(await generateEdits(schema, base, validate))]) {
      asked.push({ edit, isExample: examples.includes(edit), answer: await answer(edit) });
    }
    return asked;
  } finally {
    await plugin.stop();
  }
}

/** @param {string[]} args */
async function main([work = "", ...types]) {
  /** @type {Map<string, ReturnType<typeof openTerraform>>} */
  const opened = new Map();
  for (const [type, resource] of Object.entries(RESOURCES).filter(([type]) => types.includes(type))) {
    const { name, version } = providerOf(type);
    const { plugins, binary } = releaseFiles(work, name, version);
    const folder = join(work, "real-tools", `${name}-${version}`);
    const terraform = opened.get(name) ?? openTerraform(folder, plugins, name, version);
    opened.set(name, terraform);
    const schema = terraform.schemas.get(type) ?? new Map();

    const asked = resource.needsConfiguration ? [] : await askProvider(binary, type, schema, resource);
    if (resource.terraform) {
      const answers = terraform.ask(type, resource.base, resource.terraform);
      asked.push(
        ...resource.terraform.map((edit, index) => ({
          edit,
          isExample: true,
          answer: answers[index] ?? "unstable",
        })),
      );
    }
    writeFileSync(cacheFile(work, type), JSON.stringify(asked));
    console.log(`${type}: asked about ${asked.length} edits`);
  }
}

await runAsScript(import.meta.url, main);
