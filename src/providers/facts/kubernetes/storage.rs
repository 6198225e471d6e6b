//! Finds the edits of a custom resource for which its operator may delete data. The API server accepts them like any other.
//!
//! ```text
//! - spec.storage                                    a storage key
//! + spec.values = {persistence: {enabled: false}}   a block that holds one
//! ~ spec.retention = "90d" -> "10d"                 a shorter period
//! ~ spec.config["log.retention.hours"] = 168 -> 1   a part of a dotted key
//! - spec.parameters[name="persistence.enabled"]     the name of a list element
//!
//! ~ spec.storage.size = "10Gi" -> "20Gi"            harmless, because it grows
//! ~ spec.storageNodes.image = "db:1" -> "db:2"      harmless, like a version
//! ```

use crate::model::NamedElement;
use crate::model::short_text::{has_word, words};
use json_diff::diff::{DiffSite, PathId};
use json_diff::json::{Decimal, NodeKind};
use json_diff::path::{Literal, Path, Step};
use resource_diff::decide::SiteContext;
use resource_diff::normalize::{byte_size, document_in, duration, quantity_in_base_units};
use resource_diff::rules::{Cost, Rules};
use resource_diff::syntax::cursor::Cursor;
use std::collections::BTreeMap;

const FIRST_WORDS: &str = "storage persistence persistent retention";

/// Flux and Argo CD install another release if one of these changes.
const RELEASE_KEYS: &str = "targetNamespace releaseName";

/// The last words of the keys whose bare number is an amount, unlike the `id` of a volume.
const AMOUNT_WORDS: &str = "size storage capacity bytes mb mi gb gi days hours";

/// The words of a key that lists a container's variables.
const VARIABLE_WORDS: &str = "env envs";

const SECONDS_PER_DAY: u64 = 86_400;

/// Bounds the recursion.
const MAX_DEPTH: usize = 200;

/// The old and the new value.
type OptionalSides<'d> = [Option<Cursor<'d>>; 2];

/// The path of a storage key that a difference edits, and for which no rule of the user has a cost.
pub fn edited_storage_key(context: &SiteContext) -> Option<Path> {
    // A `keyed` rule selects any element by its name, such as the container `storage-init`. Only a setting's name counts.
    let mut path = context.path();
    for step in path.0.iter_mut().filter(|step| matches!(step, Step::Match(_))) {
        if name_in(step).is_some_and(is_storage_key) {
            *step = Step::AnyElement;
        }
    }

    edited_at(&path, context.sides(), context.differences.rules()).or_else(|| edited_element(context))
}

/// Looks for an element with a storage key as its name, at or around a difference. The lists may have it at different positions.
fn edited_element(context: &SiteContext) -> Option<Path> {
    let SiteContext { differences, old_is, site, .. } = *context;
    let at = |path| SiteContext::new(differences, old_is, DiffSite { path, ..site });

    let mut id = site.path;
    while id != PathId::ROOT {
        let (element, list) = (at(id), at(differences.paths.parent(id)));
        for step in element.sides().into_iter().flatten().filter_map(storage_selector) {
            let is_named = |each: &Cursor| storage_selector(*each).as_ref() == Some(&step);
            let sides = list.sides().map(|side| side?.elements().rfind(is_named));
            if let Some(key) = edited_at(&list.path().join(step), sides, differences.rules()) {
                return Some(key);
            }
        }
        id = list.site.path;
    }
    None
}

fn edited_at(path: &Path, sides: OptionalSides, rules: &Rules) -> Option<Path> {
    let sides @ [old, new] = sides.map(|side| side.filter(|value| value.kind() != NodeKind::Null));
    let is_unchanged = old.map(Cursor::json) == new.map(Cursor::json) && !old.is_some_and(Cursor::is_opaque);
    if is_unchanged {
        return None;
    }

    let Some(depth) = storage_depth(path) else { return edited_inside(path, sides, rules) };

    let key = Path(path.0[..depth].to_vec()).with_any_element().join(path.0[depth].clone());
    let from_key = words_from(&path.0[depth], &path.0[depth + 1..]);
    if has_own_rule(path, rules) || is_software(&from_key) || only_grows(&from_key, sides) {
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
        let elements = (0..).zip(value.elements());
        let elements =
            elements.map(|(index, each)| (storage_selector(each).unwrap_or(Step::Index(index)), each));
        for (step, child) in members.chain(elements) {
            children.entry(step).or_default()[side] = Some(child);
        }
    }

    children.into_iter().find_map(|(step, sides)| edited_at(&path.join(step), sides, rules))
}

