//! Undoes what browsers and terminals do to copied text. Every reader, and the scan for unread plans, sees only the result.
//!
//! | Module | Undoes |
//! |---|---|
//! | `spaces` | Unicode spaces, outside JSON strings |
//! | `line_numbers` | Four or more consecutive line numbers |
//! | `wrapping` | The line breaks of a terminal of 40 to 400 columns |
//!
//! The plan stays complete after these repairs. Any other line break makes it incomplete, even if
//! `terraform::text::paste` can rejoin the lines.

mod line_numbers;
mod spaces;
mod wrapping;

use super::edit::{TextEdit, edited};
use json_diff::json::{Origin, Source};

/// Returns the text as the tool printed it, and the way back to the input if that differs.
pub fn restore(text: String) -> (String, Option<Origin>) {
    let restored = restore_spaces(text);
    apply(wrapping::edits, apply(line_numbers::edits, restored))
}

/// The same, but restores only spaces.
pub fn restore_spaces(text: String) -> (String, Option<Origin>) {
    apply(spaces::edits, (text, None))
}

fn apply(
    step: fn(&str) -> Vec<TextEdit>,
    (text, origin): (String, Option<Origin>),
) -> (String, Option<Origin>) {
    let edits = step(&text);
    if edits.is_empty() {
        return (text, origin);
    }

    let (edited, offsets) = edited(&text, &edits);
    let source = Source::from(text);
    source.set_origin(origin);
    (edited, Some(Origin::edited(source, offsets)))
}
