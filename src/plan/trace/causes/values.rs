//! Relates the edits of different resources by their source in the configuration, or else by their values.

use super::candidates::Candidates;
use super::claim::{Claim, ClaimKey, WordScope};
use super::edits::OwnEdit;
use super::lists::List;
use super::renames::first_moved;
use super::sources::{ChangedValues, Traced};
use super::stack::{StackChanges, StackPosition};
use super::substitution::without_neighbor;
use crate::model::address::{modules, parts};
use crate::schema::{Action, EditSource, EditSourceKind, PlanCauseKind};
use std::collections::{BTreeMap, BTreeSet};

/// How far an edit's substitution relates it to others. In a configuration, separate literals and variables are separate edits.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Reach {
    /// A literal in the resource: only its instances.
    Resource,
    /// A module argument: the edits in that module whose trail is lost.
    Module,
    /// A variable: the edits that may be derived from it.
    Derived,
    /// A local value, or no known source: all edits.
    Stack,
}

struct TracedEdit<'e> {
    edit: &'e OwnEdit,
    traced: Traced,
    reach: Reach,
}

impl<'e> TracedEdit<'e> {
    fn new(stack: &StackChanges, changed: &ChangedValues, edit: &'e OwnEdit) -> TracedEdit<'e> {
        let candidates = Candidates::new(stack.plan, stack.change(edit.resource), edit);
        let traced = candidates.as_ref().map_or_default(|candidates| changed.trace(candidates));

        let reach = match traced.sources.first() {
            Some(source) if source.kind == EditSourceKind::Argument => Reach::Module,
            Some(source) if source.name.starts_with("var.") => Reach::Derived,
            None if candidates.is_some_and(|candidates| !candidates.has_untraced_inputs) => Reach::Resource,
            _ => Reach::Stack,
        };
        TracedEdit { edit, traced, reach }
    }

    fn words_in(&self, scope: WordScope) -> Option<ClaimKey> {
        Some(ClaimKey::Words { scope, words: without_neighbor(self.edit.words.as_ref()?) })
    }

    fn words_in_module(&self, stack: &StackChanges) -> Option<ClaimKey> {
        let outermost = modules(&stack.change(self.edit.resource).name).into_iter().nth(1)?;
        self.words_in(WordScope::Module(outermost))
    }
}

/// The claims of all lists, and of the edits that have a source or share a substitution. They are in the order of their resources.
pub fn claims(stack: &StackChanges, edits: &[OwnEdit], lists: &[List]) -> Vec<Claim> {
    let mut is_listed = stack.table::<bool>();
    for at in lists.iter().flat_map(|list| &list.members) {
        is_listed[*at] = true;
    }
    let is_candidate = |edit: &&OwnEdit| edit.is_edited || (edit.is_respelled && edit.words.is_some());
    let edits: Vec<&OwnEdit> =
        edits.iter().filter(is_candidate).filter(|edit| !is_listed[edit.resource]).collect();
    let changed = ChangedValues::new(stack, &edits, lists);

    let mut by_resource = stack.table::<Vec<Claim>>();
    for list in lists {
        let traced = list.edit.map(|edit| TracedEdit::new(stack, &changed, edit));
        for at in &list.members {
            by_resource[*at].push(list_claim(stack, list, *at, traced.as_ref()));
        }
    }

    let traced: Vec<TracedEdit> = edits.iter().map(|edit| TracedEdit::new(stack, &changed, edit)).collect();
    let keys = only_shared(stack, &edits, substitution_keys(stack, &traced));
    let mut respelled_counts = BTreeMap::new();
    for each in traced.iter().filter(|each| each.edit.is_respelled && !each.traced.sources.is_empty()) {
        *respelled_counts.entry((&each.traced.sources, &each.edit.words)).or_insert(0) += 1;
    }

    for (TracedEdit { edit, traced, reach }, key) in traced.iter().zip(keys) {
        // An equivalent value in another notation may come from the provider, not from an edit. Skip it,
        // unless several edits have the same sources and replace the same words.
        if edit.is_respelled
            && respelled_counts.get(&(&traced.sources, &edit.words)).is_none_or(|count| *count < 2)
        {
            continue;
        }

        if traced.sources.is_empty() && key.is_none() {
            edit.is_separate.set(*reach == Reach::Resource || stack.change(edit.resource).written.is_none());
        } else {
            by_resource[edit.resource].push(value_claim(stack, edit, traced, key));
        }
    }

    for TracedEdit { edit, reach, .. } in &traced {
        if edit.is_edited && *reach == Reach::Stack && by_resource[edit.resource].is_empty() {
            by_resource[edit.resource].extend(module_claim(stack, edit));
        }
    }
    by_resource.into_iter().flatten().collect()
}

fn list_claim(stack: &StackChanges, list: &List, at: StackPosition, traced: Option<&TracedEdit>) -> Claim {
    let mut claim = Claim::new(at, list.kind);
    claim.keys.push(ClaimKey::List { block: stack.change(at).name.clone() });
    if stack.action(at) == Action::Replace {
        claim.keys.extend(first_moved(stack, at).map(ClaimKey::Shifts));
    }
    let Some(TracedEdit { edit, traced, reach }) = traced else { return claim };
    add_sources(&mut claim, traced, "");
    // The key that merges lists with the same elements is long, so add it to the first member only.
    if at == list.members[0] && *reach == Reach::Stack {
        claim.keys.extend(list.key.clone());
    }
    if list.has_element {
        claim.cause.path = Some(edit.path.to_string());
        if list.kind == PlanCauseKind::Insertion {
            claim.cause.new = edit.shown(1);
        } else {
            claim.cause.old = edit.shown(0);
        }
    }
    claim
}

fn value_claim(stack: &StackChanges, edit: &OwnEdit, traced: &Traced, words: Option<ClaimKey>) -> Claim {
    let mut claim = Claim::new(edit.resource, PlanCauseKind::Substitution);
    // If the source is a map with an entry per instance, key the claim by its entry, so that each entry is a
    // separate cause. `SourceChange` below still merges entries that change in the same way.
    let entry = if traced.is_per_instance { entry_key(&stack.change(edit.resource).address) } else { "" };
    add_sources(&mut claim, traced, entry);
    if !traced.sources.is_empty() {
        claim.cause.kind = PlanCauseKind::Value;
        let change = edit.words.as_ref().map_or_else(|| edit.values.clone(), without_neighbor);
        claim.keys.push(ClaimKey::SourceChange { sources: traced.sources.clone(), change });
    }
    claim.keys.extend(words);
    claim.cause.probable |= edit.is_respelled;
    claim.cause.path = Some(edit.path.to_string());
    claim.cause.old = edit.shown(0);
    claim.cause.new = edit.shown(1);
    claim.words = edit.shown_words();
    claim
}

/// Drops the substitutions that only one resource has. Instances with equal values count as one, because they need no description.
fn only_shared(
    stack: &StackChanges,
    edits: &[&OwnEdit],
    mut keys: Vec<Option<ClaimKey>>,
) -> Vec<Option<ClaimKey>> {
    let mut first_edits = BTreeMap::new();
    let mut shared = BTreeSet::new();
    for (number, (edit, key)) in edits.iter().zip(&keys).enumerate() {
        let Some(key) = key else { continue };
        let first = edits[*first_edits.entry(key.clone()).or_insert(number)].resource;
        if stack.change(first).name != stack.change(edit.resource).name || !has_equal(edits, first, edit) {
            shared.insert(key.clone());
        }
    }

    for key in &mut keys {
        key.take_if(|key| !shared.contains(key));
    }
    keys
}

/// The outermost `for_each` key of an address, with its brackets.
fn entry_key(address: &str) -> &str {
    parts(address).iter().map(|part| part.instance).find(|key| key.starts_with("[\"")).unwrap_or_default()
}

/// Whether a resource has an edit with the same path and values. `edits` are in the order of their resources.
fn has_equal(edits: &[&OwnEdit], resource: StackPosition, edit: &OwnEdit) -> bool {
    let own = edits[edits.partition_point(|other| other.resource < resource)..].iter();
    own.take_while(|other| other.resource == resource)
        .any(|other| other.path == edit.path && other.values == edit.values)
}

/// A trail that ends inside a downloaded module names the call. Its resources share the cause if they change the same attribute.
fn module_claim(stack: &StackChanges, edit: &OwnEdit) -> Option<Claim> {
    let module = stack.change(edit.resource).written.as_ref()?.external_module.as_ref()?;
    let mut claim = Claim::new(edit.resource, PlanCauseKind::Value);
    claim.keys.push(ClaimKey::ModuleAttribute { module: module.clone(), path: edit.path.to_string() });
    claim.cause.sources.push(EditSource::new(EditSourceKind::Module, module, ""));
    claim.cause.probable = true;
    Some(claim)
}

fn add_sources(claim: &mut Claim, traced: &Traced, entry: &str) {
    if !traced.sources.is_empty() {
        claim.keys.push(ClaimKey::Source { sources: traced.sources.clone(), entry: entry.to_owned() });
    }
    claim.cause.sources = traced.sources.iter().chain(&traced.through).cloned().collect();
    claim.cause.probable = traced.is_probable;
}

/// For each edit, the key that it shares with the others that its substitution relates it to. An edit with a known source offers its
/// key, and keeps it only if an edit without one wants it.
fn substitution_keys(stack: &StackChanges, edits: &[TracedEdit]) -> Vec<Option<ClaimKey>> {
    let with_reach = |reach: Reach| edits.iter().filter(move |each| each.reach == reach);
    let mut offered = BTreeSet::new();
    offered.extend(with_reach(Reach::Module).filter_map(|each| each.words_in_module(stack)));

    let wanted_by = |each: &TracedEdit| match each.words_in_module(stack) {
        Some(key) if each.traced.sources.is_empty() && offered.contains(&key) => Some(key),
        _ => each.words_in(WordScope::Stack),
    };
    let mut wanted = BTreeSet::new();
    wanted.extend(with_reach(Reach::Stack).filter_map(wanted_by));

    let key_of = |each: &TracedEdit| match each.reach {
        Reach::Resource => each.words_in(WordScope::Attribute {
            block: stack.change(each.edit.resource).name.clone(),
            path: each.edit.path.to_string(),
        }),
        Reach::Module => each.words_in_module(stack).filter(|key| wanted.contains(key)),
        Reach::Derived => each.words_in(WordScope::Stack).filter(|key| wanted.contains(key)),
        Reach::Stack => wanted_by(each),
    };
    edits.iter().map(key_of).collect()
}
