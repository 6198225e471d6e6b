//! Parses one side of a hunk into a flat list of members and elements, each with its indentation.
//!
//! `- name: web` is two items: an element, and a member inside it. The YAML parser converts each value, so that it has the type
//! that it would have in the whole document.

use super::comments::YamlComment;
use super::hunks::{HunkLine, Unread};
use crate::read::parsing::literal::{self, tokens};
use json_diff::json::{self, Limits};
use resource_diff::syntax::{Annotations, yaml};
use std::ops::Range;

const IN_TEXT: Unread = "a changed line is inside a multi-line string, or is neither JSON nor YAML";

/// Stands for an unchanged value that the hunk cuts off.
const CUT_VALUE: &str = "\"…\"";

#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Container {
    Map,
    List,
}

#[derive(Clone)]
pub struct Leaf {
    pub json: String,
    /// In the input.
    pub range: Range<usize>,
    /// Whether its type depends on the YAML parser.
    pub is_ambiguous: bool,
}

#[derive(Clone)]
pub enum Content {
    Value(Leaf),
    /// The following items are inside it. In YAML, only they show which container it is.
    Opens(Option<Container>),
    /// A closing bracket.
    Closes,
}

#[derive(Clone)]
pub struct Item {
    pub indent: usize,
    /// `None` for a list element.
    pub key: Option<String>,
    pub content: Content,
    pub is_changed: bool,
    /// In the input.
    pub offset: usize,
}

impl Item {
    /// The container that the item is in. A closing bracket does not show it.
    pub fn parent(&self) -> Option<Container> {
        match (&self.content, &self.key) {
            (Content::Closes, _) => None,
            (_, Some(_)) => Some(Container::Map),
            (_, None) => Some(Container::List),
        }
    }
}

/// Returns `None` unless every line is JSON.
pub fn json_items(lines: &[HunkLine]) -> Option<Vec<Item>> {
    let mut items: Vec<Option<Item>> = lines.iter().filter(|line| !line.is_blank()).map(json_item).collect();

    // A paste may be cut off in its last line. Drop that line if it is unchanged and does not parse.
    let ends_unchanged = lines.last().is_some_and(|line| !line.is_changed());
    items.pop_if(|item| item.is_none() && ends_unchanged);
    items.into_iter().collect()
}

fn json_item(line: &HunkLine) -> Option<Item> {
    let text = line.text.trim_start();
    let (key, value) = match quoted_key(text) {
        Some((key, value)) => (Some(key), value.trim_start()),
        None => (None, text),
    };

    let content = match value.split_at_checked(1)? {
        ("{", rest) if is_line_end(rest) => Content::Opens(Some(Container::Map)),
        ("[", rest) if is_line_end(rest) => Content::Opens(Some(Container::List)),
        ("}" | "]", rest) if key.is_none() && is_line_end(rest) => Content::Closes,
        _ => Content::Value(json_leaf(line, value)?),
    };
    Some(Item {
        indent: line.indent(),
        key,
        content,
        is_changed: line.is_changed(),
        offset: line.offset_of(text),
    })
}

fn json_leaf(line: &HunkLine, value: &str) -> Option<Leaf> {
    let (json, rest) = value.split_at(literal::parse_prefix(value).ok()?.length);
    if !is_line_end(rest) || json::read(json.into(), Limits::default()).is_err() {
        return None;
    }
    Some(Leaf {
        json: json.to_owned(),
        range: line.offset_of(value)..line.offset_of(rest),
        is_ambiguous: false,
    })
}

/// People annotate the lines that they paste.
fn is_line_end(rest: &str) -> bool {
    let rest = rest.trim_start().trim_start_matches(',').trim_start();
    rest.is_empty() || tokens::comment_length(rest).is_some()
}

/// A key in double quotes, and the text after its colon.
fn quoted_key(text: &str) -> Option<(String, &str)> {
    if !text.starts_with('"') {
        return None;
    }
    let (key, length) = tokens::string(text)?;
    Some((key, text[length..].trim_start().strip_prefix(':')?))
}

