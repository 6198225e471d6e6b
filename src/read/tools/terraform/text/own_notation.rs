//! Recognizes the lines of a plan that ordinary files do not have. `- team = ops` and `!= 1` could be rows, but prove nothing.

use super::landmark::{Landmark, undecorated};
use super::sections::is_change;
use super::{diagnostics, paste, wrappers};
use crate::read::tools::common::log::{LogLine, LogStream};
use crate::schema::Action;

const ROW_NOTATIONS: [&str; 9] = [
    "# forces replacement",
    "(forces new resource)",
    "(known after apply)",
    "(sensitive value)",
    "<computed>",
    " hidden)",
    " -> null",
    "\" -> ",
    "\" => \"",
];

pub fn has_own_notation(streams: &[LogStream]) -> bool {
    if streams.iter().any(|stream| has_printed_notation(&stream.lines)) {
        return true;
    }

    // Try again on the repaired text, but do not count its diff symbols, which the repair may have guessed.
    let repaired = paste::repair(streams).unwrap_or_default();
    repaired
        .iter()
        .flat_map(|stream| &stream.lines)
        .any(|line| is_own(&line.text, Landmark::parse(&line.text)))
}

fn has_printed_notation(lines: &[LogLine]) -> bool {
    let mut follows_label = false;
    for line in lines.iter().map(|line| &*line.text).filter(|line| !line.trim_ascii().is_empty()) {
        let landmark = Landmark::parse(line);
        let is_entry = || matches!(landmark, Some(Landmark::FlatHeader(_))) || is_change(line);
        if is_own(line, landmark) || (has_own_symbol(line, follows_label) && is_entry()) {
            return true;
        }
        follows_label = line.trim_ascii_end().ends_with(':');
    }
    false
}

/// Inside a multi-line string, `+` and `!` may be operators. So is `~` before a quote, in Jinja.
fn has_own_symbol(line: &str, follows_label: bool) -> bool {
    match undecorated(line).split_once(' ') {
        Some(("~", rest)) => follows_label || !rest.starts_with('"'),
        Some(("+" | "!", _)) => follows_label,
        _ => false,
    }
}

fn is_own(line: &str, landmark: Option<Landmark>) -> bool {
    match landmark {
        Some(Landmark::Failed) => true,
        Some(Landmark::FlatHeader(_)) if line.trim_ascii_end().ends_with(')') => true,
        Some(Landmark::Header(header)) if header.has_other_words() => false,
        Some(Landmark::Header(header)) => {
            let is_destructive = matches!(header.action, Some(Action::Delete | Action::Replace));
            is_destructive || !names_setting(header.address)
        }
        Some(landmark) => landmark.is_conclusive(),
        None => is_own_row(line) || diagnostics::location(line).is_some() || wrappers::is_joined(line),
    }
}

/// A comment can say `# tls.secret will be created` of a setting. A resource type has its provider as a prefix, as in `tls_private_key`.
fn names_setting(address: &str) -> bool {
    let first = address.trim_start_matches(['`', '"', '\'']).split('.').next().unwrap_or_default();
    first.chars().all(char::is_alphanumeric)
        && !matches!(first, "" | "module" | "data")
        && !address.contains('_')
}

fn is_own_row(line: &str) -> bool {
    if !is_change(line) {
        return false;
    }

    let is_update = (line.contains('~') || undecorated(line).starts_with("! ")) && line.contains(" -> ");
    is_update || ROW_NOTATIONS.iter().any(|notation| line.contains(notation))
}
