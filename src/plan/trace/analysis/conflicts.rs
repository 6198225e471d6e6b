//! Finds a second resource that manages the same setting, such as an attachment beside an inline block.
//!
//! Another owner has the same target and holds a value that this change removes. Unless the knowledge base lists the two types as
//! conflicting or both resources have the same ID, the value must also have arrived as drift.

use super::analyzed::OtherOwner;
use super::caches::TypeIndex;
use crate::model::{ATTRIBUTES, Section, Seen};
use crate::plan::trace::ReviewedPlan;
use crate::plan::trace::id::{ChangeId, with_ids};
use crate::plan::trace::values::known::{MIN_NAME_LENGTH, Values};
use crate::providers::quirks::{Conflict, fold_name};
use crate::read::is_redacted;
use crate::resource::{KnownValue, ReviewedResource};
use crate::schema::Action;
use json_diff::json::{Document, NodeId, NodeKind};
use json_diff::path::{Path, Step};
use std::cell::OnceCell;
use std::collections::BTreeMap;

/// Limits that keep the search linear in the size of the plan.
const MAX_ELEMENTS: usize = 100;
const MAX_CANDIDATES: usize = 50;
const MAX_TYPES: usize = 1_000;

/// A list element, a map value or a whole scalar attribute.
struct SettingValue {
    whole: KnownValue,
    fields: Values,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Direction {
    Inbound,
    Outbound,
}

impl ReviewedPlan {
    pub(in crate::plan::trace) fn other_owner(
        &self,
        index: ChangeId,
        reviewed: &ReviewedResource,
        property: &str,
        has_drift: bool,
    ) -> Option<OtherOwner> {
        let path = Path(vec![Step::Key(property.to_owned())]);
        let conflicts = reviewed.knowledge().conflicts(&path);
        let conflicts: Vec<&Conflict> = conflicts.into_iter().map(|(_, conflict)| conflict).collect();
        if conflicts.is_empty() && !has_drift {
            return None;
        }

        let mut removed = setting_values(&reviewed.documents.old, property)?;
        let planned = setting_values(&reviewed.documents.new, property)?;
        let prior_count = removed.len();
        removed.retain(|old| !planned.iter().any(|new| new.whole.fits(Some(&old.whole))));
        let only_removes = prior_count == planned.len() + removed.len();

        let prior = Values::of(&reviewed.documents.old);
        let scope = reviewed.knowledge().scoped_by(&path).and_then(|fact| fact.scoped_by.as_deref());
        let mut other_owner = None;
        for other in self.owner_candidates(index, &prior, &removed, &conflicts) {
            let Some(values) = self.managed_values(other) else { continue };
            let may_have_other_scope = scope.is_some_and(|name| {
                let is_hidden = [index, other].iter().any(|resource| self.hides_attribute(*resource, name));
                is_hidden || scalars(&prior, name) != scalars(&values, name)
            });
            if may_have_other_scope || self.may_have_opposite_direction(other, property) {
                continue;
            }

            let other_type = &self.changes()[other].r#type;
            let conflict = conflicts.iter().copied().find(|conflict| {
                conflict.matches_type(other_type) && has_equal_keys(conflict, &prior, &values)
            });
            let is_same_type = *other_type == self.changes()[index].r#type;
            if is_same_type && self.makes_same_edit(other, reviewed, &path) {
                continue;
            }

            let shares_target =
                || (has_drift || is_same_type) && self.has_same_target([index, other], &prior, &values);
            if conflict.is_none() && !shares_target() {
                continue;
            }

            let count = removed.len();
            removed.retain(|value| !value.is_held_by(&values, conflict.is_some()));
            if other_owner.is_none() && removed.len() < count {
                other_owner = Some((other, conflict));
            }
        }

        other_owner.map(|(change, conflict)| OtherOwner {
            change,
            conflict,
            explains_all: only_removes && removed.is_empty(),
        })
    }

