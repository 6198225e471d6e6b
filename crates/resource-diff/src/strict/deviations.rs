//! Compares a response with the inputs, and recognizes the deviations that the last apply left.
//!
//! ```text
//! inputs       {"name": "Jobs", "hours": 24}
//! after apply  {"name": "jobs", "hours": 24}
//! live         {"name": "jobs", "hours": 48}
//!
//! name   left by the apply
//! hours  drift
//! ```

use super::added_keys::without_indexes;
use super::comparison::{decide_documents, touched_keys};
use super::places::{Places, live_place};
use crate::compare::{OldRole, canonical_text};
use crate::decide::{DecidedSites, SiteContext, SiteDecision, sorted_names};
use crate::kinds::OldIs;
use crate::rules::RuleState;
use json_diff::diff::{DocumentPair, PairId, PathId, Side};
use json_diff::json::Document;
use json_diff::kinds::Dialect;
use std::cell::OnceCell;
use std::collections::BTreeMap;
use std::rc::Rc;

/// The service's parsed responses.
#[derive(Clone, Debug)]
pub struct LiveObject {
    /// The response now.
    pub now: Rc<Document>,
    /// The response after the last successful creation or update.
    pub after_apply: Option<Rc<Document>>,
}

/// Compares a response with one side of the edits.
pub fn deviations(
    edits: &DecidedSites,
    response: &Rc<Document>,
    inputs: Side,
    role: OldRole,
) -> DecidedSites {
    let inputs = Rc::clone(edits.differences.pairs.pair(PairId::MAIN).side(inputs));
    decide_documents([Rc::clone(response), inputs], Rc::clone(edits.differences.rules()), OldIs::Inputs, role)
}

/// The places of the live object that differ from the last inputs, unless the last apply left them so.
pub fn drifted_places(live: &LiveObject, edits: &DecidedSites) -> Places {
    let mut left_by_apply = LeftByApply::new(live, edits);
    let from_last = deviations(edits, &live.now, Side::Old, OldRole::Drifted);
    let drifted = from_last.contexts(SiteDecision::is_real).filter(|(_, each)| !left_by_apply.take(each));
    Places::new(drifted.map(|(_, deviation)| live_place(&deviation)).collect())
}

/// The deviations that were there right after the last apply.
pub struct LeftByApply<'a> {
    live: &'a LiveObject,
    edits: &'a DecidedSites,
    touched_keys: OnceCell<Option<Vec<String>>>,
    /// Their number for each [`identity`]. One in one element excuses none in another.
    counts: Option<BTreeMap<Vec<u8>, usize>>,
}

impl<'a> LeftByApply<'a> {
    pub fn new(live: &'a LiveObject, edits: &'a DecidedSites) -> LeftByApply<'a> {
        LeftByApply { live, edits, touched_keys: OnceCell::new(), counts: None }
    }

    /// Whether a deviation of the live object is one of them. Each excuses only one.
    pub fn take(&mut self, deviation: &SiteContext) -> bool {
        let Some(after_apply) = &self.live.after_apply else { return false };
        if self.is_untouched(after_apply, deviation) {
            return true;
        }

        let counts = self.counts.get_or_insert_with(|| count_deviations(self.edits, after_apply));
        if counts.is_empty() {
            return false;
        }

        let Some(count @ 1..) = counts.get_mut(&identity(deviation)) else { return false };
        *count -= 1;
        true
    }

    /// Whether neither the input nor the response for a deviation's property has changed since the apply. The
    /// earlier comparison would then find the same deviations there, so it is not needed.
    fn is_untouched(&self, after_apply: &Rc<Document>, deviation: &SiteContext) -> bool {
        // A rule for the whole document may relate one key to another.
        let whole = &self.edits.differences.rule_state(PathId::ROOT).resolved;
        if whole.equality.is_some() || whole.scope.is_some() {
            return false;
        }

        let touched = self.touched_keys.get_or_init(|| {
            let inputs = self.edits.differences.pairs.pair(PairId::MAIN);
            let mut keys = touched_keys(after_apply, &self.live.now)?;
            keys.extend(touched_keys(&inputs.old, &inputs.new)?);
            Some(sorted_names(keys))
        });
        touched.as_ref().is_some_and(|keys| keys.binary_search(&deviation.property()).is_err())
    }
}

fn count_deviations(edits: &DecidedSites, after_apply: &Rc<Document>) -> BTreeMap<Vec<u8>, usize> {
    let mut counts = BTreeMap::new();
    let earlier = deviations(edits, after_apply, Side::Old, OldRole::Drifted);
    for (_, deviation) in earlier.contexts(SiteDecision::is_real) {
        *counts.entry(identity(&deviation)).or_default() += 1;
    }
    counts
}

/// The two values of a deviation, and its path without indexes, since elements may move.
fn identity(deviation: &SiteContext) -> Vec<u8> {
    let DocumentPair { old, new, .. } = deviation.differences.pair_at(deviation.site.path);
    let mut identity = without_indexes(deviation).to_string().into_bytes();
    for (document, node) in [(old, deviation.old), (new, deviation.new)] {
        let (rules, no_rules) = (deviation.differences.rules(), RuleState::default());
        let text = node.and_then(|node| canonical_text(rules, Dialect::Json, document, node, &no_rules));
        identity.push(0);
        identity.extend(text.unwrap_or_default());
    }
    identity
}
