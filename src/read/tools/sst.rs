//! Recognizes `sst diff`, in order to refuse it. It resembles plan text, but omits old values and does not mark replacements.

use super::common::reader::{Hint, ToolFormats};

pub static FORMATS: ToolFormats =
    ToolFormats { text_hint: |text| text.lines().any(is_own_line).then_some(DIFF), ..ToolFormats::NONE };

const DIFF: Hint = Hint {
    what: "the output of `sst diff`, which omits old values and replacements",
    remedy: "Pass the output of `sst diff --json`, or the Pulumi engine events of the run.",
};

/// Matches `SST 3.17.0  ready!` and `+  Jobs sst:aws:Queue → JobsQueue aws:sqs:Queue`.
pub fn is_own_line(line: &str) -> bool {
    let mut words = line.split_ascii_whitespace();
    let (Some(first), Some(name), Some(third)) = (words.next(), words.next(), words.next()) else {
        return false;
    };
    if first == "SST" {
        return line.trim_end().ends_with(" ready!");
    }

    // Pulumi's own rows have the type as their second word, so reject a second word with a colon.
    let is_name = name.starts_with(char::is_alphanumeric) && !name.contains(':');
    let is_component = third.starts_with("sst:") || (third.contains(':') && words.next() == Some("→"));
    matches!(first, "+" | "-" | "*") && is_name && is_component
}
