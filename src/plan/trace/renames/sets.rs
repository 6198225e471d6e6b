//! Keeps the moves that avoid a destruction, and groups them so that one edit, such as a renamed module, gets one fix.
//!
//! ```text
//! pairs      module.vpc.aws_vpc.main  ->  module.network.aws_vpc.main
//!            module.vpc.aws_subnet.a  ->  module.network.aws_subnet.a
//! dependent  aws_instance.web, replaced because its subnet_id is unknown
//!
//! result     one MoveSet with two members and one move, module.vpc -> module.network, which avoids 3 destructive changes
//! ```
//!
//! A *slot* is an address with the values planned for it. A *pair* is an old object and the slot that `search` matched it with. A
//! pair with a `doubt` is only a *candidate*. A *simulation* predicts the next plan after some moves. A slot is *kept* if that plan
//! no longer replaces or creates it, which *saves* its object. `decide_pairs` runs:
//!
//! 1. `instances` completes the pairs of module instances, and `add_doubts` marks those that the tool would reject.
//!    `best_case` simulates all pairs optimistically.
//! 2. The pairs without a doubt are `recommended`. `predicted` simulates only those, pessimistically.
//! 3. `settle` widens each rename whose slot `predicted` keeps to its whole module or resource, where possible. Any other pair moves
//!    along if such a move covers it. Otherwise it becomes a candidate if `best_case` keeps its slot, and is dropped if not. A shift
//!    without a doubt is dropped either way.
//! 4. `groups` collects the pairs with the same `edit_of`, and merges an edit into that of a parent which it `follows`.
//!    `build_set` turns each group into a `MoveSet`.
//! 5. `credit_kept_slots` gives each kept slot a `Credit`: the set that moves its object or, as for the instance, that of a
//!    parent.
//!
//! Invariants: only `predicted` may count toward `avoids`, so a set promises no more than the recommended moves achieve in the
//! worst case. Each saved object counts for one set, even if it needs the moves of several (`is_joint`).

use super::blocks::{Blocks, changes_repetition, differing_modules};
use super::decision::{MoveEffect, MoveKind, MoveSet, Moves};
use super::evidence::may_be_rotation;
use super::instances::{InstanceMatcher, ShiftedInstance};
use super::matching::{MatchedChange, Matching};
use super::objects::{Index, Objects, add, changed_key, in_stack};
use super::shifts::{OrderedMoves, ordered_moves};
use super::simulation::{Assume, Kept, NextPlan, SlotComparisons, simulate};
use crate::model::ATTRIBUTES;
use crate::model::address::without_instances;
use crate::plan::trace::graph::cascade::roots;
use crate::plan::trace::id::ChangeId;
use crate::schema::{Action, AddressMove, Grade, MoveDoubt, ReallyChanges};
use indexmap::IndexSet;
use json_diff::sort::Order;
use std::cell::OnceCell;
use std::collections::BTreeSet;

/// The most properties that a set names as still updated.
const MAX_REMAINING: usize = 20;

/// The move that saves an object: its own, or that of a parent.
#[derive(Clone, Copy)]
struct Credit {
    /// The index of the move's set.
    number: usize,
    /// The object that is moved.
    member: ChangeId,
}

struct Decider<'o> {
    objects: &'o Objects<'o>,
    blocks: Blocks<'o>,
    matching: Matching,
    /// Per object, the move of its whole module or resource.
    wholes: Vec<Option<AddressMove>>,
    /// Per object, the shift of its module instance.
    shifted: Vec<Option<ShiftedInstance>>,
}

pub fn decide<'o>(objects: &'o Objects<'o>, blocks: Blocks<'o>, matching: Matching) -> Moves {
    if matching.pairs().is_empty() {
        return Moves { matching, sets: Vec::new(), effects: Vec::new() };
    }
    decide_pairs(objects, blocks, matching)
}

/// Never inlined, so that a plan without pairs does not pay for compiling this large function. V8 compiles
/// a whole WebAssembly function on its first call.
#[inline(never)]
fn decide_pairs<'o>(objects: &'o Objects<'o>, blocks: Blocks<'o>, mut matching: Matching) -> Moves {
    let mut compared = SlotComparisons::new();
    let mut shifted = vec![None; matching.destination.len()];
    InstanceMatcher {
        objects,
        blocks: &blocks,
        matching: &mut matching,
        compared: &mut compared,
        shifted: &mut shifted,
    }
    .match_instances();

    let mut decider = Decider { objects, blocks, matching, wholes: vec![None; shifted.len()], shifted };
    let best_case = simulate(objects, &decider.matching, Assume::Best, &mut compared);
    decider.add_doubts(&best_case);

    let mut recommended = decider.matching.clone();
    for (object, _) in decider.matching.pairs().into_iter().filter(|(_, slot)| slot.doubt.is_some()) {
        recommended.remove(object);
    }
    let predicted = simulate(objects, &recommended, Assume::Worst, &mut compared);
    decider.settle(&recommended, &best_case, &predicted);
    decider.widen_candidates();
    decider.into_moves(&recommended, &best_case, &predicted)
}

