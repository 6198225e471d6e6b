//! Parses the tree of changed properties below a resource.
//!
//! ```text
//!  ├─ [~] Name (requires replacement)
//!  │   ├─ [-] old
//!  │   └─ [+] new
//!  └─ [~] Policy
//!      ├─ [+] Added: .Id
//!      └─ [~] .Statement:
//!          └─ @@ -3,7 +3,7 @@
//! ```
//!
//! Lists are printed as hunks of a line diff. Booleans that change, and the values of added and removed keys, are not printed.

use super::line::{Branch, DiffHeader, content, marked};
use super::values;
use crate::model::{HIDDEN, ResourceChange, Truth};
use crate::read::tools::cloudformation::change_set::{UNKNOWN, with_unknowns};
use crate::read::tools::cloudformation::values::calls;
use crate::read::tools::cloudformation::values::calls::{REPLACED, is_function};
use crate::read::tools::cloudformation::values::value::{Expr, Fields};
use crate::read::tools::common::hidden_members::without_marker;
use crate::read::tools::common::literal::is_redacted;
use crate::read::tools::common::log::LogLine;
use crate::read::tools::common::text_plan::MAX_DEPTH;
use crate::schema::{Action, Event};
use json_diff::diagnostic::Span;
use json_diff::path::{Path, Step};
use std::collections::BTreeMap;

/// The line that separates the hunks of an excerpt, which stays text.
const ELLIPSIS: &str = "...";

/// An old and a new value.
type Sides = [Expr; 2];

#[derive(Default)]
pub struct PropertyTree<'t> {
    /// The changed properties and attributes, and whether each forces replacement.
    pub changed: Vec<(&'t str, Truth)>,
    pub sides: [Fields; 2],
    /// Paths that change without a visible difference.
    pub valueless: Vec<Path>,
    /// Paths whose values are excerpts or placeholders.
    pub partial: Vec<Path>,
    /// Lists that are printed as hunks, and stay text.
    pub hunk_paths: Vec<Path>,
    /// Objects of which only the changed keys are printed.
    pub partial_objects: Vec<Path>,
    /// Properties, and the replaced resources that excerpts of them reference.
    pub references: Vec<(String, String)>,
    /// The first place where lines are missing or unrecognized.
    pub damage: Option<Span>,
}

impl PropertyTree<'_> {
    /// The old value of the property that names the resource, such as `QueueName` of an `AWS::SQS::Queue`.
    fn old_name(&self, r#type: &str) -> Option<&str> {
        let kind = r#type.rsplit(':').next()?;
        let properties = [[kind, "Name"].concat(), [kind, "Identifier"].concat(), "Name".to_owned()];
        properties.iter().find_map(|property| self.sides[0].get(property)?.scalar())
    }

    /// Records what the text leaves out of the values.
    pub fn annotate(self, change: &mut ResourceChange) {
        change.printed.valueless_changes =
            self.valueless.into_iter().map(|path| (path, Event::ValueHidden)).collect();
        change.printed.inexact_paths.clone_from(&self.partial);
        change.printed.redacted_paths = self.partial;
        change.printed.hunk_paths = self.hunk_paths;
        change.printed.gaps.partial_objects.extend(self.partial_objects);
    }
}

pub struct TreeParser<'t> {
    /// The lines that remain.
    lines: &'t [LogLine<'t>],
    position: Span,
    keys: Vec<&'t str>,
    /// Whether a terminal has added trailing spaces, which otherwise belong to a value.
    is_padded: bool,
    tree: PropertyTree<'t>,
}

