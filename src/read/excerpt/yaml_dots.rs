//! Rewrites a line of `...` in YAML as a member or an element, which the parser reads as an omission.
//!
//! ```text
//! spec:               spec:
//!   zones:              zones:
//!   - a                 - a
//!   ...                 - ...        indented dots continue what is above them
//!   name: db            name: db
//! ...                   "...": ...   a *gap* becomes a sibling of the next line
//!   size: 10            size: 10
//! ```
//!
//! A gap is a run of dots that are unindented, or that precede all content. In YAML itself, unindented dots
//! end a document. They still do if nothing follows them, or clearly another document. A gap also continues
//! each list or object that ends at it.

use crate::read::parsing::is_yaml;
use crate::read::parsing::literal::tokens;
use crate::read::tools::common::edit::{TextEdit, lines};
use json_diff::json;
use std::collections::BTreeSet;
use std::ops::Range;

const MEMBER: &str = "\"...\": ";
const ELEMENT: &str = "- ";

/// Deeper lists and objects are not continued. The limit bounds the text that a gap adds.
const MAX_MARKED_DEPTH: usize = 50;

/// Closes the gaps inside documents. Returns no edits for a text that is not YAML.
pub fn gap_edits(text: &str) -> Vec<(Range<usize>, String)> {
    let Some(text) = &text_to_search(text) else { return Vec::new() };
    let Some(start) = start_of_yaml(text) else { return Vec::new() };

    let mut edits = Vec::new();
    let mut above = LinesAbove::default();
    // From the first line of a gap to its last dots, which stay.
    let mut gap: Option<Range<usize>> = None;

    for (offset, line) in lines(text).filter(|(_, line)| !line.trim().is_empty()) {
        let indent = indentation(line);
        if (indent == 0 || offset < start) && is_dots(line) {
            gap = Some(gap.map_or(offset, |gap| gap.start)..offset + indent);
            continue;
        }
        if is_comment(line) && !above.is_in_scalar(line) {
            continue;
        }

        if let Some(gap) = gap.take() {
            if offset > start && above.precede_document(&text[offset..]) {
                above = LinesAbove::default();
            } else {
                edits.extend(above.omitted_value(line));
                edits.push((
                    gap,
                    [&above.omitted_ends(line), &line[..indent], above.opening_like(line)].concat(),
                ));
            }
        }
        above.add(offset, line);
    }
    edits
}

/// The lines whose parent key a gap may hide: from each gap to the next top-level key or document.
pub fn ranges_after_gaps(text: &str) -> Vec<Range<usize>> {
    let Some(text) = &text_to_search(text) else { return Vec::new() };

    let mut ranges = Vec::new();
    let mut gap = None;
    for (offset, line) in lines(text) {
        if indentation(line) == 0 && is_dots(line) {
            gap = gap.or(Some(offset));
        } else if line.starts_with("---") || top_key(line).is_some() {
            ranges.extend(gap.take().map(|start| start..offset));
        }
    }
    ranges.extend(gap.map(|start| start..text.len()));
    ranges
}

/// The offset of the first line with content, if the text is YAML.
fn start_of_yaml(text: &str) -> Option<usize> {
    let is_content = |line: &str| !line.trim().is_empty() && !is_comment(line) && !is_dots(line);
    let (start, _) = lines(text).find(|(_, line)| is_content(line))?;
    is_yaml(&text[start..]).then_some(start)
}

/// The state of a document before a gap.
#[derive(Default)]
struct LinesAbove<'t> {
    top_keys: BTreeSet<&'t str>,
    block_scalar_indent: Option<usize>,
    /// The last line and its offset.
    last: (usize, &'t str),
    /// The lists and objects around the last line, outermost first: their column, and how an entry opens.
    containers: Vec<(usize, &'static str)>,
    /// Lines that are indented further continue a scalar.
    scalar_indent: Option<usize>,
}

impl<'t> LinesAbove<'t> {
    fn add(&mut self, offset: usize, line: &'t str) {
        if self.is_in_scalar(line) {
            return;
        }
        if line.starts_with("---") {
            self.top_keys.clear();
        }

        self.top_keys.extend(top_key(line));
        self.block_scalar_indent = block_scalar_owner(line);
        self.last = (offset, line);
        if self.scalar_indent.is_none_or(|outer| indentation(line) <= outer) {
            self.enter_containers(line);
            self.scalar_indent = scalar_owner(line);
        }
    }

    fn enter_containers(&mut self, line: &str) {
        let mut column = indentation(line);

        // The dashes of a list may be in the column of its key, whose object then stays open.
        let is_left = |&mut (open, opening): &mut (usize, &str)| {
            open > column || (open == column && (opening == ELEMENT || !is_element(line)))
        };
        while self.containers.pop_if(is_left).is_some() {}

        while is_element(&line[column..]) {
            self.containers.push((column, ELEMENT));
            column += 1 + indentation(&line[column + 1..]);
        }
        if is_member(&line[column..]) {
            self.containers.push((column, MEMBER));
        }
    }

    /// A line of dots for each list or object that ends at a gap, which may hide its last entries.
    fn omitted_ends(&self, next: &str) -> String {
        let indent = indentation(next);
        let mut text = String::new();
        for &(column, opening) in self.containers.iter().take(MAX_MARKED_DEPTH).rev() {
            let is_list_before_key = column == indent && opening == ELEMENT && !is_element(next);
            if column > indent || is_list_before_key {
                text.extend([&" ".repeat(column), opening, "...\n"]);
            }
        }
        text
    }

    fn is_in_scalar(&self, line: &str) -> bool {
        self.block_scalar_indent.is_some_and(|outer| indentation(line) > outer)
    }

    /// Whether the `rest` of the text starts another document: with `---`, with a directive, or by repeating
    /// a top-level key, as when only dots separate two manifests.
    fn precede_document(&self, rest: &str) -> bool {
        if rest.starts_with("---") || rest.starts_with('%') {
            return true;
        }

        let section = rest.lines().take_while(|line| !line.starts_with("---") && !is_dots(line));
        let starts_with_key = rest.lines().next().and_then(top_key).is_some();
        starts_with_key && section.filter_map(top_key).any(|key| self.top_keys.contains(key))
    }

    /// If a gap follows a key and hides its whole value, marks that value as omitted. It would be null.
    fn omitted_value(&self, next: &str) -> Option<(Range<usize>, String)> {
        let (offset, line) = self.last;
        let key = without_comment(line);
        let column = key.len() - key.trim_start_matches([' ', '-']).len();

        // The dashes of a list may be in the column of its key.
        let is_value_next = indentation(next) + usize::from(is_element(next)) > column;
        let end = offset + key.len();
        (key.ends_with(':') && !is_value_next).then(|| (end..end, " ...".to_owned()))
    }

    /// The text that makes dots a sibling of the `next` line. In a block scalar, they are a line of its text.
    fn opening_like(&self, next: &str) -> &'static str {
        if self.is_in_scalar(next) {
            return "";
        }
        if is_element(next) { ELEMENT } else { MEMBER }
    }
}

