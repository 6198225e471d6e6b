//! Chooses the variable, local value or module argument that an edit changed, among those that the attribute refers to.
//!
//! A plan has no old configuration, so this goes by its effects. A value changed if several arguments that use it did, or one that
//! uses nothing else. It did not if such an argument stays the same, and then the edit is in the argument.

use super::candidates::Candidates;
use super::edits::OwnEdit;
use super::lists::List;
use super::stack::{StackChanges, StackPosition};
use crate::model::{ResourceChange, TracedOrigin};
use crate::schema::{Action, EditSource, EditSourceKind};
use json_diff::json::NodeKind;
use json_diff::pulumi_value;
use std::collections::{BTreeMap, BTreeSet};

/// With more candidates than this, none is named.
const MAX_CANDIDATES: usize = 2;

/// The expression in which an origin's value is used: a module argument, or else the attribute.
fn usage_of(origin: &TracedOrigin, change: &ResourceChange, property: &str) -> EditSource {
    origin
        .argument
        .clone()
        .unwrap_or_else(|| EditSource::new(EditSourceKind::Argument, &change.name, property))
}

/// The evidence about one value from the edits of a stack.
#[derive(Default)]
struct ValueEvidence {
    /// The usages of the edits that it may explain.
    usages: BTreeSet<EditSource>,
    /// Whether it has the new value of one of those edits, or is its only candidate.
    is_implicated: bool,
    /// For the edits that it alone may explain, each usage's substitution, and those that several usages share.
    substitutions: Vec<(EditSource, [String; 2])>,
    /// The usages that refer to nothing else, and whether each changes any attribute.
    changed: BTreeSet<EditSource>,
    unchanged: BTreeSet<EditSource>,
}

/// The substitutions that are compared for one value.
const MAX_SUBSTITUTIONS: usize = 20;

impl ValueEvidence {
    fn is_changed(&self) -> bool {
        let unchanged = self.unchanged.iter().filter(|usage| !self.changed.contains(*usage)).count();
        let all = &self.substitutions;
        let is_shared = |(usage, words): &(EditSource, [String; 2])| {
            all.iter().any(|(other, same)| other != usage && same == words)
        };
        let is_consistent = all.iter().all(|(usage, _)| *usage == all[0].0) || all.iter().any(is_shared);
        // A usage that stays the same suggests that the value did too. But an argument can be unused, or its
        // attribute ignored, so accept the value if at least two usages changed, and they are the majority.
        (self.is_implicated || self.usages.len() > 1)
            && (unchanged == 0 || self.usages.len() > unchanged.max(1))
            && is_consistent
    }
}

/// The sources of one edit.
#[derive(Default)]
pub struct Traced {
    /// Values, or else arguments.
    pub sources: Vec<EditSource>,
    /// The argument that passes on a single value.
    pub through: Option<EditSource>,
    pub is_probable: bool,
    /// Whether the source may be a map with an entry for each instance.
    pub is_per_instance: bool,
}

/// The values that the edits of a stack changed.
pub struct ChangedValues(BTreeMap<EditSource, ValueEvidence>);

impl ChangedValues {
    /// Collects evidence about each value that the edits refer to, and keeps the values that it shows to have changed.
    pub fn new(stack: &StackChanges, edits: &[&OwnEdit], lists: &[List]) -> ChangedValues {
        let mut all = BTreeMap::new();
        for edit in edits {
            add_evidence(stack, edit, EditOf::Attribute, &mut all);
        }
        for edit in lists.iter().filter_map(|list| list.edit) {
            add_evidence(stack, edit, EditOf::List, &mut all);
        }

        if !all.is_empty() {
            for at in stack.positions() {
                observe(stack, at, &mut all);
            }
        }
        all.retain(|_, evidence| evidence.is_changed());
        ChangedValues(all)
    }

