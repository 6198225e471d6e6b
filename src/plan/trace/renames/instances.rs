//! Makes the members of a module instance move together, or not at all.
//!
//! `search` pairs single objects, and cannot place those that look alike. Here, `"billing"` is removed from a module's list:
//!
//! ```text
//!                       database                   password
//! module.service[1]     "billing" -> "catalog"     no-op
//! module.service[2]     "catalog" -> deleted       deleted
//! ```
//!
//! Moving only the database would give `"catalog"` the password of `"billing"`. So each pair between two instances only *proposes* to
//! move the whole instance, and all members are compared with their slots there. If none conflicts, they all follow. If one does, as
//! a bucket that is named after the index would, the proposing pairs are dropped.
//!
//! A resource that is deleted from one instance and created in another keeps its own move, unless the whole instance moves.
//!
//! An unchanged member moves with its instance, but gets no pair, so it is never counted as saved.

use super::blocks::{Blocks, is_in, without_last_key};
use super::comparison::SlotComparison;
use super::evidence::{differs_in_digits, may_be_rotation};
use super::matching::{MatchedChange, Matching};
use super::objects::{
    Index, MIN_EMBEDDED_LENGTH, Object, Objects, add, changed_key, differ_in_index, has_other_key, in_stack,
};
use super::simulation::SlotComparisons;
use crate::model::{ATTRIBUTES, ConfigSyntax, address_of, address_parts};
use crate::plan::trace::id::ChangeId;
use crate::plan::trace::values::known::Values;
use crate::providers::facts::Forcing;
use crate::schema::{Action, AddressMove, Grade, MoveDoubt};
use json_diff::sort::Gather;
use std::collections::BTreeSet;

/// The most values of an instance that are searched for in each difference.
const MAX_COMPUTED_VALUES: usize = 200;

/// An instance whose members go to more instances is split. Comparing it with each would take quadratic time.
const MAX_TARGETS: usize = 4;

/// The move of a whole module instance to another index.
#[derive(Clone)]
pub struct ShiftedInstance {
    pub addresses: AddressMove,
    /// Equal for all instances of one module call, whose moves depend on each other.
    pub list: ChangeId,
}

pub struct InstanceMatcher<'m, 'o> {
    pub objects: &'o Objects<'o>,
    pub blocks: &'m Blocks<'o>,
    pub matching: &'m mut Matching,
    /// Receives the comparisons of shifted members, without the values that follow an unchanged sibling.
    pub compared: &'m mut SlotComparisons,
    /// Receives, per object, the shift of its instance.
    pub shifted: &'m mut [Option<ShiftedInstance>],
}

/// The move of an instance that no member conflicts with.
struct Agreement<'o> {
    addresses: AddressMove,
    members: Vec<InstanceMember<'o>>,
}

/// An object of the old instance.
struct InstanceMember<'o> {
    object: &'o Object<'o>,
    /// The same relative address in the new instance, if the plan lists it.
    slot: Option<&'o Object<'o>>,
    /// Empty without a slot.
    comparison: SlotComparison,
}

