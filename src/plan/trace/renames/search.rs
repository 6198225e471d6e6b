//! Pairs objects with slots.
//!
//! Each round accepts the pairs that are strictly the best for both sides, and these are evidence for their parents and dependents
//! in the next. Any pair left at the end is only a candidate, so the last pair of a tie is never accepted for lack of a rival.

use super::blocks::{Blocks, differing_modules};
use super::evidence::{MoveEvidence, Siblings, Surroundings, Vote};
use super::extraction::{Extraction, Extractions};
use super::instances::{computed_values, instance_move, is_shift};
use super::lineage::{ParentChoice, Placement};
use super::matching::{MatchedChange, Matching};
use super::objects::{
    FEW, Index, Object, Objects, add, bare, changed_key, differ_in_index, has_other_key, in_stack, is_text,
};
use crate::model::ATTRIBUTES;
use crate::model::address::has_numbered_key;
use crate::plan::trace::id::{ChangeId, with_ids};
use crate::providers::facts::Forcing;
use crate::schema::{Action, Grade, MoveDoubt};
use json_diff::sort::Order;
use std::cmp::Reverse;

/// Up to this many pairs of one type, every deletion is compared with every creation.
const MAX_EXHAUSTIVE_PAIRS: usize = 1_000;
const MAX_ROUNDS: usize = 10;
/// The rounds in which a dependent waits for its parent before addresses break its ties.
const WAITING_ROUNDS: usize = 6;

/// The quality of a pair. Fields compare in order, and greater is better.
#[derive(Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord)]
struct Rank {
    by_values: ValueRank,
    by_address: AddressRank,
}

#[derive(Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord)]
#[expect(clippy::struct_excessive_bools, reason = "a sort key")]
struct ValueRank {
    is_possible: bool,
    has_same_identity: bool,
    forces_nothing: bool,
    moves_with_parent: bool,
    is_followed: bool,
    has_siblings: bool,
    differences: Reverse<usize>,
    weight: usize,
    extraction: Extraction,
}

#[derive(Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord)]
#[expect(clippy::struct_excessive_bools, reason = "a sort key")]
struct AddressRank {
    has_same_module: bool,
    has_same_name: bool,
    has_same_keys: bool,
    /// Whether the new `for_each` key is one of the object's values.
    is_keyed_by_value: bool,
}

struct Pair<'o> {
    object: &'o Object<'o>,
    slot: &'o Object<'o>,
    evidence: MoveEvidence,
}

impl Pair<'_> {
    fn rank(&self, around: &Surroundings) -> Rank {
        let Pair { object, slot, evidence } = self;
        Rank {
            by_values: ValueRank {
                is_possible: true,
                has_same_identity: evidence.is_same_identity == Some(true),
                forces_nothing: evidence.comparison.forcing() == Forcing::Never,
                moves_with_parent: around.parent == Some(ParentChoice::Confirmed),
                is_followed: around.is_followed,
                has_siblings: around.siblings == Siblings::Agree,
                differences: Reverse(evidence.comparison.known.len()),
                weight: evidence.weight,
                extraction: around.extraction,
            },
            by_address: AddressRank {
                has_same_module: object.place.module == slot.place.module,
                has_same_name: object.place.name == slot.place.name,
                has_same_keys: object.keys == slot.keys,
                is_keyed_by_value: changed_key(object, slot)
                    .is_some_and(|(_, new)| is_text(new) && object.old.has(bare(new))),
            },
        }
    }
}

/// A pair that is possible in this round.
struct Graded {
    object: ChangeId,
    slot: MatchedChange,
    rank: Rank,
    /// Whether a parent is deleted, and may still be matched.
    is_waiting: bool,
    /// It is replaced anyway, and moves only as a part of its module.
    is_conflict: bool,
}

/// When addresses may decide between pairs whose values fit equally well.
#[derive(Clone, Copy, PartialEq, Eq)]
enum AddressTieBreak {
    UnlessWaitingForParent,
    Always,
}

/// The two highest ranks among the pairs that compete for one object or slot. They are equal in a tie.
#[derive(Clone, Copy, Default)]
struct TopRanks<'r> {
    best: Option<&'r Rank>,
    runner_up: Option<&'r Rank>,
}

