//! Gives two documents of one resource the same shape, so that they can be compared key by key.
//!
//! Each step edits the JSON and keeps a source map, so positions still refer to the input. The new document keeps its spelling.

mod labels;
mod nested;
mod spellings;
mod string_data;
mod wrappers;

use super::tools::common::edit::edited;
use crate::providers::facts::{AppliedFacts, StatedType, stated_type};
use crate::schema::diagnostics::after_edit;
use crate::schema::{FactLookup, Input};
use crate::secrets::NameKind;
use json_diff::diagnostic::{Code, Problem};
use json_diff::json::{Document, Limits, Origin, Source};
use json_diff::path::{Path, Step};
use json_diff::pulumi_value;
use json_diff::sort::Order;
use resource_diff::rules::Rules;
use resource_diff::syntax::cursor::Cursor;
use std::collections::BTreeSet;
use std::ops::Range;
use std::rc::Rc;

type JsonEdit = (Range<usize>, String);

const OLD: usize = 0;
const NEW: usize = 1;

/// Two documents in one shape.
pub struct AlignedPair {
    /// The old and the new document.
    pub documents: [Rc<Document>; 2],
    /// The type that the inputs state, or else the header of their diff.
    pub stated: Option<StatedType>,
    /// The labels around the old and the new document. Empty unless they were removed. A provider never gets
    /// them, so they are no part of `old_root` and `new_root`, which generated code unwraps.
    labels: [Path; 2],
    /// The paths that have moved after that, in order.
    moves: Vec<(Path, Path)>,
    /// The member of the old input that takes its place. Empty unless it was unwrapped.
    pub old_root: Path,
    /// The location of the new document's attributes in its input.
    pub new_root: Path,
    /// The secrecy that values inherit from the names of the removed wrappers.
    pub wrapper_kind: NameKind,
    /// Whether a nested object was merged with all keys around it, as opposed to taking their place.
    pub is_merged: bool,
    /// Whether keys of the old document were renamed or moved, apart from unwrapping.
    pub has_converted_keys: bool,
    /// If those were merged into the object around them, the keys that belong to that object.
    outer_keys: Vec<String>,
    /// The folded names of the shared keys in the parts of a wrapper that are not compared.
    skipped_names: BTreeSet<String>,
    pub notes: Vec<(Input, Problem)>,
    limits: Limits,
}

impl AlignedPair {
    /// The documents as they are.
    pub fn unchanged(documents: [Rc<Document>; 2], limits: Limits) -> AlignedPair {
        AlignedPair {
            documents,
            stated: None,
            labels: [Path::default(), Path::default()],
            moves: Vec::new(),
            old_root: Path::default(),
            new_root: Path::default(),
            wrapper_kind: NameKind::Plain,
            is_merged: false,
            has_converted_keys: false,
            outer_keys: Vec::new(),
            skipped_names: BTreeSet::new(),
            notes: Vec::new(),
            limits,
        }
    }

    /// Aligns the documents if `may_edit` allows it, and returns the facts for their type. `given` is the
    /// type that the caller names, as opposed to the one that the documents state. `rules` are the user's.
    pub fn align(
        &mut self,
        lookup: &FactLookup,
        given: Option<&str>,
        rules: &Rules,
        may_edit: bool,
    ) -> Option<AppliedFacts> {
        self.stated = self.find_stated_type().or(self.stated.take());
        if !may_edit || !self.can_be_aligned() {
            return AppliedFacts::find(lookup, self.stated.as_ref(), given);
        }

        // Bring both documents to the level of the resource's attributes.
        if self.unwrap_crossplane().is_none() {
            self.unwrap();
        }
        let mut applied = AppliedFacts::find(lookup, self.stated.as_ref(), given);
        let is_wrapped_alike = self.stated.is_some() && self.moves.is_empty();
        if !is_wrapped_alike {
            self.match_levels(applied.as_ref());
        }

        // If a wrapper was just removed, look for the type again: the object inside may be a manifest.
        if self.stated.is_none() && self.has_note(Code::WrapperSkipped) {
            self.stated = self.find_stated_type();
            applied = AppliedFacts::find(lookup, self.stated.as_ref(), given);
        }

        // Rewrite keys that the two documents spell differently, so that they match.
        self.match_string_data();
        let Some(mut applied) = applied else {
            if given.is_none() {
                self.respell_untyped(rules);
            }
            return None;
        };
        self.unwrap_untyped(&applied.facts);
        self.respell(&applied);

        if !is_wrapped_alike {
            applied.find_unmatched(self.roots(), &self.skipped_names);
        }
        Some(applied)
    }

    fn find_stated_type(&self) -> Option<StatedType> {
        stated_type([&self.documents[OLD], &self.documents[NEW]])
    }

