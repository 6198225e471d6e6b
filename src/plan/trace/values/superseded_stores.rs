//! Finds the removed objects whose users switch to a created object of the same type, which starts empty.

use super::known::{MIN_NAME_LENGTH, Values, identities_in};
use super::parts::own_names;
use crate::model::{ATTRIBUTES, Section};
use crate::plan::trace::ReviewedPlan;
use crate::plan::trace::id::ChangeId;
use crate::providers::quirks::fold_name;
use crate::resource::{KnownValue, limits};
use crate::schema::Action;
use json_diff::json::Document;
use json_diff::pulumi_value;
use std::collections::{BTreeMap, BTreeSet};

/// The objects by each name that refers to them.
type Referents = BTreeMap<String, Vec<ChangeId>>;

impl ReviewedPlan {
    /// Whether a property of another resource referred to this removed object, and now refers to an empty one of its type.
    pub fn is_superseded(&self, index: ChangeId) -> bool {
        matches!(self.happens(index), Action::Delete | Action::Forget)
            && self.values.superseded.get_or_init(|| self.find_superseded()).contains(&index)
    }

    fn find_superseded(&self) -> BTreeSet<ChangeId> {
        let mut superseded = BTreeSet::new();
        let removed = self.referents(&[Action::Delete, Action::Forget], &[Action::Create]);
        if removed.is_empty() {
            return superseded;
        }
        let created = self.referents(&[Action::Create], &[Action::Delete, Action::Forget]);
        let mut created_by_type: BTreeMap<String, Vec<ChangeId>> = BTreeMap::new();
        for id in self.with_actions(&[Action::Create]) {
            created_by_type.entry(self.changes()[id].r#type.clone()).or_default().push(id);
        }

        for user in self.with_actions(&[Action::Update, Action::Replace]) {
            let Some(sides) = self.documents(user) else { continue };
            let (old_values, new_values) = (Values::of(&sides.old), Values::of(&sides.new));

            for (property, old) in old_values.iter() {
                let Some(new) = new_values.get(property).filter(|new| *new != old) else { continue };
                let mut gained = referents_only_in(new, old, &created);
                if new.has_unknown {
                    gained.extend(self.created_dependencies(user, property));
                }

                // Text has no references, so assume that an unknown value in it comes from the created object
                // of the lost one's type, if there is exactly one.
                let is_unlinked = new.has_unknown && self.changes()[user].has_elided_values();
                for lost in referents_only_in(old, new, &removed) {
                    let of_type = created_by_type.get(self.changes()[lost].r#type.as_str());
                    let sole = of_type.filter(|all| is_unlinked && all.len() == 1).into_iter().flatten();
                    if gained.iter().chain(sole).any(|new| self.is_empty_successor(lost, *new)) {
                        superseded.insert(lost);
                    }
                }
            }
        }
        superseded
    }

    fn with_actions(&self, actions: &[Action]) -> impl Iterator<Item = ChangeId> {
        self.ids().filter(|id| {
            self.changes()[*id].section == Section::Planned && actions.contains(&self.happens(*id))
        })
    }

    /// Indexes the objects with one of the `actions`, if another of their type has one of the `opposite` ones.
    fn referents(&self, actions: &[Action], opposite: &[Action]) -> Referents {
        let mut types = BTreeSet::new();
        types.extend(self.with_actions(opposite).map(|id| &self.changes()[id].r#type));

        let mut referents = Referents::new();
        for id in self.with_actions(actions).filter(|id| types.contains(&self.changes()[*id].r#type)) {
            for name in self.reference_names(id) {
                referents.entry(name).or_default().push(id);
            }
        }
        referents
    }

    /// The values by which other resources refer to an object: its identifiers, names and endpoints.
    fn reference_names(&self, id: ChangeId) -> Vec<String> {
        let change = &self.changes()[id];
        let Some(sides) = self.documents(id) else { return Vec::new() };
        let names_in = |values: &Document| {
            [own_names(change, values), identities_in(values), endpoints_in(values)].concat()
        };

        let mut names = names_in(if self.happens(id) == Action::Create { &sides.new } else { &sides.old });
        for span in &change.exported_values {
            let outputs =
                pulumi_value::read_part(&self.inputs.plan.source, *span, limits(self.inputs.options.limits));
            names.extend(outputs.iter().flat_map(names_in));
        }
        names.retain(|name| name.len() >= MIN_NAME_LENGTH || name.starts_with("${"));
        names
    }

    fn created_dependencies(&self, user: ChangeId, property: &str) -> Vec<ChangeId> {
        let dependencies = &self.changes()[user].dependencies;
        let supplying = self.inputs.graph.used(user).filter(|(used, number)| {
            let may_supply = dependencies[*number].property.as_deref().is_none_or(|name| name == property);
            may_supply && self.happens(*used) == Action::Create
        });
        supplying.map(|(used, _)| used).collect()
    }

    fn is_empty_successor(&self, removed: ChangeId, created: ChangeId) -> bool {
        let (old, new) = (&self.changes()[removed], &self.changes()[created]);
        old.r#type == new.r#type && old.stack == new.stack && !self.is_restored(created)
    }

    /// Whether a created object gets its content from a snapshot or another source.
    fn is_restored(&self, created: ChangeId) -> bool {
        let Some(sides) = self.documents(created) else { return false };
        let dependencies = &self.changes()[created].dependencies;

        // Count an unknown source, such as a snapshot ID, only if it has a reference. Without one, it is an
        // unset attribute that the provider computes.
        let has_reference =
            |name: &str| dependencies.iter().any(|used| used.property.as_deref() == Some(name));
        Values::of(&sides.new).iter().any(|(name, value)| {
            ATTRIBUTES.is_content_source(&fold_name(name)) && (!value.is_empty() || has_reference(name))
        })
    }
}

fn endpoints_in(document: &Document) -> Vec<String> {
    let values = Values::of(document);
    let endpoints = values.iter().filter(|(name, _)| {
        let name = fold_name(name);
        ["address", "endpoint"].iter().any(|ending| name.ends_with(ending))
    });
    endpoints.flat_map(|(_, value)| value.texts.clone()).collect()
}

/// The objects that a value mentions by a name that the `other` value lacks.
fn referents_only_in(value: &KnownValue, other: &KnownValue, referents: &Referents) -> Vec<ChangeId> {
    let in_other = mentioned_names(other);
    let names = mentioned_names(value);
    names.difference(&in_other).filter_map(|name| referents.get(name)).flatten().copied().collect()
}

/// The strings of a value, their parts, as of an ARN or a URL, and the resources in a template's `${Orders.Arn}`.
fn mentioned_names(value: &KnownValue) -> BTreeSet<String> {
    let mut names = BTreeSet::new();
    for text in &value.texts {
        names.insert(text.clone());

        let parts = text.split(|each: char| !each.is_alphanumeric() && !"-_.".contains(each));
        names.extend(parts.map(str::to_owned));

        let logical_ids = text.split("${").skip(1).filter_map(|rest| rest.split(['.', '}']).next());
        names.extend(logical_ids.map(|id| format!("${{{id}}}")));
    }
    names
}