    /// Chooses an edit's sources among its candidates: the changed values, or else the arguments.
    pub fn trace(&self, candidates: &Candidates) -> Traced {
        let evidence = |origin: &TracedOrigin| self.0.get(origin.value.as_ref()?);
        let mut changed: Vec<&TracedOrigin> =
            candidates.origins.iter().copied().filter(|origin| evidence(origin).is_some()).collect();
        let is_implicated =
            |origin: &&TracedOrigin| evidence(origin).is_some_and(|value| value.is_implicated);
        if changed.iter().any(is_implicated) {
            changed.retain(is_implicated);
        }

        let values = changed.iter().filter_map(|origin| origin.value.as_ref());
        let fallback = if changed.is_empty() { &candidates.origins[..] } else { &[] };
        let arguments = fallback.iter().filter_map(|origin| origin.argument.as_ref());
        let mut sources: Vec<EditSource> = Vec::new();
        for source in values.chain(arguments) {
            if !sources.contains(source) {
                sources.push(source.clone());
            }
        }
        if sources.len() > MAX_CANDIDATES {
            return Traced::default();
        }

        let is_lone = |origin: &&TracedOrigin| evidence(origin).is_some_and(|value| value.usages.len() <= 1);
        let lone = changed.first().filter(|origin| is_lone(origin));
        let has_weak_evidence =
            !candidates.is_confirmed && (candidates.has_untraced_inputs || lone.is_some());
        let may_be_unchanged = sources.iter().any(|source| candidates.written.may_be_unchanged(source));
        Traced {
            is_probable: sources.len() > 1 || may_be_unchanged || candidates.is_inferred || has_weak_evidence,
            is_per_instance: candidates.origins.iter().any(|origin| {
                origin.is_per_instance
                    && origin.constant.as_ref().is_none_or(|json| json.starts_with(['{', '[']))
            }),
            through: lone.and_then(|origin| origin.argument.clone()),
            sources,
        }
    }
}

/// Whether an edit is a change to a single attribute, or represents a changed list of instances.
#[derive(Clone, Copy, PartialEq, Eq)]
enum EditOf {
    Attribute,
    List,
}

/// Records an edit as evidence for each value that may have supplied it.
fn add_evidence(
    stack: &StackChanges,
    edit: &OwnEdit,
    edit_of: EditOf,
    all: &mut BTreeMap<EditSource, ValueEvidence>,
) {
    let change = stack.change(edit.resource);
    let Some(Candidates { origins, is_confirmed, .. }) = Candidates::new(stack.plan, change, edit) else {
        return;
    };

    // If a list was edited and only one origin can hold a list, blame that origin. An argument that only
    // passes on another resource's attribute cannot hold it, and has neither `value` nor `constant`.
    let holders = origins.iter().filter(|origin| origin.value.is_some() || origin.constant.is_some());
    let is_only_list_holder = edit_of == EditOf::List && holders.count() == 1;
    let is_only_origin = origins.len() == 1;

    for origin in &origins {
        let Some(value) = &origin.value else { continue };
        let evidence = all.entry(value.clone()).or_default();
        evidence.is_implicated |= is_confirmed || is_only_list_holder || (is_only_origin && origin.is_sole);

        let usage = usage_of(origin, change, &edit.path.first_name());
        let is_new_usage = evidence.usages.insert(usage.clone());

        // If the value is not confirmed, record the replaced words, so that `is_changed` can check that its
        // usages agree on them.
        let needs_check = !is_confirmed && (is_only_origin || value.kind == EditSourceKind::Module);
        if is_new_usage
            && needs_check
            && evidence.substitutions.len() < MAX_SUBSTITUTIONS
            && let Some(words) = &edit.words
        {
            evidence.substitutions.push((usage, words.clone()));
        }
    }
}

/// Records which of the expressions that use only one value change an attribute of this resource, and which leave one as it is.
fn observe(stack: &StackChanges, at: StackPosition, all: &mut BTreeMap<EditSource, ValueEvidence>) {
    let change = stack.change(at);
    let action = stack.action(at);
    let Some(written) = &change.written else { return };
    if !matches!(action, Action::NoOp | Action::Update | Action::Replace) {
        return;
    }

    let documents = std::cell::LazyCell::new(|| stack.plan.documents(stack.order[at]));
    for trace in &written.traces {
        for origin in trace.origins.iter().filter(|origin| origin.is_sole) {
            let Some(evidence) = origin.value.as_ref().and_then(|value| all.get_mut(value)) else {
                continue;
            };
            let property = trace.attribute.split('.').next().unwrap_or_default();
            let usage = usage_of(origin, change, property);
            if evidence.changed.contains(&usage)
                || (action == Action::NoOp && evidence.unchanged.contains(&usage))
            {
                continue;
            }

            let Some(sides) = &*documents else { continue };
            let [old, new] = [&sides.old, &sides.new].map(|side| {
                let node = side.member(side.root(), property)?;
                let is_set = side.kind(node) != NodeKind::Null && !pulumi_value::is_unknown(side, node);
                Some(side.raw(node)).filter(|json| is_set && !["\"\"", "[]", "{}"].contains(json))
            });
            let (Some(old), Some(new)) = (old, new) else { continue };
            if old == new || action == Action::NoOp {
                evidence.unchanged.insert(usage);
            } else {
                evidence.changed.insert(usage);
            }
        }
    }
}
