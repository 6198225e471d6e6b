//! Resolves selected paths of the old side against the state.
//!
//! Each entry of a Pulumi detailed diff names its own baseline: the old inputs, or with `inputDiff: false` the old outputs. One
//! resource can have entries of both kinds.

use crate::model::SideSpans;
use json_diff::diagnostic::Span;
use json_diff::json::{self, Document, Limits, NodeId, NodeKind, Source};
use json_diff::path::{Path, Step};
use json_diff::pulumi_value::{self, Scalar};
use json_diff::sort::Gather;
use std::collections::{BTreeMap, BTreeSet};

/// `old` with the state's values at `state_paths`, or `None` if that changes nothing. The result has no source positions.
pub fn with_state_values(
    old: &Document,
    new: &Document,
    state: &Document,
    sides: &SideSpans,
    limits: Limits,
) -> Option<Document> {
    let finder = |document| PathFinder { document, children: BTreeMap::new() };
    let mut in_old = finder(old);
    let mut in_new = finder(new);
    let mut in_state = finder(state);

    let mut edits: Vec<(Span, String)> = Vec::new();
    let mut extended = BTreeSet::new();
    for Path(steps) in &sides.state_paths {
        let Some(recorded) = in_state.find(steps) else { continue };
        let planned = in_new.find(steps);
        let value = state.raw(recorded);
        let scalar = Scalar::at(state, recorded);
        let differs = |document: &Document, node| {
            document.raw(node) != value && (scalar.is_none() || Scalar::at(document, node) != scalar)
        };

        if let Some(input) = in_old.find(steps) {
            // If the state already has the new value, the provider must have compared inputs after all.
            let explains_change = planned.is_none_or(|planned| differs(new, planned));
            // The state may hold a secret input in plain text.
            if explains_change && differs(old, input) && old.marks_within(input).is_empty() {
                edits.push((old.span(input), value.to_owned()));
            }
        } else if let Some((Step::Key(key), parent)) = steps.split_last()
            && (planned.is_some() || sides.new_has_outputs)
            && let Some(parent) = in_old.find(parent)
            && old.kind(parent) == NodeKind::Map
            && !pulumi_value::is_special(old, parent)
        {
            // The old inputs lack the key, so insert it before the closing brace.
            let end = old.span(parent).end - 1;
            let is_first_addition = extended.insert(parent);
            let comma = if is_first_addition && old.len(parent) == 0 { "" } else { "," };
            edits.push((Span { start: end, end }, format!("{comma}{}:{value}", json::quoted(key))));
        }
    }
    if edits.is_empty() {
        return None;
    }

    let (source, span) = Source::with_tail(String::new(), &[&json::edited(old, old.root(), edits)]);
    pulumi_value::read_part(&source, span, limits).ok()
}

/// Looks up many paths in one document, indexing each container once.
struct PathFinder<'d> {
    document: &'d Document,
    children: BTreeMap<NodeId, BTreeMap<Step, NodeId>>,
}

impl PathFinder<'_> {
    fn find(&mut self, steps: &[Step]) -> Option<NodeId> {
        let document = self.document;
        steps.iter().try_fold(document.root(), |node, step| {
            let children = self.children.entry(node).or_insert_with(|| match document.kind(node) {
                NodeKind::List => (0..).map(Step::Index).zip(document.elements(node)).gather(),
                NodeKind::Map if !pulumi_value::is_special(document, node) => document
                    .members(node)
                    .map(|member| (Step::Key(document.text(member.key)), member.value))
                    .gather(),
                _ => BTreeMap::new(),
            });
            children.get(step).copied()
        })
    }
}