impl Decider<'_> {
    fn kind(&self, object: ChangeId, slot: ChangeId) -> MoveKind {
        let [old, new] = [object, slot].map(|index| &self.objects.changes()[index]);
        let is_removed = matches!(self.objects.action(object), Some(Action::Delete | Action::Forget));
        match ATTRIBUTES.successor(&old.r#type, &new.r#type) {
            Some(successor) if successor.moved_since.is_empty() => MoveKind::Adopt,
            // A member that only some instances have is deleted and created, but shifts with its instance.
            _ if self.shifted[object].is_some() => MoveKind::Shift,
            _ if is_removed && self.objects.action(slot) == Some(Action::Create) => MoveKind::Rename,
            _ => MoveKind::Shift,
        }
    }

    /// Marks the pairs that the tool would reject. The moves within a list depend on each other, so they share a doubt.
    fn add_doubts(&mut self, best_case: &NextPlan) {
        // The doubt of each list, stored at the ID of its first instance.
        let mut list_doubts = vec![None; self.wholes.len()];
        let list = |object: ChangeId| match &self.shifted[object] {
            Some(instance) => instance.list,
            None => self.objects.instances(object).next().unwrap_or(object),
        };
        let saving_lists = self.saving_lists(&list);
        let moves_along = self.moving_along(best_case);

        for (object, slot) in self.matching.pairs() {
            let is_shift = self.kind(object, slot.change) == MoveKind::Shift;
            if is_shift && best_case.kept[slot.change].is_none() && !moves_along[object] {
                self.matching.remove(object);
                continue;
            }

            let is_cleared =
                slot.doubt == Some(MoveDoubt::DestroysOther) && saving_lists.contains(&list(object));
            let own_doubt = if is_cleared { None } else { slot.doubt };
            let doubt = own_doubt.or_else(|| self.blocks.obstacle(object, slot.change));
            self.matching.pair(object, MatchedChange { doubt, ..slot });
            if is_shift && doubt.is_some() {
                list_doubts[list(object)] = doubt;
            }
        }

        for (object, slot) in self.matching.pairs() {
            if self.kind(object, slot.change) == MoveKind::Shift {
                self.matching.pair(object, MatchedChange { doubt: list_doubts[list(object)], ..slot });
            }
        }
    }

    /// Per object, whether its module instance shifts in a list that keeps some object. Dropping its pair could break that chain.
    fn moving_along(&self, next: &NextPlan) -> Vec<bool> {
        let mut is_helped = vec![false; self.shifted.len()];
        for (object, slot) in self.matching.pairs() {
            if let Some(instance) = &self.shifted[object] {
                is_helped[instance.list] |= next.kept[slot.change].is_some();
            }
        }
        self.shifted
            .iter()
            .map(|instance| instance.as_ref().is_some_and(|each| is_helped[each.list]))
            .collect()
    }

    /// The lists whose shifts keep a deleted object and displace none, as after an insertion among keys that contain an index.
    fn saving_lists(&self, list_of: &dyn Fn(ChangeId) -> ChangeId) -> BTreeSet<ChangeId> {
        let mut saving = BTreeSet::new();
        let mut displacing = BTreeSet::new();
        for (object, slot) in self.matching.pairs() {
            if self.objects.action(object) == Some(Action::Delete)
                && self.kind(object, slot.change) == MoveKind::Shift
            {
                saving.insert(list_of(object));
            }

            let is_vacant = self.objects.action(slot.change) == Some(Action::Create)
                || self.matching.destination[slot.change].is_some();
            if !is_vacant {
                displacing.insert(list_of(object));
            }
        }

        saving.retain(|list| !displacing.contains(list));
        saving
    }

    /// Widens the moves that keep their object. Any other pair moves along with its module, becomes a candidate or is dropped.
    /// `best_case` simulates all pairs optimistically, and `predicted` only the `recommended` ones, pessimistically.
    fn settle(&mut self, recommended: &Matching, best_case: &NextPlan, predicted: &NextPlan) {
        let is_kept = |object: ChangeId| {
            recommended.destination[object].is_some_and(|slot| predicted.kept[slot.change].is_some())
        };
        for (object, slot) in recommended.pairs() {
            let can_widen = is_kept(object)
                && self.wholes[object].is_none()
                && self.kind(object, slot.change) == MoveKind::Rename;
            if can_widen {
                self.widen(object, slot.change, |_| true);
            }
        }

        let moves_along = self.moving_along(predicted);
        for (object, slot) in self.matching.pairs().into_iter().filter(|(object, _)| !is_kept(*object)) {
            let is_shifted_candidate = self.shifted[object].is_some() && slot.doubt.is_some();
            if moves_along[object] || is_shifted_candidate {
                continue;
            }

            let is_shift = self.kind(object, slot.change) == MoveKind::Shift;
            let mut parents = best_case.kept[slot.change].iter().flat_map(|kept| &kept.parents);
            let is_waiting = parents.any(|(_, parent)| predicted.kept[*parent].is_none());
            let doubt = if is_waiting { MoveDoubt::ParentInDoubt } else { MoveDoubt::MayReplace };
            if self.wholes[object].is_some() {
                self.matching.pair(
                    object,
                    MatchedChange { doubt: None, grade: slot.grade.min(Grade::Likely), ..slot },
                );
            } else if best_case.kept[slot.change].is_none() || (is_shift && slot.doubt.is_none()) {
                self.matching.remove(object);
            } else {
                self.matching.pair(object, MatchedChange { doubt: slot.doubt.or(Some(doubt)), ..slot });
            }
        }
    }

    /// Gives the candidates one block if their module call gains or loses `count` or `for_each`. Terraform rejects a block for a
    /// member that the module's own `moved` blocks mention.
    fn widen_candidates(&mut self) {
        for (object, slot) in self.matching.pairs().into_iter().filter(|(_, slot)| slot.doubt.is_some()) {
            if self.wholes[object].is_none() && self.kind(object, slot.change) == MoveKind::Rename {
                self.widen(object, slot.change, changes_repetition);
            }
        }
    }

    /// Extends a move to its whole module or resource, unless that would include a possible rotation.
    fn widen(&mut self, object: ChangeId, slot: ChangeId, is_wanted: fn(&AddressMove) -> bool) {
        let Some((whole, covered)) = self.blocks.widest(&self.matching, object, slot) else { return };
        let may_be_rotation = |object: &ChangeId| {
            self.matching.destination[*object].is_some_and(|slot| slot.doubt == Some(MoveDoubt::Rotation))
        };
        if !is_wanted(&whole) || covered.iter().any(may_be_rotation) {
            return;
        }

        for object in covered {
            self.wholes[*object] = Some(whole.clone());
        }
    }

    /// Equal for the moves that one edit causes: to one module call, one resource block, or the version of a downloaded module.
    fn edit_of(&self, object: ChangeId, slot: MatchedChange) -> String {
        let [old, new] = [object, slot.change].map(|index| &self.objects.changes()[index]);
        let [from, to] = [old, new].map(|change| (change.tool.parse_address)(&change.address));
        let external = new.written.as_ref().and_then(|written| written.external_module.clone());
        let kind = self.kind(object, slot.change);
        let edit = match (kind, external) {
            (MoveKind::Adopt, _) => old.address.clone(),
            (MoveKind::Shift, _) => match &self.shifted[object] {
                Some(instance) => without_instances(&instance.addresses.from),
                None => old.name.clone(),
            },
            _ if from.module != to.module => {
                let (from, to) = differing_modules(&from.module, &to.module);
                format!("{}\n{}", without_instances(&from), without_instances(&to))
            }
            (_, Some(module)) => module,
            _ => format!("{}\n{}", old.name, new.name),
        };

        let doubt = slot.doubt.map_or(0, |doubt| doubt as u8 + 1);
        let is_source_declared = self.is_source_declared(object, slot.change);
        in_stack(old, &format!("{} {doubt} {is_source_declared} {edit}", kind as u8))
    }

    /// A widened move has another source, which is never declared.
    fn is_source_declared(&self, object: ChangeId, slot: ChangeId) -> bool {
        self.wholes[object].is_none() && self.blocks.is_source_declared(object, slot)
    }

    /// Whether an object's address changes in the same way as its parent's: both get other keys, or both the same new name.
    /// `None` if either does not move or cannot be read.
    fn follows(&self, object: ChangeId, parent: ChangeId) -> Option<bool> {
        let ends = |object: ChangeId| {
            self.objects.get(object).zip(self.objects.get(self.matching.destination[object]?.change))
        };
        let ((old, new), (old_parent, new_parent)) = (ends(object)?, ends(parent)?);
        let kind = self.kind(old.index, new.index);
        let has_new_keys = changed_key(old, new).is_some() && changed_key(old_parent, new_parent).is_some();
        let names = [old, new].map(|each| &each.place.name);
        let has_new_name =
            names[0] != names[1] && names == [old_parent, new_parent].map(|each| &each.place.name);
        Some(
            kind != MoveKind::Adopt
                && kind == self.kind(old_parent.index, new_parent.index)
                && (has_new_keys || has_new_name),
        )
    }

    /// The slots with the same index that a shifted slot refers to. Their values may be known, so that the simulation needs none of them.
    fn shifted_references(&self, object: ChangeId, slot: ChangeId) -> Vec<ChangeId> {
        if self.kind(object, slot) != MoveKind::Shift {
            return Vec::new();
        }
        let change = &self.objects.changes()[slot];
        let index = change.address.strip_prefix(&change.name).unwrap_or_default();
        let referenced = change
            .dependencies
            .iter()
            .flat_map(|used| self.objects.at(change, &format!("{}{index}", used.address)));
        referenced
            .copied()
            .filter(|other| self.matching.origin[*other].is_some_and(|origin| origin.doubt.is_none()))
            .collect()
    }

    /// The members of each set: the objects that one edit moves, along with those that only follow them.
    fn groups(&self, predicted: &NextPlan) -> Vec<Vec<ChangeId>> {
        let mut pairs = self.matching.pairs();
        pairs.order_by_key(|(object, _)| (&self.objects.changes()[*object].address, *object));

        let mut edits = IndexSet::new();
        let mut edit_of = vec![0; self.wholes.len()];
        for (object, slot) in &pairs {
            edit_of[*object] = edits.insert_full(self.edit_of(*object, *slot)).0;
        }

        // For each edit, the parent's edit that it follows.
        let mut leaders = vec![None; edits.len()];
        for (object, slot) in pairs.iter().filter(|(_, slot)| slot.doubt.is_none()) {
            let parents = predicted.kept[slot.change].iter().flat_map(|kept| &kept.parents);
            let parents =
                parents.map(|(_, parent)| *parent).chain(self.shifted_references(*object, slot.change));
            for parent in parents.filter_map(|parent| Some(self.matching.origin[parent]?.change)) {
                if edit_of[parent] != edit_of[*object] && self.follows(*object, parent) == Some(true) {
                    leaders[edit_of[*object]].get_or_insert(edit_of[parent]);
                }
            }
        }

        let roots = roots(&leaders);
        let mut groups = vec![Vec::new(); edits.len()];
        for (object, _) in pairs {
            groups[roots[edit_of[object]]].push(object);
        }
        groups.retain(|members| !members.is_empty());
        groups
    }

    fn into_moves(self, recommended: &Matching, best_case: &NextPlan, predicted: &NextPlan) -> Moves {
        let mut effects: Vec<Option<MoveEffect>> = self.wholes.iter().map(|_| None).collect();
        let groups = self.groups(predicted).into_iter().enumerate();
        let mut sets: Vec<MoveSet> =
            groups.filter_map(|(number, members)| self.build_set(number, members, &mut effects)).collect();

        for set in sets.iter_mut().filter(|set| set.doubt.is_some()) {
            for object in set.members.clone() {
                if let Some(kept) =
                    self.matching.slot_of(object).and_then(|slot| best_case.kept[slot].as_ref())
                {
                    add_remaining(set, kept);
                }
            }
        }

        self.credit_kept_slots(recommended, predicted, &mut sets, &mut effects);
        Moves { matching: self.matching, sets, effects }
    }

    /// Counts each kept slot for the set that moves its object or a parent, and records the effect on it.
    fn credit_kept_slots(
        &self,
        recommended: &Matching,
        predicted: &NextPlan,
        sets: &mut [MoveSet],
        effects: &mut [Option<MoveEffect>],
    ) {
        let mut credits: Vec<Option<Credit>> = vec![None; effects.len()];
        for slot in predicted.order.iter().copied() {
            let (Some(kept), Some(object)) = (&predicted.kept[slot], recommended.occupant(slot)) else {
                continue;
            };
            let is_moved = object != slot;

            // Parents come first in the order, so they are already credited.
            let inherited: Vec<Credit> =
                kept.parents.iter().filter_map(|(_, parent)| credits[*parent]).collect();
            let credit = match &effects[object] {
                Some(effect) if is_moved => Some(Credit { number: effect.set, member: object }),
                _ => inherited.first().copied(),
            };
            credits[slot] = credit;
            let Some(Credit { number, member }) = credit else { continue };
            let is_joint =
                inherited.iter().any(|other| other.number != number || sets[other.number].is_joint);

            let set = &mut sets[number];
            let is_avoided = self.objects.is_destroyed(object);
            set.avoids += u32::from(is_avoided);
            set.is_joint |= is_joint && is_avoided;
            add_remaining(set, kept);

            let verdict =
                Some(if kept.remaining.is_empty() { ReallyChanges::ProbablyNot } else { ReallyChanges::Yes });
            let moves = match effects[object].take() {
                Some(effect) if is_moved => effect.moves,
                _ => Vec::new(),
            };
            let sources = if is_moved { Vec::new() } else { kept.parents.clone() };
            let needs = needed_moves(kept, recommended, effects);
            effects[object] =
                Some(MoveEffect { set: number, member, moves, is_avoided, verdict, sources, needs });
            if set.kind != MoveKind::Shift
                && let Some(created) = &mut effects[slot]
            {
                created.verdict = verdict;
            }
        }
    }

    /// Builds a set without its counts, and records it for both ends of each move.
    fn build_set(
        &self,
        number: usize,
        members: Vec<ChangeId>,
        effects: &mut [Option<MoveEffect>],
    ) -> Option<MoveSet> {
        let changes = self.objects.changes();
        let first = self.matching.destination[members[0]]?;
        let kind = self.kind(members[0], first.change);
        let is_source_declared = self.is_source_declared(members[0], first.change);
        let may_cross_providers =
            members.iter().any(|object| changes[*object].terraform.has_several_provider_configurations);
        let may_cancel_rotation = members.iter().any(|object| {
            let slot = self.matching.slot_of(*object).and_then(|slot| self.objects.get(slot));
            self.objects.get(*object).zip(slot).is_some_and(|(object, slot)| may_be_rotation(object, slot))
        });

        let mut moves = Vec::new();
        let mut written = Index::default();
        for object in members.iter().copied() {
            let slot = self.matching.destination[object]?.change;
            let direct =
                AddressMove { from: changes[object].address.clone(), to: changes[slot].address.clone() };
            let object_moves = match &self.wholes[object] {
                _ if kind == MoveKind::Shift => {
                    vec![self.shifted[object].as_ref().map_or(direct, |instance| instance.addresses.clone())]
                }
                Some(whole) => vec![whole.clone()],
                // Only a command can make this move. It acts on the state, where the plan's own moves are not
                // made yet, so start from the previous address.
                None if is_source_declared => {
                    let from = changes[object].previous_address.as_ref().unwrap_or(&changes[object].address);
                    vec![AddressMove { from: from.clone(), to: changes[slot].address.clone() }]
                }
                None => [vec![direct], self.blocks.implied(object, slot)].concat(),
            };

            for each in &object_moves {
                if !written.contains_key(&each.from) {
                    add(&mut written, each.from.clone(), object);
                    moves.push(each.clone());
                }
            }
            effects[slot].get_or_insert_with(|| effect(number, object, Vec::new()));
            effects[object] = Some(effect(number, object, object_moves));
        }

        let OrderedMoves { moves, displaced } = if kind == MoveKind::Shift {
            ordered_moves(&moves, &|address| self.blocks.is_occupied(&changes[members[0]], address))
        } else {
            OrderedMoves { moves, displaced: Vec::new() }
        };
        Some(MoveSet {
            kind,
            doubt: first.doubt,
            is_source_declared,
            may_cross_providers,
            may_cancel_rotation,
            members,
            moves,
            avoids: 0,
            is_joint: false,
            remaining: Vec::new(),
            displaced,
            keyed: OnceCell::new(),
        })
    }
}

/// The nearest moved objects on which a kept slot depends. The effects of its parents are complete.
fn needed_moves(kept: &Kept, recommended: &Matching, effects: &[Option<MoveEffect>]) -> Vec<ChangeId> {
    let mut needs = Vec::new();
    for (_, parent) in &kept.parents {
        match recommended.origin[*parent] {
            Some(moved) => needs.push(moved.change),
            None => needs.extend(effects[*parent].iter().flat_map(|effect| &effect.needs)),
        }
    }
    needs.order();
    needs.dedup();
    needs
}

fn add_remaining(set: &mut MoveSet, kept: &Kept) {
    for property in &kept.remaining {
        if set.remaining.len() < MAX_REMAINING && !set.remaining.contains(property) {
            set.remaining.push(property.clone());
        }
    }
}

fn effect(set: usize, member: ChangeId, moves: Vec<AddressMove>) -> MoveEffect {
    MoveEffect {
        set,
        member,
        moves,
        is_avoided: false,
        verdict: None,
        sources: Vec::new(),
        needs: Vec::new(),
    }
}
