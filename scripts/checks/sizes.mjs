// Checks the sizes of the page and the package against the ceilings in sizes.json.

import { existsSync, readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { gzipSync } from "node:zlib";
import { pageFolder, requireReleaseBuild } from "../build/built.mjs";
import { root, runAsScript } from "../process.mjs";
import { diffBundleSize, diffModuleSize } from "./diff-sizes.mjs";

await runAsScript(import.meta.url, checkSizes);

/** Prints the sizes, and throws if one exceeds its ceiling. */
export async function checkSizes() {
  requireReleaseBuild();
  const ceilings = JSON.parse(readFileSync(join(root, "sizes.json"), "utf8"));
  const files = pageFiles().filter((file) => !file.endsWith(".br"));
  const size = files.reduce(
    (total, file) => total + readFileSync(existsSync(`${file}.br`) ? `${file}.br` : file).length,
    0,
  );
  checkSize("the page as served", size, ceilings.page);
  console.log(`from a server with gzip but no Brotli: ${kilobytes(sizeOf(files))}`);

  // The first verdict waits for this file alone, so it has its own ceiling.
  checkSize(
    "index.html as served",
    readFileSync(join(pageFolder, "index.html.br")).length,
    ceilings.indexHtml,
  );
  checkSize("diff.wasm with gzip", diffModuleSize(), ceilings.diffModule);
  checkSize("a bundle of whyreplace/diff with gzip", await diffBundleSize(), ceilings.diffBundle);
}

/**
 * @param {string} name
 * @param {number} size
 * @param {number} ceiling
 */
function checkSize(name, size, ceiling) {
  console.log(`${name}: ${kilobytes(size)}, at most ${kilobytes(ceiling)}`);
  if (size > ceiling) throw new Error(`${name} exceeds the ceiling in sizes.json`);
}

/** The page preloads every asset, so all of them count. */
function pageFiles() {
  const folder = join(pageFolder, "assets");
  if (!existsSync(folder)) throw new Error("There is no built page to measure: npm run build");
  return [join(pageFolder, "index.html"), ...readdirSync(folder).map((name) => join(folder, name))];
}

/** Each file is compressed by itself, as a server does. */
function sizeOf(files) {
  return files.reduce((total, file) => total + gzipSync(readFileSync(file), { level: 9 }).length, 0);
}

function kilobytes(bytes) {
  return `${(bytes / 1000).toFixed(1)} KB`;
}
