//! Splits a line into its change marker and content.

/// Longer markers come first.
const MARKERS: [&str; 14] =
    ["+-", "++", "--", ">>", "<<", "=>", ">-", "+ ", "- ", "~ ", "! ", "> ", "< ", "= "];

#[derive(Clone, Copy)]
pub struct MarkedLine<'t> {
    /// Empty for an unchanged line.
    pub marker: &'static str,
    pub content: &'t str,
    /// The position of the content. Unlike indentation, it survives moving the marker to the first column for a diff fence.
    pub column: usize,
}

impl MarkedLine<'_> {
    pub fn new(text: &str) -> MarkedLine<'_> {
        let rest = text.trim_start_matches('`').trim_start();
        let marker =
            MARKERS.into_iter().find(|marker| rest.starts_with(marker)).unwrap_or_default().trim_end();
        let content = rest[marker.len()..].trim_start();
        let column = text[..text.len() - content.len()].chars().count();
        MarkedLine { marker: if marker == "!" { "~" } else { marker }, content: content.trim_end(), column }
    }
}
