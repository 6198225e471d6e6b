//! Writes compact copies of the files in `data/` to `OUT_DIR`, from where the core embeds them.

use serde_json::{Map, Value};
use std::error::Error;
use std::fmt::Write;
use std::path::{Path, PathBuf};
use std::{env, fs};

type BuildResult<T> = Result<T, Box<dyn Error>>;

const KNOWLEDGE_DIRECTORIES: [&str; 2] = ["equivalence", "advice"];

fn main() -> BuildResult<()> {
    let output = PathBuf::from(env::var("OUT_DIR")?);
    println!("cargo::rerun-if-changed=data");
    let mut knowledge = String::new();
    for file in json_files(Path::new("data"))? {
        let name = file.strip_prefix("data")?;
        let text = fs::read_to_string(&file)?;
        let result = if KNOWLEDGE_DIRECTORIES.iter().any(|directory| name.starts_with(directory)) {
            append_entries(&text, &mut knowledge)
        } else {
            minify(&text, &output.join(name))
        };
        result.map_err(|error| format!("{}: {error}", file.display()))?;
    }
    Ok(fs::write(output.join("knowledge.tsv"), knowledge)?)
}

/// Lists the JSON files below a directory, sorted for reproducible builds.
fn json_files(directory: &Path) -> BuildResult<Vec<PathBuf>> {
    let mut files = Vec::new();
    for entry in fs::read_dir(directory)? {
        let path = entry?.path();
        if path.is_dir() {
            files.extend(json_files(&path)?);
        } else if path.extension().is_some_and(|extension| extension == "json") {
            files.push(path);
        }
    }
    files.sort();
    Ok(files)
}

/// Removes whitespace. Object keys end up sorted.
fn minify(text: &str, target: &Path) -> BuildResult<()> {
    fs::create_dir_all(target.parent().ok_or("no output directory")?)?;
    Ok(fs::write(target, serde_json::from_str::<Value>(text)?.to_string())?)
}

/// Appends one `types<TAB>JSON` line per entry, so that the core parses only the entries that it needs.
fn append_entries(text: &str, lines: &mut String) -> BuildResult<()> {
    for mut entry in serde_json::from_str::<Vec<Map<String, Value>>>(text)? {
        entry.remove("source");
        entry.remove("example");
        let types: Vec<String> = serde_json::from_value(entry.remove("types").ok_or("missing `types`")?)?;
        writeln!(lines, "{}\t{}", types.join(" "), Value::Object(entry))?;
    }
    Ok(())
}
