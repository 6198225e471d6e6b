//! Chooses the variable, local value or module argument that an edit changed, among those that the attribute refers to.
//!
//! A plan has no old configuration, so this goes by its effects. A value changed if several arguments that use it did, or one that
//! uses nothing else. It did not if such an argument stays the same, and then the edit is in the argument.

use super::candidates::Candidates;
use super::edits::OwnEdit;
use super::stack::{StackChanges, StackPosition};
use crate::model::{ResourceChange, TracedOrigin};
use crate::schema::{Action, EditSource, EditSourceKind};
use json_diff::json::NodeKind;
use json_diff::pulumi_value;
use std::collections::{BTreeMap, BTreeSet};

/// With more candidates than this, none is named.
const MAX_CANDIDATES: usize = 2;

/// The expression in which an origin's value is used: a module argument, or else the attribute.
fn site(origin: &TracedOrigin, change: &ResourceChange, property: &str) -> EditSource {
    origin
        .argument
        .clone()
        .unwrap_or_else(|| EditSource::new(EditSourceKind::Argument, &change.name, property))
}

/// The evidence about one value from the edits of a stack.
#[derive(Default)]
struct ValueEvidence {
    /// The sites of the edits that it may explain.
    sites: BTreeSet<EditSource>,
    /// Whether it is the only candidate for one of them.
    is_needed: bool,
    /// For the edits that it alone may explain, each site's substitution, and those that several sites share.
    substitutions: Vec<(EditSource, [String; 2])>,
    /// The sites that use nothing else, and whether each changes any attribute.
    changed: BTreeSet<EditSource>,
    unchanged: BTreeSet<EditSource>,
}

/// The substitutions that are compared for one value.
const MAX_SUBSTITUTIONS: usize = 20;

impl ValueEvidence {
    fn is_changed(&self) -> bool {
        let unchanged = self.unchanged.iter().filter(|site| !self.changed.contains(*site)).count();
        let all = &self.substitutions;
        let is_shared = |(site, words): &(EditSource, [String; 2])| {
            all.iter().any(|(other, same)| other != site && same == words)
        };
        let is_consistent = all.iter().all(|(site, _)| *site == all[0].0) || all.iter().any(is_shared);
        // An argument can be unused, or its attribute ignored, so several changed ones outweigh it.
        (self.is_needed || self.sites.len() > 1)
            && (unchanged == 0 || self.sites.len() > unchanged.max(1))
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
    /// The last `lists` edits are those of changed lists.
    pub fn new(stack: &StackChanges, edits: &[&OwnEdit], lists: usize) -> ChangedValues {
        let mut all: BTreeMap<EditSource, ValueEvidence> = BTreeMap::new();
        for (position, edit) in edits.iter().enumerate() {
            let change = stack.change(edit.resource);
            let Some(Candidates { origins, is_confirmed, .. }) = Candidates::new(change, edit) else {
                continue;
            };

            // Arguments that only pass on other resources' attributes do not hold the list.
            let holders = origins.iter().filter(|origin| origin.value.is_some() || origin.constant.is_some());
            let is_list = position + lists >= edits.len();
            let is_only_list = is_list && holders.count() == 1;

            for origin in &origins {
                let Some(value) = &origin.value else { continue };
                let evidence = all.entry(value.clone()).or_default();
                let site = site(origin, change, &edit.path.first_name());
                let is_alone = origins.len() == 1;
                evidence.is_needed |= is_confirmed || is_only_list || (is_alone && origin.is_sole);

                let is_compared = (is_alone || value.kind == EditSourceKind::Module)
                    && !is_confirmed
                    && evidence.substitutions.len() < MAX_SUBSTITUTIONS;
                let is_new_site = evidence.sites.insert(site.clone());
                if is_new_site
                    && is_compared
                    && let Some(words) = &edit.words
                {
                    evidence.substitutions.push((site, words.clone()));
                }
            }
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
        let is_needed = |origin: &&TracedOrigin| evidence(origin).is_some_and(|value| value.is_needed);
        if changed.iter().any(is_needed) {
            changed.retain(is_needed);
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

        let is_lone = |origin: &&TracedOrigin| evidence(origin).is_some_and(|value| value.sites.len() <= 1);
        let lone = changed.first().filter(|origin| is_lone(origin));
        let has_weak_evidence = !candidates.is_confirmed && (candidates.is_open || lone.is_some());
        Traced {
            is_probable: sources.len() > 1 || candidates.is_inferred || has_weak_evidence,
            is_per_instance: candidates.origins.iter().any(|origin| {
                origin.is_per_instance
                    && origin.constant.as_ref().is_none_or(|json| json.starts_with(['{', '[']))
            }),
            through: lone.and_then(|origin| origin.argument.clone()),
            sources,
        }
    }
}

/// Records which of the sites that use only one value change an attribute of this resource, and which leave one as it is.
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
            let site = site(origin, change, property);
            if evidence.changed.contains(&site)
                || (action == Action::NoOp && evidence.unchanged.contains(&site))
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
                evidence.unchanged.insert(site);
            } else {
                evidence.changed.insert(site);
            }
        }
    }
}