/// The step that selects a list element whose name is a storage key: `[name="persistence.enabled"]`.
fn storage_selector(element: Cursor) -> Option<Step> {
    let NamedElement { name, steps: [selector, _], .. } = NamedElement::of(element)?;
    is_storage_key(&name).then_some(selector)
}

/// The position of the first step that names storage. A container's variables, as in `env` or `extraEnvVars`, do not.
fn storage_depth(path: &Path) -> Option<usize> {
    let mut is_in_variables = false;
    path.0.iter().position(|step| {
        let is_variable = is_in_variables && matches!(step, Step::Match(_));
        is_in_variables =
            matches!(step, Step::Key(key) if words(key).iter().any(|word| has_word(VARIABLE_WORDS, word)));
        !is_variable && name_in(step).is_some_and(is_storage_key)
    })
}

/// A key, or the name that selects an element.
fn name_in(step: &Step) -> Option<&str> {
    match step {
        Step::Key(key) => Some(key),
        Step::Match(members) => match &members[..] {
            [(key, Literal::Text(name))] if key.eq_ignore_ascii_case("name") => Some(name),
            _ => None,
        },
        _ => None,
    }
}

/// Each part of a dotted key counts as a key. The domain of a label, as in `node.storage.example.com/ssd`, has no such parts.
fn is_storage_key(key: &str) -> bool {
    let is_storage = |part: &str| {
        words(part).first().is_some_and(|first| has_word(FIRST_WORDS, first)) || has_word(RELEASE_KEYS, part)
    };
    let has_storage_part = if key.contains('/') { is_storage(key) } else { key.split('.').any(is_storage) };
    has_storage_part || words(key).concat().contains("volumeclaim")
}

/// The words of a path from its storage key on. Both `image.storage.size` and `[name="storage.size"].value` give `storage size`.
fn words_from(storage: &Step, rest: &[Step]) -> Vec<String> {
    let name = name_in(storage).unwrap_or_default();
    let first = name.split('.').position(is_storage_key).unwrap_or(0);

    let rest = Path(rest.to_vec());
    let is_value = |key: &&str| matches!(storage, Step::Match(_)) && key.eq_ignore_ascii_case("value");
    name.split('.').skip(first).chain(rest.keys().skip_while(is_value)).flat_map(words).collect()
}

fn is_software(words: &[String]) -> bool {
    words.iter().any(|word| word == "image" || word == "version")
}

/// A rule for `spec`, or for another block around the key, was not written with the data in mind.
fn has_own_rule(path: &Path, rules: &Rules) -> bool {
    let mut covering = rules.covering(path).into_iter();
    covering.any(|rule| rule.is_users_cost_from(Cost::Mutable) && storage_depth(&rule.pattern).is_some())
}

/// Whether a size or a duration does not decrease. An old zero often means that there is no limit.
fn only_grows(words: &[String], sides: OptionalSides) -> bool {
    let [Some(old), Some(new)] = sides.map(|side| side?.written()) else { return false };
    let grows = |read: fn(&str) -> Option<Decimal>| {
        read(&old).zip(read(&new)).is_some_and(|(old, new)| old > Decimal::default() && new >= old)
    };

    match [&old, &new].map(|text| Decimal::of_digits(text).is_some()) {
        [true, true] => is_amount(words) && grows(Decimal::of_digits),
        [false, false] => grows(seconds) || grows(bytes),
        // The unit of the bare number is unknown.
        _ => false,
    }
}

fn is_amount(words: &[String]) -> bool {
    words.last().is_some_and(|word| has_word(AMOUNT_WORDS, word))
        || words.iter().any(|word| word == "retention")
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
