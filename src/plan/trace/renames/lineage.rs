//! Predicts whether a slot's unknown value will be the object's old one, because it refers to the same parent after the moves.

use super::comparison::SlotDifference;
use super::matching::Matching;
use super::objects::{FEW, MIN_EMBEDDED_LENGTH, Object, Objects, bare, changed_key, is_index};
use crate::model::{ATTRIBUTES, Dependency, WantedInstance, instances, selects_instance};
use crate::plan::trace::id::ChangeId;
use crate::schema::Action;

/// A shorter value can occur inside another by coincidence.
const MIN_MENTION_LENGTH: usize = 3;

/// Whether a reference selects the parent that the object had.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum ParentChoice {
    Other,
    /// Nothing speaks against it.
    Plausible,
    /// The instance keys of both change together.
    Confirmed,
}

/// An object in a slot, under a matching.
pub struct Placement<'o, 'p> {
    pub objects: &'o Objects<'p>,
    pub matching: &'o Matching,
    pub object: &'o Object<'o>,
    pub slot: &'o Object<'o>,
}

/// The conditions under which an unknown value keeps its old value.
pub struct Needs {
    /// From each list, one slot must keep its object. An empty list cannot be met.
    pub slots: Vec<Vec<ChangeId>>,
    /// Whether the old value cannot be traced to a parent, so that it may change anyway.
    pub is_untraced: bool,
}

impl Placement<'_, '_> {
    /// For each old string that refers to a parent, the slots of those parents that the property still selects after the moves.
    fn slots_of_held_parents(&self, unknown: &SlotDifference) -> Vec<Vec<ChangeId>> {
        let mut slots = Vec::new();
        for text in &unknown.old {
            let held = self.objects.held(self.object, text);
            if !held.is_empty() {
                let selected = held
                    .into_iter()
                    .filter(|parent| self.selection(&unknown.property, *parent) > ParentChoice::Other);
                slots.push(selected.filter_map(|parent| self.matching.slot_of(parent)).collect::<Vec<_>>());
            }
        }
        slots
    }

    /// The parents that must keep their objects for an unknown value to resolve to its old value.
    pub fn needs(&self, unknown: &SlotDifference) -> Needs {
        let mut slots = self.slots_of_held_parents(unknown);
        let mut is_traced = !slots.is_empty();
        let is_moved = self.object.index != self.slot.index;
        let is_forced = !is_moved
            && self.slot.change.replace_paths.iter().any(|path| path.first_name() == unknown.property);
        if !is_traced && !is_forced && unknown.is_computed {
            return Needs { slots, is_untraced: false };
        }

        // Add the changing resources that the property refers to and that are not yet found by their IDs: a
        // source can also supply another attribute.
        let changes = self.objects.changes();
        for (dependency, sources) in self.changing_sources(&unknown.property) {
            if slots.iter().flatten().any(|slot| changes[*slot].name == dependency.address) {
                continue;
            }
            let supplied = |source: &ChangeId| self.supplied(unknown, dependency, *source);
            let suppliers: Vec<ChangeId> = sources.iter().copied().filter(supplied).collect();
            is_traced |= !suppliers.is_empty();
            slots.push(if suppliers.is_empty() { sources } else { suppliers });
        }

        let is_input = !self.slot.change.terraform.unknown_is_computed
            || (is_moved && !is_traced && self.is_unexplained_argument(unknown))
            || ATTRIBUTES.triggers.contains(&unknown.property);
        Needs { is_untraced: !is_traced && (is_input || is_forced || !slots.is_empty()), slots }
    }

    /// Whether a forcing argument has no source in the configuration, and no other moved object had its old value.
    fn is_unexplained_argument(&self, unknown: &SlotDifference) -> bool {
        if !unknown.is_forcing_argument || self.slot.change.written.is_some() {
            return false;
        }

        let mut exporters = unknown.old.iter().flat_map(|text| self.objects.exporters(self.object, text));
        !exporters.any(|exporter| self.matching.slot_of(exporter).is_some_and(|slot| slot != exporter))
    }

    /// Each reference of a property, with the slots whose unknown values it may read.
    fn changing_sources(&self, property: &str) -> Vec<(&Dependency, Vec<ChangeId>)> {
        let mut found: Vec<(&Dependency, Vec<ChangeId>)> = Vec::new();
        for (source, number) in self.objects.inputs.graph.used(self.slot.index) {
            let dependency = &self.slot.change.dependencies[number];
            let unknown = &self.objects.changes()[source].unknown;
            let is_changing = match self.objects.action(source) {
                Some(Action::Create | Action::Replace | Action::Read) => true,
                Some(Action::Update) => {
                    dependency.attribute.as_ref().is_some_and(|name| unknown.contains(name))
                }
                _ => false,
            };
            let is_known = self.slot.change.tool.plans_state
                && dependency.attribute.as_ref().is_some_and(|name| !unknown.contains(name));
            if !is_changing || is_known || dependency.property.as_deref() != Some(property) {
                continue;
            }
            match found.last_mut() {
                Some((last, sources)) if *last == dependency => sources.push(source),
                _ => found.push((dependency, vec![source])),
            }
        }
        found
    }

