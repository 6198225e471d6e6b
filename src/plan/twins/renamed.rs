//! Detects renames of single resources.

use super::candidate::{Candidate, Candidates, is_successor};
use super::evidence::{RenameEvidence, Surroundings};
use super::table::Twins;
use super::values::Values;
use crate::schema::{Action, Grade};

/// Pairs up to which each object that goes is held against each that comes.
const COMPARED: usize = 100_000;

/// Owners of a text up to which it tells something.
const FEW: usize = 10;

/// Instances from which two resources with the same keys are taken for one.
const SHAPE: usize = 3;

/// Pairs what is deleted with what is created, the surest first.
pub fn find(candidates: &Candidates, twins: &mut Twins) {
    let mut pairs = pairs(candidates, twins);
    // Each pair that is found is evidence for those that use it.
    loop {
        pairs.retain(|pair| twins.is_free(pair.before.index, pair.after.index));
        let graded =
            pairs.iter().filter_map(|pair| Some((pair.grade(candidates, twins)?, pair.rank(), pair)));
        let mut graded: Vec<(Grade, [usize; 6], &Pair)> = graded.collect();
        graded.sort_by_key(|(grade, rank, _)| (*grade as u8, rank.map(|part| usize::MAX - part)));
        let Some((surest, ..)) = graded.first() else { return };
        let surest = *surest;
        for (grade, rank, Pair { before, after, .. }) in graded.iter().filter(|(grade, ..)| *grade == surest)
        {
            let is_rival = |(_, other, pair): &&(Grade, [usize; 6], &Pair)| {
                let is_other = (pair.before.index == before.index) != (pair.after.index == after.index);
                is_other && other[..5] == rank[..5] && twins.is_free(pair.before.index, pair.after.index)
            };
            // Where only the likeness of names decides, it is a question.
            let is_open = *grade == Grade::Likely && graded.iter().any(|other| is_rival(&other));
            twins.pair(before.index, after.index, if is_open { Grade::Ask } else { *grade });
        }
    }
}

/// Something that is deleted and something that is created, and may be one.
struct Pair<'c, 'p> {
    before: &'c Candidate<'p>,
    after: &'c Candidate<'p>,
    evidence: RenameEvidence,
}

fn pairs<'c, 'p>(candidates: &'c Candidates<'p>, twins: &Twins) -> Vec<Pair<'c, 'p>> {
    let with = |action| candidates.all.iter().filter(move |each| each.action == action);
    let is_small = with(Action::Delete).count() * with(Action::Create).count() <= COMPARED;
    let mut pairs = Vec::new();
    for after in with(Action::Create) {
        let former: Vec<&Candidate> =
            if is_small { with(Action::Delete).collect() } else { with_shared_text(after, candidates) };
        let fitting = former.into_iter().filter(|before| {
            before.address != after.address
                && is_successor(before.r#type, after.r#type)
                && twins.is_free(before.index, after.index)
        });
        let pair = |before| Pair { before, after, evidence: RenameEvidence::new(before, after, candidates) };
        pairs.extend(fitting.map(pair));
    }
    pairs
}

/// The objects that go and had a text that few others had.
fn with_shared_text<'c, 'p>(after: &Candidate, candidates: &'c Candidates<'p>) -> Vec<&'c Candidate<'p>> {
    let mut found: Vec<&Candidate> = Vec::new();
    for text in after.new.iter().flat_map(|(_, value)| &value.texts) {
        let owners = candidates.owners(after.r#type, text);
        let few: Vec<&Candidate> = owners.take(FEW + 1).collect();
        let is_new = |before: &&Candidate| {
            before.action == Action::Delete && found.iter().all(|other| other.index != before.index)
        };
        let new: Vec<&Candidate> =
            few.iter().filter(|before| few.len() <= FEW && is_new(before)).copied().collect();
        found.extend(new);
    }
    found
}

impl Pair<'_, '_> {
    /// How sure it is that both are one, by the pairs that were found so far.
    fn grade(&self, candidates: &Candidates, twins: &Twins) -> Option<Grade> {
        let Pair { before, after, evidence } = self;
        if before.r#type != after.r#type {
            // A regional disk is no other name for a zonal one: it is asked for more than that had.
            let is_same = evidence.is_same_identity() == Some(true)
                && evidence.has_no_difference()
                && evidence.equal() > 1;
            return (is_same && before.place.module == after.place.module).then_some(Grade::Likely);
        }
        let created = |change: &&usize| {
            candidates.of_change(**change).is_some_and(|used| used.action == Action::Create)
        };
        let new: Vec<usize> = after.uses.iter().filter(created).copied().collect();
        let former = |used: &usize| candidates.of_change(twins.former[*used]?.change);
        let has = |id: Option<&str>, of: &Values| id.is_some_and(|id| of.has(id));
        let keys = |of| -> Vec<&String> { candidates.instances(of).map(|each| &each.place.key).collect() };
        let surroundings = Surroundings {
            has_place: new.iter().filter_map(former).any(|used| has(used.old.first("id"), &before.old))
                || after.users.iter().any(|user| has(before.old.first("id"), user)),
            has_shape: keys(before).len() >= SHAPE && keys(before) == keys(after),
            hangs_on_new: !new.is_empty() && new.iter().all(|used| twins.former[*used].is_none()),
        };
        evidence.grade(&before.place, &after.place, &surroundings)
    }

    /// What makes it the better one of several; the likeness of names comes last.
    fn rank(&self) -> [usize; 6] {
        let (before, after) = (&self.before.place, &self.after.place);
        let key = after.key.trim_matches(['[', ']', '"']);
        [
            self.evidence.weight(),
            usize::from(before.module == after.module),
            usize::from(before.name == after.name),
            usize::from(before.key == after.key),
            usize::from(!key.is_empty() && self.before.old.has(key)),
            likeness(&before.name, &after.name),
        ]
    }
}

/// How many letters two names share at their ends.
fn likeness(one: &str, other: &str) -> usize {
    let start = one.chars().zip(other.chars()).take_while(|(one, other)| one == other).count();
    let end = one.chars().rev().zip(other.chars().rev()).take_while(|(one, other)| one == other).count();
    start + end
}
