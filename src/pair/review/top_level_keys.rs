//! Lists the top-level keys of two documents for the live page. They include unchanged values, so no report has them.

use super::ReviewedPair;
use crate::resource::ReviewedResource;
use crate::secrets::{Redact, may_have_state_secrets, redact_fields};
use indexmap::IndexSet;
use json_diff::json::{Document, NodeKind};
use json_diff::path::{Path, Step};
use json_diff::pulumi_value;
use json_diff::sort::Gather;
use resource_diff::decide::SiteDecision;
use resource_diff::syntax::cursor::Cursor;
use serde::Serialize;
use std::collections::BTreeSet;

/// The most keys of each document.
const MAX_KEYS: usize = 500;
/// The most members that are tried as the key of a list.
const MAX_MATCH_KEYS: usize = 20;
const MAX_VALUE_BYTES: usize = 120;

#[derive(Debug, Default, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub struct PairKeys {
    /// The type that the documents themselves state.
    stated_type: Option<String>,
    /// Whether the user's rules or options can force replacement, so that the keys without a cost are mutable.
    has_forcing_rules: bool,
    /// Whether keys of Old were renamed or moved, apart from unwrapping.
    has_converted_keys: bool,
    /// The key under which both documents have the resource. If there is one, `keys` also has its members.
    wrapper: String,
    keys: Vec<TopLevelKey>,
}

#[derive(Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
#[expect(clippy::struct_excessive_bools, reason = "independent facts")]
struct TopLevelKey {
    path: String,
    is_in_old: bool,
    is_in_new: bool,
    is_unchanged: bool,
    /// An unchanged scalar as JSON, unless it is masked or long.
    value: Option<String>,
    /// The cost keyword of the user's rule that applies.
    cost: Option<String>,
    /// The number of elements or members in New. Null for a scalar, and if even that is sensitive.
    size: Option<u32>,
    is_list: bool,
    /// The members by which the elements of both lists can be matched.
    match_keys: Vec<String>,
    /// The members of an object, or of a list's elements, in which the documents do not differ.
    unchanged: Vec<UnchangedMember>,
}

#[derive(Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
struct UnchangedMember {
    /// The path for a rule: `config.region`, or `listeners[*].port`.
    path: String,
    /// A scalar as JSON, unless it is masked or long, or is in a list.
    value: Option<String>,
}

redact_fields! {
    PairKeys: stated_type has_forcing_rules has_converted_keys wrapper keys;
    TopLevelKey: path is_in_old is_in_new is_unchanged value cost size is_list match_keys unchanged;
    UnchangedMember: path value;
}

impl ReviewedPair {
    /// The keys after unwrapping, in document order.
    pub fn top_level_keys(&self) -> PairKeys {
        let reviewed = self.resource();
        let differing: Vec<Path> = reviewed
            .decision()
            .sites
            .contexts(SiteDecision::is_difference)
            .map(|(_, context)| context.path())
            .collect();

        let mut keys = keys_in(&reviewed, &Path::default(), &differing);
        let wrapper = shared_wrapper(&reviewed);
        if let Some(wrapper) = &wrapper {
            keys.extend(keys_in(&reviewed, wrapper, &differing));
        }

        let aligned = self.aligned();
        PairKeys {
            stated_type: aligned.stated.as_ref().map(|stated| stated.name.clone()),
            has_forcing_rules: self.has_forcing_rules(),
            has_converted_keys: aligned.has_converted_keys,
            wrapper: wrapper.unwrap_or_default().to_string(),
            keys,
        }
    }
}

/// The only key that both documents have, if it holds an object with at least as many keys as New itself has.
fn shared_wrapper(reviewed: &ReviewedResource) -> Option<Path> {
    let [old_names, new_names] = names_at(reviewed, &Path::default());
    let mut shared = new_names.intersection(&old_names);
    let (Some(name), None) = (shared.next(), shared.next()) else { return None };

    let path = Path(vec![Step::Key(name.clone())]);
    let [old, new] = visible_collections(reviewed, &path)?;
    let is_wrapper = old.is_map() && new.is_map() && new.members().len() >= new_names.len();
    is_wrapper.then_some(path)
}

/// The keys of the old and the new object at a path.
fn names_at(reviewed: &ReviewedResource, path: &Path) -> [IndexSet<String>; 2] {
    let names = |side: &Document| match path.find(side) {
        Some(node) if side.kind(node) == NodeKind::Map && !pulumi_value::is_special(side, node) => {
            side.members(node).take(MAX_KEYS).map(|member| side.text(member.key)).collect()
        }
        _ => IndexSet::new(),
    };
    [names(&reviewed.documents.old), names(&reviewed.documents.new)]
}