impl<'r> TopRanks<'r> {
    fn add(&mut self, rank: &'r Rank) {
        self.runner_up = self.runner_up.max(self.best.min(Some(rank)));
        self.best = self.best.max(Some(rank));
    }

    /// Whether one of the competing pairs outranks all the others.
    fn is_won_by(self, pair: &Graded, tie_break: AddressTieBreak) -> bool {
        let Some(runner_up) = self.runner_up else { return true };
        if tie_break == AddressTieBreak::UnlessWaitingForParent && pair.is_waiting {
            runner_up.by_values < pair.rank.by_values
        } else {
            *runner_up < pair.rank
        }
    }
}

struct MoveSearch<'b, 'o> {
    objects: &'o Objects<'o>,
    blocks: &'b Blocks<'o>,
    /// The changes that can take part in a move.
    involved: Vec<&'o Object<'o>>,
    /// By type and value or address part: the objects that have it.
    objects_by_key: Index,
    /// By type and value: the slots that have it.
    slots_by_key: Index,
    pairs: Vec<Pair<'o>>,
    /// By object, the slots that it was compared with.
    compared: Vec<Vec<ChangeId>>,
    /// Per kind of vote, the pairs by their old and new module.
    votes: [Index<usize>; 4],
    extractions: Extractions,
    /// By module instance, the values that the provider gave its members.
    computed: Index<String>,
    matching: Matching,
}

/// Pairs objects with slots, starting from the renames that the plan's reader found.
pub fn find<'o>(objects: &'o Objects<'o>, blocks: &Blocks<'o>) -> Matching {
    let mut matching = Matching::new(objects.changes().len());
    for (index, change) in with_ids(objects.changes()) {
        if let Some(rename) = &change.rename {
            let doubt = (rename.grade == Grade::Ask).then_some(MoveDoubt::Ambiguous);
            matching.pair(
                index,
                MatchedChange {
                    change: ChangeId::at(rename.to),
                    grade: rename.grade,
                    doubt,
                    has_siblings: false,
                },
            );
        }
    }

    let mut search = MoveSearch::new(objects, blocks, matching);
    search.add_pairs();
    search.add_votes();
    for round in 0..MAX_ROUNDS {
        let graded = search.graded();
        let mut has_accepted = false;
        if round < WAITING_ROUNDS {
            has_accepted = search.accept(&graded, AddressTieBreak::UnlessWaitingForParent);
        }
        if !has_accepted {
            has_accepted = search.accept(&graded, AddressTieBreak::Always);
        }
        if !has_accepted {
            break;
        }
        search.add_followers();
    }
    search.accept_rest();
    search.matching
}

impl<'b, 'o> MoveSearch<'b, 'o> {
    fn new(objects: &'o Objects<'o>, blocks: &'b Blocks<'o>, matching: Matching) -> MoveSearch<'b, 'o> {
        let involved = involved(objects);
        let mut objects_by_key = Index::default();
        let mut slots_by_key = Index::default();
        for each in &involved {
            for (index, values) in [(&mut objects_by_key, &each.old), (&mut slots_by_key, &each.new)] {
                for text in values.iter().flat_map(|(_, value)| &value.texts) {
                    add(index, key_of(each, text), each.index);
                }
            }
            if each.action == Action::Delete {
                for part in address_keys(each) {
                    add(&mut objects_by_key, part, each.index);
                }
            }
        }

        let compared = vec![Vec::new(); matching.destination.len()];
        MoveSearch {
            objects,
            blocks,
            involved,
            objects_by_key,
            slots_by_key,
            pairs: Vec::new(),
            compared,
            votes: Default::default(),
            extractions: Extractions::default(),
            computed: Index::default(),
            matching,
        }
    }

    /// Compares each slot with the objects that share a rare value or a part of its address.
    fn add_pairs(&mut self) {
        let mut created_by_type = Index::default();
        for slot in self.involved.iter().filter(|slot| slot.action == Action::Create) {
            add(&mut created_by_type, type_key(slot), slot.index);
        }

        for slot in self.involved.clone() {
            for object in self.candidates_for(slot, &created_by_type) {
                self.add_pair(object, slot.index);
            }
        }
    }

