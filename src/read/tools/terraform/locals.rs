//! Infers dependencies through local values, which plans omit. A property depends on a resource if it
//! contained that resource's ID and both are now unknown.

use crate::model::address::{WantedInstance, instances, without_instances};
use crate::model::{ChangeValues, Dependency, ResourceChange};
use crate::read::tools::common::builder::PlanBuilder;
use crate::schema::LinkKind;
use indexmap::IndexMap;
use json_diff::json::{Document, NodeKind};
use json_diff::sort::Gather;
use resource_diff::syntax::cursor::Cursor;
use std::collections::BTreeSet;

/// Shorter values can occur inside another string by coincidence.
const MIN_INTERPOLATED_LENGTH: usize = 8;
/// Bounds the substring search.
const MAX_SEARCHED: usize = 200;

/// Maps each now-unknown value to its attribute; `None` if several resources had it.
type Sources = IndexMap<String, Option<Dependency>>;

/// Adds dependencies that pass through unresolvable references. `top` lists the relevant attributes.
pub fn follow(builder: &mut PlanBuilder, top: Cursor) {
    let has_untraced_unknown =
        |change: &ResourceChange| change.open_references.iter().any(|name| change.unknown.contains(name));
    let untraced = positions(builder, has_untraced_unknown);
    if untraced.is_empty() {
        return;
    }

    let sources = find_sources(builder, top);
    for index in untraced {
        let Some(old) = old_values(builder, index) else { continue };
        let change = &builder.changes[index];
        let found = inferred_dependencies(change, &old, &sources);
        builder.changes[index].dependencies.extend(found);
    }
}

/// Indexes the old values of the plan's `relevant_attributes` that are now unknown.
fn find_sources(builder: &mut PlanBuilder, top: Cursor) -> Sources {
    let relevant = top.elements_of("relevant_attributes").filter_map(|each| {
        let attribute = each.texts("attribute").into_iter().next().unwrap_or_default();
        Some((without_instances(&each.text_of("resource")?), attribute))
    });
    let relevant: BTreeSet<(String, String)> = relevant.gather();
    let names: BTreeSet<&String> = relevant.iter().map(|(name, _)| name).gather();

    let mut sources = Sources::default();
    for index in positions(builder, |change| names.contains(&&change.name) && !change.unknown.is_empty()) {
        let Some(old) = old_values(builder, index) else { continue };
        add_sources(&mut sources, &builder.changes[index], &old, &relevant);
    }

    sources
}

fn positions(builder: &PlanBuilder, holds: impl Fn(&ResourceChange) -> bool) -> Vec<usize> {
    let changes = builder.changes.iter().enumerate();
    changes.filter(|(_, change)| holds(change)).map(|(index, _)| index).collect()
}

fn old_values(builder: &mut PlanBuilder, index: usize) -> Option<Document> {
    let ChangeValues::Pair(sides) = &builder.changes[index].values else { return None };
    builder.read_part(sides.old?)
}

/// Indexes a resource's computed strings that are now unknown; configured ones originate elsewhere. A reference to a
/// whole resource counts as its ID.
fn add_sources(
    sources: &mut Sources,
    change: &ResourceChange,
    old: &Document,
    relevant: &BTreeSet<(String, String)>,
) {
    let source = Dependency {
        instances: instances(&change.address).into_iter().map(WantedInstance::This).collect(),
        ..Dependency::new(change.name.clone(), LinkKind::Reference)
    };

    let is_configured = |name: &String| change.configured.as_ref().is_some_and(|set| set.contains(name));
    let is_referenced = |attribute: &str| relevant.contains(&(change.name.clone(), attribute.to_owned()));
    let is_wanted = |name: &String| is_referenced(name) || (name == "id" && is_referenced(""));
    let is_lost = |name: &String| change.unknown.contains(name) && !is_configured(name) && is_wanted(name);

    for (attribute, value) in Cursor::root(old).members().filter(|(name, _)| is_lost(name)) {
        let Some(text) = value.text().filter(|text| !text.is_empty()) else { continue };
        let is_other =
            |known: &Dependency| (&known.address, &known.instances) != (&source.address, &source.instances);
        let is_shared = sources.get(&text).is_some_and(|known| known.as_ref().is_none_or(is_other));
        let source = Dependency { attribute: Some(attribute), ..source.clone() };
        sources.insert(text, (!is_shared).then_some(source));
    }
}

/// Finds the resources whose values appeared in a now-unknown property with unresolvable references.
fn inferred_dependencies(change: &ResourceChange, old: &Document, sources: &Sources) -> Vec<Dependency> {
    let mut found: Vec<Dependency> = Vec::new();
    let is_open = |name: &String| change.unknown.contains(name) && change.open_references.contains(name);
    for member in old.members(old.root()) {
        let property = old.text(member.key);
        if !is_open(&property) {
            continue;
        }

        let texts = old.descendants(member.value).filter(|node| old.kind(*node) == NodeKind::String);
        for text in texts {
            for source in sources_in(&old.text(text), sources) {
                let source = Dependency { property: Some(property.clone()), ..source.clone() };
                if source.address != change.name && !found.contains(&source) {
                    found.push(source);
                }
            }
        }
    }
    found
}

/// Returns the source of a whole string, or else the sources that a template such as `"db-${id}"` interpolated.
fn sources_in<'s>(text: &str, sources: &'s Sources) -> Vec<&'s Dependency> {
    if let Some(source) = sources.get(text) {
        return source.iter().collect();
    }
    let is_interpolated = |value: &str| {
        value.len() >= MIN_INTERPOLATED_LENGTH
            && text.split_once(value).is_some_and(|(before, after)| {
                !before.ends_with(|end: char| end.is_ascii_alphanumeric())
                    && !after.starts_with(|start: char| start.is_ascii_alphanumeric())
            })
    };
    let found = sources.iter().take(MAX_SEARCHED).filter(|(value, _)| is_interpolated(value));
    found.filter_map(|(_, source)| source.as_ref()).collect()
}