impl<'t> TreeParser<'t> {
    /// Parses the tree of changed properties below a resource header. `lines` end before the next resource or
    /// section. `position` is that of the header.
    pub fn parse(lines: &'t [LogLine<'t>], position: Span) -> PropertyTree<'t> {
        let tree = PropertyTree::default();
        let mut parser = TreeParser { lines, position, keys: Vec::new(), is_padded: false, tree };

        // False while the latest property's branch (`├─`) promises another property.
        let mut is_closed = true;
        let mut is_after_blank = false;
        while let Some(line) = parser.lines.first() {
            let branch = Branch::parse(&line.text);
            if let Some((branch, property)) = branch.and_then(|branch| Some((branch, branch.property()?))) {
                // A property after the last branch (`└─`) is damage: it may belong to a
                // resource whose header is lost.
                parser.expect(!is_closed || parser.tree.changed.is_empty());
                parser.advance();
                parser.property(branch, property);
                is_closed = branch.is_last;
                is_after_blank = false;
            } else {
                // Skip log output after the blank line that ends the section. Any other line here is damage.
                is_after_blank |= is_blank(line);
                parser.position = line.span();
                parser.expect(is_after_blank && branch.is_none() && !is_abbreviation(&line.text));
                parser.lines = &parser.lines[1..];
            }
        }

        parser.expect(is_closed);
        parser.tree
    }

    /// Records damage at the current position unless the condition holds.
    fn expect(&mut self, holds: bool) {
        if !holds {
            self.tree.damage.get_or_insert(self.position);
        }
    }

    /// The next line that is not blank.
    fn peek(&self) -> Option<&'t str> {
        self.lines.iter().find(|line| !is_blank(line)).map(|line| &*line.text)
    }

    fn branch(&self) -> Option<Branch<'t>> {
        Branch::parse(self.peek()?)
    }

    fn advance(&mut self) {
        while let Some((line, rest)) = self.lines.split_first() {
            self.lines = rest;
            if !is_blank(line) {
                self.position = line.span();
                return line.claim();
            }
        }
    }

    /// Ends before the first function, because reports show a call as one string.
    fn path(&self) -> Path {
        let keys = self.keys.iter().enumerate().take_while(|(index, key)| *index == 0 || !is_function(key));
        Path(keys.map(|(_, key)| Step::Key((*key).to_owned())).collect())
    }

    fn mark_partial(&mut self) {
        self.tree.partial.push(self.path());
    }

    fn property(&mut self, branch: Branch, (mark, name, chance): (char, &'t str, Truth)) {
        self.keys = vec![name];
        self.is_padded = branch.text.ends_with([' ', '\t']);
        // If a nested key is in the same column as its property, the text does not show how
        // keys nest. Record that as damage.
        self.expect(self.branch().is_none_or(|next| next.column != branch.column || next.key().is_none()));
        let sides = if mark == '~' { self.difference(branch) } else { one_side(mark, self.whole_value()) };
        self.tree.changed.push((name, chance));
        for (fields, value) in self.tree.sides.iter_mut().zip(sides) {
            if !value.is_absent() {
                fields.insert(name.to_owned(), calls::with_calls(&value));
            }
        }
    }

    fn whole_value(&mut self) -> Expr {
        if let Some(branch) = self.branch().filter(|next| next.is_last && marked(next.text).is_none()) {
            return with_unknowns(&values::whole(self.text(branch.text, false)));
        }
        self.expect(false);
        self.omitted()
    }

    fn omitted(&mut self) -> Expr {
        self.mark_partial();
        Expr::Text(HIDDEN.to_owned())
    }

    /// Reads the lines below a changed property or key.
    fn difference(&mut self, parent: Branch) -> Sides {
        let sides = match self.branch() {
            Some(next) if next.text.starts_with("@@ ") => return self.hunks(next.text),
            Some(next)
                if next.key().is_some() && self.keys.len() < MAX_DEPTH && self.is_child(parent, next) =>
            {
                return self.members();
            }
            Some(next) if !next.is_last && next.key().is_none() => self.scalars(parent, next),
            _ => None,
        };
        let sides = sides.unwrap_or_default();
        if sides[0] == sides[1] {
            self.tree.valueless.push(self.path());
        }
        sides
    }

    fn is_child(&self, parent: Branch, next: Branch) -> bool {
        next.column > parent.column || self.keys.len() == 1
    }

    fn scalars(&mut self, parent: Branch, first: Branch<'t>) -> Option<Sides> {
        let value =
            |branch: Branch<'t>, wanted: char| marked(branch.text).filter(|(mark, _)| *mark == wanted);
        // A `[-]` line without a following `[+]` is an old value only if it is indented below its parent.
        // Otherwise, it is the next property, which is removed.
        let mut later = self.lines.iter().filter_map(|line| Branch::parse(&line.text)).skip(1);
        let new = later.next().filter(|next| next.is_last).and_then(|next| value(next, '+'));
        if new.is_none() && first.column <= parent.column {
            return None;
        }

        let (_, old) = value(first, '-')?;
        let old = self.text(old, true);
        self.expect(new.is_some());
        let new = match new {
            Some((_, new)) => values::scalar(self.text(new, old.contains('\n'))),
            None => self.omitted(),
        };
        Some([values::scalar(old), with_unknowns(&new)])
    }

    /// Reads a string. Its later lines have no prefix, so they are left unclaimed, and searched for other plans.
    fn text(&mut self, first: &str, is_multiline: bool) -> String {
        self.advance();
        let end = self.lines.iter().position(|line| Branch::parse(&line.text).is_some());
        let mut rest = &self.lines[..end.unwrap_or(self.lines.len())];
        // If a blank line follows the last value, it ends the section. The rest is log
        // output, not more of the string.
        let is_last = end.is_none() && !is_multiline;
        let ends_section = is_last && rest.first().is_some_and(is_blank);
        if ends_section || rest.iter().all(is_blank) {
            rest = &[];
        }
        self.lines = &self.lines[rest.len()..];

        let mut text = self.unpadded(first).to_owned();
        for line in rest {
            self.position = line.span();
            self.expect(!is_abbreviation(&line.text) && !line.text.contains('─'));
            text.extend(["\n", self.unpadded(&line.text)]);
        }

        if !rest.is_empty() {
            text.truncate(text.trim_end_matches('\n').len());
        }
        if !rest.is_empty() || is_redacted(&text) {
            self.mark_partial();
        }
        without_marker(&text).into_owned()
    }

    fn unpadded<'l>(&self, line: &'l str) -> &'l str {
        if self.is_padded { line.trim_end() } else { line }
    }

    /// Reads sibling keys, such as `[~] .Name:`, up to the last branch. Returns the old and the new object.
    fn members(&mut self) -> Sides {
        self.tree.partial_objects.push(self.path());
        let mut sides = [Fields::new(), Fields::new()];
        loop {
            let Some((branch, (mark, key))) = self.branch().and_then(|next| Some((next, next.key()?))) else {
                self.expect(false);
                break;
            };

            self.advance();
            self.keys.push(key);
            let values = if mark == '~' { self.difference(branch) } else { one_side(mark, self.omitted()) };
            self.keys.pop();

            // If a function's arguments are printed only in part, return that excerpt in
            // place of the whole call.
            if is_function(key) && branch.is_last && values.iter().any(Expr::is_excerpt) {
                return values;
            }
            for (fields, value) in sides.iter_mut().zip(values).filter(|(_, value)| !value.is_absent()) {
                fields.insert(key.to_owned(), value);
            }
            if branch.is_last {
                break;
            }
        }
        sides.map(Expr::Map)
    }

    /// Reads a unified diff whose first header, such as `@@ -1,3 +1,4 @@`, is `first`. Returns the values if
    /// one hunk covers them, and otherwise the printed lines as text.
    fn hunks(&mut self, first: &'t str) -> Sides {
        let mut texts = [String::new(), String::new()];
        let mut header = Some(first);
        let mut has_all_lines = true;
        while let Some(range) = header {
            self.advance();
            if !range.starts_with("@@ -1,") {
                texts = texts.map(|text| text + ELLIPSIS + "\n");
            }
            let lengths = self.hunk(&mut texts);
            let stated = range.split(' ').filter_map(|side| side.split_once(',')?.1.parse::<usize>().ok());
            has_all_lines &= stated.eq(lengths);
            self.expect(has_all_lines);
            header = self.peek().map(content).filter(|line| line.starts_with("@@ "));
        }

        if texts.iter().any(|text| is_redacted(text)) {
            self.mark_partial();
        }
        if let [Some(old), Some(new)] = texts.each_ref().map(|text| values::parse_json(text)) {
            return [old, with_unknowns(&new)];
        }

        self.mark_partial();
        let is_in_call = self.keys.iter().skip(1).any(|key| is_function(key));
        if has_all_lines && !is_in_call {
            self.tree.hunk_paths.push(self.path());
        }

        let [old, new] = texts.map(|text| text + ELLIPSIS);
        let new = if differs_only_in_unknowns(&old, &new) { Expr::Unknown } else { Expr::Text(new) };
        [Expr::Text(old), new]
    }

    /// Appends the lines of a hunk to each side, and returns their numbers.
    fn hunk(&mut self, texts: &mut [String; 2]) -> [usize; 2] {
        let mut lengths = [0, 0];
        while let Some((mark, line)) = self.peek().and_then(marked) {
            self.advance();
            for (side, _) in ['+', '-'].into_iter().enumerate().filter(|(_, other)| mark != *other) {
                texts[side].extend([line.trim_end(), "\n"]);
                lengths[side] += 1;
            }
            let replaced = line.split_once(REPLACED).and_then(|(before, _)| before.rsplit_once('"'));
            self.tree
                .references
                .extend(replaced.map(|(_, id)| (self.keys[0].to_owned(), id.trim().to_owned())));
        }
        lengths
    }
}

