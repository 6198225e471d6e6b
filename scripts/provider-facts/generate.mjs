// @ts-check
// Regenerates the provider tables. See data/providers/README.md.

import { execFileSync } from "node:child_process";
import { createHash } from "node:crypto";
import { existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { brotliCompressSync } from "node:zlib";
import { SENSITIVE_TABLE, sensitiveTable } from "../generate/sensitive-attributes.mjs";
import { npm, root, run, runAsScript, runQuietly } from "../process.mjs";
import { toRows } from "./describe.mjs";
import { expandKinds, pulumiKinds } from "./kubernetes.mjs";
import { mergeReleases } from "./merge.mjs";
import { aliasRows, mergeClasses, readPulumiTypes, resolveByAwsNames, resolveByMetadata } from "./pulumi.mjs";
import { releaseFiles, versionsOf } from "./releases.mjs";
import { formatTable } from "./table.mjs";

/**
 * @typedef {import("./releases.mjs").Pin} Pin
 * @typedef {Map<string, import("./table.mjs").TypeRow>} Rows
 * @typedef {{ url: string, sha256: string }} FilePin
 * @typedef {Pin & { metadata?: FilePin[] }} PulumiPin
 * @typedef {Pin & { pulumi?: PulumiPin }} Source
 */

/** The page preloads the tables. */
const MAX_BROTLI_BYTES = 305_000;
const MIN_SHARE_MATCHED = 0.8;

const data = join(root, "data", "providers");

/** @param {string[]} path */
const readJson = (...path) => JSON.parse(readFileSync(join(...path), "utf8"));

/** @type {Record<string, () => [string, import("./table.mjs").TypeRow][]>} The tables that need no provider binary. */
const EXPANDED = {
  null: () => [["null_resource", { attributes: { id: "x", triggers: "!M" } }]],
  terraform: () => [
    [
      "terraform_data",
      {
        attributes: {
          id: "x",
          input: "y",
          output: "x",
          store: {
            is: "?",
            in: {
              input: "sy",
              output: "x",
              replace: "b",
              sensitive: "b",
              sensitive_output: "xs",
              version: "y",
            },
          },
          triggers_replace: "!y",
        },
      },
    ],
  ],
  "kubernetes-api": () => expandKinds(readJson(data, "kubernetes-api.json")),
  "pulumi-kubernetes": () =>
    pulumiKinds(readJson(data, "kubernetes-api.json"), readJson(data, "pulumi-kubernetes.json")),
};

/**
 * Installs a release from conda-forge, unless the work folder has its binary, and reads its facts.
 *
 * @param {string} work
 * @param {string} name
 * @param {Pin} pin
 * @returns {Map<string, import("./describe.mjs").TypeFacts>}
 */
function readRelease(work, name, pin) {
  const { prefix, binary, facts } = releaseFiles(work, name, pin.version);
  if (!existsSync(binary)) {
    const options = ["--yes", "--no-deps", "--override-channels", "--channel", "conda-forge"];
    runQuietly("micromamba", ["create", ...options, "--prefix", prefix, `${pin.package}==${pin.version}`]);
  }

  const script = join(root, "scripts", "provider-facts", "extract.mjs");
  run("unshare", ["-n", process.execPath, script, work, name, pin.version]);
  return new Map(readJson(facts));
}

/**
 * Downloads the bridge's metadata, unless the folder has it.
 *
 * @param {string} folder
 * @param {FilePin} pin
 */
function readMetadata(folder, { url, sha256 }) {
  const file = join(folder, `bridge-metadata-${sha256}.json`);
  const isPinned = () =>
    existsSync(file) && createHash("sha256").update(readFileSync(file)).digest("hex") === sha256;
  if (!isPinned()) run("curl", ["--fail", "--silent", "--show-error", "--location", "--output", file, url]);
  if (!isPinned()) throw new Error(`${url} does not have the SHA-256 hash in sources.json`);
  return readJson(file);
}

/**
 * @param {string} folder
 * @param {string} specifier
 * @returns {import("./pulumi.mjs").PulumiType[]}
 */
function downloadPulumiTypes(folder, specifier) {
  const [program = "", ...args] = [...npm(), "pack", "--silent", specifier];
  const archive = execFileSync(program, args, { cwd: folder, encoding: "utf8" }).trim();
  rmSync(join(folder, "package"), { recursive: true, force: true });
  run("tar", ["-xf", archive], { cwd: folder });
  return readPulumiTypes(join(folder, "package"));
}

/**
 * @param {string} folder
 * @param {PulumiPin} pin
 * @param {Rows} rows
 * @param {Rows} olderRows
 */
function pulumiAliases(folder, pin, rows, olderRows) {
  const releases = versionsOf(pin).map((version) => downloadPulumiTypes(folder, `${pin.package}@${version}`));
  const types = mergeClasses(releases.flat());
  const resolver = pin.metadata
    ? resolveByMetadata(pin.metadata.map((file) => readMetadata(folder, file)))
    : resolveByAwsNames(rows.keys());
  const aliases = aliasRows(types, resolver, rows, olderRows);
  console.log(`${pin.package}: matched ${aliases.size} of ${types.length} types`);
  if (aliases.size <= MIN_SHARE_MATCHED * types.length)
    throw new Error(`${pin.package}: too few types matched`);
  return aliases;
}

/**
 * @param {string} work
 * @param {string} name
 * @param {Source} source
 */
function providerTable(work, name, { pulumi, ...pin }) {
  const older = readRelease(work, name, pin);
  const newest = pin.newest ? readRelease(work, name, { ...pin, version: pin.newest }) : new Map();
  const rows = toRows(mergeReleases(older, newest));

  const aliases = pulumi ? pulumiAliases(join(work, name), pulumi, rows, toRows(older)) : [];
  return formatTable([...rows, ...aliases]);
}

/** @param {string[]} args */
function main([folder, ...only]) {
  /** @type {Record<string, Source>} */
  const sources = readJson(data, "sources.json");
  const names = Object.keys(sources);
  if (!folder || !only.every((name) => names.includes(name))) {
    throw new Error(`usage: npm run generate:providers -- WORK_DIR [${names.join(" | ")}]...`);
  }
  const work = resolve(folder);
  mkdirSync(work, { recursive: true });
  const selected = Object.entries(sources).filter(([name]) => only.length === 0 || only.includes(name));

  const tables = selected.map(([name, source]) => ({
    file: join(data, `${name}.tsv`),
    text: EXPANDED[name] ? formatTable(EXPANDED[name]()) : providerTable(work, name, source),
  }));
  // A failed check leaves every table unchanged.
  for (const { file, text } of tables) writeFileSync(file, text);
  writeFileSync(SENSITIVE_TABLE, sensitiveTable());

  const sizes = names.map((name) => brotliCompressSync(readFileSync(join(data, `${name}.tsv`))).length);
  const total = sizes.reduce((sum, size) => sum + size);
  console.log(
    `Brotli bytes: ${names.map((name, index) => `${name} ${sizes[index]}`).join(", ")}, total ${total}`,
  );
  if (total > MAX_BROTLI_BYTES) throw new Error(`the tables exceed ${MAX_BROTLI_BYTES} bytes with Brotli`);
}

await runAsScript(import.meta.url, main);
