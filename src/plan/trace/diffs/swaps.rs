//! Finds swaps: a destroyed and a created resource of one type that are easier to review as one comparison.
//!
//! Only displayed values count, so a masked or unknown value is never equal to another. Each bucket takes quadratic time.

use super::swap_evidence::Identity;
use crate::model::Section;
use crate::plan::trace::ReviewedPlan;
use crate::plan::trace::id::{ChangeId, with_ids};
use crate::schema::{Action, AttributeOrigin, AttributeValue, PlanCauseKind, ValueType};
use indexmap::IndexMap;
use json_diff::sort::Gather;
use std::collections::{BTreeMap, BTreeSet};

/// Among more resources of one type in one module, none is clearly the closest.
const MAX_CANDIDATES: usize = 100;

/// A longer value is compared word by word.
const MAX_PLAIN_LENGTH: usize = 80;

/// Similarities are in thousandths.
const IDENTICAL: usize = 1000;

/// The destroyed and the created resources of one stack, module instance and type.
#[derive(Default)]
struct Bucket {
    destroyed: Vec<ChangeId>,
    created: Vec<ChangeId>,
}

/// The words of each value, by path. A masked value has none.
type Words = BTreeMap<String, BTreeSet<String>>;

struct SwapCandidate {
    identity: Identity,
    words: Words,
}

/// How well two resources match. Evidence counts first.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct SwapScore {
    evidence: usize,
    similarity: usize,
}

/// Returns the destroyed and the created resource of each swap. `is_paired` excludes a resource.
pub fn find_swaps(plan: &ReviewedPlan, is_paired: &dyn Fn(ChangeId) -> bool) -> Vec<[ChangeId; 2]> {
    let mut buckets = buckets_of(plan, is_paired);
    if buckets.is_empty() {
        return Vec::new();
    }

    // Leave out the resources that belong to an edit, such as a rename or a removed module. The report
    // already groups them under that edit.
    let edits = plan.causes().iter().filter(|cause| cause.kind != PlanCauseKind::Resource);
    let in_edit: BTreeSet<ChangeId> = edits
        .flat_map(|cause| cause.forces.iter().chain(&cause.creates))
        .map(|id| ChangeId::from(*id))
        .gather();
    for Bucket { destroyed, created } in &mut buckets {
        destroyed.retain(|index| !in_edit.contains(index));
        created.retain(|index| !in_edit.contains(index));
    }

    // Damaged text can give two resources one address. Drop such a pair, because a report names a counterpart
    // by its address.
    let has_two_addresses = |pair: &[ChangeId; 2]| {
        let [old, new] = pair.map(|index| &plan.changes()[index].address);
        old != new
    };
    buckets.iter().flat_map(|bucket| swaps_in(plan, bucket)).filter(has_two_addresses).collect()
}

fn buckets_of(plan: &ReviewedPlan, is_paired: &dyn Fn(ChangeId) -> bool) -> Vec<Bucket> {
    let is_destroyed = |index: ChangeId| plan.happens(index) == Action::Delete;
    if !plan.ids().any(is_destroyed) {
        return Vec::new();
    }

    let mut buckets: IndexMap<(usize, String, &str), Bucket> = IndexMap::new();
    for (index, change) in with_ids(plan.changes()) {
        let is_current = change.section == Section::Planned
            && change.deposed.is_none()
            && change.terraform.deferred.is_none();
        let is_candidate = is_destroyed(index) || plan.happens(index) == Action::Create;
        let is_object = !change.r#type.is_empty() && !change.is_component;
        if !is_current || !is_candidate || !is_object || is_paired(index) {
            continue;
        }

        let module = (change.tool.parse_address)(&change.address).module;
        let bucket = buckets.entry((change.stack, module, &change.r#type)).or_default();
        if is_destroyed(index) {
            bucket.destroyed.push(index);
        } else {
            bucket.created.push(index);
        }
    }

    let has_candidates = |side: &[ChangeId]| (1..=MAX_CANDIDATES).contains(&side.len());
    buckets
        .into_values()
        .filter(|each| has_candidates(&each.destroyed) && has_candidates(&each.created))
        .collect()
}

/// The pairs in which each is the other's closest match, something relates them, and most values agree.
fn swaps_in(plan: &ReviewedPlan, Bucket { destroyed, created }: &Bucket) -> Vec<[ChangeId; 2]> {
    if destroyed.is_empty() || created.is_empty() {
        return Vec::new();
    }

    let successors: Vec<SwapCandidate> = created.iter().map(|index| candidate(plan, *index)).collect();
    let mut scores: Vec<Vec<SwapScore>> = Vec::new();
    for index in destroyed {
        let old = candidate(plan, *index);
        let score = |new: &SwapCandidate| SwapScore {
            evidence: old.identity.evidence(&new.identity),
            similarity: similarity(&old.words, &new.words),
        };
        scores.push(successors.iter().map(score).collect());
    }

    let mut swaps = Vec::new();
    for (old, row) in scores.iter().enumerate() {
        let Some(new) = sole_maximum(row) else { continue };
        let SwapScore { evidence, similarity } = row[new];
        let column: Vec<SwapScore> = scores.iter().map(|other| other[new]).collect();
        if sole_maximum(&column) == Some(old) && evidence > 0 && 2 * similarity >= IDENTICAL {
            swaps.push([destroyed[old], created[new]]);
        }
    }
    swaps
}

fn sole_maximum(scores: &[SwapScore]) -> Option<usize> {
    let best = scores.iter().max()?;
    let is_sole = scores.iter().filter(|score| *score == best).count() == 1;
    if is_sole { scores.iter().position(|score| score == best) } else { None }
}

/// The average share of the new resource's values that the old one has too.
fn similarity(old: &Words, new: &Words) -> usize {
    let shares = new.iter().map(|(path, after)| {
        let Some(before) = old.get(path) else { return 0 };
        IDENTICAL * before.intersection(after).count() / before.len().max(after.len()).max(1)
    });
    shares.sum::<usize>() / new.len().max(1)
}

fn candidate(plan: &ReviewedPlan, index: ChangeId) -> SwapCandidate {
    let values = plan.values_as(index, plan.happens(index));
    let identity = Identity::of(plan, index, &values);
    SwapCandidate { identity, words: words_of(values, plan.happens(index) == Action::Delete) }
}

fn words_of(values: Vec<AttributeValue>, is_destroyed: bool) -> Words {
    // A created resource lists its defaults as set, so include the destroyed one's defaults to match them.
    let is_compared = |each: &AttributeValue| {
        each.origin == AttributeOrigin::Set || (is_destroyed && each.origin == AttributeOrigin::Default)
    };

    let values = values.into_iter().filter(is_compared);
    let words = values.map(|AttributeValue { path, value, .. }| {
        let is_known = value.r#type != ValueType::Unknown;
        (path, value.text.filter(|_| is_known).map_or_default(|json| words_in(&json)))
    });
    words.gather()
}

fn words_in(json: &str) -> BTreeSet<String> {
    if json.len() <= MAX_PLAIN_LENGTH {
        return BTreeSet::from([json.to_owned()]);
    }

    let is_separator = |each: char| each.is_whitespace() || "\"\\,[]{}".contains(each);
    json.split(is_separator).filter(|word| word.len() > 1).map(str::to_owned).gather()
}
