// @ts-check
// Regenerates the table of create-only properties. See data/cloudformation/README.md.

import { execFileSync } from "node:child_process";
import { copyFileSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { gunzipSync } from "node:zlib";
import { npm, root } from "../process.mjs";

/**
 * @typedef {"createOnlyProperties" | "conditionalCreateOnlyProperties" | "primaryIdentifier" | "readOnlyProperties"} PointerList
 * @typedef {Partial<Record<PointerList, string[]>> & { replacementStrategy?: string, required?: string[] } & Shape} RegistrySchema
 * @typedef {Record<string, { causesReplacement?: "yes" | "no" | "maybe" }>} SpecifiedProperties
 * @typedef {{ properties?: SpecifiedProperties, attributes?: object }} SpecifiedType
 * @typedef {"createOnly" | "conditional" | "mutable"} Mutability
 */

/** @param {string[]} path */
const readJson = (...path) => JSON.parse(readFileSync(join(...path), "utf8"));

const data = join(root, "data", "cloudformation");
const { registry, specification } = readJson(data, "sources.json");
const corrections = readJson(data, "corrections.json");
const behavior = readJson(data, "behavior.json");
const scratch = mkdtempSync(join(tmpdir(), "cloudformation-schemas-"));

/** @param {string[]} command */
const run = ([program = "", ...args]) =>
  execFileSync(program, args, { cwd: scratch, encoding: "utf8" }).trim();

/** @returns {Map<string, RegistrySchema>} */
function downloadRegistry() {
  run([
    "python3",
    "-m",
    "pip",
    "download",
    "--no-deps",
    "--only-binary=:all:",
    `${registry.name}==${registry.version}`,
  ]);
  run([
    "python3",
    "-m",
    "zipfile",
    "-e",
    ...readdirSync(scratch).filter((name) => name.endsWith(".whl")),
    ".",
  ]);
  const license = join(scratch, `cfn_lint-${registry.version}.dist-info`, "licenses", "LICENSE");
  copyFileSync(license, join(data, "LICENSE-cfn-lint"));
  const folder = join(scratch, "cfnlint", "data", "schemas");
  const hashes = Object.entries(readJson(folder, "providers", "us-east-1.json"));
  return new Map(hashes.map(([type, hash]) => [type, readJson(folder, "resources", `${hash}.json`)]));
}

/** @returns {Map<string, SpecifiedType>} */
function downloadSpecification() {
  run(["tar", "-xf", run([...npm(), "pack", "--silent", `${specification.name}@${specification.version}`])]);
  const database = JSON.parse(gunzipSync(readFileSync(join(scratch, "package", "db.json.gz"))).toString());
  /** @type {({ cloudFormationType: string } & SpecifiedType)[]} */
  const resources = database.schema.resource.entities;
  return new Map(resources.map((resource) => [resource.cloudFormationType, resource]));
}

/** @param {string[]} pointers */
const paths = (pointers = []) => pointers.map((pointer) => pointer.replaceAll("/properties/", "/").slice(1));

/**
 * @param {RegistrySchema} schema
 * @param {SpecifiedProperties} specified
 */
function mergeSources(schema, specified) {
  /** @type {Map<string, Mutability>} */
  const merged = new Map();
  for (const path of paths(schema.createOnlyProperties)) merged.set(path, "createOnly");
  for (const path of paths(schema.conditionalCreateOnlyProperties)) merged.set(path, "conditional");
  for (const [name, { causesReplacement = "no" }] of Object.entries(specified)) {
    const hasNestedPaths = [...merged.keys()].some((path) => path.startsWith(`${name}/`));
    const disagrees = merged.has(name)
      ? causesReplacement !== "yes"
      : causesReplacement !== "no" && !hasNestedPaths;
    if (disagrees) merged.set(name, "conditional");
  }
  return merged;
}

/**
 * Formats one line, as src/read/tools/cloudformation/values/schemas.rs reads it.
 *
 * @param {string} type
 * @param {RegistrySchema} schema
 * @param {SpecifiedType} specified
 */
function row(type, schema = {}, { properties = {}, attributes = {} } = {}) {
  const merged = mergeSources(schema, properties);
  for (const kind of /** @type {const} */ (["createOnly", "conditional", "mutable"])) {
    for (const path of corrections[type]?.[kind] ?? []) merged.set(path, kind);
  }
  /** @param {string} path */
  const isCovered = (path) => path.includes("/") && merged.get(path.replace(/\/.*/, "")) === "createOnly";
  /** @param {Mutability} kind */
  const list = (kind) =>
    [...merged.keys()].filter((path) => merged.get(path) === kind && !isCovered(path)).sort();
  const identifier = paths(schema.primaryIdentifier);
  const isChosenByUser = identifier.every((path) => merged.has(path) && !path.includes("/"));
  const name = behavior[type]?.nameProperty;
  // The name comes first: if a template omits it, CloudFormation generates one.
  const nameFirst = [...identifier].sort((a, b) => Number(isOwnName(type, b)) - Number(isOwnName(type, a)));
  const identity = corrections[type]?.identity ?? (name ? [name] : isChosenByUser ? nameFirst : []);
  const order = schema.replacementStrategy === "delete_then_create" ? "d" : "";
  const columns = [
    type,
    list("createOnly").join(" "),
    list("conditional").join(" "),
    identity.join(" "),
    order,
  ];
  const roots = new Set(Object.keys(attributes).map((name) => name.replace(/\..*/, "")));
  const readable = [...roots].filter((name) => name in properties && !merged.has(name)).sort();
  const required = [...(schema.required ?? [])].sort();
  const omitted = [
    ...list("createOnly"),
    ...list("conditional"),
    ...required,
    ...paths(schema.readOnlyProperties),
  ];
  const others = Object.keys(schema.properties ?? {}).filter((name) => !omitted.includes(name));
  const names = schema.properties ? [required.join(" "), others.sort().join(" ")] : [];
  return [...columns, readable.join(" "), ...names].join("|");
}

/**
 * @param {string} type
 * @param {string} property
 */
const isOwnName = (type, property) =>
  property.endsWith("Name") && type.endsWith(property.slice(0, -"Name".length));

/** @typedef {{ type?: string | string[], $ref?: string, items?: Shape, properties?: Shapes, definitions?: Shapes, patternProperties?: Shapes, additionalProperties?: boolean | Shape, oneOf?: Shape[], anyOf?: Shape[] }} Shape */
/** @typedef {{ [name: string]: Shape }} Shapes */

/**
 * @param {Shape} shape
 * @param {Shapes} definitions
 * @returns {boolean}
 */
function isFreeForm(shape, definitions, depth = 0) {
  // Only a recursive definition of arbitrary values is this deep.
  if (depth > 10) return true;
  // An object that can also be written as a string is a JSON document, even if cfn-lint describes its members.
  if (["object", "string"].every((type) => shape.type?.includes(type))) return true;
  if (shape.properties || !/object|array/.test(String(shape.type ?? "object"))) return false;
  const inner = [
    definitions[shape.$ref?.split("/").pop() ?? ""],
    shape.items,
    shape.additionalProperties,
    shape.oneOf,
    shape.anyOf,
    Object.values(shape.patternProperties ?? {}),
  ]
    .flat()
    .filter((each) => typeof each === "object");
  if (inner.length > 0) return inner.some((each) => isFreeForm(each, definitions, depth + 1));
  return !shape.$ref && shape.additionalProperties !== false && (shape.type ?? "object").includes("object");
}

/** @param {Iterable<Shape>} schemas */
function writeJsonProperties(schemas) {
  // Transforms read these.
  const names = new Set(["DefinitionBody", "Fn::ToJsonString", "Pattern"]);
  for (const { definitions = {}, ...root } of schemas) {
    for (const { properties = {} } of [root, ...Object.values(definitions)]) {
      for (const [name, shape] of Object.entries(properties))
        if (isFreeForm(shape, definitions)) names.add(name);
    }
  }
  // Tag values and environment variables are always strings.
  names.delete("Tags");
  names.delete("Environment");
  writeFileSync(join(data, "json-properties.json"), `${JSON.stringify([...names].sort(), null, 2)}\n`);
}

try {
  const schemas = downloadRegistry();
  const specified = downloadSpecification();
  // A handler or a transform decides what these do, so their schemas say nothing about replacement.
  const opaque = /^AWS::CloudFormation::CustomResource$|^AWS::Serverless::|^Module$/;
  for (const type of schemas.keys()) if (opaque.test(type)) schemas.delete(type);
  writeJsonProperties(schemas.values());
  const types = [...new Set([...schemas.keys(), ...Object.keys(corrections)])].sort();
  const table = types
    .map((type) => row(type, schemas.get(type), schemas.has(type) ? specified.get(type) : {}))
    .join("\n");
  if (/[`$\\]/.test(table))
    throw new Error("the table has a character that a template literal would interpret");
  const credits = [registry, specification].map(
    ({ name, version, license }) => `${name} ${version} (${license})`,
  );
  writeFileSync(
    join(root, "js", "generated", "cloudformation-schemas.ts"),
    `/*! Derived from ${credits.join(" and ")}. Copyright Amazon.com, Inc. or its affiliates. */
// Generated by scripts/generate/cloudformation-schemas.mjs. Do not edit.

/** The create-only properties of AWS resource types, for \`reviewTemplates\` and \`cloudFormationRules\`. */
export const schemas: string = \`${table}\`;
`,
  );
  console.log(`Wrote ${types.length} types.`);
} finally {
  rmSync(scratch, { recursive: true, force: true });
}
