//! A recursive-descent parser for the body of a resource (Terraform 0.12 and later). It recovers from any damage, and records it.
//!
//! ```text
//! entry = [mark] [key "="] value ["->" value] | [mark] name [label] "{" entry* "}" | comment
//! value = scalar | heredoc | "[" entry* "]" | "{" entry* "}" | "jsonencode(" entry ")"
//! ```

use super::landmark::{Landmark, indentation, is_diff_line, is_fence, split_name, undecorated};
use super::tree::{DiffEntry, DiffMark, DiffValue};
use super::{heredoc, scalar, wrappers};
use crate::model::UNNAMED;
use crate::read::tools::common::literal::go_string;
use crate::read::tools::common::log::LogLine;
use crate::read::tools::common::text_plan::MAX_DEPTH;
use json_diff::diagnostic::Span;

/// GitHub Actions masks every brace if a multiline secret has one on a line of its own.
const MASK: &str = "***";

/// The number of columns by which Terraform indents each level of a value.
const INDENT_WIDTH: usize = 4;

#[derive(Clone, Copy, PartialEq, Eq)]
pub enum BodyKind {
    /// Ends with its closing brace.
    Resource,
    /// Has no opening line, and continues after closing brackets.
    Fragment,
    /// A fragment directly below the heading of its resource, so that its paths are not relative.
    HeadedFragment,
    /// Ends before the first line that is not a changed attribute.
    Outputs,
}

#[derive(Default)]
pub struct ResourceBody<'t> {
    pub entries: Vec<DiffEntry<'t>>,
    /// The number of lines consumed.
    pub length: usize,
    /// The first line that is unreadable, or after which something is missing.
    pub damage: Option<Span>,
    /// The first value that exceeds the nesting limit.
    pub too_deep: Option<Span>,
    pub changes_sensitivity: bool,
    /// The top-level attributes in which the text says that a value changes only its sensitivity.
    pub remarked: Vec<String>,
    /// Whether top-level blocks are hidden. `None` without any `(… hidden)` line, because a filter may have removed them.
    pub hides_blocks: Option<bool>,
}

/// `brace_column` is where the resource's own closing brace belongs, if the lines above the body show that.
pub fn parse<'t>(lines: &'t [LogLine<'t>], kind: BodyKind, brace_column: Option<usize>) -> ResourceBody<'t> {
    let mut parser = BodyParser {
        lines,
        body: ResourceBody::default(),
        rest: "",
        indent: 0,
        depth: 0,
        is_next_unchanged: false,
        has_remarked: false,
    };
    let entries = parser.top_level(kind, brace_column);
    ResourceBody { entries, ..parser.body }
}

struct BodyParser<'t> {
    lines: &'t [LogLine<'t>],
    body: ResourceBody<'t>,
    /// The unparsed part of the current line.
    rest: &'t str,
    /// The indentation of the current line.
    indent: usize,
    depth: usize,
    /// A comment announced that only the sensitivity of the next value changes.
    is_next_unchanged: bool,
    /// Whether the current top-level entry has such a value.
    has_remarked: bool,
}

impl<'t> BodyParser<'t> {
    /// Parses the outermost entries of a body. A closing bracket that does not end the resource counts as
    /// damage.
    fn top_level(&mut self, kind: BodyKind, brace_column: Option<usize>) -> Vec<DiffEntry<'t>> {
        let mut entries = Vec::new();
        // Below a lone heading, the missing `resource` line is a gap.
        let mut starts_with_gap = kind == BodyKind::HeadedFragment;
        let mut first_column = starts_with_gap.then_some(0);
        let mut is_closed = kind == BodyKind::Outputs;

        while self.advance() {
            if kind == BodyKind::Outputs && !self.is_output() {
                // Leave this line to the caller.
                self.body.length -= 1;
                break;
            }
            let Some(closer) = self.closer() else {
                let column = self.column();
                let entry = self.top_level_entry();
                if first_column.is_none() {
                    first_column = Some(column);
                    starts_with_gap = entry.as_ref().is_some_and(DiffEntry::is_gap);
                }
                entries.extend(entry);
                continue;
            };

            // A gap such as `...` is typed at any column, so unlike an attribute, it does not prove that a
            // bracket below it is nested.
            let reaches_first = first_column.is_some_and(|first| self.column() >= first);
            let is_indented = reaches_first && first_column > Some(INDENT_WIDTH);
            let is_nested = if starts_with_gap {
                reaches_first && self.is_inside_resource(brace_column)
            } else {
                is_indented
            };

            self.eat(closer);
            let is_final_brace =
                matches!(closer, "}" | MASK) && !is_nested && !is_indented && self.rest.is_empty();
            if kind == BodyKind::Resource && is_final_brace {
                is_closed = true;
                break;
            }
            self.mark_damaged();
            self.close_unopened(closer, is_nested, &mut entries);
        }

