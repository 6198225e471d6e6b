//! Builds the change of a resource or an output from its printed parts.

use super::body::ResourceBody;
use super::header::ResourceHeader;
use super::tree::{DiffEntry, DiffMark, DiffValue};
use super::values::SideWriter;
use crate::model::address::{type_in, without_instances};
use crate::model::{
    Gaps, OldObject, OmittedMembers, Printing, ResourceChange, Section, TerraformDetails, unmarked_copies,
};
use crate::read::tools::common::text_plan::TextPlan;
use crate::read::tools::terraform::plan::OTHER_REASONS;
use crate::read::tools::terraform::profile::{PROFILE, UNKNOWN_ADDRESS};
use crate::read::tools::terraform::retained::is_removal_requested;
use crate::read::tools::terraform::secrets;
use crate::schema::{Action, Stated};
use json_diff::path::Path;
use std::rc::Rc;

/// A change without values.
pub fn from_header(plan: &mut TextPlan, header: &ResourceHeader, action: Action) -> ResourceChange {
    let section = if header.is_drift { Section::Drift } else { Section::Planned };
    let address = if header.address.is_empty() { UNKNOWN_ADDRESS } else { header.address };
    let importing = (header.is_imported && action != Action::Import).then_some("importing");
    let reasons = header.reason.into_iter().chain(importing).map(str::to_owned).collect();
    let other_reasons = OTHER_REASONS.iter().filter(|(name, _)| header.reason == Some(name));
    ResourceChange {
        name: without_instances(address),
        previous_address: header.previous_address.map(str::to_owned),
        deposed: header.deposed.map(str::to_owned),
        terraform: TerraformDetails {
            deferred: header.is_deferred.then(|| "unknown".to_owned()),
            ..TerraformDetails::default()
        },
        stated: Some(Stated { action, reasons, order: header.order }),
        other_reasons: other_reasons.map(|(_, reason)| *reason).collect(),
        old_object: if action == Action::Forget { OldObject::Survives } else { OldObject::Managed },
        is_removal_requested: is_removal_requested(header.reason),
        delete_event: None,
        values: plan.values(None, None),
        ..ResourceChange::new(&PROFILE, section, address.to_owned(), type_in(header.address).to_owned())
    }
}

/// Converts a parsed resource to the plan model. If the header has no action, the replacement markers decide
/// it.
pub fn resource(
    plan: &mut TextPlan,
    writer: &mut SideWriter,
    header: &ResourceHeader,
    r#type: &str,
    body: ResourceBody,
) -> ResourceChange {
    if body.entries.is_empty() {
        return from_header(plan, header, header.action.unwrap_or(Action::Update));
    }

    let mark = match header.action {
        Some(Action::Create | Action::Read) => DiffMark::Add,
        Some(Action::Delete | Action::Forget) => DiffMark::Remove,
        _ => DiffMark::Same,
    };
    let omitted = omitted_members(header, &body);
    let shown_secrets = shown_secrets(r#type, &body.entries);
    let list_attributes = list_attributes(&body.entries);
    let facts = writer.write(&DiffEntry {
        mark,
        is_block: true,
        value: DiffValue::object(body.entries),
        ..DiffEntry::default()
    });

    let is_forced = !facts.replace_paths.is_empty();
    let action = header.action.unwrap_or(if is_forced { Action::Replace } else { Action::Update });
    // If no attribute is marked as forcing the replacement, take the partly unknown ones as configured. A
    // replacement would make a computed attribute unknown as a whole.
    let configured = (action == Action::Replace && !is_forced).then(|| Rc::new(facts.partly_unknown));

    let [old, new] = written(writer);
    let values = plan.values(old, new);
    let mut change = from_header(plan, header, action);
    change.terraform.unknown_is_computed = action != Action::Update;
    change.terraform.remarked = body.remarked;

    ResourceChange {
        values,
        replace_paths: if action == Action::Replace { facts.replace_paths } else { Vec::new() },
        printed: Printing {
            valueless_changes: facts.valueless_changes,
            redacted_paths: facts.redacted_paths,
            set_paths: facts.set_paths,
            list_attributes,
            unknown_map_entries: facts.unknown_map_entries,
            gaps: Gaps { omitted, ..facts.gaps },
            inexact_paths: facts.inexact_paths,
            is_redacted: facts.is_redacted || body.damage.is_some(),
            ..Printing::default()
        },
        secrets: facts.sensitive_paths.iter().flat_map(unmarked_copies).chain(shown_secrets).collect(),
        changes_secrecy: body.changes_sensitivity && action == Action::Update,
        unknown: Rc::new(facts.unknown),
        open_references: configured.clone().unwrap_or_default(),
        configured,
        ..change
    }
}

fn omitted_members(header: &ResourceHeader, body: &ResourceBody) -> OmittedMembers {
    match header.action {
        _ if body.damage.is_some() => OmittedMembers::AttributesAndBlocks,
        Some(Action::Create | Action::Delete) => OmittedMembers::Nothing,
        _ if body.hides_blocks == Some(false) => OmittedMembers::Attributes,
        _ => OmittedMembers::AttributesAndBlocks,
    }
}

pub fn output(plan: &mut TextPlan, writer: &mut SideWriter, entry: &DiffEntry) -> Option<ResourceChange> {
    let name = entry.key.as_deref()?;
    let action = match entry.mark {
        DiffMark::Add => Action::Create,
        DiffMark::Remove => Action::Delete,
        DiffMark::Change => Action::Update,
        DiffMark::Same => Action::NoOp,
    };
    let facts = writer.write(entry);
    let [old, new] = written(writer);
    Some(ResourceChange {
        stated: Some(Stated { action, reasons: Vec::new(), order: None }),
        values: plan.values(old, new),
        printed: Printing {
            is_redacted: facts.is_redacted || !facts.valueless_changes.is_empty(),
            ..Printing::default()
        },
        ..ResourceChange::new(&PROFILE, Section::Output, name.to_owned(), "output".to_owned())
    })
}

fn written(writer: &SideWriter) -> [Option<&str>; 2] {
    writer.json.each_ref().map(|json| (!json.is_empty()).then_some(json.as_str()))
}

/// Old providers print some secrets. Blocks are left visible, because only some of their attributes are secret.
fn shown_secrets(r#type: &str, entries: &[DiffEntry]) -> Vec<Path> {
    let is_attribute =
        |name: &str| entries.iter().any(|entry| !entry.is_block && entry.key.as_deref() == Some(name));
    secrets::of_type(r#type).filter(|path| is_attribute(&path.first_name())).collect()
}

/// The keys that lead to the attributes of a block, or of its nested blocks, that are lists of objects.
fn list_attributes(block: &[DiffEntry]) -> Vec<Vec<String>> {
    // Terraform 0.11 prints both kinds of list alike, and its elements are read as blocks.
    let is_object = |element: &DiffEntry| !element.is_block && matches!(element.value, DiffValue::Object(_));

    let mut found = Vec::new();
    for entry in block {
        let inner_paths = match &entry.value {
            DiffValue::Object(members) if entry.is_block => list_attributes(members),
            DiffValue::List(elements) if elements.iter().any(is_object) => vec![Vec::new()],
            _ => continue,
        };
        for mut keys in inner_paths {
            keys.insert(0, entry.key.as_deref().unwrap_or_default().to_owned());
            found.push(keys);
        }
    }
    found
}