    /// The objects that are worth comparing with a slot. If its type has few changes, those are all of them.
    fn candidates_for(&self, slot: &Object, created_by_type: &Index) -> Vec<ChangeId> {
        let gained = slot.new.iter().flat_map(|(_, value)| &value.texts).filter(|text| !slot.old.has(text));
        let mut keys: Vec<String> = gained.map(|text| key_of(slot, text)).collect();

        let mut candidates = Vec::new();
        if slot.action == Action::Create {
            let [any_address, address_parts @ ..] = address_keys(slot);
            let of_same_type = self.objects_with(&any_address);
            if of_same_type.len() * created_by_type[&type_key(slot)].len() <= MAX_EXHAUSTIVE_PAIRS {
                candidates.extend(of_same_type);
            }
            keys.extend(address_parts);
        }

        let sharing_a_key = keys.iter().map(|key| self.objects_with(key));
        candidates.extend(sharing_a_key.filter(|objects| objects.len() <= FEW).flatten());
        candidates
    }

    fn objects_with(&self, key: &str) -> &[ChangeId] {
        self.objects_by_key.get(key).map_or(&[], Vec::as_slice)
    }

    /// Collects what each pair of equal addresses says about its two modules.
    fn add_votes(&mut self) {
        for (number, Pair { object, slot, evidence }) in self.pairs.iter().enumerate() {
            let Some(key) = module_key(object, slot) else { continue };
            let placement = Placement { objects: self.objects, matching: &self.matching, object, slot };
            if let Some(vote) = evidence.vote(&placement) {
                add(&mut self.votes[vote as usize], key, number);
            }
        }
    }

    /// A dependent may have no known value of its own. Compares it with the slot that has the new key of its parent.
    fn add_followers(&mut self) {
        let objects = self.objects;
        for object in self.involved.clone() {
            if object.keys.is_empty()
                || self.matching.destination[object.index].is_some()
                || !objects.is_destroyed(object.index)
            {
                continue;
            }

            let texts = object.old.iter().flat_map(|(_, value)| &value.texts);
            for parent in texts.flat_map(|text| objects.held(object, text)) {
                let target = self.matching.destination[parent].and_then(|slot| objects.get(slot.change));
                let keys =
                    objects.get(parent).zip(target).and_then(|(parent, target)| changed_key(parent, target));
                let Some((old, new)) = keys.filter(|(old, _)| !old.is_empty()) else { continue };

                let address = &object.change.address;
                for (at, _) in address.match_indices(old) {
                    let rekeyed = [&address[..at], new, &address[at + old.len()..]].concat();
                    for slot in objects.at(object.change, &rekeyed) {
                        self.add_pair(object.index, *slot);
                    }
                }
            }
        }
    }

    fn add_pair(&mut self, object: ChangeId, slot: ChangeId) {
        let (Some(object), Some(slot)) = (self.objects.get(object), self.objects.get(slot)) else { return };
        if self.compared[object.index].contains(&slot.index) || !can_move(self.objects, object, slot) {
            return;
        }
        self.compared[object.index].push(slot.index);

        // If a module instance shifts, a value from a sibling, such as its password, differs only until that sibling moves too.
        let supplied: &[String] = match instance_move(object, slot) {
            Some(shift) if is_shift(object, slot) => self
                .computed
                .entry(in_stack(object.change, &shift.from))
                .or_insert_with(|| computed_values(&mut self.blocks.members(object, &shift.from))),
            _ => &[],
        };
        let is_distinct = |text: &str| {
            [&self.objects_by_key, &self.slots_by_key]
                .iter()
                .all(|index| index.get(&key_of(object, text)).is_some_and(|owners| owners.len() == 1))
        };
        if let Some(evidence) = MoveEvidence::new(object, slot, supplied, &is_distinct) {
            self.pairs.push(Pair { object, slot, evidence });
        }
    }

    fn siblings(&self, number: usize) -> Siblings {
        let Pair { object, slot, .. } = self.pairs[number];
        let Some(key) = module_key(object, slot) else { return Siblings::Silent };
        let votes = |vote: Vote| self.votes[vote as usize].get(&key).map_or(&[][..], Vec::as_slice);
        let proving = votes(Vote::Proves);
        let agreeing = votes(Vote::Agrees);
        let differing = votes(Vote::Differs);
        let conflicting = votes(Vote::Conflicts);

        let against = conflicting.len() + if proving.is_empty() { differing.len() } else { 0 };
        // If the pair has different `for_each` keys, one vote against is enough, because instances of one
        // module always resemble each other. Otherwise the votes against must at least equal those in favor.
        if against > 0 && (has_other_key(object, slot) || against >= proving.len() + agreeing.len()) {
            Siblings::Disagree
        } else if proving.iter().chain(agreeing).any(|other| *other != number) {
            Siblings::Agree
        } else {
            Siblings::Silent
        }
    }

