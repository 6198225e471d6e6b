//! Steps about properties: written as they are recorded, changed in place, left to another resource, or ignored.

use super::step::step;
use crate::decide::SiteDecision;
use crate::model::{ATTRIBUTES, ConfigSyntax, ResourceChange, WrittenResource};
use crate::plan::{ChangeCause, ReviewedPlan, is_derived};
use crate::report::ReviewedResource;
use crate::schema::{Action, ChangedBy, Event, Fix, FixKind, FixedProperty};
use json_diff::json::NodeKind;
use json_diff::path::{Path, PathSyntax, Step};
use std::collections::BTreeSet;

/// The longest recorded value that somebody would copy into a program, in bytes.
const LONGEST: usize = 10_000;

/// The most properties that are written down: of more, nobody copies the values.
const PROPERTIES: usize = 100;

/// Instances of one resource that are held against one another; of more, nobody writes down one value.
const INSTANCES: usize = 100;

/// The steps about what differs and is not taken from another resource.
pub fn fixes(plan: &ReviewedPlan, index: usize) -> Vec<Fix> {
    let all = plan.causes(index as u32);
    let causes: Vec<&ChangeCause> = all.iter().filter(|cause| plan.is_own(index, cause)).collect();
    let Some(reviewed) = plan.resource(index as u32) else { return Vec::new() };
    // What the program neither set nor sets is not for it to change.
    let is_there = |cause: &&ChangeCause| {
        let property = Path(vec![Step::Key(cause.difference.property())]);
        [&reviewed.documents.old, &reviewed.documents.new].iter().any(|side| property.find(side).is_some())
    };
    if causes.is_empty() || !reviewed.has_three_sides() && !causes.iter().any(is_there) {
        return Vec::new();
    }
    let change = &plan.changes()[index];
    let with = |kind, properties: Vec<FixedProperty>| Fix { properties, ..step(plan, kind, index) };
    let names: BTreeSet<String> = causes.iter().map(|cause| cause.difference.property()).collect();
    let named: Vec<FixedProperty> = names.iter().map(|name| named(name, None)).collect();
    if let [ChangeCause { other_name: Some(other), .. }] = causes.as_slice() {
        return vec![Fix { other: Some(other.clone()), ..with(FixKind::Rename, named) }];
    }
    if causes.iter().all(|cause| cause.is_unreturned) {
        return vec![with(FixKind::Return, named)];
    }
    let is_replaced = plan.happens(index) == Action::Replace && names.len() <= PROPERTIES;
    let replaced = names.iter().filter(|_| is_replaced);
    let switches: Vec<FixedProperty> = replaced.filter_map(|name| switch(&reviewed, name)).collect();
    // A part of it that another resource gives would be written as it was there.
    let is_given =
        all.iter().any(|cause| !plan.is_own(index, cause) && names.contains(&cause.difference.property()));
    // What had the id of an object that goes would hold on to it.
    let is_lost = |name: &String| {
        let is_taken = change.open_references.contains(name)
            || change.dependencies.iter().any(|used| used.property.as_ref() == Some(name));
        let text = || plan.old_text(index, &Path(vec![Step::Key(name.clone())]));
        is_taken && text().is_some_and(|text| plan.has_lost_id(index, &text))
    };
    let is_bound = is_given || names.iter().any(is_lost);
    let recorded = if is_bound { None } else { recorded(plan, index, &reviewed, &causes) };
    let rival = causes.iter().find_map(|cause| cause.rival);
    let mut fixes = Vec::new();
    if let Some(rival) = rival {
        let other = Some(plan.changes()[rival].address.clone());
        fixes.push(Fix { other, ..with(FixKind::Yield, named.clone()) });
    }
    let late = plan.because(index as u32).into_iter().find(|because| because.event == Some(Event::ReadLate));
    fixes.extend(late.map(|late| Fix { other: late.of, ..with(FixKind::ReadEarly, named.clone()) }));
    if !switches.is_empty() {
        fixes.push(with(FixKind::InPlace, switches));
    }
    let source = names.iter().next().and_then(|name| change.written.as_ref()?.sources.get(name));
    let kept = recorded.filter(|_| rival.is_none()).map(|recorded| Fix {
        other: source.filter(|_| names.len() == 1).cloned(),
        ..with(FixKind::Keep, recorded)
    });
    fixes.extend(kept);
    // With three sides only what somebody changed at the service can be ignored: the program's own changes are made all the same.
    let is_of_program = || {
        let findings = reviewed.findings();
        let is_cause = |path: &str| causes.iter().any(|cause| cause.difference.path == path);
        findings.iter().any(|finding| finding.side != ChangedBy::Remote && is_cause(&finding.path))
    };
    let can_be_ignored = !is_bound && (!reviewed.has_three_sides() || !is_of_program());
    if can_be_ignored {
        fixes.push(with(FixKind::Ignore, named));
    }
    fixes
}

