// @ts-check
// Usage: unshare -n node extract.mjs WORK_DIR NAME VERSION
// Everything that runs a provider. Writes the checked facts of one release to WORK_DIR/NAME-VERSION/facts.json.

import { execFileSync } from "node:child_process";
import { mkdirSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { runAsScript } from "../process.mjs";
import { checkAgreement, checkLayout } from "./checks.mjs";
import { describeType, toRows } from "./describe.mjs";
import { inspect } from "./inspect.mjs";
import { requireIsolation } from "./plugin.mjs";
import { probe } from "./probe.mjs";
import { releaseFiles } from "./releases.mjs";
import { parseSchemas } from "./schema.mjs";

/**
 * @param {string} folder
 * @param {string} plugins
 * @param {string} name
 * @param {string} version
 */
function dumpSchemas(folder, plugins, name, version) {
  const requirement = { [name]: { source: `hashicorp/${name}`, version } };
  writeFileSync(
    join(folder, "main.tf.json"),
    JSON.stringify({ terraform: { required_providers: requirement } }),
  );
  const { PATH } = process.env;
  const env = { PATH, HOME: folder, CHECKPOINT_DISABLE: "1", AWS_EC2_METADATA_DISABLED: "true" };
  /** @param {string[]} args */
  const terraform = (...args) =>
    execFileSync("terraform", args, { cwd: folder, env, encoding: "utf8", maxBuffer: 2 ** 28 });
  terraform("init", "-input=false", `-plugin-dir=${plugins}`);
  return parseSchemas(terraform("providers", "schema", "-json"));
}

/** @param {string[]} args */
async function main([work = "", name = "", version = ""]) {
  requireIsolation();
  const folder = join(work, name);
  rmSync(join(folder, ".terraform.lock.hcl"), { force: true });
  mkdirSync(folder, { recursive: true });
  const { plugins, binary, facts } = releaseFiles(work, name, version);

  const schemas = dumpSchemas(folder, plugins, name, version);
  const inspected = await inspect(binary, schemas);
  const types = new Map(
    [...schemas].map(([type, schema]) => [type, describeType(type, schema, inspected.get(type))]),
  );
  const rows = toRows(types);
  const unread = [...schemas.keys()].filter((type) => !inspected.has(type));
  console.log(`${name} ${version}: read ${inspected.size} of ${schemas.size} types`);
  for (const type of unread) console.log(`  unread: ${type}`);
  checkLayout(name, rows, unread);

  const result = await probe(binary, schemas, rows);
  const agreed = result.paths - result.disagreements.length;
  console.log(
    `${name} ${version}: the probe agrees on ${agreed} of ${result.paths} paths (${result.forcing} forcing)`,
  );
  for (const disagreement of result.disagreements) console.log(`  probe: ${disagreement}`);
  checkAgreement(name, result);

  writeFileSync(facts, JSON.stringify([...types]));
}

await runAsScript(import.meta.url, main);