    fn graded(&self) -> Vec<Graded> {
        (0..self.pairs.len()).filter_map(|number| self.grade(number)).collect()
    }

    /// Grades `pairs[number]` against the matching so far. `None` if either side is taken, or the evidence does not support a move.
    fn grade(&self, number: usize) -> Option<Graded> {
        let Pair { object, slot, ref evidence } = self.pairs[number];
        if !self.matching.is_free(object.index, slot.index) {
            return None;
        }

        let siblings = self.siblings(number);
        let has_siblings = siblings == Siblings::Agree;
        let counterpart = |grade, doubt| MatchedChange { change: slot.index, grade, doubt, has_siblings };
        let placement = Placement { objects: self.objects, matching: &self.matching, object, slot };
        let extraction = self.extractions.link(object, slot);
        let around = if evidence.is_conflict() {
            None
        } else {
            Surroundings::new(&placement, evidence, siblings, extraction)
        };
        let Some(around) = around else {
            return has_siblings.then_some(Graded {
                object: object.index,
                slot: counterpart(Grade::Likely, None),
                rank: Rank::default(),
                is_waiting: false,
                is_conflict: true,
            });
        };

        let (grade, mut doubt) = evidence.grade(&placement, &around)?;
        if object.action == Action::Update || slot.action == Action::Update {
            // If either side is an update, accept the move only if no known value differs and the slot gains
            // a string with letters, such as a name. Two sizes or weights that trade places are ordinary
            // updates.
            let is_word =
                |text: &String| !slot.old.has(text) && text.contains(char::is_alphabetic) && text != "true";
            let gains_word = slot.new.iter().any(|(_, value)| value.texts.iter().any(is_word));
            if !gains_word || !evidence.comparison.known.is_empty() {
                return None;
            }
            doubt = Some(MoveDoubt::DestroysOther);
        }

        Some(Graded {
            object: object.index,
            slot: counterpart(grade, doubt),
            rank: self.pairs[number].rank(&around),
            is_waiting: around.is_waiting,
            is_conflict: false,
        })
    }

    /// Accepts each pair that outranks all rivals for both its object and its slot. Returns whether any was accepted.
    fn accept(&mut self, graded: &[Graded], tie_break: AddressTieBreak) -> bool {
        let count = self.matching.destination.len();
        let mut by_object = vec![TopRanks::default(); count];
        let mut by_slot = vec![TopRanks::default(); count];
        for pair in graded.iter().filter(|pair| !pair.is_conflict) {
            by_object[pair.object].add(&pair.rank);
            by_slot[pair.slot.change].add(&pair.rank);
        }

        let mut has_accepted = false;
        for pair in graded.iter().filter(|pair| !pair.is_conflict && pair.slot.grade != Grade::Ask) {
            if by_object[pair.object].is_won_by(pair, tie_break)
                && by_slot[pair.slot.change].is_won_by(pair, tie_break)
            {
                self.matching.pair(pair.object, pair.slot);
                if let Some((object, slot)) =
                    self.objects.get(pair.object).zip(self.objects.get(pair.slot.change))
                {
                    self.extractions.add(object, slot);
                }
                has_accepted = true;
            }
        }
        has_accepted
    }

    /// Pairs the remaining deletions as candidates. Addresses break ties, so that the order of the plan does not.
    fn accept_rest(&mut self) {
        let mut graded = self.graded();
        let changes = self.objects.changes();
        graded.retain(|pair| {
            self.objects.action(pair.object) == Some(Action::Delete)
                && self.objects.action(pair.slot.change) == Some(Action::Create)
        });
        graded.order_by_key(|pair| {
            (Reverse(pair.rank), &changes[pair.object].address, &changes[pair.slot.change].address)
        });
        for Graded { object, slot, is_conflict, .. } in graded {
            if self.matching.is_free(object, slot.change) {
                let doubt = slot.doubt.or(Some(MoveDoubt::Ambiguous));
                self.matching.pair(
                    object,
                    if is_conflict { slot } else { MatchedChange { grade: Grade::Ask, doubt, ..slot } },
                );
            }
        }
    }
}

