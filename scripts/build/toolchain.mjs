// Runs Cargo for WebAssembly, and adds that target with rustup.

import { existsSync } from "node:fs";
import { homedir } from "node:os";
import { dirname, join } from "node:path";
import { output, root, run, runQuietly } from "../process.mjs";

export const TARGET = "wasm32-unknown-unknown";

const TARGET_FOLDER = join(root, "target");
const TARGET_ARGS = ["--target", TARGET, "--target-dir", TARGET_FOLDER];

// The environment's flags would replace those of .cargo/config.toml, and with them the SIMD of the module.
const WITHOUT_RUSTFLAGS = { RUSTFLAGS: undefined, CARGO_ENCODED_RUSTFLAGS: undefined };

/** If the WebAssembly target is missing, tells `say` and adds it with rustup. */
export function ensureWasmTarget(say) {
  const folder = output("rustc", ["--print", "target-libdir", "--target", TARGET]);
  if (folder && existsSync(folder)) return;

  if (output("rustup", ["--version"]) === undefined)
    throw new Error(`Rust lacks the target ${TARGET}. Install Rust from https://rustup.rs, then try again.`);
  say(`rustup target ${TARGET}: compiles the core to WebAssembly`);
  runQuietly("rustup", ["target", "add", TARGET]);
}

/** Builds a crate for WebAssembly and returns the module's path. */
export function cargoBuildWasm(crate, profile = "release") {
  const config = `target.${TARGET}.rustflags=${JSON.stringify(remapFlags())}`;
  // Build only a cdylib. An rlib keeps its functions callable, so those with one caller are not inlined.
  const kind = ["--package", crate, "--lib", "--crate-type", "cdylib"];
  const args = ["rustc", "--locked", "--profile", profile, ...kind, "--config", config, ...TARGET_ARGS];
  run("cargo", args, { env: WITHOUT_RUSTFLAGS });
  return join(TARGET_FOLDER, TARGET, profile, `${crate.replaceAll("-", "_")}.wasm`);
}

/** Runs clippy on the library as it is compiled for WebAssembly; with --release it shares what the build made. */
export function cargoClippyWasm() {
  const args = ["clippy", "--locked", "--release", "--lib", ...TARGET_ARGS, "--", "-D", "warnings"];
  run("cargo", args, { env: WITHOUT_RUSTFLAGS });
}

/** Documents the libraries for WebAssembly, which reuses the dependencies that `cargoClippyWasm` checked. */
export function cargoDocWasm() {
  run("cargo", ["doc", "--locked", "--release", "--no-deps", ...TARGET_ARGS], {
    env: { ...WITHOUT_RUSTFLAGS, RUSTDOCFLAGS: "-D warnings" },
  });
}

/** Folders of this machine that must not show in the module, and what stands for them there. */
function machineFolders() {
  const args = ["metadata", "--locked", "--quiet", "--format-version=1", `--filter-platform=${TARGET}`];
  const metadata = output("cargo", args);
  if (metadata === undefined) throw new Error("cargo metadata failed; try: cargo metadata --locked");
  const dependencies = JSON.parse(metadata).packages.filter(({ source }) => source !== null);
  const folders = new Set(dependencies.map(({ manifest_path }) => dirname(dirname(manifest_path))));
  const std = join(output("rustc", ["--print", "sysroot"]), "lib", "rustlib", "src", "rust");
  return [...[...folders].map((folder) => [folder, "/crates"]), [std, "/rust"], [root, "/whyreplace"]];
}

/**
 * The messages of panics name source files. Without this the module would differ from one machine to the next,
 * and carry the name of the registry's folder and of the user's home.
 */
function remapFlags() {
  return machineFolders().map(([folder, name]) => `--remap-path-prefix=${folder}=${name}`);
}

/** Texts that show that a path of this machine got into a file. */
export function machinePaths() {
  const cargoHome = process.env.CARGO_HOME ?? join(homedir(), ".cargo");
  const rustupHome = process.env.RUSTUP_HOME ?? join(homedir(), ".rustup");
  // Long enough that another machine's /src is not found inside serde's own /src/.
  return [
    join(cargoHome, "registry"),
    join(rustupHome, "toolchains"),
    join(root, "crates"),
    join(root, "src"),
    join(root, "target"),
  ];
}
