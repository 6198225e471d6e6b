//! Reads and pairs resource states from exports, steps and events.

use super::profile::PROFILE;
use super::stacks::stack_of;
use super::urn::{provider_change, provider_in, type_in};
use crate::model::{
    ChangeValues, Dependency, OldObject, ProviderChange, ResourceChange, Section, Settings, SideSpans,
};
use crate::read::tools::common::builder::PlanBuilder;
use crate::schema::LinkKind;
use crate::secrets::marked_outputs;
use json_diff::diagnostic::Span;
use json_diff::json;
use json_diff::path::{Path, PathSyntax, Step};
use json_diff::pulumi_value::{self, signature};
use json_diff::sort::Gather;
use resource_diff::syntax::cursor::Cursor;
use std::collections::{BTreeMap, BTreeSet};

/// Part of every unknown sentinel, because all are version 4 UUIDs.
const UUID_VERSION: &str = "-4";

/// A resource on one side.
#[derive(Clone, Debug)]
pub struct ResourceState {
    pub urn: String,
    pub r#type: String,
    /// Omitted if empty.
    pub inputs: Option<Span>,
    /// Omitted if empty or unknown.
    pub outputs: Option<Span>,
    pub id: Option<Span>,
    /// The ID, if the object was replaced and is pending deletion. It shares its replacement's URN.
    pub deposed_id: Option<String>,
    pub parent: Option<String>,
    pub dependencies: Vec<Dependency>,
    /// Outputs declared secret, even if their values are unmarked.
    pub secret_outputs: Vec<String>,
    /// The paths of the outputs whose values are marked as secret.
    pub marked_outputs: Vec<Path>,
    /// The paths of the `hideDiffs` option.
    pub undisplayed: Vec<String>,
    /// The provider reference.
    pub provider: Option<Span>,
    /// The `replacementTrigger` value.
    pub trigger: Option<Span>,
    pub marks: Vec<StateMark>,
}

/// A flag on a resource's state.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum StateMark {
    /// Marked for replacement.
    Tainted,
    /// Its creation or last update failed.
    Failed,
    /// Deleted ahead of its replacement.
    PendingReplacement,
    /// Deletion is blocked.
    Protected,
    /// Deleting the resource retains the cloud object.
    Retained,
    /// It has `deletedWith`, so the engine may skip its own deletion.
    DeletedWithOther,
    /// Read with `get`, not managed by this stack.
    External,
    /// A component resource, which has no cloud object.
    Component,
    /// It states `custom: false`.
    NotCustom,
    /// A cloud object that its parent manages, as a Terraform module does. Its other flags are those of a component.
    View,
    /// It has no `custom`, ID or provider, which is how events describe a component.
    Bare,
}

/// Tests a state for a flag.
type MarkTest = fn(Cursor) -> bool;

