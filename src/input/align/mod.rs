//! Gives two documents of one resource the same shape, so that they can be compared key by key.
//!
//! Each step edits the JSON and keeps a source map, so positions still refer to the input. The new document keeps its spelling.

mod nested;
mod spellings;
mod string_data;
mod wrappers;

use crate::providers::facts::{AppliedFacts, StatedType, stated_type};
use crate::rules::Rules;
use crate::schema::{FactLookup, Input};
use crate::syntax::cursor::Cursor;
use crate::tools::common::edit::edited;
use json_diff::diagnostic::{Code, Problem, Span};
use json_diff::json::{Document, Limits, Origin, Source};
use json_diff::path::{Path, Step};
use json_diff::pulumi_value;
use json_diff::sort::Order;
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
    /// The type that the inputs state.
    pub stated: Option<StatedType>,
    /// The paths that have moved, in order.
    moves: Vec<(Path, Path)>,
    /// The location of the new document's attributes in its input.
    new_root: Path,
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
            moves: Vec::new(),
            new_root: Path::default(),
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
        let [old, new] = self.roots();
        let may_edit = may_edit && old.is_container() && new.is_container() && (old.is_map() || new.is_map());

        self.stated = stated_type([&self.documents[OLD], &self.documents[NEW]]);
        if may_edit {
            self.unwrap();
        }
        let mut applied = AppliedFacts::find(lookup, self.stated.as_ref(), given);
        if !may_edit {
            return applied;
        }

        let is_wrapped_alike = self.stated.is_some() && self.moves.is_empty();
        if !is_wrapped_alike {
            let is_merged = self.merge_nested(applied.as_ref()).is_some();
            if !is_merged {
                self.descend(applied.as_ref().map(|applied| &applied.facts));
            }
        }

        // The wrapper may have held a manifest.
        if self.stated.is_none() && self.has_note(Code::WrapperSkipped) {
            self.stated = stated_type([&self.documents[OLD], &self.documents[NEW]]);
            applied = AppliedFacts::find(lookup, self.stated.as_ref(), given);
        }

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

    pub fn has_note(&self, code: Code) -> bool {
        self.notes.iter().any(|(_, note)| note.code == code)
    }

    pub fn is_changed(&self) -> bool {
        !self.notes.is_empty()
    }

    /// Translates a pattern for the inputs to the aligned documents. Returns only the patterns that differ from it.
    pub fn moved(&self, pattern: &Path) -> Vec<Path> {
        let mut patterns = vec![pattern.clone()];
        for (Path(from), Path(to)) in &self.moves {
            let shared = from.iter().zip(to).take_while(|(from, to)| from == to).count();
            // A pattern that ends above an unwrapped object covers all of it.
            let meets = |steps: &[Step]| {
                (steps.len() >= from.len() || to.is_empty())
                    && steps.iter().zip(from).all(|(a, b)| a.covers(b) || b.covers(a))
            };
            for index in 0..patterns.len() {
                let Path(steps) = &patterns[index];
                let below = steps.get(from.len()..).unwrap_or_default();
                let moved = meets(steps).then(|| Path([&steps[..shared], &to[shared..], below].concat()));
                patterns.extend(moved.filter(|moved| !patterns.contains(moved)));
            }
        }
        patterns.split_off(1)
    }

    /// The path in the new input for a path of the aligned documents.
    pub fn path_in_new(&self, path: &Path) -> Path {
        let is_outer = path.name().is_some_and(|name| self.outer_keys.iter().any(|key| key == name));
        if is_outer { path.clone() } else { Path([&self.new_root.0[..], &path.0].concat()) }
    }

    fn roots(&self) -> [Cursor<'_>; 2] {
        [OLD, NEW].map(|side| Cursor::root(&self.documents[side]))
    }

    /// Edits one document. Returns `None` if the result is not valid.
    fn edit(&mut self, side: usize, mut edits: Vec<JsonEdit>) -> Option<()> {
        let document = &self.documents[side];
        let root = Cursor::root(document).range();
        let text = document.source().text();
        edits.extend([(0..root.start, String::new()), (root.end..text.len(), String::new())]);
        edits.order_by_key(|(range, _)| (range.start, range.end));
        let (json, offsets) = edited(text, &edits);

        let moved = |offset: u32| {
            let preceding = offsets.iter().rfind(|mapped| mapped.original <= offset);
            preceding.map_or(0, |mapped| offset - mapped.original + mapped.converted)
        };
        let problems = document.problems().iter().map(|problem| Problem {
            span: problem.span.map(|span| Span { start: moved(span.start), end: moved(span.end) }),
            ..problem.clone()
        });

        let problems = problems.collect();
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