    /// Whether the old value came from the object that a source slot gets.
    fn supplied(&self, unknown: &SlotDifference, dependency: &Dependency, source: ChangeId) -> bool {
        let parent = self.matching.occupant(source).and_then(|parent| self.objects.get(parent));
        parent.is_some_and(|parent| {
            let is_read = |output: &String| {
                unknown.old.iter().any(|text| {
                    text == output || (output.len() >= MIN_EMBEDDED_LENGTH && text.contains(output))
                })
            };
            parent.outputs(dependency.attribute.as_deref()).any(is_read)
                && self.selection(&unknown.property, parent.index) > ParentChoice::Other
        })
    }

    /// Whether a property of the slot selects a parent of the object, wherever that parent goes.
    pub fn selection(&self, property: &str, parent: ChangeId) -> ParentChoice {
        let target = self.matching.slot_of(parent).and_then(|slot| self.objects.get(slot));
        let target = target.filter(|target| target.action != Action::Delete);
        let (Some(parent), Some(target)) = (self.objects.get(parent), target) else {
            return ParentChoice::Other;
        };

        let change = self.slot.change;
        let slot_keys = instances(&change.address);
        let target_keys = instances(&target.change.address);
        let references =
            || change.dependencies.iter().filter(|used| used.property.as_deref() == Some(property));
        let reference = references().find(|used| {
            used.address == target.change.name && selects_instance(&used.instances, &slot_keys, &target_keys)
        });

        // A local value or a data source hides the references behind it, so rule out a parent that has no
        // reference only if nothing is hidden.
        let has_untraced_references = change.open_references.contains(property)
            || references().next().is_none()
            || self
                .changing_sources(property)
                .iter()
                .any(|(_, sources)| self.objects.action(sources[0]) == Some(Action::Read));
        if reference.is_none() && !has_untraced_references {
            return ParentChoice::Other;
        }

        let is_exact = !change.open_references.contains(property)
            && reference.is_some_and(|used| {
                used.instances
                    .iter()
                    .zip(&target_keys)
                    .all(|(wanted, key)| key.is_empty() || *wanted != WantedInstance::Any)
            });
        let mut choices = self
            .objects
            .instances(target.index)
            .filter(|each| self.objects.action(*each) != Some(Action::Delete));
        let by_keys = self.by_keys(parent, target);
        if is_exact || choices.nth(1).is_none() { by_keys.max(ParentChoice::Plausible) } else { by_keys }
    }

    /// Whether the slot still selects `parent` once that is in `target`.
    /// Plans do not show the expression that selects an instance, so this compares the instance keys.
    fn by_keys(&self, parent: &Object, target: &Object) -> ParentChoice {
        let dependent_keys = changed_key(self.object, self.slot);
        let Some((old, new)) = changed_key(parent, target) else {
            let leaves_parent = dependent_keys.is_some_and(|(from, to)| {
                parent.keys.iter().any(|key| key == from) && is_index(from) && is_index(to)
            });
            return if leaves_parent && !self.selects_by_value(parent, target) {
                ParentChoice::Other
            } else {
                ParentChoice::Plausible
            };
        };

        if is_index(old) && is_index(new) {
            return match dependent_keys {
                Some(keys) if keys == (old, new) => ParentChoice::Confirmed,
                _ if self.selects_by_value(parent, target) => ParentChoice::Plausible,
                // The dependent selects its parent by index, and another object now has that index.
                _ => ParentChoice::Other,
            };
        }

        let follows = dependent_keys.is_some_and(|(from, to)| {
            let embeds_parent_keys =
                || !new.is_empty() && bare(to).contains(bare(new)) && bare(from).contains(bare(old));
            to == new || embeds_parent_keys()
        });
        if follows { ParentChoice::Confirmed } else { ParentChoice::Plausible }
    }

    /// Whether the dependent names a value that only this instance of the parent has, such as its zone, and so selects it by that.
    fn selects_by_value(&self, parent: &Object, target: &Object) -> bool {
        let siblings = self.objects.instances(parent.index).filter(|each| *each != parent.index);
        let siblings: Vec<&Object> = siblings.take(FEW).filter_map(|each| self.objects.get(each)).collect();
        let is_named = |text: &str| {
            let lookups = self.slot.change.written.iter().flat_map(|written| &written.lookups);
            let mut kept = self
                .slot
                .new
                .iter()
                .flat_map(|(_, value)| &value.texts)
                .filter(|own| self.object.old.has(own));
            self.slot.keys.iter().chain(lookups).any(|key| bare(key) == text)
                || kept.any(|own| own.contains(text))
        };
        let mut texts = target.new.iter().flat_map(|(_, value)| &value.texts);
        texts.any(|text| {
            text.len() >= MIN_MENTION_LENGTH
                && parent.old.has(text)
                && !siblings.iter().any(|sibling| sibling.old.has(text))
                && is_named(text)
        })
    }
}