const MARKS: [(StateMark, MarkTest); 11] = [
    // Events omit `viewOf`, so also recognize a view by `:tf:` in its type, which is where the provider of
    // Terraform modules puts its views.
    (StateMark::View, |state| {
        state.has("viewOf") || state.text_of("type").is_some_and(|r#type| r#type.contains(":tf:"))
    }),
    (StateMark::NotCustom, |state| state.get("custom").is_some_and(|custom| custom.json() == "false")),
    (StateMark::Bare, |state| {
        let is_blank = |name| state.text_of(name).is_none_or(|text| text.is_empty());
        !state.has("custom") && is_blank("id") && is_blank("provider")
    }),
    (StateMark::External, |state| state.flag("external")),
    // Accept both forms of a component: events omit `custom: false` and write an empty ID, whereas previews
    // and exports write `custom: false` and omit the ID.
    (StateMark::Component, |state| {
        let [custom, id] = ["custom", "id"].map(|name| state.get(name).map(Cursor::json));
        matches!((custom, id), (Some("false"), None) | (Some("false") | None, Some("\"\"")))
    }),
    (StateMark::Tainted, |state| state.flag("taint")),
    (StateMark::Failed, |state| state.elements_of("initErrors").next().is_some()),
    (StateMark::PendingReplacement, |state| state.flag("pendingReplacement")),
    (StateMark::Protected, |state| state.flag("protect")),
    (StateMark::Retained, |state| state.flag("retainOnDelete")),
    (StateMark::DeletedWithOther, |state| state.text_of("deletedWith").is_some_and(|urn| !urn.is_empty())),
];

pub type MemberSpans = BTreeMap<String, Span>;

impl ResourceState {
    pub fn has(&self, mark: StateMark) -> bool {
        self.marks.contains(&mark)
    }

    /// Reads the state of a resource, and collects its secrets. `urn` is the fallback if the state has none.
    pub fn read(builder: &mut PlanBuilder, state: Cursor, urn: &str) -> ResourceState {
        let mut read = ResourceState {
            urn: state.text_of("urn").unwrap_or_else(|| urn.to_owned()),
            r#type: state.text_of("type").unwrap_or_else(|| type_in(urn)),
            inputs: state.get("inputs").map(Cursor::span),
            outputs: state
                .get("outputs")
                .map(Cursor::span)
                .filter(|span| builder.source.slice(*span) != "{}"),
            id: state.get("id").map(Cursor::span),
            deposed_id: deposed_id(state),
            parent: state.text_of("parent"),
            dependencies: dependencies(builder, state),
            secret_outputs: state.texts("additionalSecretOutputs"),
            marked_outputs: Vec::new(),
            // Events use the plural, and checkpoints the singular.
            undisplayed: [state.texts("hideDiffs"), state.texts("hideDiff")].concat(),
            provider: state.get("provider").map(Cursor::span),
            trigger: state.get("replacementTrigger").map(Cursor::span),
            marks: MARKS.iter().filter(|(_, is_set)| is_set(state)).map(|(mark, _)| *mark).collect(),
        };

        collect_secrets(builder, &read);
        read.marked_outputs = read_marked_outputs(builder, &read);
        read
    }
}

/// The ID of a replaced object that is pending deletion.
pub fn deposed_id(state: Cursor) -> Option<String> {
    state.flag("delete").then(|| state.text_of("id").unwrap_or_default())
}

/// Collects secrets, including those in values that are not compared.
fn collect_secrets(builder: &mut PlanBuilder, state: &ResourceState) {
    for side in [state.inputs, state.outputs].into_iter().flatten() {
        builder.scan_for_secrets(side);
    }
    if !state.secret_outputs.is_empty() {
        let outputs = members(builder, state.outputs);
        builder.secrets.extend(state.secret_outputs.iter().filter_map(|name| outputs.get(name)));
    }
}

/// Most outputs have no secret, and are not parsed.
fn read_marked_outputs(builder: &PlanBuilder, state: &ResourceState) -> Vec<Path> {
    let has_mark = |span: &Span| {
        [signature::SECRET, pulumi_value::MASK]
            .iter()
            .any(|mark| json::contains(builder.source.slice(*span), mark))
    };
    let read = |span| pulumi_value::read_part(builder.source, span, builder.limits).ok();
    let Some(outputs) = state.outputs.filter(has_mark).and_then(read) else { return Vec::new() };
    let inputs = state.inputs.and_then(read);
    marked_outputs(inputs.as_ref().map(|inputs| (inputs, inputs.root())), (&outputs, outputs.root()))
}

/// Dependencies, by property where known.
fn dependencies(builder: &mut PlanBuilder, state: Cursor) -> Vec<Dependency> {
    const RESOURCE_LINKS: [(&str, LinkKind); 3] = [
        ("dependencies", LinkKind::Dependency),
        ("deletedWith", LinkKind::Dependency),
        ("replaceWith", LinkKind::Trigger),
    ];

    let mut dependencies = Vec::new();
    let by_property = state.get("propertyDependencies").and_then(|uses| builder.read_part(uses.span()));
    for (property, urns) in by_property.iter().flat_map(|uses| Cursor::root(uses).members()) {
        let used = urns.elements().filter_map(Cursor::text);
        dependencies.extend(used.map(|address| Dependency {
            property: Some(property.clone()),
            ..Dependency::new(address, LinkKind::Property)
        }));
    }

    let mut seen: BTreeSet<String> =
        dependencies.iter().map(|dependency| dependency.address.clone()).collect();
    for (name, kind) in RESOURCE_LINKS {
        let Some(used) = state.get(name) else { continue };
        for address in used.elements().chain([used]).filter_map(Cursor::text) {
            if seen.insert(address.clone()) {
                dependencies.push(Dependency::new(address, kind));
            }
        }
    }

    let provider = state.text_of("provider").and_then(|reference| provider_in(&reference));
    dependencies.extend(provider.map(|address| Dependency::new(address, LinkKind::Provider)));
    dependencies
}

pub fn members(builder: &mut PlanBuilder, object: Option<Span>) -> MemberSpans {
    let outline = object.and_then(|span| builder.read_outline(span));
    let members = outline.iter().flat_map(|outline| Cursor::root(outline).members());
    members.map(|(name, member)| (name, member.span())).gather()
}

pub fn input_sides(
    builder: &PlanBuilder,
    old: Option<&ResourceState>,
    new: Option<&ResourceState>,
) -> SideSpans {
    let inputs = |state: &ResourceState| state.inputs.unwrap_or(builder.empty);
    SideSpans {
        old: old.map(inputs),
        new: new.map(inputs),
        state: old.and_then(|old| old.outputs),
        ..SideSpans::default()
    }
}

pub fn output_sides(
    builder: &PlanBuilder,
    old: Option<&ResourceState>,
    new: Option<&ResourceState>,
) -> SideSpans {
    let outputs = |state: &ResourceState| state.outputs.unwrap_or(builder.empty);
    SideSpans { old: old.map(outputs), new: new.map(outputs), ..SideSpans::default() }
}

/// Uses one side for both: the provider has already found them equal.
pub fn unchanged(SideSpans { old, new, .. }: SideSpans) -> SideSpans {
    let both = old.or(new);
    SideSpans { old: both, new: both, ..SideSpans::default() }
}

/// Options that block deletion. A replacement is blocked only if the resource is protected before and after.
pub fn settings(old: Option<&ResourceState>, new: Option<&ResourceState>) -> Settings {
    let is_protected = |state: &ResourceState| state.has(StateMark::Protected);
    let is_refused = old.is_some_and(is_protected) && new.is_none_or(is_protected);
    is_refused.then(|| ("protect".to_owned(), "true".to_owned())).into_iter().gather()
}

pub fn changed_provider(
    builder: &PlanBuilder,
    old: Option<&ResourceState>,
    new: Option<&ResourceState>,
) -> Option<Box<ProviderChange>> {
    let [old, new] =
        [old?.provider?, new?.provider?].map(|span| builder.source.slice(span).trim_matches('"'));
    (old != new).then(|| Box::new(provider_change(old, new)))
}

/// Prior values that dependents may reference.
pub fn exported_values(old: Option<&ResourceState>) -> Vec<Span> {
    old.into_iter().flat_map(|old| [old.id, old.outputs]).flatten().collect()
}

/// The paths of a resource's secret outputs, which also apply to its inputs.
pub fn secrets(old: Option<&ResourceState>, new: Option<&ResourceState>) -> Vec<Path> {
    let mut paths = Vec::new();
    for state in old.into_iter().chain(new) {
        paths.extend(state.secret_outputs.iter().map(|name| Path(vec![Step::Key(name.clone())])));
        paths.extend_from_slice(&state.marked_outputs);
    }
    paths
}

/// The paths whose differences Pulumi does not display.
pub fn undisplayed_paths(old: Option<&ResourceState>, new: Option<&ResourceState>) -> Vec<Path> {
    let paths = old.into_iter().chain(new).flat_map(|state| &state.undisplayed);
    paths.filter_map(|path| Path::parse(path, PathSyntax::Engine).ok()).collect()
}

/// The members that contain unknown values.
pub fn unknown(builder: &PlanBuilder, members: &MemberSpans) -> BTreeSet<String> {
    members
        .iter()
        .filter(|(_, span)| contains_unknown(builder, **span))
        .map(|(name, _)| name.clone())
        .collect()
}

/// Whether a value contains an unknown sentinel, or a reference to a resource whose ID is unknown.
fn contains_unknown(builder: &PlanBuilder, span: Span) -> bool {
    // All sentinels have the same length, so one window size finds any of them with its quotes.
    const QUOTED_LENGTH: usize = signature::UNKNOWNS[0].len() + 2;
    let is_sentinel = |window: &[u8]| match window {
        [b'"', content @ .., b'"'] => signature::UNKNOWNS.iter().any(|unknown| unknown.as_bytes() == content),
        _ => false,
    };

    let text = builder.source.slice(span);
    // A program can build a longer string from the sentinel of an unknown string, so find that one anywhere.
    // The others must be a whole string.
    let has_sentinel = || {
        text.contains(signature::UNKNOWN_STRING) || text.as_bytes().windows(QUOTED_LENGTH).any(is_sentinel)
    };
    if json::contains(text, UUID_VERSION) && has_sentinel() {
        return true;
    }
    if !json::contains(text, signature::REFERENCE) {
        return false;
    }

    let Ok(value) = pulumi_value::read_part(builder.source, span, builder.limits) else { return false };
    value.descendants(value.root()).any(|node| pulumi_value::has_unknown_id(&value, node))
}

/// Returns one change per stack output.
pub fn stack_outputs(
    builder: &mut PlanBuilder,
    old: Option<&ResourceState>,
    new: Option<&ResourceState>,
) -> Vec<ResourceChange> {
    let Some(root) = new.or(old) else { return Vec::new() };
    let stack = stack_of(builder, &root.urn);
    let [old, new] = [old, new].map(|side| members(builder, side.and_then(|side| side.outputs)));
    let added = new.iter().filter(|(name, _)| !old.contains_key(*name));

    let value =
        |side: &MemberSpans, name: &str| side.get(name).copied().filter(|span| !builder.is_null(*span));
    let entry = |name: &String| ResourceChange {
        stack,
        values: ChangeValues::Pair(SideSpans {
            old: value(&old, name),
            new: value(&new, name),
            ..SideSpans::default()
        }),
        ..ResourceChange::new(&PROFILE, Section::Output, name.clone(), "output".to_owned())
    };
    old.iter().chain(added).map(|(name, _)| entry(name)).collect()
}

pub fn old_object(old: Option<&ResourceState>) -> OldObject {
    match old {
        Some(old) if old.has(StateMark::Component) && !old.has(StateMark::View) => OldObject::Absent,
        Some(old) if old.has(StateMark::External) || old.has(StateMark::Retained) => OldObject::Survives,
        _ => OldObject::Managed,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_sentinel_passes_the_prefilter() {
        for sentinel in signature::UNKNOWNS {
            assert!(sentinel.contains(UUID_VERSION), "{sentinel}");
            assert_eq!(sentinel.len(), signature::UNKNOWNS[0].len(), "{sentinel}");
        }
    }
}
