// @ts-check
// Writes the module `whyreplace/catalogue`, whose data ships once for both module formats.

import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { packageFolder, scriptsFolder } from "./built.mjs";

/** Bundlers follow the `require`. Loaders that cannot load an ES module with it, such as Jest, read the file. */
const COMMONJS = `"use strict";
try {
  exports.CATALOGUE = require("./catalogue.js").CATALOGUE;
} catch {
  const script = process.getBuiltinModule("node:fs").readFileSync(__dirname + "/catalogue.js", "utf8");
  exports.CATALOGUE = JSON.parse(script.slice(script.indexOf("[")));
}
`;

/** @returns {void} */
export function placeCatalogue() {
  // The generated array is JSON, except for its trailing comma.
  const compiled = readFileSync(join(scriptsFolder, "generated", "catalogue.js"), "utf8");
  const array = compiled.slice(compiled.indexOf("= [") + 2).replace(/,\s*\];\s*$/, "]");

  const script = `export const CATALOGUE = ${JSON.stringify(JSON.parse(array))}\n`;
  writeFileSync(join(packageFolder, "catalogue.js"), script);
  writeFileSync(join(packageFolder, "catalogue.cjs"), COMMONJS);
}
