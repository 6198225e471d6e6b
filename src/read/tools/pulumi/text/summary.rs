//! The totals under `Resources:`.

use super::line::MarkedLine;

/// The operations that the totals count, with their past tense.
pub const COUNTED: [(&str, &str); 5] = [
    ("create", "created"),
    ("update", "updated"),
    ("delete", "deleted"),
    ("replace", "replaced"),
    ("import", "imported"),
];

#[derive(Default)]
pub struct Totals {
    /// In the order of [`COUNTED`].
    pub counts: [usize; 5],
    /// The sum, which is printed for two or more operations.
    pub changes: Option<usize>,
    pub errored: usize,
    pub is_past: bool,
    pub has_unknown_operation: bool,
}

impl Totals {
    /// Adds a line that [`count`] accepted.
    pub fn add(&mut self, number: usize, label: &str, has_marker: bool) {
        let planned = label.strip_prefix("to ");
        let word = planned.unwrap_or(label).split([' ', '.']).next().unwrap_or_default();
        match (COUNTED.iter().position(|(op, past)| word == *op || word == *past), word) {
            (Some(index), _) => {
                self.counts[index] = self.counts[index].saturating_add(number);
                self.is_past |= planned.is_none();
            }
            (None, "change" | "changes") => self.changes = Some(number),
            (None, "errored") => self.errored = number,
            (None, _) => self.has_unknown_operation |= has_marker,
        }
    }
}

/// Parses `+-2 to replace`, `3 changes. 5 unchanged` or `1 errored`.
pub fn count(line: MarkedLine<'_>) -> Option<(usize, &str)> {
    let (number, label) = line.content.split_once(' ')?;
    let label = label.trim_start_matches("resources ").trim_start_matches("resource ");
    let is_label = !line.marker.is_empty()
        || ["to ", "change", "unchanged", "errored"].iter().any(|start| label.starts_with(start));
    is_label.then_some((number.parse().ok()?, label))
}
