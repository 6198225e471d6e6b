//! Splits text in which a line with `old` and a line with `new` each introduce a document.
//!
//! A label may be written as a key, a heading, a comment or in bold. Each document may have its own code fence.

use super::parsing;

const LABELS: [&str; 2] = ["old", "new"];
const FENCES: [&str; 2] = ["```", "~~~"];

/// A label's line.
struct SideLabel {
    /// An index into `LABELS`.
    side: usize,
    start: usize,
    end: usize,
}

/// Returns the old and the new document as they are written. `None` if the text may hold more, which would go unread.
pub fn labeled_sides(text: &str) -> Option<[&str; 2]> {
    let text = parsing::without_fence(text.trim_start_matches('\u{feff}'));
    let [first, second] = &labels_in(text)[..] else { return None };
    if first.side == second.side {
        return None;
    }

    let introduction = &text[..first.start];
    let sections = [&text[first.end..second.start], &text[second.end..]];
    let mut sides = match sections.map(leading_fence) {
        [Some(one), Some(other)] if is_prose(introduction) => [one, other],
        _ if without_separator(introduction).trim().is_empty() => sections.map(without_separator),
        _ => return None,
    };
    if sides.iter().any(|side| side.trim().is_empty()) {
        return None;
    }

    sides.rotate_left(first.side);
    Some(sides)
}

/// The code block with which a section starts, if only prose follows it.
fn leading_fence(section: &str) -> Option<&str> {
    let section = section.trim_start();
    let delimiter = FENCES.into_iter().find(|fence| section.starts_with(fence))?;

    let closing = section.find(&format!("\n{delimiter}"))? + 1;
    let end = section[closing..].find('\n').map_or(section.len(), |length| closing + length);
    let (block, rest) = section.split_at(end);
    is_prose(rest).then_some(block)
}

fn is_prose(text: &str) -> bool {
    !text.contains('{') && !FENCES.iter().any(|fence| text.contains(fence))
}

fn labels_in(text: &str) -> Vec<SideLabel> {
    let mut labels = Vec::new();
    let mut is_in_fence = false;
    let mut start = 0;
    for line in text.split_inclusive('\n') {
        let end = start + line.len();
        if FENCES.iter().any(|fence| line.starts_with(fence)) {
            is_in_fence = !is_in_fence;
        } else if !is_in_fence && let Some(side) = side_named_by(line) {
            labels.push(SideLabel { side, start, end });
        }
        start = end;
    }
    labels
}

/// An indented line belongs to a document.
fn side_named_by(line: &str) -> Option<usize> {
    if line.starts_with(char::is_whitespace) {
        return None;
    }

    let word = line.trim_matches(|mark: char| mark.is_whitespace() || "#*_:".contains(mark));
    LABELS.iter().position(|label| word.eq_ignore_ascii_case(label))
}

/// Drops a final `---`, which starts the next YAML document.
fn without_separator(text: &str) -> &str {
    let before = text.trim_end().strip_suffix("---");
    before.filter(|before| before.is_empty() || before.ends_with('\n')).unwrap_or(text)
}