    /// An object can be aligned with an object, or with a list that wraps one.
    fn can_be_aligned(&self) -> bool {
        let [old, new] = self.roots();
        old.is_container() && new.is_container() && (old.is_map() || new.is_map())
    }

    /// Merges a nested object such as `properties` into its parent, or else descends to the object that fits the other document.
    fn match_levels(&mut self, applied: Option<&AppliedFacts>) {
        if self.merge_nested(applied).is_none() {
            self.descend(applied.map(|applied| &*applied.facts));
        }
    }

    pub fn has_note(&self, code: Code) -> bool {
        self.notes.iter().any(|(_, note)| note.code == code)
    }

    pub fn is_changed(&self) -> bool {
        !self.notes.is_empty()
    }

    /// Translates a pattern for the inputs to the aligned documents. Returns only the patterns that differ from it.
    pub fn moved(&self, pattern: &Path) -> Vec<Path> {
        let mut patterns = vec![pattern.clone()];
        let top = Path::default();
        let unlabeled = self.labels.iter().filter(|label| !label.0.is_empty()).map(|label| (label, &top));
        for (from, to) in unlabeled.chain(self.moves.iter().map(|(from, to)| (from, to))) {
            let moved: Vec<Path> =
                patterns.iter().filter_map(|pattern| after_move(pattern, from, to)).collect();
            for pattern in moved {
                if !patterns.contains(&pattern) {
                    patterns.push(pattern);
                }
            }
        }
        patterns.split_off(1)
    }

    /// The path in the new input for a path of the aligned documents.
    pub fn path_in_new(&self, path: &Path) -> Path {
        let is_outer = path.name().is_some_and(|name| self.outer_keys.iter().any(|key| key == name));
        let root: &[Step] = if is_outer { &[] } else { &self.new_root.0 };
        Path([&self.labels[NEW].0[..], root, &path.0].concat())
    }

    fn roots(&self) -> [Cursor<'_>; 2] {
        [OLD, NEW].map(|side| Cursor::root(&self.documents[side]))
    }

    /// Records what the names on a path say about its value, before that value takes the place of its document.
    fn remember_names(&mut self, side: usize, path: &Path) {
        let document = &self.documents[side];
        let mut kind = NameKind::Plain;
        let mut parent = Some(document.root());

        for step in &path.0 {
            kind = match (step, parent) {
                (Step::Key(key), Some(map)) => kind.member_in(document, map, key),
                _ => kind.unnamed_part(),
            };
            parent = parent.and_then(|parent| Path(vec![step.clone()]).find_in(document, parent));
        }
        self.wrapper_kind = self.wrapper_kind.max(kind);
    }

    /// Edits one document. Returns `None` if the result is not valid.
    fn edit(&mut self, side: usize, mut edits: Vec<JsonEdit>) -> Option<()> {
        let document = &self.documents[side];
        let root = Cursor::root(document).range();
        let text = document.source().text();
        edits.extend([(0..root.start, String::new()), (root.end..text.len(), String::new())]);
        edits.order_by_key(|(range, _)| (range.start, range.end));
        let (json, offsets) = edited(text, &edits);

        let problems = document.problems().iter().map(|problem| after_edit(problem, &offsets)).collect();

        let source = Source::from(json);
        source.set_origin(Some(Origin::edited(document.source().clone(), offsets)));
        let aligned = pulumi_value::read_part(&source, source.whole(), self.limits).ok()?;
        self.documents[side] = Rc::new(aligned.with_problems(problems));
        Some(())
    }

    fn note(&mut self, side: usize, message: impl Into<String>) {
        self.report(side, Code::ShapesAligned, message.into());
    }

    fn report(&mut self, side: usize, code: Code, message: String) {
        let input = if side == OLD { Input::Old } else { Input::New };
        self.notes.push((input, Problem::new(code, message, None)));
    }
}

/// The pattern for the same values after those at `from` have moved to `to`. `None` if the move does not affect it.
fn after_move(Path(pattern): &Path, Path(from): &Path, Path(to): &Path) -> Option<Path> {
    // A pattern that ends above `from` is affected only if the object there became the root. It then
    // covers the whole document.
    let reaches_move = pattern.len() >= from.len() || to.is_empty();
    let overlaps = pattern.iter().zip(from).all(|(a, b)| a.covers(b) || b.covers(a));
    if !reaches_move || !overlaps {
        return None;
    }

    let shared = from.iter().zip(to).take_while(|(from, to)| from == to).count();
    let below = pattern.get(from.len()..).unwrap_or_default();
    Some(Path([&pattern[..shared], &to[shared..], below].concat()))
}