impl<'o> InstanceMatcher<'_, 'o> {
    pub fn match_instances(&mut self) {
        for proposers in self.proposers_by_call().values() {
            let Some((object, slot)) = self.ends(proposers[0]) else { continue };
            if is_shift(object, slot) {
                self.shift_instances(proposers);
            } else {
                self.rekey_instances(proposers);
            }
        }
    }

    /// The objects whose pairs lead to another instance, by the module call and the kind of move.
    fn proposers_by_call(&self) -> Index {
        let mut by_call = Index::default();
        for (index, matched) in self.matching.pairs() {
            if self.objects.changes()[index].tool.syntax != ConfigSyntax::Blocks {
                continue;
            }
            let Some((object, slot)) = self.ends(index) else { continue };
            let Some(AddressMove { from, to }) = instance_move(object, slot) else { continue };

            let is_shift = is_shift(object, slot);
            if is_shift || matched.doubt.is_none() {
                let call = format!("{is_shift} {}\n{}", without_last_key(&from), without_last_key(&to));
                add(&mut by_call, in_stack(object.change, &call), index);
            }
        }
        by_call
    }

    /// The shifts of one list depend on each other, so if one instance has no single destination, none moves.
    fn shift_instances(&mut self, proposers: &[ChangeId]) {
        let (agreements, unplaced) = self.agreements(proposers);
        if !unplaced.is_empty() || has_rivals(&agreements) || self.misses_element(proposers, &agreements) {
            for object in proposers {
                self.matching.remove(*object);
            }
            return;
        }

        // An update proposes only a candidate, so one pair without a doubt clears the others.
        let doubts = proposers.iter().filter_map(|object| Some(self.matching.destination[*object]?.doubt));
        let doubt = doubts.reduce(Option::and).flatten();
        let has_unlisted = agreements.iter().any(|agreement| self.has_unlisted_members(agreement));
        let doubt = doubt.or(has_unlisted.then_some(MoveDoubt::UnlistedMembers));

        for Agreement { addresses, members } in agreements {
            for InstanceMember { object, slot, comparison } in members {
                self.matching.remove(object.index);
                let Some(slot) = slot else { continue };
                let is_saved =
                    comparison.forcing() < Forcing::Always && object.change.other_reasons.is_empty();
                if is_saved && object.action != Action::NoOp && slot.action != Action::NoOp {
                    self.pair(object, slot, Grade::Likely, doubt);
                    self.compared.insert([object.index, slot.index], comparison);
                    self.shifted[object.index] =
                        Some(ShiftedInstance { addresses: addresses.clone(), list: proposers[0] });
                }
            }
        }
    }

    /// Whether a value leaves an instance that does not move, and arrives at one that receives none. That element shifts too, but
    /// is also edited, so the other moves would displace it or leave it behind.
    fn misses_element(&self, proposers: &[ChangeId], agreements: &[Agreement]) -> bool {
        let members = || agreements.iter().flat_map(|agreement| &agreement.members);
        let moved: BTreeSet<ChangeId> = members().map(|member| member.object.index).gather();
        let filled: BTreeSet<ChangeId> = members().filter_map(|member| Some(member.slot?.index)).gather();
        let resources: BTreeSet<ChangeId> =
            proposers.iter().filter_map(|object| self.objects.instances(*object).next()).gather();

        resources.into_iter().any(|resource| {
            let instances = || self.objects.instances(resource).filter_map(|each| self.objects.get(each));
            let left = instances().filter(|each| !moved.contains(&each.index));
            let lost: BTreeSet<String> = left.flat_map(|each| words_only_in(&each.old, &each.new)).gather();

            let unfilled = instances().filter(|each| !filled.contains(&each.index));
            unfilled.flat_map(|each| words_only_in(&each.new, &each.old)).any(|word| lost.contains(&word))
        })
    }

    /// Pairs all members of each instance that gets another key. `sets` then widens those pairs to one block.
    fn rekey_instances(&mut self, proposers: &[ChangeId]) {
        let (agreements, unplaced) = self.agreements(proposers);
        for object in unplaced {
            self.matching.remove(object);
        }
        // If an instance is split, or two are merged, each resource keeps its own move.
        if has_rivals(&agreements) {
            return;
        }

        for agreement in &agreements {
            if without_last_key(&agreement.addresses.from) == agreement.addresses.to {
                self.break_ties(agreement);
            }
            if !self.is_new_key(agreement) {
                continue;
            }

            let doubt = self.rekey_doubt(agreement);
            for InstanceMember { object, slot, .. } in &agreement.members {
                let Some(slot) = slot else { continue };
                let grade = match doubt {
                    Some(_) => Grade::Ask,
                    None if self.is_proven(object, slot) => Grade::Certain,
                    None => Grade::Likely,
                };
                self.pair(object, slot, grade, doubt);
            }
        }
    }

    /// For a module call that loses its keys. If several instances have an identical member, pairs the one from the instance that moves.
    fn break_ties(&mut self, agreement: &Agreement) {
        for InstanceMember { object, slot, comparison } in &agreement.members {
            let Some(slot) = slot else { continue };
            let is_tied = self.matching.origin[slot.index].is_some_and(|matched| matched.doubt.is_some());
            let is_free =
                self.matching.destination[object.index].is_none_or(|matched| matched.doubt.is_some());
            let fits = comparison.forcing() < Forcing::Always && comparison.distinguishing().next().is_none();
            if is_tied && is_free && fits && object.action == Action::Delete {
                self.pair(object, slot, Grade::Likely, None);
            }
        }
    }

    /// Whether the old instance is gone, and the new one does not exist yet.
    fn is_new_key(&self, Agreement { addresses, members }: &Agreement) -> bool {
        members.iter().all(|member| member.object.action == Action::Delete)
            && !self.blocks.is_occupied(members[0].object.change, &addresses.to)
    }

    /// Why a `for_each` key that disappears may not be the one that appears.
    fn rekey_doubt(&self, agreement: &Agreement) -> Option<MoveDoubt> {
        let pairs = || agreement.members.iter().filter_map(|member| Some((member.object, member.slot?)));
        let is_next_version = |(object, slot): (&Object, &Object)| {
            may_be_rotation(object, slot)
                && changed_key(object, slot).is_some_and(|(old, new)| differ_in_index(old, new))
        };
        if pairs().any(is_next_version) {
            return Some(MoveDoubt::Rotation);
        }

        let has_other_object =
            agreement.members.iter().any(|each| each.comparison.forcing() == Forcing::Always);
        let is_unproven =
            pairs().all(|(object, slot)| has_other_key(object, slot) && !self.is_proven(object, slot));
        (has_other_object && is_unproven).then_some(MoveDoubt::SiblingsDiffer)
    }

    /// Whether a cloud identifier puts the object into the slot.
    fn is_proven(&self, object: &Object, slot: &Object) -> bool {
        self.matching.destination[object.index]
            .is_some_and(|matched| matched.change == slot.index && matched.grade == Grade::Certain)
    }

    /// The proposed moves that no member conflicts with, and the proposers whose instance has none. If a resource leaves or
    /// joins an instance that stays, it moves alone, so no other member can conflict.
    fn agreements(&self, proposers: &[ChangeId]) -> (Vec<Agreement<'o>>, Vec<ChangeId>) {
        let (mut targets, mut unplaced) = (Index::<String>::default(), Index::default());
        let mut agreements = Vec::new();
        for index in proposers.iter().copied() {
            let Some((object, slot)) = self.ends(index) else { continue };
            let Some(addresses) = instance_move(object, slot) else { continue };
            add(&mut unplaced, addresses.from.clone(), index);

            let is_shift = is_shift(object, slot);
            let tried = targets.entry(addresses.from.clone()).or_default();
            if tried.contains(&addresses.to) {
                continue;
            }
            if tried.len() == MAX_TARGETS {
                return (Vec::new(), if is_shift { proposers.to_vec() } else { Vec::new() });
            }
            tried.push(addresses.to.clone());

            let proposal = Agreement { members: self.members(object, &addresses), addresses };
            let conflicts = |member| self.conflicts(member, &proposal.addresses, is_shift);
            let moves_alone = || !is_shift && !self.is_new_key(&proposal);
            if !proposal.members.iter().any(conflicts) || moves_alone() {
                agreements.push(proposal);
            }
        }

        for agreement in &agreements {
            unplaced.swap_remove(&agreement.addresses.from);
        }
        (agreements, unplaced.into_values().flatten().collect())
    }

    /// The objects of an instance, each compared with its slot. `beside` is one of them.
    fn members(&self, beside: &Object, AddressMove { from, to }: &AddressMove) -> Vec<InstanceMember<'o>> {
        let objects = self.objects;
        let mut members = Vec::new();
        for object in self.blocks.members(beside, from).filter(|object| object.action != Action::Create) {
            let at_target = objects.at(object.change, &object.change.address.replacen(from, to, 1));
            let mut slots = at_target.iter().filter_map(|slot| objects.get(*slot));
            let slot = slots.find(|slot| !matches!(slot.action, Action::Delete | Action::Forget));
            let comparison = slot.map_or_default(|slot| SlotComparison::new(object, slot));
            members.push(InstanceMember { object, slot, comparison });
        }

        // A value that comes from an unchanged sibling, such as its password, only differs until that sibling moves too.
        let unchanged = members.iter().filter(|member| member.is_unchanged());
        let supplied = computed_values(&mut unchanged.map(|member| member.object));
        for InstanceMember { comparison, .. } in &mut members {
            comparison.known.retain(|difference| !difference.follows(&supplied));
            comparison.unknown.retain(|difference| !difference.follows(&supplied));
        }
        members
    }

    /// Whether a member belongs to another instance, or the move would destroy or repurpose an object that the plan keeps.
    fn conflicts(&self, member: &InstanceMember, addresses: &AddressMove, is_shift: bool) -> bool {
        let InstanceMember { object, slot, comparison } = member;
        let own =
            self.matching.destination[object.index].filter(|matched| is_shift || matched.doubt.is_none());
        let belongs_elsewhere =
            own.is_some_and(|matched| !is_in(&self.objects.changes()[matched.change].address, &addresses.to));
        let is_destroyed = self.objects.is_destroyed(object.index);

        let Some(slot) = slot else {
            let loses_object = !is_destroyed && !self.omits_unchanged(object);
            return is_shift && (belongs_elsewhere || loses_object);
        };
        let is_other_object = comparison.forcing() == Forcing::Always
            || comparison.distinguishing().any(|difference| !differs_in_digits(difference));
        if is_other_object && (belongs_elsewhere || slot.action == Action::NoOp) {
            return true;
        }

        let is_kept_by_plan = !is_destroyed || matches!(slot.action, Action::NoOp | Action::Update);
        let gets_new_parent = object.action == Action::NoOp
            && comparison.unknown.iter().any(|each| each.forcing > Forcing::Never && !each.is_computed);
        is_kept_by_plan && (comparison.forcing() > Forcing::Never || gets_new_parent)
    }

    /// Whether plan text lists a resource in only one of two instances. It is unchanged in the other, and cannot be compared.
    /// Generated values are exempt, because their settings do not depend on the index.
    fn has_unlisted_members(&self, Agreement { addresses, members }: &Agreement) -> bool {
        let beside = members[0].object;
        let count = |instance: &str| {
            self.blocks
                .members(beside, instance)
                .filter(|each| !ATTRIBUTES.is_generated(&each.change.r#type))
                .count()
        };
        self.omits_unchanged(beside) && count(&addresses.from) != count(&addresses.to)
    }

    fn omits_unchanged(&self, object: &Object) -> bool {
        self.objects.inputs.plan.stacks[object.change.stack].omits_unchanged
    }

    fn ends(&self, object: ChangeId) -> Option<(&'o Object<'o>, &'o Object<'o>)> {
        self.objects.get(object).zip(self.objects.get(self.matching.destination[object]?.change))
    }

    /// Replaces the earlier pairs of both ends.
    fn pair(&mut self, object: &Object, slot: &Object, grade: Grade, doubt: Option<MoveDoubt>) {
        self.matching.remove(object.index);
        if let Some(rival) = self.matching.origin[slot.index] {
            self.matching.remove(rival.change);
        }
        let has_siblings = doubt.is_none();
        self.matching.pair(object.index, MatchedChange { change: slot.index, grade, doubt, has_siblings });
    }
}

impl InstanceMember<'_> {
    fn is_unchanged(&self) -> bool {
        self.object.action == Action::NoOp || self.slot.is_some_and(|slot| slot.action == Action::NoOp)
    }
}