        if !is_closed {
            self.mark_damaged();
        }
        self.name_elements(&mut entries);
        entries
    }

    /// Whether the bracket on the current line cannot be the resource's own. Without a `brace_column`, only
    /// further lines of the body show that.
    fn is_inside_resource(&self, brace_column: Option<usize>) -> bool {
        if let Some(column) = brace_column {
            return self.column() >= column + INDENT_WIDTH;
        }

        let following = self.lines[self.body.length..].iter().map(|line| undecorated(line.text.trim_start()));
        let mut body = following.take_while(|text| !is_fence(text) && Landmark::parse(text).is_none());
        self.column() > INDENT_WIDTH
            && body.any(|text| text.starts_with(['}', ']', ')']) || is_diff_line(text))
    }

    fn top_level_entry(&mut self) -> Option<DiffEntry<'t>> {
        let entry = self.entry(true)?;
        if std::mem::take(&mut self.has_remarked) {
            self.body.remarked.extend(entry.key.as_deref().map(str::to_owned));
        }
        Some(entry)
    }

    /// Reads the rest of a line that closes a value whose opening line is missing, and gives that value its
    /// entries. Unless it `is_nested`, a brace may close the parent of a whole fragment, which stays relative.
    fn close_unopened(&mut self, closer: &str, is_nested: bool, entries: &mut Vec<DiffEntry<'t>>) {
        let mut entry = DiffEntry { mark: DiffMark::Change, is_truncated: true, ..DiffEntry::default() };
        self.claim_line();
        let value = match closer {
            "]" => take_elements(entries),
            "}" if is_nested => take_members(entries, self.column()),
            _ => None,
        };

        let has_value = value.is_some();
        if let Some(value) = value {
            entry.key = Some(UNNAMED.into());
            entry.value = value;
            // Do not mark a recovered object as changed: its members have their own marks, and
            // may all be unchanged.
            if closer == "}" {
                entry.mark = DiffMark::Same;
            }
            self.finish_entry(&mut entry);
        }
        self.skip_line(&mut entry);
        if has_value || entry.forces_replacement {
            entries.push(entry);
        }
    }

    fn is_output(&self) -> bool {
        self.rest.starts_with("# ") || is_diff_line(self.rest) || split_name(self.rest).1.starts_with("= ")
    }

    /// Moves to the next nonblank line if the current one is finished. Returns false at the end of the body.
    fn advance(&mut self) -> bool {
        while self.rest.is_empty() {
            let Some(line) = self.lines.get(self.body.length) else { return false };
            let indent = indentation(&line.text);
            let text = &line.text[indent..];
            if matches!(text.as_bytes(), [b'`', ..]) && is_fence(text) {
                let Some(length) = wrappers::comment_break(&self.lines[self.body.length..]) else {
                    return false;
                };
                self.body.length += length;
                continue;
            }

            let text = undecorated(text);
            if Landmark::parse(text).is_some() {
                return false;
            }
            self.rest = text;
            self.indent = indent;
            self.body.length += 1;
        }
        true
    }

    fn line(&self) -> Option<&'t LogLine<'t>> {
        self.lines.get(self.body.length.saturating_sub(1))
    }

    fn claim_line(&self) {
        if let Some(line) = self.line() {
            line.claim();
        }
    }

    fn column(&self) -> usize {
        self.line().map_or(0, column_of)
    }

    fn is_next_line_deeper(&self) -> bool {
        self.lines.get(self.body.length).is_some_and(|next| column_of(next) > self.column())
    }

    fn mark_damaged(&mut self) {
        self.body.damage = self.body.damage.or(Some(self.line().map_or_default(LogLine::span)));
    }

    fn eat(&mut self, token: &str) -> bool {
        if self.rest.is_empty() || self.rest.as_bytes()[0] != token.as_bytes()[0] {
            return false;
        }
        let Some(rest) = self.rest.strip_prefix(token) else { return false };
        self.rest = rest.trim_ascii_start();
        true
    }

    fn skip_line(&mut self, entry: &mut DiffEntry) {
        entry.forces_replacement |= std::mem::take(&mut self.rest).contains("# forces replacement");
    }

    fn closer(&self) -> Option<&'static str> {
        match self.rest.as_bytes().first()? {
            b'}' => Some("}"),
            b']' => Some("]"),
            b')' => Some(")"),
            b'*' if self.rest.starts_with(MASK)
                && !split_name(self.rest).1.starts_with('=')
                && !self.is_next_line_deeper() =>
            {
                Some(MASK)
            }
            _ => None,
        }
    }

    /// Parses the entries up to `expected`. Indentation, if intact, reveals a missing bracket.
    fn children(&mut self, parent: &mut DiffEntry, expected: &str) -> Vec<DiffEntry<'t>> {
        self.markers(parent);
        let opening_line = self.body.length;
        let column = self.column();
        let first_child = self.lines.get(opening_line);

        let mut entries = Vec::new();
        let mut is_closed = false;
        let mut has_gap = false;
        self.depth += 1;
        while self.advance() {
            if let Some(closer) = self.closer() {
                if has_gap && self.is_deeper_closer(closer, column) {
                    self.eat(closer);
                    self.close_unopened(closer, true, &mut entries);
                    continue;
                }
                if closer == expected || closer == MASK || expected == MASK {
                    is_closed = self.eat(closer);
                }
                self.claim_line();
                break;
            }

            // The indentation is intact if the first child is one level deeper. That child may be missing after a
            // gap, and if `grep` has kept only the forcing lines. An indented parent is enough then.
            let may_be_filtered = parent.forces_replacement && self.rest.contains("# forces replacement");
            let is_indented = || {
                ((has_gap || may_be_filtered) && column > INDENT_WIDTH)
                    || first_child.is_some_and(|child| column_of(child) == column + INDENT_WIDTH)
            };
            let has_left_parent = self.indent <= column
                && is_indented()
                && self.body.length > opening_line
                && self.column() <= column
                && is_diff_line(self.rest);
            if has_left_parent {
                break;
            }

            let entry = self.entry(expected == "}");
            has_gap |= entry.as_ref().is_some_and(DiffEntry::is_gap);
            entries.extend(entry);
        }
        self.depth -= 1;

        if !is_closed {
            self.mark_damaged();
            parent.is_truncated = true;
        }
        entries
    }

    /// Whether the current line starts with `closer`, and is indented like a child of the value at `column`.
    fn is_deeper_closer(&self, closer: &str, column: usize) -> bool {
        let starts_line = self.line().is_some_and(|line| line.text[self.indent..].starts_with(closer));
        starts_line && self.indent >= column + INDENT_WIDTH
    }

    /// Parses one entry or comment. Always consumes input.
    fn entry(&mut self, expects_key: bool) -> Option<DiffEntry<'t>> {
        let (mark, rest) = DiffMark::split(self.rest);
        self.rest = rest;
        let is_hidden_note = matches!(rest.as_bytes(), [b'(', ..]) && rest.ends_with(" hidden)");
        if matches!(rest.as_bytes(), [b'#', ..]) || is_hidden_note {
            return self.comment();
        }
        if let Some(after) = after_ellipsis(rest) {
            self.mark_damaged();
            self.rest = after;
            return Some(DiffEntry::hidden(0));
        }

        let line = self.line()?;
        // Below the top level, skip computing the column unless the body is damaged: only then is it needed.
        let column = if self.depth == 0 || self.body.damage.is_some() { column_of(line) } else { 0 };
        let mut entry = DiffEntry { mark, column, ..DiffEntry::default() };
        let label = self.key(&mut entry);
        let is_marked_in_list = mark != DiffMark::Same && !expects_key;
        if entry.key.is_none() && !is_element(rest, is_marked_in_list) {
            self.mark_damaged();
            self.rest = "";
            return Some(DiffEntry::hidden(0));
        }

        if self.rest.starts_with('#') {
            self.markers(&mut entry);
        }
        entry.value = self.value(&mut entry);
        if entry.key.is_none() && !self.rest.starts_with("=>") && self.eat("=") {
            // The value was the key of a map entry, as in `"Name" = "web"`.
            entry.key = match std::mem::take(&mut entry.value) {
                DiffValue::String(key) => Some(key),
                DiffValue::Heredoc(sides) => Some(sides[0].trim_end().to_owned().into()),
                _ => None,
            };
            entry.is_map_entry = true;
            entry.value = self.value(&mut entry);
        }
        self.finish_entry(&mut entry);

        if entry.key.is_some() || !expects_key {
            line.claim();
        }
        if let (Some(label), DiffValue::Object(entries)) = (label, &mut entry.value) {
            entries.push(label);
        }
        Some(entry)
    }

    /// Parses `name =`, or the name of a block. Returns the block's label as an attribute.
    fn key(&mut self, entry: &mut DiffEntry<'t>) -> Option<DiffEntry<'t>> {
        let (name, after) = split_name(self.rest);
        let is_function_call = name == "jsonencode" && after.starts_with('(');
        if matches!(name.as_bytes(), [] | [.., b':']) || is_function_call {
            return None;
        }

        if let [b'=', ..] = after.as_bytes() {
            let is_plain = name.as_bytes()[0].is_ascii_alphabetic();
            if !is_plain && name.starts_with(['*', '`', '<']) && !name.starts_with(MASK) {
                self.mark_damaged();
            }
            let name = if is_plain { name } else { name.trim_matches(['\'', '“', '”']) };
            entry.key = Some(name.into());
            self.rest = after[1..].trim_ascii_start();
            return None;
        }

        let (label, after) = match go_string(after) {
            Some((label, rest)) => (Some(label), rest.trim_ascii_start()),
            None => (None, after),
        };
        if ["{", MASK, "(known after apply)"].iter().any(|opener| after.starts_with(opener)) {
            entry.key = Some(name.into());
            entry.is_block = true;
            self.rest = after;
        }
        Some(DiffEntry {
            key: Some("(label)".into()),
            value: DiffValue::String(label?),
            ..DiffEntry::default()
        })
    }

    /// Parses everything after the first value.
    fn finish_entry(&mut self, entry: &mut DiffEntry<'t>) {
        self.markers(entry);
        let is_wrapped = |next: &LogLine| next.text.trim_ascii_start().starts_with("-> ");
        if self.rest.is_empty()
            && entry.mark == DiffMark::Change
            && self.lines.get(self.body.length).is_some_and(is_wrapped)
        {
            self.advance();
        }

        if self.eat("->") || self.eat("→") || self.eat("-&gt;") || self.eat("=>") {
            self.advance();
            let new = self.value(entry);
            // Markdown turns symbols into bullets, so trust the arrow over the symbol: `-> null` is a removal
            // unless the line has `~`, and any other new value is a change.
            if entry.mark == DiffMark::Change || !matches!(new, DiffValue::Literal("null")) {
                entry.mark = DiffMark::Change;
                entry.new = Some(new);
            } else {
                entry.mark = DiffMark::Remove;
            }
            self.markers(entry);
        }

        if std::mem::take(&mut self.is_next_unchanged) {
            entry.mark = DiffMark::Same;
            self.has_remarked = true;
        }
        // Text such as `<-- here` or `// note` after a value was added by hand. Record damage, and skip it.
        if !self.rest.is_empty() && self.rest.starts_with(['<', '/', '←']) {
            self.mark_damaged();
            self.skip_line(entry);
        }
    }

    fn markers(&mut self, entry: &mut DiffEntry) {
        while !self.rest.is_empty() {
            if self.eat("# forces replacement") {
                entry.forces_replacement = true;
            } else if self.eat("# whitespace changes") {
                entry.is_reformatted = true;
                entry.forces_replacement |= self.eat("force replacement");
            } else if !self.eat(",") {
                break;
            }
        }
    }

    /// Reads a comment line. Returns an entry if the comment replaces values, as
    /// `# (2 unchanged attributes hidden)` does. An unrecognized comment counts as damage.
    fn comment(&mut self) -> Option<DiffEntry<'t>> {
        let comment = std::mem::take(&mut self.rest).trim_start_matches(['#', ' ']);
        let starts = |prefix| comment.starts_with(prefix);
        let mut entry = None;
        if let Some(hidden) = comment.strip_prefix('(')
            && comment.ends_with(" hidden)")
        {
            let count = split_name(hidden).0.parse().unwrap_or(0);
            entry = Some(DiffEntry { hides_blocks: hidden.contains("block"), ..DiffEntry::hidden(count) });
            if self.depth == 0 {
                *self.body.hides_blocks.get_or_insert(false) |= !hidden.contains("attribute");
            }
        } else if starts("At least one attribute in this block") {
            entry = Some(DiffEntry { value: DiffValue::Sensitive, ..DiffEntry::default() });
        } else if starts("Warning: this ") {
            self.body.changes_sensitivity = true;
        } else if comment.contains("applying this change") || starts("so its contents") {
            self.is_next_unchanged = comment.contains("value is unchanged");
        } else {
            self.mark_damaged();
            return Some(DiffEntry::hidden(0));
        }

        self.line()?.claim();
        entry
    }

    fn value(&mut self, entry: &mut DiffEntry) -> DiffValue<'t> {
        if let Some((value, rest)) = scalar::printed(self.rest) {
            self.rest = rest.trim_ascii_start();
            value
        } else if self.depth >= MAX_DEPTH && !self.rest.starts_with("<<") {
            self.skip_nested(entry);
            DiffValue::Omitted
        } else if self.eat("<<-EOT") || self.eat("<<~EOT") || self.eat("<<EOT") {
            self.heredoc(entry)
        } else if let Some(collection) = self.collection(entry) {
            collection
        } else {
            // An unrecognized value counts as damage, unless it is a mask such as `***`: a CI system masks
            // values in place, without removing lines.
            if !["*", "[MASKED]", "<redacted>"].iter().any(|mask| self.rest.starts_with(mask)) {
                self.mark_damaged();
            }
            let (value, rest) = scalar::edited(self.rest);
            self.rest = rest.trim_ascii_start();
            value
        }
    }

    /// Skips a value without recursion.
    fn skip_nested(&mut self, entry: &mut DiffEntry) {
        self.body.too_deep = self.body.too_deep.or(self.line().map(LogLine::span));
        let mut open = 0_usize;
        loop {
            let code = self.rest.split(" # ").next().unwrap_or_default();
            open = open.saturating_sub(usize::from(code.starts_with(['}', ']', ')'])));
            open += usize::from(code.ends_with(['{', '[', '(']));
            self.claim_line();
            self.skip_line(entry);
            if open == 0 || !self.advance() {
                return;
            }
        }
    }

    /// Parses a list, an object or a `jsonencode(…)` call. Returns `None`, and consumes nothing, for any
    /// other value.
    fn collection(&mut self, entry: &mut DiffEntry) -> Option<DiffValue<'t>> {
        // A placeholder such as `[redacted]` or `{ ... }` is not a collection, so leave it to the caller.
        let inner = self.rest.strip_prefix(['[', '{']).unwrap_or_default().trim_ascii_start();
        let is_bracketed_word = self.rest.starts_with('[') && inner.starts_with(char::is_alphabetic);
        if inner.starts_with(['.', '…']) || is_bracketed_word {
            return None;
        }
        if self.eat("jsonencode(") {
            let entries = self.children(entry, ")");
            return Some(if are_all_cut(entry, &entries) {
                DiffValue::Omitted
            } else {
                DiffValue::Json(entries)
            });
        }

        let closer = if self.eat("[") {
            "]"
        } else if self.eat("{") {
            "}"
        } else if self.is_next_line_deeper() && self.eat(MASK) {
            MASK
        } else {
            return None;
        };
        let mut entries = self.children(entry, closer);

        if entry.is_truncated && closer == "}" {
            entries.pop_if(|last| is_cut_key(last));
        }
        if are_all_cut(entry, &entries) {
            entry.is_truncated = true;
            return Some(DiffValue::Omitted);
        }
        if entry.is_block && matches!(entries[..], [DiffEntry { key: None, value: DiffValue::Sensitive, .. }])
        {
            return Some(DiffValue::Sensitive);
        }
        if closer != "}" && !entry.is_block && entries.iter().all(|child| child.key.is_none()) {
            return Some(DiffValue::list(entries));
        }
        self.name_elements(&mut entries);
        Some(DiffValue::object(entries))
    }

    /// Keeps list elements whose opening line is missing.
    fn name_elements(&mut self, entries: &mut [DiffEntry]) {
        for entry in entries.iter_mut().filter(|entry| entry.key.is_none() && !entry.is_hidden()) {
            entry.key = Some(UNNAMED.into());
            entry.is_block = true;
            entry.is_truncated = true;
            self.mark_damaged();
        }
    }

    fn heredoc(&mut self, entry: &mut DiffEntry) -> DiffValue<'t> {
        self.skip_line(entry);
        let Some(opener) = self.line() else { return DiffValue::Omitted };
        let following = &self.lines[self.body.length..];
        let heredoc = heredoc::read(opener, self.column(), following);
        if heredoc.is_intact {
            following[..heredoc.length].iter().for_each(LogLine::claim);
        } else {
            self.mark_damaged();
        }
        self.body.length += heredoc.length;
        self.rest = heredoc.rest.trim();
        if !heredoc.is_intact && heredoc.sides.iter().all(String::is_empty) {
            return DiffValue::Omitted;
        }

        entry.is_reformatted |= entry.mark == DiffMark::Change && heredoc.is_wholly_unchanged();
        DiffValue::Heredoc(Box::new(heredoc.sides))
    }
}

