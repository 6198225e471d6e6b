//! Finds the edits of a custom resource for which its operator may delete data. The API server accepts them like any other.
//!
//! ```text
//! - spec.storage                                    a storage key
//! + spec.values = {persistence: {enabled: false}}   a block that holds one
//! ~ spec.retention = "90d" -> "10d"                 a shorter period
//!
//! ~ spec.storage.size = "10Gi" -> "20Gi"            harmless, because it grows
//! ~ spec.storageNodes.image = "db:1" -> "db:2"      harmless, like a version
//! ```

use crate::model::short_text::{has_word, words};
use json_diff::json::{Decimal, NodeKind};
use json_diff::path::{Path, Step};
use resource_diff::normalize::{byte_size, document_in, duration, quantity_in_base_units};
use resource_diff::rules::{Cost, Rules};
use resource_diff::syntax::cursor::Cursor;
use std::collections::BTreeMap;

const FIRST_WORDS: &str = "storage persistence persistent retention";

/// Flux and Argo CD install another release if one of these changes.
const RELEASE_KEYS: &str = "targetNamespace releaseName";

/// The last words of the keys whose bare number is an amount, unlike the `id` of a volume.
const AMOUNT_WORDS: &str = "size storage capacity bytes mb mi gb gi days hours";

const SECONDS_PER_DAY: u64 = 86_400;

/// Bounds the recursion.
const MAX_DEPTH: usize = 200;

/// The old and the new value.
type OptionalSides<'d> = [Option<Cursor<'d>>; 2];

/// The path of a storage key that a difference edits, and for which no rule of the user has a cost.
pub fn edited_storage_key(path: &Path, sides: OptionalSides, rules: &Rules) -> Option<Path> {
    let sides @ [old, new] = sides.map(|side| side.filter(|value| value.kind() != NodeKind::Null));
    let is_unchanged = old.map(Cursor::json) == new.map(Cursor::json) && !old.is_some_and(Cursor::is_opaque);
    if is_unchanged {
        return None;
    }

    let is_storage = |step: &Step| matches!(step, Step::Key(key) if is_storage_key(key));
    let Some(depth) = path.0.iter().position(is_storage) else { return edited_inside(path, sides, rules) };

    let key = Path(path.0[..=depth].to_vec());
    let from_key = Path(path.0[depth..].to_vec());
    if has_own_rule(path, rules) || from_key.keys().any(is_software_key) || only_grows(&from_key, sides) {
        return None;
    }

    let are_blocks =
        sides.iter().all(|side| side.is_some_and(|value| value.is_container() && !value.is_special()));
    if are_blocks { edited_inside(path, sides, rules) } else { Some(key) }
}

/// Also looks into a string that holds a document, such as the Helm values of an Argo CD application.
fn edited_inside(path: &Path, sides: OptionalSides, rules: &Rules) -> Option<Path> {
    if path.0.len() >= MAX_DEPTH {
        return None;
    }
    let decoded = sides.map(|side| Some(document_in(&side?.str()?)?.0));

    let mut children: BTreeMap<Step, OptionalSides> = BTreeMap::new();
    for (side, (value, decoded)) in sides.into_iter().zip(&decoded).enumerate() {
        let Some(value) = decoded.as_ref().map(Cursor::root).or(value) else { continue };
        let members = value.members().map(|(key, member)| (Step::Key(key), member));
        for (step, child) in members.chain((0..).map(Step::Index).zip(value.elements())) {
            children.entry(step).or_default()[side] = Some(child);
        }
    }

    let below = |step| Path([&path.0[..], &[step]].concat());
    children.into_iter().find_map(|(step, sides)| edited_storage_key(&below(step), sides, rules))
}

fn is_storage_key(key: &str) -> bool {
    let words = words(key);
    words.first().is_some_and(|first| has_word(FIRST_WORDS, first))
        || words.concat().contains("volumeclaim")
        || has_word(RELEASE_KEYS, key)
}

fn is_software_key(key: &str) -> bool {
    words(key).iter().any(|word| word == "image" || word == "version")
}

/// A rule for `spec`, or for another block around the key, was not written with the data in mind.
fn has_own_rule(path: &Path, rules: &Rules) -> bool {
    let mut covering = rules.covering(path).into_iter();
    covering.any(|rule| rule.is_users_cost_from(Cost::Mutable) && rule.pattern.keys().any(is_storage_key))
}

/// Whether a size or a duration does not decrease. An old zero often means that there is no limit.
fn only_grows(path: &Path, sides: OptionalSides) -> bool {
    let [Some(old), Some(new)] = sides.map(|side| side?.written()) else { return false };
    let grows = |read: fn(&str) -> Option<Decimal>| {
        read(&old).zip(read(&new)).is_some_and(|(old, new)| old > Decimal::default() && new >= old)
    };

    match [&old, &new].map(|text| Decimal::of_digits(text).is_some()) {
        [true, true] => is_amount(path) && grows(Decimal::of_digits),
        [false, false] => grows(seconds) || grows(bytes),
        // The unit of the bare number is unknown.
        _ => false,
    }
}

fn is_amount(path: &Path) -> bool {
    let last_word = path.keys().last().and_then(|key| words(key).pop());
    last_word.is_some_and(|word| has_word(AMOUNT_WORDS, &word))
        || path.keys().flat_map(words).any(|word| word == "retention")
}

/// Also reads the weeks and years of Prometheus.
fn seconds(text: &str) -> Option<Decimal> {
    let in_days = |(unit, days): (char, u64)| Some((Decimal::of_digits(text.strip_suffix(unit)?)?, days));
    if let Some((count, days)) = [('w', 7), ('y', 365)].into_iter().find_map(in_days) {
        return Some(count.scaled(days * SECONDS_PER_DAY, 0));
    }
    Decimal::of_digits(duration(text, None, true)?.strip_suffix('s')?)
}

fn bytes(text: &str) -> Option<Decimal> {
    Decimal::of_digits(&quantity_in_base_units(text).or_else(|| byte_size(text))?)
}
