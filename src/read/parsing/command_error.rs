//! Recognizes the output of a failed command, which is often valid YAML: `Error: access denied`.

use json_diff::diagnostic::{Code, Problem};
use resource_diff::syntax::point;

const FAILURE_WORDS: [&str; 9] =
    ["error", "fatal", "panic", "failed", "unable", "cannot", "couldn't", "traceback", "exception"];

const PROGRAMS: [&str; 15] = [
    "aws", "az", "bash", "cat", "curl", "gcloud", "gh", "helm", "jq", "kubectl", "sh", "ssh", "sudo", "yq",
    "zsh",
];

const SYSTEM_ERRORS: [&str; 3] = ["command not found", "no such file or directory", "permission denied"];

/// Recognizes a command's error message, such as `Error: access denied`, which would otherwise parse as YAML.
/// The problem does not quote the message, which may contain a secret.
pub fn find(text: &str) -> Option<Problem> {
    let mut offset = 0;
    // Whether a list item or a key other than `warning` has been seen, which suggests real YAML.
    let mut has_data = false;
    for line in text.split_inclusive('\n') {
        if line.starts_with("---") && !has_data {
            return None;
        }

        let is_indented_data = has_data && line.starts_with([' ', '\t']);
        let is_nested = is_indented_data || line.starts_with("- ");
        has_data |= is_nested;

        if !is_nested
            && !line.starts_with('#')
            && let Some((key, value)) = line.trim().split_once(':')
        {
            let is_whole_text = !has_data && text[offset + line.len()..].trim_start().is_empty();
            let is_prose = is_message(value.trim(), is_whole_text);
            let names_error = || is_error_label(key) || (!has_data && is_leading_error(key, value));
            if is_prose && names_error() {
                let message = "expected a document, but found a command's error message";
                let note =
                    "Check the command that produced this input. If it is YAML, start it with a `---` line.";
                return Some(Problem::new(Code::Unexpected, message, point(offset)).with_note(note));
            }
            has_data |= !key.eq_ignore_ascii_case("warning");
        }
        offset += line.len();
    }
    None
}

fn is_message(value: &str, is_whole_text: bool) -> bool {
    let value = value.split(" #").next().unwrap_or_default();
    let is_list = value.starts_with('[') && value.ends_with(']');
    if is_list || value.starts_with(['{', '#', '&']) {
        return false;
    }
    value.contains(' ') || (is_whole_text && value.starts_with(char::is_uppercase))
}

/// `Error` or `Error from server (NotFound)`, which may follow partial output. A lowercase word is likely a key.
fn is_error_label(key: &str) -> bool {
    !FAILURE_WORDS.contains(&key)
        && key.to_ascii_lowercase().split(' ').any(|word| FAILURE_WORDS.contains(&word))
}

/// Weaker signs, which count only before any data.
fn is_leading_error(key: &str, value: &str) -> bool {
    let name = key.rsplit(['/', '.']).next().unwrap_or(key);
    let is_exception =
        name.starts_with(char::is_uppercase) && (name.ends_with("Error") || name.ends_with("Exception"));
    is_exception
        || FAILURE_WORDS.contains(&key)
        || PROGRAMS.contains(&key)
        || key.eq_ignore_ascii_case("usage")
        || SYSTEM_ERRORS.iter().any(|error| value.trim().eq_ignore_ascii_case(error))
}
