//! Writes the arguments of suggested keywords.

use json_diff::json;

/// Formats member names as the arguments of `keyed` or `ref`.
pub fn names_as_written(names: &[String]) -> String {
    let is_bare = |name: &str| {
        !name.is_empty() && name.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"_-".contains(&byte))
    };
    let name = |name: &String| if is_bare(name) { name.clone() } else { json::quoted(name) };
    names.iter().map(name).collect::<Vec<_>>().join(", ")
}