/// The column of the brace that closes a resource, which is that of the first word in its heading or its
/// `resource` line. Returns `None` if the paste starts with that line and may have lost only its indentation.
pub fn brace_column(heading: Option<&LogLine>, opening: Option<&LogLine>) -> Option<usize> {
    let first_word = |line: Option<&LogLine>| line?.text.find(char::is_alphabetic);
    let has_both = heading.is_some() && opening.is_some();
    first_word(heading).max(first_word(opening)).filter(|column| has_both || *column >= INDENT_WIDTH)
}

/// Removes the elements at the end of `entries`, and returns them as a list.
fn take_elements<'t>(entries: &mut Vec<DiffEntry<'t>>) -> Option<DiffValue<'t>> {
    let count = entries.iter().rev().take_while(|entry| entry.key.is_none()).count();
    (count > 0).then(|| DiffValue::List(entries.split_off(entries.len() - count)))
}

/// Replaces the named entries at the end that are deeper than `column` with a gap, and returns them as an
/// object. An unnamed entry stays where it is, which bounds the depth.
fn take_members<'t>(entries: &mut Vec<DiffEntry<'t>>, column: usize) -> Option<DiffValue<'t>> {
    let is_member = |entry: &&DiffEntry| {
        let is_named = entry.key.as_deref().is_some_and(|key| key != UNNAMED);
        entry.is_hidden() || (is_named && entry.column > column)
    };
    let count = entries.iter().rev().take_while(is_member).count();
    let members = entries.split_off(entries.len() - count);
    entries.push(DiffEntry::hidden(0));

    members.iter().any(|member| !member.is_hidden()).then(|| DiffValue::object(members))
}

