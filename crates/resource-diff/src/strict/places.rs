//! Joins the differences of two comparisons that share one document, by their spans in its text.
//!
//! Paths cannot do that, because each comparison may pair the elements of a list differently.

use crate::decide::SiteContext;
use crate::rules::{EqualityWord, has_equality};
use json_diff::diagnostic::{Code, Span};
use json_diff::diff::{PairId, PathId, PathPart};
use json_diff::json::NodeKind;
use json_diff::kinds::ChangeKind;
use json_diff::sort::Order;
use std::rc::Rc;

/// Disjoint spans, sorted.
pub struct Places(Vec<Span>);

impl Places {
    /// The spans of two values are nested or disjoint, so the outermost ones cover all.
    pub fn new(mut spans: Vec<Span>) -> Places {
        spans.order_by_key(|span| span.start as usize);
        spans.dedup_by(|inner, outer| inner.end <= outer.end);
        Places(spans)
    }

    pub fn overlap(&self, span: Span) -> bool {
        self.first_from(span).is_some_and(|place| place.start < span.end)
    }

    pub fn cover(&self, span: Span) -> bool {
        self.first_from(span).is_some_and(|place| place.start <= span.start && span.end <= place.end)
    }

    /// The first place that does not lie before `span`.
    fn first_from(&self, span: Span) -> Option<&Span> {
        self.0.get(self.0.partition_point(|place| place.end <= span.start))
    }
}

/// The text of the new document that a difference concerns. That is the whole of a string, and, unless only a
/// key is added, the whole of a list without keys.
pub fn place(context: &SiteContext) -> Span {
    let (differences, site) = (context.differences, context.site);
    let (paths, new) = (&differences.paths, &differences.pairs.pair(PairId::MAIN).new);
    let is_added_key = site.kind == ChangeKind::Add && paths.ends_with_key(site.path);

    let mut node = None;
    paths.up(site.path, |path| {
        if node.is_none() && Rc::ptr_eq(&differences.pair_at(path).new, new) {
            node = paths.values(path).new;
        }
        if !is_added_key && is_paired_by_position(context, path) {
            node = None;
        }
        true
    });
    new.span(node.unwrap_or(new.root()))
}

/// The text of the live object that a deviation concerns. That is the whole of a string. For a value that the
/// object lacks, it is the first byte of the container, which overlaps none of its other members.
pub fn live_place(SiteContext { differences, site, .. }: &SiteContext) -> Span {
    let (paths, live) = (&differences.paths, &differences.pairs.pair(PairId::MAIN).old);

    let mut node = None;
    paths.up(site.path, |path| {
        if Rc::ptr_eq(&differences.pair_at(path).old, live) {
            node = paths.values(path).old;
        }
        node.is_none()
    });

    let span = live.span(node.unwrap_or(live.root()));
    if site.kind == ChangeKind::Add { Span { end: span.start + 1, ..span } } else { span }
}

/// Whether a path is an element that could be paired with another one. The only old element cannot.
fn is_paired_by_position(SiteContext { differences, .. }: &SiteContext, path: PathId) -> bool {
    let parent = differences.paths.parent(path);
    let old = &differences.pair_at(parent).old;
    let has_one_element = |list| old.kind(list) == NodeKind::List && old.len(list) == 1;

    // A report gives an element of a keyed list an index if its key may be a secret.
    let is_keyed = || {
        has_equality(differences.equalities_of(parent), EqualityWord::Keyed)
            && !differences.problems.contains(&(Code::KeyNotUnique, parent))
    };
    matches!(differences.paths.part(path), PathPart::Index(_))
        && !is_keyed()
        && !differences.paths.values(parent).old.is_some_and(has_one_element)
}