/// Also returns the comments in changed lines.
pub fn yaml_items<'t>(
    lines: &[HunkLine<'t>],
    annotations: Annotations,
) -> Result<(Vec<Item>, Vec<YamlComment<'t>>), Unread> {
    let mut parser = YamlItems {
        rest: lines,
        annotations,
        items: Vec::new(),
        comments: Vec::new(),
        least_indent: usize::MAX,
        text_indent: None,
    };
    while let Some((line, rest)) = parser.rest.split_first() {
        parser.rest = rest;
        parser.read_line(line)?;
    }

    // With text but no key, the file may not be YAML, so its `#` lines may be content, not comments.
    if parser.items.is_empty() && parser.text_indent.is_some() {
        for comment in &mut parser.comments {
            comment.may_be_text = true;
        }
    }
    Ok((parser.items, parser.comments))
}

struct YamlItems<'h, 't> {
    rest: &'h [HunkLine<'t>],
    annotations: Annotations,
    items: Vec<Item>,
    comments: Vec<YamlComment<'t>>,
    /// The parent of a line is shown if an earlier item has less indentation.
    least_indent: usize,
    /// If the hunk starts inside a multi-line string, the indentation of that text.
    text_indent: Option<usize>,
}

impl<'h, 't> YamlItems<'h, 't> {
    fn read_line(&mut self, line: &HunkLine<'t>) -> Result<(), Unread> {
        let indent = line.indent();
        let mut text = &line.text[indent..];
        let may_be_text = indent > 0 && indent <= self.least_indent;
        if line.is_blank() || text.starts_with('#') {
            self.add_comment_line(line);
            return Ok(());
        }

        let is_in_text = self.text_indent.is_some_and(|of_text| indent.min(self.least_indent) >= of_text);
        if is_in_text {
            return self.skip_text(line);
        }

        // A list may have the same indentation as its key, so count each dash as one column deeper, which
        // makes it the key's child.
        let mut column = None;
        while text == "-" || text.starts_with("- ") {
            column = Some(line.text.len() - text.len());
            self.push(line, text, None, line.text.len() - text.len() + 1);
            text = text[1..].trim_ascii_start();
        }
        if let Some((key, value)) = yaml_key(text, may_be_text) {
            column = Some(line.text.len() - text.len());
            self.push(line, text, Some(key), line.text.len() - text.len());
            text = value.trim_ascii_start();
        }

        match column {
            Some(column) => self.read_value(line, text, column),
            None => self.skip_text(line),
        }
    }

    fn add_comment_line(&mut self, line: &HunkLine<'t>) {
        let text = line.text.trim_start();
        if line.is_changed() && text.starts_with('#') {
            self.add_comment(line, text, false);
        }
    }

    fn add_comment(&mut self, line: &HunkLine, text: &'t str, is_trailing: bool) {
        // An indented `#` may be inside a multi-line string, unless a top-level key or dash came before. The
        // limit is 1, not 0, because a dash counts as one column deeper than it is.
        let may_be_text = line.indent() > 0 && self.least_indent > 1;
        self.comments.push(YamlComment { text, offset: line.offset_of(text), may_be_text, is_trailing });
    }

    /// `value` is the rest of a line after its key or dash.
    fn add_trailing_comment(&mut self, line: &HunkLine, value: &'t str) {
        let after_string = match value.chars().next() {
            Some(quote @ ('"' | '\'')) => value[1..].rsplit_once(quote).map_or("", |(_, rest)| rest),
            Some('[' | '{') => value.rsplit_once([']', '}']).map_or("", |(_, rest)| rest),
            _ => value,
        };
        let comment = value.strip_prefix('#').or_else(|| Some(after_string.split_once(" #")?.1));
        if line.is_changed()
            && let Some(text) = comment
        {
            self.add_comment(line, text, true);
        }
    }

    fn push(&mut self, line: &HunkLine, text: &str, key: Option<String>, indent: usize) {
        let (is_changed, offset) = (line.is_changed(), line.offset_of(text));
        self.items.push(Item { indent, key, content: Content::Opens(None), is_changed, offset });
        self.least_indent = self.least_indent.min(indent);
    }

