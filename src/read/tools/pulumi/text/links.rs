//! Infers the dependencies that text omits: the provider of a resource, and the source of an unknown value.

use super::grouping::StepGroup;
use super::tree::{PrintedProperty, PropertyValue};
use super::values::members;
use crate::model::{ATTRIBUTES, Dependency, ListedOutputs, ProviderChange, ResourceChange};
use crate::read::tools::common::text_plan::UNKNOWN;
use crate::read::tools::pulumi::urn;
use crate::read::tools::pulumi::urn::PROVIDER_TYPE;
use crate::schema::{Action, LinkKind};
use indexmap::IndexMap;
use std::rc::Rc;

/// Shorter IDs are likely to match by chance.
const MIN_ID_LENGTH: usize = 4;

/// The evidence of dependencies in one resource's steps.
pub struct LinkedStep {
    /// An index into the plan's changes.
    change: usize,
    id: Option<String>,
    /// The URN of the new provider, if the provider changes.
    provider: Option<String>,
    unknowns: Vec<UnknownValue>,
    /// Whether the resource's own ID becomes unknown, so that any other unknown value may be an output too.
    lists_outputs: bool,
}

struct UnknownValue {
    /// The top-level property.
    property: String,
    /// The old value, if it is a string.
    old: Option<String>,
    is_nested: bool,
}

