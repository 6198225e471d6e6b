// The work of others that is published with ours: crates in the module, and npm packages in scripts. The build makes two files of
// it: for people the notices that their licences ask for, for machines a bill of materials.

import { readdirSync, readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { output, root } from "../process.mjs";
import { versionsOf } from "../provider-facts/releases.mjs";
import { TARGET } from "./toolchain.mjs";

/** The npm packages that scripts are built with. A build that finds another one in a script fails: www/build/notices.ts. */
const BUNDLED = [
  "@dagrejs/dagre",
  "@dagrejs/graphlib",
  "@exodus/bytes",
  "diff",
  "lit",
  "lit-element",
  "lit-html",
  "@lit/reactive-element",
  "minisearch",
  "@codemirror/commands",
  "@codemirror/language",
  "@codemirror/state",
  "@codemirror/view",
  "@lezer/common",
  "@lezer/highlight",
  "@marijn/find-cluster-break",
  "crelt",
  "style-mod",
  "w3c-keyname",
];

/**
 * The licences that others' work may have here, and words that only the text of each has. Where there is a choice the first one is
 * taken: Apache's text is the same for everybody, and once is enough.
 */
const LICENCES = {
  "Apache-2.0": "Apache License",
  MIT: "Permission is hereby granted, free of charge, to any",
  "MIT-0": "MIT No Attribution",
  "BSD-3-Clause": "Neither the name of the copyright holder",
  "MPL-2.0": "Mozilla Public License",
  "Unicode-3.0": "UNICODE LICENSE V3",
};

/** Each with its name, version, licence, address (a purl), and the folder where its licence is. */
export function shippedComponents() {
  return [...crates(), ...npmPackages(), ...schemaSources(), ...providerSources()];
}

/** Who made what, under which licence, and the text of each licence once. */
export function notices(components) {
  const users = new Map();
  for (const component of components) {
    for (const text of licenceTexts(component)) users.set(text, [...(users.get(text) ?? []), component]);
  }
  const sections = [...users].map(([text, components]) => {
    const names = components.map(({ name, version, licence }) => `- ${name} ${version} (${licence})`);
    return `${names.join("\n")}\n\n${text}\n`;
  });
  return ["whyreplace contains the work of others, under these licences.\n", ...sections].join(
    `\n${"=".repeat(80)}\n\n`,
  );
}

/** CycloneDX, without a time or a random number: the same sources make the same file. */
export function billOfMaterials(components) {
  const { name, version, license } = JSON.parse(readFileSync(join(root, "package.json"), "utf8"));
  const described = ({ name, version, licence, purl }) => ({
    type: "library",
    "bom-ref": purl,
    name,
    version,
    licenses: [{ expression: licence }],
    purl,
  });
  const own = described({ name, version, licence: license, purl: `pkg:npm/${name}@${version}` });
  return {
    bomFormat: "CycloneDX",
    specVersion: "1.6",
    version: 1,
    metadata: { component: own },
    components: components.map(described),
    dependencies: [{ ref: own.purl, dependsOn: components.map(({ purl }) => purl) }],
  };
}

/** What cargo links into the modules; the standard library is in no lock file. */
function crates() {
  const linked = cargo(
    "tree",
    "--package=whyreplace",
    "--package=resource-diff-wasm",
    "--edges=normal,no-proc-macro",
    `--target=${TARGET}`,
    "--prefix=none",
    "--format={p}",
  );
  const names = new Set(linked.split("\n").map((line) => line.split(" ", 2).join("@").replace("@v", "@")));
  const { packages } = JSON.parse(cargo("metadata", "--format-version=1", `--filter-platform=${TARGET}`));
  const crates = packages
    .filter(({ name, version, source }) => source !== null && names.has(`${name}@${version}`))
    .map(({ name, version, license, manifest_path }) => ({
      name,
      version,
      licence: license.replace("/", " OR "),
      purl: `pkg:cargo/${name}@${version}`,
      folder: dirname(manifest_path),
    }));
  return [standardLibrary(crates), ...crates];
}

/** As its own notices say, which not every toolchain brings; its Unicode tables have the licence of those in a crate. */
function standardLibrary(crates) {
  const version = output("rustc", ["--version"]).split(" ")[1];
  return {
    name: "rust-std",
    version,
    licence: "(MIT OR Apache-2.0) AND Unicode-3.0",
    purl: `pkg:github/rust-lang/rust@${version}`,
    folder: crates.find(({ name }) => name === "unicode-ident").folder,
  };
}

function npmPackages() {
  return BUNDLED.map((name) => {
    const folder = join(root, "node_modules", name);
    const { version, license } = JSON.parse(readFileSync(join(folder, "package.json"), "utf8"));
    return {
      name,
      version,
      licence: license,
      purl: `pkg:npm/${name.replace("@", "%40")}@${version}`,
      folder,
    };
  });
}

/** The packages that the CloudFormation schema table is derived from. */
function schemaSources() {
  const folder = join(root, "data", "cloudformation");
  const sources = Object.values(JSON.parse(readFileSync(join(folder, "sources.json"), "utf8")));
  return sources.map(({ name, version, license, ecosystem }) => ({
    name,
    version,
    licence: license,
    purl: `pkg:${ecosystem}/${name.replace("@", "%40")}@${version}`,
    folder,
  }));
}

/** The packages that the provider facts are derived from. */
function providerSources() {
  const folder = join(root, "data", "providers");
  const sources = Object.values(JSON.parse(readFileSync(join(folder, "sources.json"), "utf8")));
  return [...sources.filter((source) => source.package), ...sources.flatMap(({ pulumi }) => pulumi ?? [])]
    .flatMap((pin) => versionsOf(pin).map((version) => ({ ...pin, version })))
    .map(({ package: name, version, license }) => ({
      name,
      version,
      licence: license,
      purl: name.startsWith("@")
        ? `pkg:npm/${name.replace("@", "%40")}@${version}`
        : `pkg:github/${name.includes("/") ? "" : "hashicorp/"}${name}@v${version}`,
      folder,
    }));
}

function cargo(command, ...args) {
  const printed = output("cargo", [command, "--locked", "--quiet", ...args]);
  if (printed === undefined) throw new Error(`cargo ${command} failed; try: cargo ${command} --locked`);
  return printed;
}

/** The text of each licence that a component is used under. */
function licenceTexts({ name, licence, folder }) {
  const choices = licence.replace(/[()]/g, "").split(" AND ");
  return choices.map((choice) => {
    const id = Object.keys(LICENCES).find((id) => choice.split(" OR ").includes(id));
    // Apache's text is ours, too.
    const text = id && licenceText(id, id === "Apache-2.0" ? root : folder);
    if (text === undefined) {
      throw new Error(
        `May ${name} be published? ${choice} is unknown to scripts/build/shipped.mjs, or has no text.`,
      );
    }
    return text;
  });
}

function licenceText(id, folder) {
  const files = readdirSync(folder).filter((file) => /^licen[cs]e/i.test(file));
  const texts = files.map((file) => readFileSync(join(folder, file), "utf8").trim());
  return texts.find((text) => text.includes(LICENCES[id]));
}
