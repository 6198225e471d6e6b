//! The values of a row.

use crate::resource::review::ReviewedResource;
use crate::schema::{Cause, DiffRow, ReallyChanges, ShownValue};
use json_diff::json::NodeKind;
use json_diff::kinds::ChangeKind;
use resource_diff::decide::SiteContext;
use resource_diff::syntax::cursor::Cursor;

/// Deeper values are copied as they are written.
const MAX_DEPTH: usize = 32;

/// Both values, masked. They include their unknown members, and in a plan a whole element omits its empty ones.
pub fn row_values(
    reviewed: &ReviewedResource,
    context: &SiteContext,
    is_plan: bool,
) -> [Option<ShownValue>; 2] {
    let masking = &reviewed.explained.masking;
    let is_element = context.site.kind != ChangeKind::Update
        && !context.differences.paths.ends_with_key(context.site.path);
    let sides = [(context.documents.old, context.old), (context.documents.new, context.new)];

    let mut shown = masking.shown(context);
    for (shown, (document, node)) in shown.iter_mut().zip(sides) {
        let (Some(shown), Some(node)) = (shown, node) else { continue };
        let value = Cursor::at(document, node);
        if !value.is_container() || value.is_special() {
            continue;
        }

        let is_redacted_whole = shown.text.is_none() && shown.redacted_text.is_none();
        if is_redacted_whole && is_element && !reviewed.has_positional_scope(&context.path()) {
            shown.redacted_text = masking.by_member(context, value, is_plan);
        } else if shown.text.is_some() && (is_element || value.is_opaque()) {
            // Keep the empty members of a block that has only zero values: one of them may be what the
            // provider does not read back.
            let omits_empty = is_plan && is_element && !value.members().all(|(_, member)| member.is_zero());
            shown.text = Some(json_of(value, omits_empty, MAX_DEPTH));
        }
    }
    shown
}

/// The source text of a collection lacks the members that Terraform marks as unknown.
pub fn with_unknown_members(mut shown: ShownValue, value: Cursor) -> ShownValue {
    if shown.text.is_some() && value.is_container() && value.is_opaque() && !value.is_special() {
        shown.text = Some(json_of(value, false, MAX_DEPTH));
    }
    shown
}

fn json_of(value: Cursor, omits_empty: bool, depth: usize) -> String {
    let inner = |child| json_of(child, omits_empty, depth - 1);
    match value.kind() {
        NodeKind::List if depth > 0 => {
            format!("[{}]", value.elements().map(inner).collect::<Vec<_>>().join(","))
        }
        NodeKind::Map if depth > 0 => {
            let members = value.entries().filter(|(_, member)| !(omits_empty && is_empty(*member)));
            // Keep the empty members of a nested object: it may be a map, in which an empty value counts.
            let member_json = |member: Cursor| json_of(member, omits_empty && !member.is_map(), depth - 1);
            let members: Vec<String> =
                members.map(|(key, member)| format!("{}:{}", key.json(), member_json(member))).collect();
            format!("{{{}}}", members.join(","))
        }
        _ => value.json().to_owned(),
    }
}

fn is_empty(value: Cursor) -> bool {
    match value.kind() {
        NodeKind::List => !value.has_elements(),
        NodeKind::String => value.json() == "\"\"",
        kind => kind == NodeKind::Null,
    }
}

/// Whether a row is more than a move, a computed value or the notation of an empty one.
pub fn is_edit(row: &DiffRow) -> bool {
    let is_noise =
        row.computed || row.moves.is_some() || matches!(row.cause, Cause::Empty | Cause::NullMissing);
    row.class.has_effect() && row.really_changes != ReallyChanges::ProbablyNot && !is_noise
}

/// Whether it is also more than a type mismatch that may be harmless.
pub fn is_value_edit(row: &DiffRow) -> bool {
    is_edit(row) && (row.really_changes == ReallyChanges::Yes || !row.is_scalar_mismatch())
}
