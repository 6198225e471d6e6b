//! Lists the declarations that differ between two templates.

use super::edits::EditUsers;
use super::update::StackUpdate;
use super::{sam, transforms};
use crate::read::tools::cloudformation::display::declarations::ChangedDeclaration;
use crate::read::tools::cloudformation::secrets::masks::DeclarationMasks;
use crate::read::tools::cloudformation::values::transition::{Declaration, Transition};
use crate::read::tools::cloudformation::values::value::Expr;
use crate::read::tools::cloudformation::values::written::{
    LeafPair, SectionEntry, changed_entries, changed_section, leaves,
};
use crate::schema::Action;
use resource_diff::syntax::cursor::Cursor;

pub fn changed_declarations(
    templates: [Cursor; 2],
    update: &StackUpdate,
    users: &EditUsers,
) -> Vec<ChangedDeclaration> {
    let mut entries = Vec::new();
    if let Some(sides) = changed_section(templates, Declaration::Transform) {
        entries.push((Declaration::Transform, String::new(), sides));
    }
    for kind in [Declaration::Parameter, Declaration::Condition, Declaration::Mapping, Declaration::Rule] {
        entries.extend(changed_entries(templates, kind));
    }
    entries.extend(unshown_globals(templates, &update.resources.all));
    if entries.is_empty() {
        return Vec::new();
    }

    let mut masks = DeclarationMasks::of_templates(templates, &update.parameters);
    let may_hide_uses = templates.into_iter().any(transforms::may_hide_uses);
    let mut declarations = Vec::new();
    for (kind, name, sides) in entries {
        masks.has_unseen_uses = may_hide_uses && !users.contains_key(&(kind, name.clone()));
        declarations.push(ChangedDeclaration::new(kind, name, sides, &masks));
    }
    declarations
}

/// The edits of `Globals` that every resource overrides, or that apply only to what SAM generates.
fn unshown_globals(templates: [Cursor; 2], resources: &[Transition]) -> Vec<SectionEntry> {
    let Some(globals) = changed_section(templates, Declaration::Global) else { return Vec::new() };
    let written = templates.map(|template| Expr::as_written(template.get("Resources")));

    let mut entries = Vec::new();
    for leaf in leaves(globals.each_ref()) {
        if leaf.differs() && !resources.iter().any(|resource| shows_global(resource, &written, &leaf)) {
            entries.push((Declaration::Global, leaf.keys.join("."), leaf.sides.map(Expr::clone)));
        }
    }
    entries
}

/// `written` has the old and the new `Resources`, with their inherited properties.
fn shows_global(resource: &Transition, written: &[Expr; 2], global: &LeafPair) -> bool {
    let [section, path @ ..] = &global.keys[..] else { return false };
    if sam::globals_section(&resource.latest().r#type) != Some(section) {
        return false;
    }

    let is_listed = match resource.action {
        Action::Create => global.sides[0].is_absent(),
        Action::Delete => global.sides[1].is_absent() && resource.new.is_none(),
        _ => path.first().is_some_and(|property| resource.changed.contains_key(*property)),
    };
    let [old, new] = written.each_ref().map(|side| side.get(&resource.id).get("Properties").at(path));
    is_listed && old != new && includes(old, global.sides[0]) && includes(new, global.sides[1])
}

fn includes(merged: &Expr, global: &Expr) -> bool {
    match (merged, global) {
        (Expr::List(merged), Expr::List(global)) => merged.starts_with(global),
        _ => global.is_absent() || merged == global,
    }
}
