//! Finds the smallest value around a difference that the configuration's syntax can assign.

use crate::model::{ATTRIBUTES, ConfigSyntax, ResourceChange};
use crate::plan::advice::attributes::ChangedAttributes;
use crate::resource::ReviewedResource;
use crate::schema::{Action, PropertyForm};
use json_diff::json::{Document, NodeKind};
use json_diff::path::{Path, Step};

#[derive(Clone)]
pub struct AssignedValue {
    pub path: Path,
    pub form: PropertyForm,
}

impl AssignedValue {
    fn of_start(path: &Path, length: usize, form: PropertyForm) -> AssignedValue {
        AssignedValue { path: Path(path.0.iter().take(length.max(1)).cloned().collect()), form }
    }
}

/// Returns the smallest assignable value around a difference, or the difference itself if that value cannot be copied whole.
pub fn assignment(
    changed: &ChangedAttributes,
    path: &Path,
    can_copy: &dyn Fn(&Path) -> bool,
) -> AssignedValue {
    let whole = enclosing_value(changed, path);
    let member = AssignedValue { path: path.clone(), form: PropertyForm::Member };
    if adds_map_entry(changed, path, &whole) {
        return member;
    }
    if whole.path == *path {
        return whole;
    }

    let documents = &changed.reviewed.documents;
    let is_visible = changed.reviewed.has_three_sides()
        || path.find(&documents.old).is_some()
        || path.find(&documents.new).is_some();
    let cannot_copy = has_reference(changed, &whole.path) || (is_visible && !can_copy(&whole.path));
    if cannot_copy { member } else { whole }
}

fn enclosing_value(changed: &ChangedAttributes, path: &Path) -> AssignedValue {
    let key_count = path.0.iter().take_while(|step| matches!(step, Step::Key(_))).count();
    let length = match changed.change.tool.syntax {
        ConfigSyntax::Blocks => return block_assignment(changed.change, &changed.reviewed, path),
        ConfigSyntax::Program if key_count == path.0.len() => key_count.saturating_sub(1),
        ConfigSyntax::Yaml | ConfigSyntax::Program => key_count,
        ConfigSyntax::Unknown => 1,
    };
    AssignedValue::of_start(path, length, PropertyForm::Attribute)
}

/// An update that adds one map entry is undone by editing only that entry.
fn adds_map_entry(changed: &ChangedAttributes, path: &Path, whole: &AssignedValue) -> bool {
    let documents = &changed.reviewed.documents;
    let is_map_entry = changed.change.tool.syntax == ConfigSyntax::Blocks
        && whole.form == PropertyForm::Attribute
        && path.0.len() == whole.path.0.len() + 1
        && matches!(path.0.last(), Some(Step::Key(_)));
    let is_added = path.find(&documents.old).is_none() && path.find(&documents.new).is_some();

    is_map_entry && is_added && changed.plan.happens(changed.index) == Action::Update
}

/// Copying such a value would hard-code the parts that come from another resource.
fn has_reference(changed: &ChangedAttributes, value: &Path) -> bool {
    let (plan, index) = (changed.plan, changed.index);
    plan.causal_attributes(index).iter().any(|attribute| {
        value.contains(attribute.path()) && attribute.is_unknown() && !plan.is_own(index, attribute)
    })
}

/// The first attribute along a path, or else the innermost block.
fn block_assignment(change: &ResourceChange, reviewed: &ReviewedResource, path: &Path) -> AssignedValue {
    if ATTRIBUTES.is_untyped(&change.r#type, &path.first_name()) {
        return AssignedValue::of_start(path, 1, PropertyForm::Untyped);
    }

    let mut block_length = 1;
    for length in (1..=path.0.len()).filter(|length| matches!(path.0[length - 1], Step::Key(_))) {
        if !is_block(change, reviewed, &path.0[..length]) {
            return AssignedValue::of_start(path, length, PropertyForm::Attribute);
        }
        block_length = length;
    }
    AssignedValue::of_start(path, block_length, PropertyForm::Block)
}

fn is_block(change: &ResourceChange, reviewed: &ReviewedResource, steps: &[Step]) -> bool {
    match &change.written {
        Some(written) if written.has_block(steps) => true,
        Some(written) if written.has_attribute(steps) => false,
        _ if change.printed.is_list_attribute(&Path(steps.to_vec())) => false,
        _ => is_object_list(&reviewed.documents.old, steps) || is_object_list(&reviewed.documents.new, steps),
    }
}

fn is_object_list(document: &Document, steps: &[Step]) -> bool {
    let list = Path(steps.to_vec()).find(document).filter(|list| document.kind(*list) == NodeKind::List);
    list.and_then(|list| document.elements(list).next())
        .is_some_and(|first| document.kind(first) == NodeKind::Map)
}
