//! Groups the resources that one change of address destroys.

use super::claim::{Claim, ClaimKey};
use super::stack::{StackChanges, StackPosition};
use crate::model::ResourceChange;
use crate::model::address::{modules, of_parts, parts, without_instances};
use crate::schema::{Action, EditSource, EditSourceKind, Event, PlanCauseKind};
use std::cell::LazyCell;
use std::collections::BTreeSet;

/// The created resource that continues a deleted one.
fn counterpart(stack: &StackChanges, at: StackPosition) -> Option<StackPosition> {
    if stack.action(at) != Action::Delete {
        return None;
    }
    let because = stack.plan.by_counterpart(stack.order[at], Action::Delete)?;
    if because.event != Some(Event::Renamed) {
        return None;
    }
    stack.find(&because.of?)
}

pub fn claims(stack: &StackChanges) -> Vec<Claim> {
    let renamed = stack.positions().filter_map(|at| Some((at, counterpart(stack, at)?)));
    let remaining = LazyCell::new(|| RemainingModules::new(stack));
    renamed.map(|(at, created)| claim(stack, at, created, &remaining)).collect()
}

/// The modules that still have a resource after the apply.
#[derive(Default)]
struct RemainingModules {
    calls: BTreeSet<String>,
    instances: BTreeSet<String>,
}

impl RemainingModules {
    fn new(stack: &StackChanges) -> RemainingModules {
        let mut remaining = RemainingModules::default();
        for at in stack.positions().filter(|at| !matches!(stack.action(*at), Action::Delete | Action::Forget))
        {
            remaining.calls.extend(modules(&stack.change(at).name));
            remaining.instances.extend(modules(&stack.change(at).address));
        }
        remaining
    }

    /// Whether the module `old` stays, although `resource` leaves it for `new`.
    fn has(&self, old: &str, new: &str, resource: &ResourceChange) -> bool {
        let call = without_instances(old);
        if call == without_instances(new) {
            return self.instances.contains(old);
        }
        resource.terraform.declared_parts >= parts(old).len() || self.calls.contains(&call)
    }
}

/// The claim that the resource at `at` is renamed to `created`, described by the parts of their addresses that differ.
fn claim(
    stack: &StackChanges,
    at: StackPosition,
    created: StackPosition,
    remaining: &RemainingModules,
) -> Claim {
    let (before, after) = (stack.change(at), stack.change(created));
    let [mut old, mut new] = differing_parts(&before.address, &after.address);
    let mut claim = Claim::new(at, PlanCauseKind::Rename);
    let key = first_moved(stack, at);

    // If the rename is inside a downloaded module, name the module as the source: its addresses follow from
    // its version and inputs.
    let external = after.written.as_ref().and_then(|written| written.external_module.as_ref());
    if let Some(module) = external.filter(|module| without_instances(&old).starts_with(&format!("{module}.")))
    {
        claim.cause.sources.push(EditSource::new(EditSourceKind::Module, module, ""));
    }

    // If only the instance key changes, along with that of a resource that this one refers to, demote this
    // claim, so that the other resource's rename describes the cause.
    let mut owners =
        stack.plan.held_ids(stack.order[at]).iter().filter_map(|held| stack.position(held.owner));
    let is_rekeyed = before.name == after.name && old == before.address;
    if is_rekeyed
        && key.is_some()
        && owners.any(|owner| is_renamed(stack, owner) && first_moved(stack, owner) == key)
    {
        claim.cause.kind = PlanCauseKind::Resource;
        claim.cause.sources.clear();
    }

    // If the old module remains and only loses some resources, it is not renamed, so show the resource's
    // whole addresses instead of the module's.
    if old != before.address && remaining.has(&old, &new, before) {
        if claim.cause.sources.is_empty() {
            claim.cause.sources.push(EditSource::new(EditSourceKind::Module, &without_instances(&old), ""));
        }
        (old, new) = (before.address.clone(), after.address.clone());
    }

    if let (Some(from), Some(to)) =
        (&before.cloudformation.construct_path, &after.cloudformation.construct_path)
        && from != to
    {
        [old, new] = moved_construct(from, to);
        claim.keys.push(ClaimKey::Construct([old.clone(), new.clone()]));
    }

    claim.keys.extend(key.map(ClaimKey::Renames));
    claim.words = Some([&old, &new].map(|address| without_instances(address)));
    claim.cause.old = Some(old);
    claim.cause.new = Some(new);
    claim.cause.creates.push(created.0);
    claim
}

/// Drops the trailing modules and the resource that two addresses share: `module.a.t.x` and `module.b.t.x` give the two modules.
fn differing_parts(before: &str, after: &str) -> [String; 2] {
    let [mut old, mut new] = [before, after].map(parts);
    while old.len().min(new.len()) > 2 && old[old.len() - 2..] == new[new.len() - 2..] {
        old.truncate(old.len() - 2);
        new.truncate(new.len() - 2);
    }
    [of_parts(&old), of_parts(&new)]
}

/// `Shop/Db/Secret` and `Shop/Data/Db/Secret` give `Shop/Db` and `Shop/Data/Db`. Deeper IDs may contain the path, and so differ too.
fn moved_construct(before: &str, after: &str) -> [String; 2] {
    let [old, new] = [before, after].map(|path| path.split('/').collect::<Vec<_>>());
    let shared = old.iter().zip(&new).take_while(|(old, new)| old == new).count();
    let inner = old.len().min(new.len()).saturating_sub(shared + 1);
    [old, new].map(|path| path[..path.len() - inner].join("/"))
}

pub fn is_renamed(stack: &StackChanges, at: StackPosition) -> bool {
    counterpart(stack, at).is_some()
}

/// Equal for the resources that one set of moves covers.
pub fn first_moved(stack: &StackChanges, at: StackPosition) -> Option<StackPosition> {
    stack.position(*stack.plan.moves().set_of(stack.order[at])?.members.first()?)
}
