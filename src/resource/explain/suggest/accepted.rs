//! Tracks the rules suggested so far, by path pattern.
//!
//! A rule suggested for one list element also applies to the others.

use crate::schema::Grade;
use json_diff::json::{Document, NodeId, NodeKind};
use json_diff::kinds::ChangeKind;
use json_diff::path::{Path, Step};
use json_diff::path_set::Patterns;
use resource_diff::decide::SiteContext;
use resource_diff::normalize::document_in;
use resource_diff::rules::{EqualityWord, Term, has_equality};

/// The keywords suggested so far, by rule pattern.
#[derive(Default)]
pub struct AcceptedWords {
    patterns: Patterns,
    entries: Vec<PatternWords>,
    /// An undo log: the entry that received each keyword.
    log: Vec<usize>,
}

#[derive(Default)]
struct PatternWords {
    words: Vec<(Term, Grade)>,
    /// The last suggestion for the pattern.
    last: Option<usize>,
}

impl AcceptedWords {
    pub fn number(&mut self, pattern: &Path) -> usize {
        let number = self.patterns.number(pattern, self.entries.len() as u32) as usize;
        if number == self.entries.len() {
            self.entries.push(PatternWords::default());
        }
        number
    }

    /// A pattern's keywords with a confidence of at least `grade`.
    pub fn words(&self, number: usize, grade: Grade) -> impl Iterator<Item = &Term> {
        let words = self.entries[number].words.iter();
        words.filter(move |(_, of_word)| *of_word <= grade).map(|(term, _)| term)
    }

    /// Whether all `terms` are accepted.
    pub fn has(&self, number: usize, terms: &[Term]) -> bool {
        terms.iter().all(|term| self.words(number, Grade::Likely).any(|word| word == term))
    }

    /// The last suggestion for a pattern.
    pub fn last(&mut self, number: usize) -> &mut Option<usize> {
        &mut self.entries[number].last
    }

    pub fn add(&mut self, number: usize, terms: &[Term], grade: Grade) {
        let words = &mut self.entries[number].words;
        for term in terms {
            if !words.iter().any(|(word, _)| word == term) {
                words.push((term.clone(), grade));
                self.log.push(number);
            }
        }
    }

    /// The keyword count: a checkpoint for `rewind`.
    pub fn count(&self) -> usize {
        self.log.len()
    }

    /// Keeps only the first `kept` keywords.
    pub fn rewind(&mut self, kept: usize) {
        for entry in self.log.drain(kept..) {
            self.entries[entry].words.pop();
        }
    }
}

/// The rule pattern for a difference. List elements become wildcards, so one rule covers all, unless the difference is
/// an added or removed element. If an active rule names an element, its pattern is reused.
pub fn rule_pattern(context: &SiteContext) -> Path {
    let names_element =
        |path: &Path| path.0.iter().any(|step| matches!(step, Step::Index(_) | Step::Match(_)));
    let in_force = context.resolved().equality.as_ref().map(|rule| &rule.pattern);
    if let Some(pattern) = in_force.filter(|pattern| names_element(pattern)) {
        return pattern.clone();
    }

    let is_text = [(context.documents.old, context.old), (context.documents.new, context.new)]
        .iter()
        .any(|(document, node)| node.is_some_and(|node| document.kind(node) == NodeKind::String));
    // The site is a whole string, or the root of the document embedded in one, which has the same path.
    let is_opened = is_text || context.differences.paths.is_whole(context.site.path);
    let state = context.differences.rule_state(context.site.path);
    if is_opened && context.differences.rules().patterns().lead_inside(state.level()) {
        // If rules reach inside this string, use its exact path. Only this string was tried, and the nested
        // patterns would also apply to the others that a wildcard rule opens.
        return context.path();
    }

    let Path(mut steps) = context.path();
    let keeps_last_step = context.site.kind != ChangeKind::Update && !steps.is_empty();
    let end = steps.len() - usize::from(keeps_last_step);
    for step in &mut steps[..end] {
        if matches!(step, Step::Index(_) | Step::Match(_)) {
            *step = Step::AnyElement;
        }
    }
    Path(steps)
}

/// Whether `one-or-many` makes a list's element of both values. Their keywords then belong to `[*]`. A string
/// that holds a document is parsed by a keyword beside `one-or-many` instead.
pub fn are_single_scalars(context: &SiteContext) -> bool {
    let is_single = |(document, node): (&Document, Option<NodeId>)| {
        node.is_some_and(|node| match document.kind(node) {
            NodeKind::Null | NodeKind::List | NodeKind::Map => false,
            NodeKind::String => !document.is(node, "") && document_in(&document.str(node)).is_none(),
            _ => true,
        })
    };
    has_equality(context.differences.equalities_of(context.site.path), EqualityWord::OneOrMany)
        && is_single((context.documents.old, context.old))
        && is_single((context.documents.new, context.new))
}
