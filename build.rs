//! Writes compact copies of the files in `data/` to `OUT_DIR`, from where the core embeds them.

use serde_json::{Map, Value};
use std::error::Error;
use std::fmt::Write;
use std::path::{Path, PathBuf};
use std::{env, fs};

type BuildResult<T> = Result<T, Box<dyn Error>>;

/// Every JSON file in these is part of the knowledge base.
const KNOWLEDGE_DIRECTORIES: [&str; 2] = ["advice", "equivalence"];

/// The tables that the core embeds. Cargo watches nothing else in `data/`, so editing a README recompiles nothing.
const TABLES: [&str; 13] = [
    "attributes.json",
    "cloudformation/behavior.json",
    "cloudformation/corrections.json",
    "cloudformation/json-properties.json",
    "impact/categories.json",
    "impact/guards.json",
    "impact/routine.json",
    "impact/tools.json",
    "impact/types.json",
    "kubernetes/added-metadata.json",
    "kubernetes/kinds.json",
    "kubernetes/server-fields.json",
    "sensitive/terraform.json",
];

/// The word lists that become constants, so that no run has to parse them.
const SECRET_WORDS: &str = "sensitive/words.json";

fn main() -> BuildResult<()> {
    let (data, output) = (Path::new("data"), PathBuf::from(env::var("OUT_DIR")?));
    for table in TABLES {
        println!("cargo::rerun-if-changed=data/{table}");
        minify(&data.join(table), &output.join(table)).map_err(|error| format!("data/{table}: {error}"))?;
    }

    println!("cargo::rerun-if-changed=data/{SECRET_WORDS}");
    let lists =
        word_lists(&data.join(SECRET_WORDS)).map_err(|error| format!("data/{SECRET_WORDS}: {error}"))?;
    fs::write(output.join("secret_words.rs"), lists)?;

    let mut knowledge = String::new();
    for directory in KNOWLEDGE_DIRECTORIES {
        println!("cargo::rerun-if-changed=data/{directory}");
        for file in json_files(&data.join(directory))? {
            append_entries(&file, &mut knowledge).map_err(|error| format!("{}: {error}", file.display()))?;
        }
    }
    Ok(fs::write(output.join("knowledge.tsv"), knowledge)?)
}

/// Lists the JSON files in a directory, sorted for reproducible builds.
fn json_files(directory: &Path) -> BuildResult<Vec<PathBuf>> {
    let mut files = Vec::new();
    for entry in fs::read_dir(directory)? {
        let path = entry?.path();
        if path.extension().is_some_and(|extension| extension == "json") {
            files.push(path);
        }
    }
    files.sort();
    Ok(files)
}

/// Removes whitespace. Object keys end up sorted.
fn minify(source: &Path, target: &Path) -> BuildResult<()> {
    fs::create_dir_all(target.parent().ok_or("no output directory")?)?;
    Ok(fs::write(target, serde_json::from_str::<Value>(&fs::read_to_string(source)?)?.to_string())?)
}

/// Declares each group of words, or of pairs of words, as a Rust constant.
fn word_lists(file: &Path) -> BuildResult<String> {
    let mut code = String::new();
    for (name, group) in serde_json::from_str::<Map<String, Value>>(&fs::read_to_string(file)?)? {
        if group["reason"].as_str().is_none_or(str::is_empty) {
            return Err(format!("{name} has no `reason`").into());
        }

        let words = &group["words"];
        let element = if words[0].is_array() { "[&str; 2]" } else { "&str" };
        writeln!(code, "pub const {name}: &[{element}] = &{words};")?;
    }
    Ok(code)
}

/// Appends one `types<TAB>JSON` line per entry, so that the core parses only the entries that it needs.
fn append_entries(file: &Path, lines: &mut String) -> BuildResult<()> {
    for mut entry in serde_json::from_str::<Vec<Map<String, Value>>>(&fs::read_to_string(file)?)? {
        entry.remove("source");
        entry.remove("example");
        let types: Vec<String> = serde_json::from_value(entry.remove("types").ok_or("missing `types`")?)?;
        writeln!(lines, "{}\t{}", types.join(" "), Value::Object(entry))?;
    }
    Ok(())
}