/// Turns each indented line of `...` into a member or an element, like the line before it at that
/// indentation. Dots that are indented below a scalar become its sibling.
pub fn indented_edits(text: &str) -> Vec<TextEdit> {
    let Some(text) = &text_to_search(text) else { return Vec::new() };

    let mut edits = Vec::new();
    let mut block_scalar_indent = None;
    let mut scalar_indent = None;
    let mut open_lists: Vec<usize> = Vec::new();

    for (offset, line) in lines(text).filter(|(_, line)| !line.trim().is_empty()) {
        let indent = indentation(line);
        if block_scalar_indent.is_some_and(|outer| indent > outer) {
            continue;
        }

        if indent > 0 && is_dots(line) {
            let column = indent.min(scalar_indent.unwrap_or(indent));
            let is_in_list = open_lists.binary_search(&column).is_ok();
            let start = offset + line.floor_char_boundary(column);
            edits.push((start..offset + indent, if is_in_list { ELEMENT } else { MEMBER }));
            continue;
        }

        while open_lists.pop_if(|list| *list >= indent).is_some() {}
        if is_element(line) {
            open_lists.push(indent);
        }
        block_scalar_indent = block_scalar_owner(line);
        scalar_indent = scalar_owner(line);
    }
    edits
}

/// If a line has a value of its own, the column of its key or dash.
fn scalar_owner(line: &str) -> Option<usize> {
    let code = without_comment(line);
    let content = code.trim_start_matches([' ', '-']);
    if content.is_empty() || content.starts_with('#') || content.ends_with(':') {
        return None;
    }

    let column = code.len() - content.len();
    if content.contains(": ") { Some(column) } else { code[..column].rfind('-') }
}

/// If a line opens a block scalar, the column of its key or dash.
fn block_scalar_owner(line: &str) -> Option<usize> {
    let (before, indicator) = without_comment(line).rsplit_once(' ')?;
    if !indicator.starts_with(['|', '>']) {
        return None;
    }

    let key = before.trim_start_matches([' ', '-']);
    if key.is_empty() { before.rfind('-') } else { Some(before.len() - key.len()) }
}

fn without_comment(line: &str) -> &str {
    line.split_once(" #").map_or(line, |(code, _)| code).trim_end()
}

fn top_key(line: &str) -> Option<&str> {
    if line.starts_with([' ', '#', '-']) {
        return None;
    }
    line.split_once(':').map(|(key, _)| key)
}

/// `None` if the text has no dots. Otherwise a copy with the same offsets, and `\n` for each `\r`.
fn text_to_search(text: &str) -> Option<String> {
    let has_dots = json::contains(text, "...") || json::contains(text, "…");
    has_dots.then(|| text.replace('\r', "\n"))
}

fn is_dots(line: &str) -> bool {
    let code = without_comment(line).trim_start();
    tokens::ellipsis_length(code) == Some(code.len())
}

fn is_element(line: &str) -> bool {
    line.split_whitespace().next() == Some("-")
}

/// Whether a text starts with a key in block style.
fn is_member(text: &str) -> bool {
    if text.starts_with(['"', '\'']) {
        return tokens::string(text).is_some_and(|(_, length)| text[length..].starts_with(':'));
    }

    let code = without_comment(text);
    !code.starts_with(['{', '[', '#']) && (code.ends_with(':') || code.contains(": "))
}

fn is_comment(line: &str) -> bool {
    line.trim_start().starts_with('#')
}

fn indentation(line: &str) -> usize {
    line.len() - line.trim_start().len()
}
