// Installs the missing dependencies of `npm start`, and with --tests those of `npm test`, and logs each.
// With --require-browser, a missing browser is an error.

import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { isStrict, npm, output, root, runAsScript, runQuietly } from "../process.mjs";
import { browserPath, tryToInstallBrowser } from "../serve/browser.mjs";
import { ensureWasmTarget } from "./toolchain.mjs";

const OLDEST_NODE = 26;

await runAsScript(import.meta.url, (args) => {
  requireNode();
  ensureCargo();
  ensureWasmTarget(say);
  ensureNpmPackages();
  if (args.includes("--tests")) {
    ensureRustComponents();
    tryToInstallBrowser(say);
    if (isStrict || args.includes("--require-browser")) browserPath();
  }
});

function say(line) {
  console.log(`setup: ${line}`);
}

function requireNode() {
  if (Number.parseInt(process.versions.node, 10) >= OLDEST_NODE) return;
  throw new Error(
    `Node ${OLDEST_NODE} or newer is needed, this is ${process.versions.node}: https://nodejs.org`,
  );
}

function ensureCargo() {
  if (output("cargo", ["--version"])) return;
  if (output("rustup", ["--version"]) === undefined) {
    throw new Error(
      "Rust is needed and there is no cargo here. Install it from https://rustup.rs, then try again.",
    );
  }
  // rustup is there without the toolchain that rust-toolchain.toml names, and may be told not to bring it by itself.
  say("rustup toolchain stable: compiles and tests the core");
  runQuietly("rustup", ["toolchain", "install", "stable", "--profile", "minimal"]);
}

function ensureRustComponents() {
  const missing = ["rustfmt", "clippy"].filter(
    (name) => !output("cargo", [name.replace("rustfmt", "fmt"), "--version"]),
  );
  if (missing.length === 0) return;
  if (output("rustup", ["--version"]) === undefined) {
    throw new Error(
      `The tests need ${missing.join(" and ")}: install what your system calls them, then try again.`,
    );
  }
  say(`rustup components ${missing.join(", ")}: check the format and the habits of the Rust code`);
  runQuietly("rustup", ["component", "add", ...missing]);
}

function ensureNpmPackages() {
  if (areNpmPackagesInstalled()) return;
  say("npm packages of package-lock.json: build and test the page and the package");
  const [program, ...first] = npm();
  // Override the settings inherited from an outer npm command, such as `npm pack --dry-run`.
  const overrides = ["--include=dev", "--include=optional", "--no-dry-run", "--no-global"];
  runQuietly(program, [...first, "ci", ...overrides, "--ignore-scripts", "--no-audit", "--no-fund"]);
}

/** Compares the lock file with npm's record of the installed packages, which has the same format. */
function areNpmPackagesInstalled() {
  const installedFile = join(root, "node_modules", ".package-lock.json");
  if (!existsSync(installedFile)) return false;
  const { packages: installed } = JSON.parse(readFileSync(installedFile, "utf8"));
  const { packages: locked } = JSON.parse(readFileSync(join(root, "package-lock.json"), "utf8"));
  return Object.entries(locked).every(([path, entry]) => {
    if (path === "") return true;
    // Builds for other systems are in the lock file and not installed.
    if (installed[path] === undefined) return entry.optional === true;
    return installed[path].version === entry.version && installed[path].integrity === entry.integrity;
  });
}