/// The properties that really differ.
pub fn differing(plan: &ReviewedPlan, index: usize) -> Vec<FixedProperty> {
    let names =
        plan.resource(index as u32).map(|reviewed| reviewed.decision().properties(SiteDecision::is_real));
    names.unwrap_or_default().iter().map(|name| named(name, None)).collect()
}

pub fn named(name: &str, recorded: Option<String>) -> FixedProperty {
    FixedProperty { blocks: Vec::new(), name: name.to_owned(), recorded }
}

/// The switch that lets a property change in place, if it is the other way now.
fn switch(reviewed: &ReviewedResource, property: &str) -> Option<FixedProperty> {
    let document = &reviewed.documents.new;
    let name = format!("{property}{}", ATTRIBUTES.replace_switch_suffix);
    let switch = Path(vec![Step::Key(name.clone())]).find(document)?;
    (document.kind(switch) == NodeKind::True).then(|| named(&name, Some("false".to_owned())))
}

/// What is recorded of the properties that differ; nothing unless all of it can be written.
fn recorded(
    plan: &ReviewedPlan,
    index: usize,
    reviewed: &ReviewedResource,
    causes: &[&ChangeCause],
) -> Option<Vec<FixedProperty>> {
    let change = &plan.changes()[index];
    let mut attributes = Vec::new();
    for cause in causes {
        let path = Path::parse(&cause.difference.path, PathSyntax::Own).ok()?;
        let attribute = attribute(change.tool.syntax, change.written.as_deref(), &path)?;
        if attributes.contains(&attribute) {
            continue;
        }
        if attributes.len() == PROPERTIES {
            return None;
        }
        attributes.push(attribute);
    }
    let mut all: Vec<FixedProperty> = Vec::new();
    for attribute in attributes {
        if is_derived(&attribute.first_name()) || may_be_block(change, reviewed, &attribute) {
            return None;
        }
        let recorded = reviewed.recorded(&attribute)?;
        let new = &reviewed.documents.new;
        if attribute.find(new).is_some_and(|node| new.raw(node) == recorded) {
            // It is written so already.
            return None;
        }
        let mut blocks: Vec<String> = attribute.0.iter().filter_map(key).collect();
        let property = FixedProperty { name: blocks.pop()?, blocks, recorded: Some(recorded) };
        let is_long = property.recorded.as_ref().is_some_and(|value| value.len() > LONGEST);
        if is_long || ATTRIBUTES.hashed.contains(&property.name) {
            return None;
        }
        if !is_same_for_all(plan, index, &attribute) {
            return None;
        }
        all.push(property);
    }
    Some(all)
}

/// Whether something is recorded as blocks are, and the program does not show that it is none: all of its blocks may have been taken out.
fn may_be_block(change: &ResourceChange, reviewed: &ReviewedResource, attribute: &Path) -> bool {
    let old = &reviewed.documents.old;
    let is_written = || {
        let written = change.written.as_ref();
        attribute.0.len() == 1
            && written.is_some_and(|written| written.properties.contains(&attribute.first_name()))
    };
    let has_objects = |list| {
        old.kind(list) == NodeKind::List && old.elements(list).any(|item| old.kind(item) == NodeKind::Map)
    };
    change.tool.syntax == ConfigSyntax::Blocks
        && attribute.find(old).is_some_and(has_objects)
        && !is_written()
}

/// Whether all instances of a resource have the same recorded: what is written of one is written of all.
fn is_same_for_all(plan: &ReviewedPlan, index: usize, path: &Path) -> bool {
    let instances = plan.instances_of(index);
    let existing = instances.iter().filter(|index| plan.happens(**index) != Action::Create);
    let mut recorded = existing.map(|index| plan.old_text(*index, path));
    let first = recorded.next();
    instances.len() <= INSTANCES && recorded.all(|other| Some(other) == first)
}

/// The attribute that a difference is in, with the blocks around it; nothing if it is a whole block. In YAML everything can be written by
/// itself, in a program of Pulumi an object: what else its property holds may have changed on purpose.
fn attribute(syntax: ConfigSyntax, written: Option<&WrittenResource>, path: &Path) -> Option<Path> {
    let is_plain = !path.0.is_empty() && path.0.iter().all(|step| key(step).is_some());
    match syntax {
        ConfigSyntax::Yaml if is_plain => return Some(path.clone()),
        ConfigSyntax::Program if is_plain => {
            return Some(Path(path.0[..path.0.len().saturating_sub(1).max(1)].to_vec()));
        }
        _ => {}
    }
    let mut names = Vec::new();
    for (index, step) in path.0.iter().enumerate() {
        names.extend(key(step));
        let is_block = written.is_some_and(|written| written.blocks.contains(&names.join(".")));
        if !is_block && key(step).is_some() {
            return Some(Path(path.0[..=index].to_vec()));
        }
    }
    None
}

fn key(step: &Step) -> Option<String> {
    if let Step::Key(key) = step { Some(key.clone()) } else { None }
}