/// The changes of each type that has both a deletion and a creation, and of each list with several changed instances.
fn involved<'o>(objects: &'o Objects<'o>) -> Vec<&'o Object<'o>> {
    let mut by_type = Index::default();
    let mut by_list = Index::default();
    for (index, change) in with_ids(objects.changes()) {
        let Some(action) = objects.action(index) else { continue };
        let is_changing = crate::plan::trace::is_change(action) || action == Action::Create;
        if change.tool.pins_addresses || !is_changing {
            continue;
        }

        if matches!(action, Action::Create | Action::Delete) {
            add(&mut by_type, in_stack(change, ATTRIBUTES.type_family(&change.r#type)), index);
        }
        if has_numbered_key(&change.address) {
            add(&mut by_list, in_stack(change, &change.name), index);
        }
    }

    let has =
        |changes: &[ChangeId], action| changes.iter().any(|index| objects.action(*index) == Some(action));
    let types =
        by_type.values().filter(|changes| has(changes, Action::Delete) && has(changes, Action::Create));
    let lists = by_list.values().filter(|changes| {
        let is_resized = has(changes, Action::Create) || has(changes, Action::Delete);
        let may_shift = has(changes, Action::Replace) || (is_resized && has(changes, Action::Update));
        changes.len() > 1 && may_shift
    });

    let mut is_involved = vec![false; objects.changes().len()];
    for index in types.chain(lists).flatten() {
        is_involved[*index] = true;
    }
    ChangeId::all(is_involved.len())
        .filter(|index| is_involved[*index])
        .filter_map(|index| objects.get(index))
        .collect()
}

/// A rename goes from a deletion to a creation. A shift goes to another index of the same list.
fn can_move(objects: &Objects, object: &Object, slot: &Object) -> bool {
    let (old, new) = (object.change, slot.change);
    match (object.action, slot.action) {
        _ if objects.is_shared(object) => false,
        (Action::Delete, Action::Create) if old.r#type == new.r#type => old.address != new.address,
        (Action::Delete, Action::Create) => ATTRIBUTES
            .successor(&old.r#type, &new.r#type)
            .is_some_and(|successor| successor.is_supported(&objects.inputs.plan.stacks[new.stack])),
        (
            Action::Delete | Action::Replace | Action::Update,
            Action::Create | Action::Replace | Action::Update,
        ) => {
            let mut keys = object.keys.iter().zip(&slot.keys).filter(|(old, new)| old != new);
            // Do not shift an object with another reason for its action, such as taint, which would replace
            // it at any index.
            old.name == new.name
                && old.other_reasons.is_empty()
                && object.keys.len() == slot.keys.len()
                && keys.next().is_some_and(|(old, new)| differ_in_index(old, new))
                && keys.next().is_none()
        }
        _ => false,
    }
}

/// A lookup key for the object's stack and type family.
fn type_key(object: &Object) -> String {
    in_stack(object.change, ATTRIBUTES.type_family(&object.change.r#type))
}

/// A lookup key for `text` within the object's stack and type family.
fn key_of(object: &Object, text: &str) -> String {
    in_stack(object.change, &format!("{}\n{text}", ATTRIBUTES.type_family(&object.change.r#type)))
}

/// Lookup keys for the type alone, and for the parts of an address that a rename may keep.
fn address_keys(object: &Object) -> [String; 4] {
    let (place, keys) = (&object.place, object.keys.concat());
    let parts =
        [String::new(), format!("{} {keys}", place.name), format!("{} {}", place.module, place.key), keys];
    parts.map(|part| key_of(object, &format!("\0{part}")))
}

/// Identifies the old and the new module of a deleted object that keeps its address within them.
fn module_key(object: &Object, slot: &Object) -> Option<String> {
    let (old, new) = (&object.place, &slot.place);
    let is_renamed = object.action == Action::Delete && slot.action == Action::Create;
    (is_renamed && old.module != new.module && old.name == new.name && old.key == new.key).then(|| {
        let (from, to) = differing_modules(&old.module, &new.module);
        in_stack(object.change, &format!("{from}\n{to}"))
    })
}
