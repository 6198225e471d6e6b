//! Parses property paths in options.

use json_diff::diagnostic::{Code, Problem};
use json_diff::path::{Path, PathSyntax};

/// Parses an option's path. An invalid one is reported and ignored.
pub fn option_path(
    text: &str,
    option: &str,
    syntax: PathSyntax,
    problems: &mut Vec<Problem>,
) -> Option<Path> {
    match Path::parse(text, syntax) {
        Ok(path) => Some(path),
        Err(error) => {
            let message = format!(
                "ignoring invalid property path `{text}` in {option}: {} at byte {}",
                error.message, error.at
            );
            problems.push(Problem::new(Code::PathSyntax, message, None));
            None
        }
    }
}
