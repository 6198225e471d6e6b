// @ts-check
// Builds a large Terraform plan from the recorded AWS plans, with their secrets, state, drift and configuration.

import { readdirSync, readFileSync } from "node:fs";
import { gunzipSync } from "node:zlib";

const CORPUS = new URL("../tests/corpus/terraform-aws/", import.meta.url);

/**
 * @typedef {{ address: string, previous_address?: string, depends_on?: string[], change?: { actions: string[] } }} Entry
 * @typedef {{ root_module: { resources?: Entry[] } }} Values
 * @typedef {object} RecordedPlan
 * @property {Entry[]} [resource_changes]
 * @property {Entry[]} [resource_drift]
 * @property {{ resource: string }[]} [relevant_attributes]
 * @property {Values} [planned_values]
 * @property {{ values: Values }} [prior_state]
 * @property {{ provider_config?: object, root_module: object }} configuration
 */

/**
 * Each module is a copy of one recorded plan, with names and IDs of its own.
 * @param {number} changes The exact number of changed resources.
 * @returns {string}
 */
export function realisticPlan(changes) {
  const recorded = readdirSync(CORPUS)
    .filter((name) => name.endsWith(".json.gz"))
    .sort()
    .map((name) => String(gunzipSync(readFileSync(new URL(name, CORPUS)))))
    .filter((text) => text.includes('"type":"aws_') && !text.includes("module_calls"))
    .map((text) => ({ text, count: changeCount(JSON.parse(text)) }))
    .filter(({ count }) => count > 0);
  const modules = [];
  for (let left = changes; left > 0;) {
    for (const { text, count } of recorded) {
      if (count > left) continue;
      left -= count;
      modules.push(asModule(text, modules.length));
    }
  }
  return JSON.stringify(joined(modules));
}

/** @type {(plan: RecordedPlan) => number} */
const changeCount = ({ resource_changes = [] }) =>
  resource_changes.filter(({ change }) => change?.actions[0] !== "no-op").length;

/**
 * @param {string} text
 * @param {number} index
 */
function asModule(text, index) {
  const [name, tag] = [`s${index}`, index.toString(16).padStart(4, "0")];
  const renamed = text
    .replace(/\blab([-_/])/g, `app${tag}$1`)
    .replace(/\b([a-z]+-)[\da-f]{4}([\da-f]{4,13})\b/g, `$1${tag}$2`);
  /** @type {RecordedPlan} */
  const plan = JSON.parse(renamed);
  const address = `module.${name}`;
  /** @type {(inner: string) => string} */
  const inside = (inner) => `${address}.${inner}`;
  /** @type {(entries?: Entry[]) => object[]} */
  const moved = (entries = []) =>
    entries.map((entry) => ({
      ...entry,
      address: inside(entry.address),
      module_address: entry.change && address,
      previous_address: entry.previous_address && inside(entry.previous_address),
      depends_on: entry.depends_on?.map(inside),
    }));
  return {
    name,
    changes: moved(plan.resource_changes),
    drift: moved(plan.resource_drift),
    relevant: (plan.relevant_attributes ?? []).map((each) => ({ ...each, resource: inside(each.resource) })),
    planned: { address, resources: moved(plan.planned_values?.root_module.resources) },
    prior: { address, resources: moved(plan.prior_state?.values.root_module.resources) },
    configuration: plan.configuration,
  };
}

/** @param {ReturnType<typeof asModule>[]} modules */
function joined(modules) {
  const calls = modules.map(({ name, configuration }) => [
    name,
    { source: `./${name}`, module: configuration.root_module },
  ]);
  return {
    format_version: "1.2",
    terraform_version: "1.11.4",
    planned_values: { root_module: { child_modules: modules.map(({ planned }) => planned) } },
    resource_drift: modules.flatMap(({ drift }) => drift),
    resource_changes: modules.flatMap(({ changes }) => changes),
    prior_state: { values: { root_module: { child_modules: modules.map(({ prior }) => prior) } } },
    configuration: {
      provider_config: modules[0]?.configuration.provider_config,
      root_module: { module_calls: Object.fromEntries(calls) },
    },
    relevant_attributes: modules.flatMap(({ relevant }) => relevant),
    complete: true,
    errored: false,
  };
}
