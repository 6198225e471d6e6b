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
    let [mut in_old, mut in_new, mut in_state] = [old, new, state].map(PathFinder::new);

    let mut edits = InputEdits { old, edits: Vec::new(), extended: BTreeSet::new() };
    for Path(steps) in &sides.state_paths {
        let Some(node) = in_state.find(steps) else { continue };
        let recorded = RecordedValue { state, node };
        let planned = in_new.find(steps);

        if let Some(input) = in_old.find(steps) {
            // Use the state's value, unless it equals the new one. Then the provider must have compared the
            // inputs to find a change, so keep the old input.
            if planned.is_none_or(|planned| recorded.differs_from(new, planned)) {
                edits.replace(input, &recorded);
            }
        } else if let Some((Step::Key(key), parent)) = steps.split_last()
            && (planned.is_some() || sides.new_has_outputs)
            && let Some(parent) = in_old.find(parent)
        {
            edits.insert(parent, key, &recorded);
        }
    }
    edits.apply(limits)
}

/// The state with the old values of the removed inputs, which it may lack, or hold without their secret
/// marks.
pub fn with_removed_inputs(
    state: &Document,
    inputs: &Document,
    names: &[String],
    limits: Limits,
) -> Option<Document> {
    let [mut in_state, mut in_inputs] = [state, inputs].map(PathFinder::new);

    let mut edits = InputEdits { old: state, edits: Vec::new(), extended: BTreeSet::new() };
    for name in names {
        let steps = [Step::Key(name.clone())];
        let Some(node) = in_inputs.find(&steps) else { continue };
        let input = RecordedValue { state: inputs, node };
        let is_secret = !inputs.marks_within(node).is_empty();
        match in_state.find(&steps) {
            Some(stored) if is_secret || state.kind(stored) == NodeKind::Null => {
                edits.replace(stored, &input);
            }
            // Keep the state's value: the provider compares that one, and it may have drifted.
            Some(_) => {}
            None => edits.insert(state.root(), name, &input),
        }
    }
    edits.apply(limits)
}

/// A value in the state.
struct RecordedValue<'d> {
    state: &'d Document,
    node: NodeId,
}

impl RecordedValue<'_> {
    fn json(&self) -> &str {
        self.state.raw(self.node)
    }

    fn differs_from(&self, document: &Document, node: NodeId) -> bool {
        let scalar = Scalar::at(self.state, self.node);
        let is_same_scalar = scalar.is_some() && Scalar::at(document, node) == scalar;
        document.raw(node) != self.json() && !is_same_scalar
    }
}

/// Edits to the text of the old inputs.
struct InputEdits<'d> {
    old: &'d Document,
    edits: Vec<(Span, String)>,
    /// The objects that have gained a member.
    extended: BTreeSet<NodeId>,
}

impl InputEdits<'_> {
    fn replace(&mut self, input: NodeId, recorded: &RecordedValue) {
        // Never replace a secret input: the state may hold it in plain text.
        if recorded.differs_from(self.old, input) && self.old.marks_within(input).is_empty() {
            self.edits.push((self.old.span(input), recorded.json().to_owned()));
        }
    }

    /// Adds a member before the closing brace.
    fn insert(&mut self, parent: NodeId, key: &str, recorded: &RecordedValue) {
        if self.old.kind(parent) != NodeKind::Map || pulumi_value::is_special(self.old, parent) {
            return;
        }

        let is_first_addition = self.extended.insert(parent);
        let comma = if is_first_addition && self.old.len(parent) == 0 { "" } else { "," };
        let end = self.old.span(parent).end - 1;
        self.edits
            .push((Span { start: end, end }, format!("{comma}{}:{}", json::quoted(key), recorded.json())));
    }

    fn apply(self, limits: Limits) -> Option<Document> {
        if self.edits.is_empty() {
            return None;
        }

        let text = json::edited(self.old, self.old.root(), self.edits);
        let (source, span) = Source::with_tail(String::new(), &[&text]);
        pulumi_value::read_part(&source, span, limits).ok()
    }
}

/// Looks up many paths in one document, indexing each container once.
struct PathFinder<'d> {
    document: &'d Document,
    children: BTreeMap<NodeId, BTreeMap<Step, NodeId>>,
}

impl<'d> PathFinder<'d> {
    fn new(document: &'d Document) -> Self {
        PathFinder { document, children: BTreeMap::new() }
    }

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