    /// Unchanged text is the end of a multi-line string, and so is everything before it.
    fn skip_text(&mut self, line: &HunkLine) -> Result<(), Unread> {
        if line.is_changed() || self.items.iter().any(|item| item.is_changed) {
            return Err(IN_TEXT);
        }

        self.items.clear();
        self.least_indent = usize::MAX;
        self.text_indent = Some(self.text_indent.unwrap_or(usize::MAX).min(line.indent().max(1)));
        Ok(())
    }

    /// Reads the value of the last item, whose key or dash is in `column`. `first` is the part in its own line.
    fn read_value(&mut self, line: &HunkLine, first: &'t str, column: usize) -> Result<(), Unread> {
        self.add_trailing_comment(line, first);
        let is_empty = first.trim().is_empty() || first.starts_with('#');
        if is_empty && !self.continues_with_scalar(column) {
            return Ok(());
        }

        let more = self.take_deeper_lines(column);
        let is_changed = line.is_changed() || more.iter().any(HunkLine::is_changed);
        let (json, is_ambiguous) = match yaml_value(first, more, column, self.annotations) {
            Some(value) => value,
            None if is_changed => return Err(IN_TEXT),
            None => (CUT_VALUE.to_owned(), false),
        };

        // Record the deeper lines' comments only if the value has no `#`. If it has one, that `#` is inside a
        // block scalar or quotes, and is not a comment.
        if !json.contains('#') {
            for deeper in more {
                self.add_comment_line(deeper);
            }
        }

        let last = more.iter().rfind(|line| !line.is_blank()).unwrap_or(line);
        let range = line.offset_of(first)..last.offset_of("");
        if let Some(item) = self.items.last_mut() {
            item.content = Content::Value(Leaf { json, range, is_ambiguous });
            item.is_changed = is_changed;
        }
        Ok(())
    }

    fn continues_with_scalar(&self, column: usize) -> bool {
        let is_content = |line: &&HunkLine| !line.is_blank() && !line.text.trim_start().starts_with('#');
        self.rest.iter().find(is_content).is_some_and(|next| {
            let text = next.text.trim_start();
            let is_item = text.trim_end() == "-" || text.starts_with("- ") || yaml_key(text, false).is_some();
            next.indent() > column && !is_item
        })
    }

    fn take_deeper_lines(&mut self, column: usize) -> &'h [HunkLine<'t>] {
        let count = self.rest.iter().take_while(|line| line.is_blank() || line.indent() > column).count();
        let (deeper, rest) = self.rest.split_at(count);
        self.rest = rest;
        deeper
    }
}

/// A key, and the text after its colon. If the line `may_be_text`, only a single word counts as a key.
fn yaml_key(text: &str, may_be_text: bool) -> Option<(String, &str)> {
    let text = yaml::without_merge_tag(text);
    let (key, value) = match text.chars().next()? {
        '"' => quoted_key(text)?,
        '\'' => text[1..].split_once("':").map(|(key, value)| (key.replace("''", "'"), value))?,
        '{' | '[' | '&' | '*' | '!' | '|' | '>' | '%' | '`' | '#' => return None,
        _ => {
            let length = text.find(": ").or_else(|| text.trim_end().strip_suffix(':').map(str::len))?;
            let key = text[..length].trim_end();
            let is_word = !key.contains([' ', '"', '\'', '=', ',', '{', '}']);
            if key.contains(" #") || (may_be_text && !is_word) {
                return None;
            }
            (key.to_owned(), &text[length + 1..])
        }
    };
    (value.is_empty() || value.starts_with([' ', '\t'])).then_some((key, value))
}

/// Converts a value as the member of a mapping in column one. Also returns whether its type is ambiguous.
fn yaml_value(
    first: &str,
    more: &[HunkLine],
    column: usize,
    annotations: Annotations,
) -> Option<(String, bool)> {
    let mut text = format!("k: {first}\n");
    for line in more {
        text.extend([line.text.get(column..).unwrap_or_default(), "\n"]);
    }

    yaml::value_in_excerpt(&text, annotations)
}
