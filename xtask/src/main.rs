//! The build steps that need a Rust library: JavaScript bindings for the compiled module, and its compression.

use std::num::NonZeroU64;
use std::{env, fs, io, process::ExitCode};
use wasm_bindgen_cli_support::Bindgen;

const USAGE: &str =
    "usage: cargo xtask bindings MODULE.wasm OUT_FOLDER NAME\n       cargo xtask gzip FILE OUT_FILE";

fn main() -> ExitCode {
    let arguments: Vec<String> = env::args().skip(1).collect();
    let result = match arguments.as_slice() {
        [command, wasm, out, name] if command == "bindings" => write_bindings(wasm, out, name),
        [command, file, out] if command == "gzip" => {
            gzip(file, out).map_err(|error| format!("{file}: {error}"))
        }
        _ => Err(USAGE.to_owned()),
    };
    match result {
        Ok(()) => ExitCode::SUCCESS,
        Err(message) => {
            eprintln!("{message}");
            ExitCode::FAILURE
        }
    }
}

/// Zopfli writes ordinary gzip, but searches longer than zlib. Three iterations save 3 KB over one.
fn gzip(file: &str, out: &str) -> io::Result<()> {
    let options = zopfli::Options {
        iteration_count: NonZeroU64::new(3).expect("not zero"),
        maximum_block_splits: 60,
        ..zopfli::Options::default()
    };
    let mut compressed = Vec::new();
    zopfli::compress(options, zopfli::Format::Gzip, fs::read(file)?.as_slice(), &mut compressed)?;
    fs::write(out, compressed)
}

fn write_bindings(wasm: &str, out: &str, name: &str) -> Result<(), String> {
    Bindgen::new()
        .input_path(wasm)
        .out_name(name)
        .web(true)
        .and_then(|bindgen| {
            bindgen
                // The facade always passes the module: a default URL here would be bundled a second time.
                .omit_default_module_path(true)
                .typescript(true)
                // Lets the facade start over after a trap.
                .reset_state_function(true)
                .generate(out)
        })
        .map_err(|error| format!("{error:#}"))
}
