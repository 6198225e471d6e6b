//! The diff of one resource, as printed.

use json_diff::json;
use json_diff::sort::Order;
use std::borrow::Cow;

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum DiffMark {
    #[default]
    Same,
    Add,
    Remove,
    Change,
}

impl DiffMark {
    /// Splits off a leading symbol. Diff fences write `!` for `~`.
    pub fn split(text: &str) -> (DiffMark, &str) {
        let mark = match text.as_bytes() {
            [b'-', b'0'..=b'9' | b'>' | b'-', ..] => return (DiffMark::Same, text),
            [b'+', ..] => DiffMark::Add,
            [b'-', ..] => DiffMark::Remove,
            [b'~' | b'!', ..] => DiffMark::Change,
            _ => return (DiffMark::Same, text),
        };
        let rest = text[1..].trim_ascii_start();
        // Some pull request bots add a symbol instead of moving it, as in `! ~ name`, so skip a
        // following `~`.
        (mark, if let [b'~', b' ', ..] = rest.as_bytes() { rest[2..].trim_ascii_start() } else { rest })
    }

    /// Whether the old and the new side have the value.
    pub fn sides(self) -> [bool; 2] {
        [self != DiffMark::Add, self != DiffMark::Remove]
    }
}

/// An attribute, a nested block or a list element.
#[derive(Debug, Default)]
#[expect(clippy::struct_excessive_bools, reason = "independent observations")]
pub struct DiffEntry<'t> {
    pub mark: DiffMark,
    pub key: Option<Cow<'t, str>>,
    /// The column after the indentation and the symbol.
    pub column: usize,
    pub is_block: bool,
    /// Whether the key is that of a map, as in `"Name" = "web"`.
    pub is_map_entry: bool,
    /// `# (2 unchanged blocks hidden)`
    pub hides_blocks: bool,
    pub value: DiffValue<'t>,
    /// The value after the arrow.
    pub new: Option<DiffValue<'t>>,
    pub forces_replacement: bool,
    /// `# whitespace changes`, or a changed heredoc without a changed line.
    pub is_reformatted: bool,
    /// Whether the start or the end of the value is missing.
    pub is_truncated: bool,
}

impl DiffEntry<'_> {
    /// `# (3 unchanged elements hidden)`
    pub fn hidden(count: usize) -> Self {
        DiffEntry { value: DiffValue::Hidden(count), ..DiffEntry::default() }
    }

    pub fn is_hidden(&self) -> bool {
        matches!(self.value, DiffValue::Hidden(_))
    }

    /// Whether it stands for lines that were removed, such as `...`, or that cannot be read.
    pub fn is_gap(&self) -> bool {
        matches!(self.value, DiffValue::Hidden(0))
    }

    fn children(&self) -> &[Self] {
        match &self.value {
            DiffValue::Object(entries) | DiffValue::List(entries) => entries,
            _ => &[],
        }
    }

    fn is_unmarked(&self) -> bool {
        self.mark == DiffMark::Same && !self.is_hidden() && self.children().iter().all(Self::is_unmarked)
    }

    fn has_unknown(&self) -> bool {
        matches!(self.value, DiffValue::Unknown) || self.children().iter().any(Self::has_unknown)
    }
}

#[derive(Debug, Default)]
pub enum DiffValue<'t> {
    /// A number, a Boolean or null.
    Literal(&'t str),
    String(Cow<'t, str>),
    /// The old and the new content.
    Heredoc(Box<[String; 2]>),
    /// Sorted by key.
    Object(Vec<DiffEntry<'t>>),
    List(Vec<DiffEntry<'t>>),
    /// The argument of `jsonencode`.
    Json(Vec<DiffEntry<'t>>),
    Unknown,
    Sensitive,
    /// A number of unchanged entries.
    Hidden(usize),
    /// Removed by whoever posted the plan.
    #[default]
    Omitted,
}

impl<'t> DiffValue<'t> {
    pub fn object(mut entries: Vec<DiffEntry<'t>>) -> Self {
        entries.order_by(|left, right| left.key.cmp(&right.key));
        DiffValue::Object(entries)
    }

    /// Terraform 0.12 prints no `+` before a new set element with an unknown value. No old value is unknown.
    pub fn list(mut elements: Vec<DiffEntry<'t>>) -> Self {
        if elements.iter().any(|element| element.mark == DiffMark::Remove) {
            for element in elements.iter_mut().filter(|each| each.is_unmarked() && each.has_unknown()) {
                element.mark = DiffMark::Add;
            }
        }
        DiffValue::List(elements)
    }

    pub fn literal(word: &'t str) -> Option<Self> {
        (matches!(word, "null" | "true" | "false") || json::is_number(word))
            .then_some(DiffValue::Literal(word))
    }
}
