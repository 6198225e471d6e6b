//! Reads every part of a report, and checks that the parts are consistent.

use json_diff::diff::HIDDEN;
use json_diff::json::{Limits, NodeId, NodeKind, read};
use json_diff::kinds::Severity;
use std::collections::BTreeSet;
use whyreplace::schema::{Affects, Format, Options, Outcome, ReallyChanges, Resource};
use whyreplace::{Comparison, ExtraInputs};

use super::accessors::ACCESSORS;
use super::broken::Dice;

/// Reviews a text, decides again with rules for everything, and reads both reports in full. Returns whether the text is refused.
///
/// # Errors
///
/// An inconsistency in either report.
pub fn is_refused(text: &str, dice: &mut Dice) -> Result<bool, String> {
    let comparison = Comparison::review(text.as_bytes().to_vec(), None, Options::default());
    let again = ExtraInputs { rules: Some(rules(dice).into_bytes()), ..ExtraInputs::default() };
    let fault =
        fault(&comparison, text).or_else(|| fault(&comparison.decide(again, Options::default()), text));
    fault.map_or(Ok(comparison.report().format == Format::Refused), Err)
}

/// A rule set that applies catalog keywords to every path and type.
fn rules(dice: &mut Dice) -> String {
    let patterns = ["*", "*.*", "*[*]", "*.*[*]", "*[*].*", "*.*.*"];
    let words: Vec<_> = whyreplace::catalogue().collect();
    let rule = |pattern: &&str| {
        let word = words[dice.below(words.len())].written;
        format!("{}:{}", serde_json::to_string(pattern).unwrap(), serde_json::to_string(word).unwrap())
    };
    let rules: Vec<String> = patterns.iter().map(rule).collect();
    format!("{{\"*\":{{{}}}}}", rules.join(","))
}

/// Whether a text has the marker, as a character or as an escape sequence.
fn has_marker(text: &str) -> bool {
    text.contains(HIDDEN) || ["\\u{fdd0}", "\\ufdd0", "\\uFDD0"].iter().any(|escaped| text.contains(escaped))
}

/// Reads a whole report, and returns an inconsistency if it has one.
pub fn fault(comparison: &Comparison, text: &str) -> Option<String> {
    let report = comparison.report();
    let diagnostics = comparison.diagnostics();
    let mut all: Vec<u32> = Vec::new();
    for resource in
        report.resources.iter().chain(&report.drift).chain(&report.outputs).chain(&report.declarations)
    {
        let findings = comparison.findings(resource.id);
        let ids: Vec<u32> = findings.iter().map(|finding| finding.id).collect();
        all.extend(&ids);
        for group in comparison.groups(resource.id) {
            if !group.findings.iter().all(|id| ids.contains(id)) {
                return Some(format!("a group of {} has findings of others", resource.address));
            }
        }
        if comparison.is_unchanged(resource.id) && !has_nothing_to_tell(comparison, resource) {
            return Some(format!(
                "{} is called unchanged, and there is something to tell of it",
                resource.address
            ));
        }
        for (name, read) in ACCESSORS {
            if has_marker(&read(comparison, resource.id)) && !has_marker(text) {
                return Some(format!("{name} of {} has the marker of a hidden value", resource.address));
            }
        }
    }
    all.sort_unstable();
    if let Some((next, id)) = (0..).zip(&all).find(|(next, id)| next != *id) {
        return Some(format!("the finding {next} has the id {id}"));
    }
    if report.format == Format::Refused {
        let mut errors = diagnostics.iter().filter(|said| said.severity == Severity::Error);
        let has_note = errors.any(|said| !said.notes.is_empty());
        return (!has_note).then(|| format!("it is refused, and no note says what to do: {diagnostics:?}"));
    }
    let listed: BTreeSet<&str> =
        report.resources.iter().chain(&report.drift).map(|each| each.address.as_str()).collect();
    // An address that has a secret in it is shown without.
    let is_listed = |address: &str| {
        let ends = |name: &&str| {
            name.split_once("(secret)")
                .is_some_and(|(start, end)| address.starts_with(start) && address.ends_with(end))
        };
        listed.contains(address) || listed.iter().any(ends)
    };
    whole(report.format, text)
        .into_iter()
        .find(|address| !is_listed(address))
        .map(|address| format!("{address} is missing"))
}

/// Whether every result equals the shortcut in `js/lazy/unchanged.ts`.
fn has_nothing_to_tell(comparison: &Comparison, resource: &Resource) -> bool {
    let Resource { id, stack, address, r#type, happens, counts, construct_name, template_form, .. } =
        resource.clone();
    let nothing = Outcome::default;
    *resource
        == Resource {
            id,
            stack,
            address,
            construct_name,
            template_form,
            r#type,
            happens,
            counts,
            ..nothing().into()
        }
        && comparison.really_changes(id) == ReallyChanges::No
        && comparison.affects(id) == Affects::default()
        && comparison.because(id).is_empty()
        && comparison.conversation(id).is_empty()
        && comparison.detailed_diff(id).is_empty()
        && comparison.findings(id).is_empty()
        && comparison.fixes(id).is_empty()
        && comparison.impact(id).is_none()
        && comparison.groups(id).is_empty()
}

/// The addresses of intact resources, for a text that contains only a plan.
fn whole(format: Format, text: &str) -> Vec<String> {
    let Ok(document) = read(text.as_bytes().to_vec(), Limits::default()) else { return Vec::new() };
    let at = |node: NodeId, name: &str| {
        (document.kind(node) == NodeKind::Map).then(|| document.member(node, name)).flatten()
    };
    let text = |node: NodeId| (document.kind(node) == NodeKind::String).then(|| document.text(node));
    let elements = |list: Option<NodeId>| -> Vec<NodeId> {
        list.filter(|list| document.kind(*list) == NodeKind::List)
            .map_or_default(|list| document.elements(list).collect())
    };
    let root = document.root();
    match format {
        Format::TerraformPlan => {
            let resources = elements(at(root, "resource_changes"));
            let is_whole = |resource: &NodeId| {
                let actions = elements(at(*resource, "change").and_then(|change| at(change, "actions")));
                actions.first().is_some_and(|action| document.kind(*action) == NodeKind::String)
            };
            resources
                .into_iter()
                .filter(is_whole)
                .filter_map(|resource| text(at(resource, "address")?))
                .collect()
        }
        Format::PulumiPreview => {
            elements(at(root, "steps")).into_iter().filter_map(|step| text(at(step, "urn")?)).collect()
        }
        Format::DatabricksPlan => {
            let entries = at(root, "plan").filter(|plan| document.kind(*plan) == NodeKind::Map);
            entries
                .into_iter()
                .flat_map(|plan| document.members(plan))
                .filter(|member| document.kind(member.value) == NodeKind::Map)
                .map(|member| document.text(member.key))
                .filter(|key| key.starts_with("resources."))
                .collect()
        }
        _ => Vec::new(),
    }
}
