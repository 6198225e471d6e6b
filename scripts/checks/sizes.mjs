// Checks the page and its index.html as served, and the unpacked package, against the ceilings in sizes.json.

import { existsSync, readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { gzipSync } from "node:zlib";
import { pageFolder, requireReleaseBuild } from "../build/built.mjs";
import { npm, output, root, runAsScript } from "../process.mjs";

await runAsScript(import.meta.url, checkSizes);

/** Prints the sizes, and throws if one exceeds its ceiling. */
export function checkSizes() {
  requireReleaseBuild();
  const {
    page: ceiling,
    indexHtml,
    unpackedPackage,
  } = JSON.parse(readFileSync(join(root, "sizes.json"), "utf8"));
  const files = pageFiles().filter((file) => !file.endsWith(".br"));
  const size = files.reduce(
    (total, file) => total + readFileSync(existsSync(`${file}.br`) ? `${file}.br` : file).length,
    0,
  );
  console.log(`the page: ${kilobytes(size)} as served, at most ${kilobytes(ceiling)}`);
  console.log(`from a server with gzip but no Brotli: ${kilobytes(sizeOf(files))}`);
  if (size > ceiling) throw new Error("the page exceeds the ceiling in sizes.json");
  checkIndexHtml(indexHtml);
  const unpacked = unpackedSize();
  console.log(`unpacked package: ${kilobytes(unpacked)}, at most ${kilobytes(unpackedPackage)}`);
  if (unpacked > unpackedPackage) throw new Error("the package exceeds the ceiling in sizes.json");
}

/**
 * The first verdict waits for this file alone, so it has its own ceiling.
 * @param {number} ceiling
 */
function checkIndexHtml(ceiling) {
  const size = readFileSync(join(pageFolder, "index.html.br")).length;
  console.log(`index.html: ${kilobytes(size)} as served, at most ${kilobytes(ceiling)}`);
  if (size > ceiling) throw new Error("index.html exceeds the ceiling in sizes.json");
}

/** @returns {number} */
function unpackedSize() {
  const [program, ...first] = npm();
  const listing = output(program, [...first, "pack", "--dry-run", "--json", "--silent", "--ignore-scripts"]);
  if (listing === undefined) throw new Error("npm pack --dry-run failed");
  return Object.values(JSON.parse(listing))[0].unpackedSize;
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