/// Describes the keys of the objects at `parent`. `differing` has the paths of all differences.
fn keys_in(reviewed: &ReviewedResource, parent: &Path, differing: &[Path]) -> Vec<TopLevelKey> {
    let depth = parent.0.len();
    let start = |path: &Path| Path(path.0.iter().take(depth + 1).cloned().collect());
    let changed: BTreeSet<Path> = differing.iter().map(start).gather();
    let changed_members: BTreeSet<Path> = differing.iter().map(|path| member_of(path, depth)).gather();

    let [old, new] = names_at(reviewed, parent);
    let describe = |name: &String| {
        let path = parent.join(Step::Key(name.clone()));
        let (is_in_old, is_in_new) = (old.contains(name), new.contains(name));
        // If the parent differs as a whole, none of its keys counts as unchanged.
        let is_unchanged = is_in_old && is_in_new && !changed.contains(&path) && !changed.contains(parent);
        let value = if is_unchanged { unmasked_value(reviewed, &path) } else { None };
        let collections = visible_collections(reviewed, &path);
        let members = collections.map_or_default(|both| shared_members(reviewed, &path, both));
        let unchanged = members.into_iter().filter(|member| !changed_members.contains(member));
        TopLevelKey {
            size: collections.map(|[_, new]| new.elements().len().max(new.members().len()) as u32),
            is_list: collections.is_some_and(|[_, new]| new.kind() == NodeKind::List),
            match_keys: collections.map_or_default(match_keys),
            unchanged: unchanged.map(|member| unchanged_member(reviewed, &member)).collect(),
            path: path.to_string(),
            is_in_old,
            is_in_new,
            is_unchanged,
            value,
            cost: users_cost(reviewed, &path),
        }
    };
    new.union(&old).map(describe).collect()
}

/// The member of an object, or of a list's elements, that contains a path. `depth` steps precede the key of that object or list.
fn member_of(path: &Path, depth: usize) -> Path {
    let Path(mut steps) = path.with_any_element();
    let is_in_list = steps.get(depth + 1) == Some(&Step::AnyElement);
    steps.truncate(depth + if is_in_list { 3 } else { 2 });
    Path(steps)
}

/// The patterns of the members that two objects have, or the first elements of two lists.
fn shared_members(reviewed: &ReviewedResource, path: &Path, [old, new]: [Cursor; 2]) -> Vec<Path> {
    let mut parent = path.clone();
    let mut objects = Some([old, new]);
    if new.kind() == NodeKind::List {
        parent.0.push(Step::Index(0));
        objects = visible_collections(reviewed, &parent);
    }
    let Some([old, new]) = objects else { return Vec::new() };

    let Path(outer) = parent.with_any_element();
    let old_names: BTreeSet<String> = old.members().map(|(name, _)| name).collect();
    let names = new.members().map(|(name, _)| name).filter(|name| old_names.contains(name));
    names.take(MAX_KEYS).map(|name| Path([&outer[..], &[Step::Key(name)]].concat())).collect()
}

fn unchanged_member(reviewed: &ReviewedResource, member: &Path) -> UnchangedMember {
    let is_in_list = member.0.contains(&Step::AnyElement);
    let value = if is_in_list { None } else { unmasked_value(reviewed, member) };
    UnchangedMember { path: member.to_string(), value }
}

/// Identical documents are not searched for sensitivity marks.
fn may_have_unread_marks(reviewed: &ReviewedResource) -> bool {
    reviewed.documents.identical && may_have_state_secrets(&reviewed.documents.new)
}

fn unmasked_value(reviewed: &ReviewedResource, path: &Path) -> Option<String> {
    let (old, new) = (&reviewed.documents.old, &reviewed.documents.new);
    let node = path.find(new)?;
    let is_container = matches!(new.kind(node), NodeKind::List | NodeKind::Map);
    if is_container || may_have_unread_marks(reviewed) || new.raw(node).len() > MAX_VALUE_BYTES {
        return None;
    }

    let rules = reviewed.decision().sites.differences.rules();
    let is_masked =
        [old, new].iter().any(|side| reviewed.explained.masking.reason_at(rules, side, path).is_some());
    if is_masked {
        return None;
    }
    Some(new.raw(node).to_owned())
}

/// The old and the new list or map at a path, unless a mask covers their structure.
fn visible_collections<'r>(reviewed: &'r ReviewedResource, path: &Path) -> Option<[Cursor<'r>; 2]> {
    if may_have_unread_marks(reviewed) {
        return None;
    }

    let rules = reviewed.decision().sites.differences.rules();
    let [old, new] = [&reviewed.documents.old, &reviewed.documents.new].map(|document| {
        let node = path.find(document)?;
        let value = Cursor::at(document, node);
        let is_redacted =
            value.is_special() || reviewed.explained.masking.redacts_structure(rules, document, node, path);
        (value.is_container() && !is_redacted).then_some(value)
    });
    Some([old?, new?])
}

/// The members of the first element that have a distinct scalar in every element of each list.
fn match_keys([old, new]: [Cursor; 2]) -> Vec<String> {
    let is_distinct = |list: Cursor, name: &str| {
        let values: Option<BTreeSet<String>> =
            list.elements().map(|element| element.get(name)?.written()).collect();
        values.is_some_and(|values| values.len() == list.elements().len())
    };
    let names = new.elements().take(1).flat_map(Cursor::members).map(|(name, _)| name).take(MAX_MATCH_KEYS);
    names.filter(|name| is_distinct(old, name) && is_distinct(new, name)).collect()
}

fn users_cost(reviewed: &ReviewedResource, path: &Path) -> Option<String> {
    let state = reviewed.decision().sites.differences.rules().at(path);
    let (_, rule) = state.resolved.cost.as_ref().filter(|(_, rule)| rule.source.is_none())?;
    rule.words.iter().find(|term| term.word.cost().is_some()).map(ToString::to_string)
}