/// Whether a value had children, and the text shows none of them. It must not be read as empty.
fn are_all_cut(parent: &DiffEntry, children: &[DiffEntry]) -> bool {
    // A child whose value is cut off counts as missing only in an added or removed value, which is one row.
    // In an edited value, that child keeps its own row.
    let is_one_row = matches!(parent.mark, DiffMark::Add | DiffMark::Remove);
    let is_cut_value = |child: &DiffEntry| {
        child.is_truncated && !child.forces_replacement && matches!(child.value, DiffValue::Omitted)
    };
    let is_cut = |child: &DiffEntry| child.is_gap() || (is_one_row && is_cut_value(child));

    children.iter().all(|child| child.is_hidden() || is_cut(child))
        && (parent.is_truncated || children.iter().any(is_cut))
}

/// Whether the last line of a map ends before its `=`, so that the key was read as an element.
fn is_cut_key(entry: &DiffEntry) -> bool {
    let is_scalar = matches!(entry.value, DiffValue::String(_) | DiffValue::Omitted);
    entry.key.is_none() && entry.new.is_none() && is_scalar && !entry.forces_replacement
}

/// Whether text without a key starts a value. Compact JSON and `[...]` do not count.
fn is_element(text: &str, is_marked_in_list: bool) -> bool {
    let is_value = matches!(text.as_bytes(), [b'"' | b'{' | b'[' | b'<' | b'*', ..])
        || text.starts_with("jsonencode(")
        || scalar::printed(text).is_some();
    (is_value || is_marked_in_list) && !text.starts_with("{\"") && !text.starts_with("[.")
}

/// Skips `...` among the entries of a one-line list or block.
fn after_ellipsis(text: &str) -> Option<&str> {
    let rest =
        text.strip_prefix("...").or_else(|| text.strip_prefix('…'))?.trim_start_matches(['.', ',', ' ']);
    rest.starts_with([']', '}', '"', '~', '+', '-']).then_some(rest)
}

/// The column after the indentation and the symbol.
fn column_of(line: &LogLine) -> usize {
    const MAX_COLUMN: usize = 8 * MAX_DEPTH;
    let start = &line.text[..line.text.floor_char_boundary(MAX_COLUMN)];
    start.len() - DiffMark::split(&start[indentation(start)..]).1.len()
}