impl UnknownValue {
    /// The bridge may name the ID after the type, as in `securityGroupId`. Text cuts off a long value.
    fn is_own_id(&self, r#type: &str, id: Option<&str>) -> bool {
        let Some((id, old)) = id.zip(self.old.as_deref()) else { return self.property == "id" };
        let renamed = format!("{}id", last_segment(r#type).to_ascii_lowercase());
        let has_name = self.property == "id" || self.property.to_ascii_lowercase().ends_with(&renamed);
        has_name && old.strip_suffix("...").map_or(old == id, |start| id.starts_with(start))
    }
}

impl LinkedStep {
    pub fn new(change: usize, group: &StepGroup, properties: &[PrintedProperty]) -> LinkedStep {
        let mut unknowns = Vec::new();
        for entries in members(properties) {
            collect_unknowns(None, entries, &mut unknowns);
        }

        let (main, id) = (group.main(), group.0.iter().find_map(|step| step.id));
        let is_own_id = |value: &UnknownValue| value.is_own_id(main.r#type, id);
        // A key such as `clusterId` may be an input. So assume that outputs are listed only for a type of the
        // dynamic bridge (`:index`), or if an identity attribute such as `id` is unknown.
        let may_list_outputs = main.r#type.contains(":index")
            || unknowns.iter().any(|value| ATTRIBUTES.identities.contains(&value.property));
        let lists_outputs =
            main.action() == Some(Action::Replace) && may_list_outputs && unknowns.iter().any(is_own_id);
        if lists_outputs {
            unknowns.retain(|value| !is_own_id(value) && !ATTRIBUTES.identities.contains(&value.property));
        }

        LinkedStep {
            change,
            id: id.map(str::to_owned),
            provider: group.0.iter().find_map(|step| urn::provider_in(step.providers?.1)),
            unknowns,
            lists_outputs,
        }
    }

    fn old_values(&self) -> impl Iterator<Item = &str> {
        self.unknowns.iter().filter_map(|value| value.old.as_deref())
    }

    fn may_be_output(&self, value: &UnknownValue) -> bool {
        self.lists_outputs && !value.is_nested
    }
}

fn collect_unknowns(parent: Option<&str>, entries: &[PrintedProperty], found: &mut Vec<UnknownValue>) {
    let property = parent.unwrap_or(entries[0].key);
    for entry in entries.iter().filter(|entry| entry.marker != "-") {
        match entry.new_value.as_ref().unwrap_or(&entry.value) {
            PropertyValue::Json(UNKNOWN) => {
                let old =
                    if let PropertyValue::String(old) = &entries[0].value { Some(old.clone()) } else { None };
                found.push(UnknownValue { property: property.to_owned(), old, is_nested: parent.is_some() });
            }
            PropertyValue::Container { children, .. } => {
                members(children).for_each(|entries| collect_unknowns(Some(property), entries, found));
            }
            _ => {}
        }
    }
}

/// `is_whole` tells whether the text has all steps of the run.
pub fn link(changes: &mut [ResourceChange], steps: &[LinkedStep], is_whole: bool) {
    link_providers(changes, steps);
    link_unknowns(changes, steps, is_whole);
    // With `deleteBeforeReplace`, a dependent is replaced although its inputs are printed unchanged. So if
    // several resources are replaced, do not claim equal inputs for one that may be such a dependent.
    if steps.iter().filter(|step| is_replaced(&changes[step.change])).nth(1).is_some() {
        for step in steps {
            let change = &mut changes[step.change];
            change.printed.shows_equal_inputs &=
                !is_replaced(change) || change.is_provider() || !change.printed.valueless_changes.is_empty();
        }
    }
}

fn is_replaced(change: &ResourceChange) -> bool {
    change.stated_action() == Some(Action::Replace)
}

fn has_new_outputs(change: &ResourceChange) -> bool {
    matches!(change.stated_action(), Some(Action::Create | Action::Update | Action::Replace))
}

/// A row names no provider, so it follows the only replaced provider of its package.
fn link_providers(changes: &mut [ResourceChange], steps: &[LinkedStep]) {
    // `None` if a package has several replaced providers.
    let mut by_package: IndexMap<String, Option<String>> = IndexMap::new();
    for change in steps.iter().map(|step| &changes[step.change]).filter(|change| is_replaced(change)) {
        if let Some(package) = change.r#type.strip_prefix(PROVIDER_TYPE) {
            by_package
                .entry(package.to_owned())
                .and_modify(|only| *only = None)
                .or_insert(Some(change.address.clone()));
        }
    }

    for step in steps {
        let change = &mut changes[step.change];
        let mut provider = step.provider.clone();
        if is_replaced(change)
            && change.pulumi.provider_change.as_deref() == Some(&ProviderChange::Unspecified)
            && let Some(Some(only)) =
                change.r#type.split(':').next().and_then(|package| by_package.get(package))
        {
            provider = Some(only.clone());
            change.pulumi.provider_change = Some(Box::new(ProviderChange::Replacement));
            change.printed.valueless_changes.retain(|(path, _)| path.first_name() != "provider");
            if change.other_reasons.is_empty() {
                change.other_reasons.push("provider");
            }
        }
        change.dependencies.extend(provider.map(|address| Dependency::new(address, LinkKind::Provider)));
    }
}

/// An unknown value comes from the changing resource whose ID it held. Failing that, it can only come from the one resource that
/// changes by itself, if the text is whole or that resource is the cluster of a provider.
fn link_unknowns(changes: &mut [ResourceChange], steps: &[LinkedStep], is_whole: bool) {
    let is_modified = |step: &&LinkedStep| {
        matches!(changes[step.change].stated_action(), Some(Action::Update | Action::Replace))
    };
    let modified: Vec<&LinkedStep> = steps.iter().filter(is_modified).collect();
    let by_id = changes_by_id(&modified);
    let independent = sole_independent_change(changes, steps);
    let first_source = steps.iter().map(|step| step.change).find(|index| has_new_outputs(&changes[*index]));

    for step in modified {
        let change = &changes[step.change];
        let fallback = independent.filter(|index| {
            let is_cluster_provider = change.is_provider() && changes[*index].r#type.ends_with("Cluster");
            is_replaced(change) && (is_whole || is_cluster_provider)
        });

        let mut sources = IndexMap::new();
        for value in &step.unknowns {
            let owner = value.old.as_deref().and_then(|old| *by_id.get(last_segment(old))?);
            // An output can repeat the ID of an updated resource, but that ID stays known. So link a possible
            // output only to a replaced resource.
            let source = if step.may_be_output(value) {
                owner.filter(|owner| is_replaced(&changes[*owner]))
            } else {
                owner.or(fallback)
            };
            sources.extend(source.map(|source| ((&value.property, source), changes[source].address.clone())));
        }

        // Pulumi prints the source of an input before its user. So in a whole text, the sole independent
        // change has no unknown input if no resource before it gets new outputs.
        let is_origin = independent == Some(step.change) && first_source == independent;
        let may_have_unknown_input = !(is_whole && is_origin);

        let change = &mut changes[step.change];
        change.printed.listed_outputs =
            step.lists_outputs.then_some(ListedOutputs { may_have_unknown_input });
        for ((property, _), address) in sources {
            Rc::make_mut(&mut change.unknown).insert(property.clone());
            // The link is only inferred, so mark the reference as open: it cannot prove that the value stays.
            Rc::make_mut(&mut change.open_references).insert(property.clone());
            let dependency = Dependency::new(address, LinkKind::Property);
            change.dependencies.push(Dependency { property: Some(property.clone()), ..dependency });
        }
    }
}

/// Maps the last segment of each ID to the index of its change, or to `None` if several share it.
fn changes_by_id<'s>(steps: &[&'s LinkedStep]) -> IndexMap<&'s str, Option<usize>> {
    let mut by_id = IndexMap::new();
    for step in steps {
        let Some(id) = step.id.as_deref().map(last_segment) else { continue };
        // Skip borrowed IDs: a bucket policy has the ID of its bucket.
        if id.len() >= MIN_ID_LENGTH && !step.old_values().any(|old| last_segment(old) == id) {
            by_id.entry(id).and_modify(|only| *only = None).or_insert(Some(step.change));
        }
    }
    by_id
}

/// The index of the resource that changes by itself, if there is exactly one.
fn sole_independent_change(changes: &[ResourceChange], steps: &[LinkedStep]) -> Option<usize> {
    let mut independent = steps.iter().filter(|step| {
        let change = &changes[step.change];
        has_new_outputs(change)
            && step.unknowns.iter().all(|value| step.may_be_output(value))
            && !change.follows_provider()
    });
    let first = independent.next()?;
    independent.next().is_none().then_some(first.change)
}

/// The name at the end of a path or an ARN.
fn last_segment(id: &str) -> &str {
    id.rsplit(['/', ':']).next().unwrap_or(id)
}