pub fn is_shift(object: &Object, slot: &Object) -> bool {
    object.action != Action::Delete || slot.action != Action::Create
}

/// The outermost module instances whose keys differ: `module.a[1].t.x` and `module.a[0].t.x` give `module.a[1]` and `module.a[0]`.
/// `None` if only the resource's own key differs, or it has another name inside them.
pub fn instance_move(object: &Object, slot: &Object) -> Option<AddressMove> {
    let [old, new] = [object, slot].map(|each| address_parts(&each.change.address));
    let length = 1 + old.iter().zip(&new).position(|(old, new)| old.instance != new.instance)?;
    if old.len() != new.len() || length == old.len() {
        return None;
    }

    let has_same_names = old.iter().zip(&new).skip(length).all(|(old, new)| old.name == new.name);
    has_same_names.then(|| AddressMove { from: address_of(&old[..length]), to: address_of(&new[..length]) })
}

/// The strings of one side of a change that the other lacks, without numbers and common settings.
fn words_only_in(side: &Values, other: &Values) -> Vec<String> {
    let is_word =
        |text: &&String| text.contains(char::is_alphabetic) && !ATTRIBUTES.common_values.contains(text);
    side.iter()
        .flat_map(|(_, value)| &value.texts)
        .filter(is_word)
        .filter(|text| !other.has(text))
        .cloned()
        .collect()
}

/// Whether two moves have the same old or new instance.
fn has_rivals(agreements: &[Agreement]) -> bool {
    let (mut sources, mut targets) = (BTreeSet::new(), BTreeSet::new());
    agreements.iter().any(|Agreement { addresses: AddressMove { from, to }, .. }| {
        !sources.insert(from.clone()) || !targets.insert(to.clone())
    })
}

/// The old values that the provider gave these objects. An ID that repeats an argument is left out, as it may derive from the index.
pub fn computed_values<'o>(objects: &mut dyn Iterator<Item = &'o Object<'o>>) -> Vec<String> {
    let mut values = Vec::new();
    for object in objects {
        let is_argument =
            |text: &str| object.old.iter().any(|(name, value)| object.is_written(name) && value.has(text));
        let texts = object.old.iter().flat_map(|(_, value)| &value.texts);
        let computed = texts.filter(|text| text.len() >= MIN_EMBEDDED_LENGTH && !is_argument(text));
        values.extend(computed.take(MAX_COMPUTED_VALUES - values.len()).cloned());
    }
    values
}