/// Whether every changed line of an excerpt is a placeholder or a reference to a replaced resource.
fn differs_only_in_unknowns(old: &str, new: &str) -> bool {
    let unmarked = new.replace(" (replaced)\"", "\"").replace("(replaced)\"", "\"");
    old != new
        && old.lines().count() == unmarked.lines().count()
        && old.lines().zip(unmarked.lines()).all(|(old, new)| old == new || new.contains(UNKNOWN))
}

/// A diff from a change set prints values instead of references. A property that becomes unknown refers to the replaced resource whose
/// old name it had, if there is only one.
pub fn link_unknowns(resources: &mut [(DiffHeader, PropertyTree)]) {
    let mut owners: BTreeMap<String, Option<&str>> = BTreeMap::new();
    for (header, tree) in resources.iter().filter(|(header, _)| header.action == Action::Replace) {
        if let Some(name) = tree.old_name(header.r#type) {
            owners.entry(name.to_owned()).and_modify(|owner| *owner = None).or_insert(Some(header.id));
        }
    }
    for (header, tree) in resources {
        for (property, _) in tree.sides[1].iter().filter(|(_, new)| **new == Expr::Unknown) {
            let owner = tree.sides[0].get(property).and_then(|old| *owners.get(old.scalar()?)?);
            if let Some(owner) = owner.filter(|owner| *owner != header.id) {
                tree.references.push((property.clone(), owner.to_owned()));
            }
        }
    }
}

/// The sides of an addition or a removal.
fn one_side(mark: char, value: Expr) -> Sides {
    if mark == '+' { [Expr::Absent, value] } else { [value, Expr::Absent] }
}

fn is_blank(line: &LogLine) -> bool {
    line.text.trim().is_empty()
}

/// Whether a line replaces others, or is a damaged entry.
fn is_abbreviation(line: &str) -> bool {
    matches!(line.trim(), "..." | "…" | "[...]") || marked(line).is_some()
}