    /// Dependents, and resources of related types that mention this resource or a removed value.
    fn owner_candidates(
        &self,
        index: ChangeId,
        prior: &Values,
        removed: &[SettingValue],
        conflicts: &[&Conflict],
    ) -> Vec<ChangeId> {
        if removed.is_empty() {
            return Vec::new();
        }

        let change = &self.changes()[index];
        let targets = conflicts.iter().filter_map(|conflict| attribute(prior, &conflict.on.first()?[0]));
        let values = removed.iter().filter_map(|value| value.whole.texts.first()).map(String::as_str);
        let keys: Vec<&str> = targets.chain(prior.first("id")).chain(values).collect();
        let related = self.type_indexes().iter().filter(|other| {
            is_same_family(&change.r#type, &other.name)
                || conflicts.iter().any(|conflict| conflict.matches_type(&other.name))
        });

        let mut candidates: Vec<ChangeId> = self.inputs.graph.users(index).take(MAX_CANDIDATES).collect();
        for other in related {
            let by_value = other.by_value.get_or_init(|| self.index_by_value(&other.changes));
            candidates
                .extend(keys.iter().filter_map(|key| by_value.get(*key)).flatten().take(MAX_CANDIDATES));
        }
        candidates.retain(|other| *other != index && self.changes()[*other].stack == change.stack);
        candidates
    }

    fn type_indexes(&self) -> &[TypeIndex] {
        self.analyses.type_indexes.get_or_init(|| {
            let mut by_type: BTreeMap<String, Vec<ChangeId>> = BTreeMap::new();
            for (index, change) in with_ids(self.changes()) {
                by_type.entry(change.r#type.clone()).or_default().push(index);
            }
            let types = by_type.into_iter().take(MAX_TYPES);
            types.map(|(name, changes)| TypeIndex { name, changes, by_value: OnceCell::new() }).collect()
        })
    }

    fn index_by_value(&self, changes: &[ChangeId]) -> BTreeMap<String, Vec<ChangeId>> {
        let mut by_value: BTreeMap<String, Vec<ChangeId>> = BTreeMap::new();
        for index in changes {
            for (_, value) in self.managed_values(*index).unwrap_or_default().iter() {
                if let [text] = value.texts.as_slice() {
                    by_value.entry(text.clone()).or_default().push(*index);
                }
            }
        }
        by_value
    }

    /// Two resources that write the same value cannot overwrite each other.
    fn makes_same_edit(&self, other: ChangeId, reviewed: &ReviewedResource, path: &Path) -> bool {
        let Some(documents) = self.documents(other) else { return false };
        let is_equal = |sides: [&Document; 2]| {
            let [own, others] = sides.map(|side| path.find(side).map(|node| side.raw(node)));
            own == others && !own.is_some_and(|json| KnownValue::of_json(json).is_concealed())
        };
        is_equal([&reviewed.documents.old, &documents.old])
            && is_equal([&reviewed.documents.new, &documents.new])
    }

    /// The ID and arguments of a resource that exists before and after the apply. Computed attributes only mirror a setting.
    fn managed_values(&self, index: ChangeId) -> Option<Values> {
        let change = self.change(index).filter(|change| change.section == Section::Planned)?;
        let mut values = match self.happens(index) {
            Action::NoOp | Action::Replace => Values::of(&self.documents(index)?.old),
            Action::Update => Values::of(&self.documents(index)?.new),
            _ => return None,
        };
        if let Some(written) = &change.written {
            values.retain(|name| name == "id" || written.properties.contains(name));
        }
        Some(values)
    }

    /// Whether a firewall rule resource may be inbound and the property outbound, or the reverse.
    fn may_have_opposite_direction(&self, rule: ChangeId, property: &str) -> bool {
        let Some(expected) = direction(property) else { return false };
        match self.rule_direction(rule) {
            Some(actual) => actual != expected,
            None => ["egress", "type", "direction"].iter().any(|name| self.hides_attribute(rule, name)),
        }
    }

    pub fn hides_attribute(&self, index: ChangeId, name: &str) -> bool {
        let path = Path(vec![Step::Key(name.to_owned())]);
        self.changes()[index].has_elided_values()
            && self.documents(index).is_some_and(|documents| documents.old_side().at(&path) == Seen::Hidden)
    }

    /// The direction of a firewall rule resource, from its type or from an attribute such as `type = "egress"` or `egress = true`.
    fn rule_direction(&self, index: ChangeId) -> Option<Direction> {
        direction(&self.changes()[index].r#type).or_else(|| {
            let old = self.documents(index)?.old;
            let value =
                |name: &str| Path(vec![Step::Key(name.to_owned())]).find(&old).map(|node| old.raw(node));
            match value("egress") {
                Some("true") => Some(Direction::Outbound),
                Some("false") => Some(Direction::Inbound),
                _ => ["type", "direction"].into_iter().find_map(|name| direction(value(name)?)),
            }
        })
    }

    fn has_same_target(&self, [index, other]: [ChangeId; 2], own: &Values, values: &Values) -> bool {
        let [own_type, other_type] = [index, other].map(|index| &self.changes()[index].r#type);
        let id = own.first("id").filter(|id| id.len() >= MIN_NAME_LENGTH && !is_redacted(id));
        if own_type == other_type {
            return id.is_some() && id == values.first("id");
        }
        // If `other` is the parent type, as a bucket is to its versioning, it may only mirror this resource's
        // setting. Without its configuration that looks like an argument, so report no match.
        if own_type.starts_with(other_type) && self.changes()[other].written.is_none() {
            return false;
        }
        if id.is_some_and(|id| values.has(id)) || self.inputs.graph.used(other).any(|(used, _)| used == index)
        {
            return true;
        }
        let arguments =
            own.iter().filter(|(name, _)| !ATTRIBUTES.identities.iter().any(|identity| identity == name));
        agrees(arguments, values)
    }
}

impl SettingValue {
    /// A partial match is no evidence by itself: many firewall rules share `0.0.0.0/0`.
    fn is_held_by(&self, other: &Values, is_known_conflict: bool) -> bool {
        let texts = &self.whole.texts;
        let is_distinctive = texts.iter().any(|text| text.len() >= MIN_NAME_LENGTH);
        let is_held_whole = is_distinctive && texts.iter().all(|text| other.has(text));
        is_held_whole || (is_known_conflict && agrees(self.fields.iter(), other))
    }
}

/// Whether two resources agree on all attributes by which a known conflict links them.
fn has_equal_keys(conflict: &Conflict, values: &Values, other: &Values) -> bool {
    conflict.on.iter().all(|[name, other_name]| {
        attribute(values, name).is_some_and(|value| attribute(other, other_name) == Some(value))
    })
}

fn direction(name: &str) -> Option<Direction> {
    let name = name.to_ascii_lowercase();
    let words = [
        ("ingress", Direction::Inbound),
        ("inbound", Direction::Inbound),
        ("egress", Direction::Outbound),
        ("outbound", Direction::Outbound),
    ];
    words.into_iter().find_map(|(word, direction)| name.contains(word).then_some(direction))
}

/// Whether at least two fields are also attributes of `other`, with equal values that are not all trivial.
fn agrees<'v>(fields: impl Iterator<Item = (&'v str, &'v KnownValue)>, other: &Values) -> bool {
    let shared = fields.filter_map(|(name, value)| Some((value, other.get(name)?)));
    let shared: Vec<_> = shared.filter(|(value, _)| !value.texts.is_empty()).collect();
    shared.len() >= 2
        && shared.iter().all(|(value, other)| value == other)
        && shared.iter().flat_map(|(value, _)| &value.texts).any(|text| text.len() >= MIN_NAME_LENGTH)
}

/// Whether two types are variants, such as `x_iam_binding` and `x_iam_member`, or `x_group` and `x_group_member`.
fn is_same_family(own: &str, other: &str) -> bool {
    let stem = own.rsplit_once('_').map(|(stem, _)| stem).filter(|stem| stem.contains('_'));
    other.starts_with(stem.unwrap_or(own))
}

fn attribute<'v>(values: &'v Values, name: &str) -> Option<&'v str> {
    scalars(values, name).first().map(String::as_str)
}

/// The nonempty scalars of an attribute, in any tool's spelling of its name.
fn scalars<'v>(values: &'v Values, name: &str) -> &'v [String] {
    let folded = fold_name(name);
    values.iter().find(|(other, _)| fold_name(other) == folded).map_or(&[], |(_, value)| &value.texts)
}

/// Returns `None` if the property has too many elements to compare.
fn setting_values(document: &Document, property: &str) -> Option<Vec<SettingValue>> {
    let nodes: Vec<NodeId> = match Path(vec![Step::Key(property.to_owned())]).find(document) {
        Some(list) if document.kind(list) == NodeKind::List => document.elements(list).collect(),
        Some(map) if document.kind(map) == NodeKind::Map => {
            document.members(map).map(|member| member.value).collect()
        }
        other => other.into_iter().collect(),
    };
    let values = nodes.iter().map(|node| SettingValue {
        whole: KnownValue::at(document, *node),
        fields: Values::at(document, *node),
    });
    (nodes.len() <= MAX_ELEMENTS)
        .then(|| values.filter(|value| value.whole != KnownValue::default()).collect())
}
