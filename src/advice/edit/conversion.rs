//! Builds the fix for a type mismatch, which names each value and its old type.
//!
//! If `triggers_replace = { host = var.host, port = var.port }` goes from `"80"` to `80`, the fix is to write
//! `triggers_replace.port` as a string. A copy of the old attribute would replace both references, and undo
//! any other edit in it.

use super::location::common_argument;
use super::shared_mismatch::{affected_call, is_lossless_at, other_instances, supplies_milder_change};
use super::{Restoration, inner_value};
use crate::advice::attributes::{ChangedAttributes, Selection};
use crate::advice::situation::{
    ConvertedValue, Edit, EditedInput, StringDifference, TypeConversion, ValueSource,
};
use crate::diff::decide::Documents;
use crate::diff::equivalence::is_lossless_mismatch;
use crate::plan::{CausalAttribute, has_words};
use crate::schema::{Cause, ChangedBy, DiffRow, EditSource, ReallyChanges};
use crate::syntax::cursor::Cursor;
use json_diff::json::{self, Document, Limits};
use json_diff::path::Path;

/// Builds the conversion of the selected scalars, also inside a JSON string. `None` unless it restores all of
/// them exactly.
pub fn conversion(selected: &Selection) -> Option<TypeConversion> {
    let Selection { changed, attributes, .. } = selected;
    // After drift, the configuration already has the old type.
    let may_be_retyped = |attribute: &&CausalAttribute| {
        attribute.difference.side == ChangedBy::Local
            && ((is_scalar(attribute) && attribute.is_spurious()) || changed.may_hold_mismatch(attribute))
    };
    if !attributes.iter().all(may_be_retyped) {
        return None;
    }

    Some(build_conversion(selected, mismatched_values(selected)?))
}

fn build_conversion(selected: &Selection, values: Vec<ConvertedValue>) -> TypeConversion {
    let Selection { changed, attributes, .. } = selected;
    let paths: Vec<Path> = attributes.iter().map(|attribute| attribute.path().clone()).collect();
    let is_literal = paths.iter().all(|path| changed.has_reference(path) == Some(false));
    let mut conversion = TypeConversion {
        values,
        input: None,
        is_literal,
        is_in_collection: attributes.iter().any(|each| is_scalar(each) && each.path().0.len() > 1),
        other_instances: other_instances(changed, &paths, is_literal),
        call: if is_literal { None } else { affected_call(changed, &paths) },
        snippet: None,
        in_string: (!selected.are_spurious()).then(|| string_difference(selected)),
        source: sole_reference(changed, &paths),
    };
    locate_input(selected, &mut conversion);
    protect_other_calls(changed, &mut conversion);
    conversion.snippet = constant_edit(selected, &paths, &conversion);
    conversion
}

fn sole_reference(changed: &ChangedAttributes, paths: &[Path]) -> Option<ValueSource> {
    let [path] = paths else { return None };
    Some(ValueSource::of_reference(changed.change.written.as_ref()?.source(&path.0)?))
}

/// The rows inside a string do not show its whitespace and key order, which a conversion does not restore.
fn string_difference(Selection { changed, attributes, .. }: &Selection) -> StringDifference {
    let Documents { old, new, .. } = &changed.reviewed.documents;
    let mut difference = StringDifference::OnlyTypes;
    for attribute in attributes.iter().filter(|attribute| !attribute.is_spurious()) {
        let path = attribute.path();
        let unquoted = |side: &Document| Some(side.raw(path.find(side)?).replace(['"', '\'', '\\'], ""));
        let is_inexact = changed.change.printed.inexact_paths.contains(path);
        if unquoted(old) != unquoted(new) {
            return StringDifference::Reformatted;
        }
        if is_inexact || attribute.difference.really_changes() == ReallyChanges::Yes {
            difference = StringDifference::Other;
        }
    }
    difference
}

fn is_scalar(attribute: &CausalAttribute) -> bool {
    attribute.difference.cause == Cause::Type
}

fn mismatched_values(Selection { changed, attributes, .. }: &Selection) -> Option<Vec<ConvertedValue>> {
    let rows = changed.plan.rows(changed.index);
    let mut values = Vec::new();
    for attribute in attributes {
        let path = attribute.path().to_string();
        let count = values.len();
        for row in rows.iter().filter(|row| *row.within.as_ref().unwrap_or(&row.path) == path) {
            values.push(mismatched_value(changed, attribute, row)?);
        }
        if values.len() == count {
            return None;
        }
    }
    Some(values)
}

fn mismatched_value(
    changed: &ChangedAttributes,
    attribute: &CausalAttribute,
    row: &DiffRow,
) -> Option<ConvertedValue> {
    let (old, new) = (row.old.as_ref()?, row.new.as_ref()?);
    let is_lossless = match (&old.text, &new.text) {
        (Some(old), Some(new)) => is_lossless_mismatch(old, new),
        _ => row.is_scalar_mismatch() && is_lossless_at(&changed.reviewed.documents, attribute.path()),
    };

    is_lossless.then(|| ConvertedValue {
        label: row.label.clone(),
        old_type: old.r#type,
        recorded: inner_value(row.clone()).and_then(|value| value.recorded),
    })
}

/// The edit that copies the old values, if the configuration has only constants in their place.
fn constant_edit(selected: &Selection, paths: &[Path], conversion: &TypeConversion) -> Option<Edit> {
    let written = selected.changed.change.written.as_ref()?;
    let is_constant = match conversion.input {
        Some(_) => conversion.is_literal && !conversion.call.as_ref().is_some_and(|call| call.shares_literal),
        None => paths.iter().all(|path| written.is_constant(&path.0)),
    };
    if !is_constant {
        return None;
    }

    let edit = Restoration { selected, is_undo: !selected.are_spurious() }.edit(paths);
    edit.is_literal.then_some(edit)
}

/// Names a module input if the caller wrote the new type there, if the module cannot be edited, or if an edit
/// there would replace another call's resource. Otherwise the module's variable may convert whatever it gets.
fn locate_input(selected: &Selection, conversion: &mut TypeConversion) {
    let needs_input = conversion.call.is_some() && !is_defined_in_module(selected, &conversion.values);

    let Some((argument, constant)) = common_argument(selected) else {
        if needs_input {
            conversion.input = referenced_input(selected, &conversion.values);
        }
        return;
    };
    let constant = constant.and_then(|json| json::read(json.into_bytes(), Limits::default()).ok());
    let written_by_caller = constant.filter(|constant| {
        has_new_types(selected, constant, &conversion.values) && !was_passed_before(selected, constant)
    });

    let is_place_to_edit = written_by_caller.is_some()
        || selected.changed.is_external()
        || (needs_input && supplies_values(selected, &argument, &conversion.values));
    if is_place_to_edit {
        conversion.is_literal = written_by_caller.is_some();
        conversion.is_in_collection =
            written_by_caller.is_some_and(|constant| constant.raw(constant.root()).starts_with(['{', '[']));
        conversion.input = Some(EditedInput { module: argument.block, name: argument.name });
    }
}

/// Whether the input is the only one in the expression, or visibly holds every value. `common_argument` rules
/// out an input that an unchanged resource uses, so it can return `name` for a retyped `port` in
/// `{ port = var.port, name = var.name }`.
fn supplies_values(selected: &Selection, argument: &EditSource, values: &[ConvertedValue]) -> bool {
    let written = selected.changed.change.written.as_ref();
    let Some(trace) = written.and_then(|written| written.trace(&selected.lead.path().0)) else {
        return false;
    };

    let (own, others): (Vec<_>, Vec<_>) =
        trace.origins.iter().partition(|origin| origin.argument.as_ref() == Some(argument));
    let is_only_input =
        others.is_empty() && !trace.has_untraced_inputs && trace.unset.iter().all(|unset| unset == argument);

    let constants = || own.iter().filter_map(|origin| origin.constant.as_deref());
    is_only_input || values.iter().all(|value| constants().any(|constant| holds(constant, value)))
}

/// Whether a constant has the value, in any type. A hidden value is never found.
fn holds(constant: &str, value: &ConvertedValue) -> bool {
    value.recorded.as_deref().is_some_and(|json| has_words(constant, json.trim_matches('"')))
}

/// Keeps the fix from changing an input that is set inside a wrapper, if an unaffected call may use it too.
fn protect_other_calls(changed: &ChangedAttributes, conversion: &mut TypeConversion) {
    let (Some(input), Some(call)) = (&conversion.input, &mut conversion.call) else { return };
    let is_in_wrapper = input.module.strip_prefix(&call.module).is_some_and(|inner| inner.starts_with('.'));
    if !is_in_wrapper {
        return;
    }

    // A literal cannot be changed through the wrapper's inputs, so the fix still names its place.
    if conversion.is_literal {
        call.shares_literal = supplies_milder_change(changed, &input.module);
    } else {
        conversion.input = None;
    }
}

/// Whether the plan shows every input that the call passes to the expression, and none holds a retyped value.
/// That is then a variable's default, or a literal as in `{ port = 80, name = var.name }`.
fn is_defined_in_module(selected: &Selection, values: &[ConvertedValue]) -> bool {
    let written = selected.changed.change.written.as_ref();
    let Some(trace) = written.and_then(|written| written.trace(&selected.lead.path().0)) else {
        return false;
    };

    let lacks_values = |constant: &str| {
        let mut texts = values.iter().map(|value| value.recorded.as_deref());
        texts.all(|json| json.is_some_and(|json| !has_words(constant, json.trim_matches('"'))))
    };
    trace.origins.iter().all(|origin| origin.constant.as_deref().is_some_and(lacks_values))
}

/// The only module input in the expression of a single value, or else the one that has the value's name.
fn referenced_input(selected: &Selection, values: &[ConvertedValue]) -> Option<EditedInput> {
    let [value] = values else { return None };
    let trace = selected.changed.change.written.as_ref()?.trace(&selected.lead.path().0)?;
    let is_fully_traced = !trace.has_untraced_inputs && trace.unset.is_empty();
    let key = value.label.rsplit('.').next()?;
    let attribute =
        Cursor::root(&selected.changed.reviewed.documents.new).get(&selected.lead.path().first_name())?;
    let is_unique_key = attribute.json().matches(key).count() <= 1;

    let arguments = || trace.origins.iter().map(|origin| origin.argument.as_ref());
    let is_only = |argument: &EditSource| is_fully_traced && arguments().all(|other| other == Some(argument));
    let (found, constant) = trace.origins.iter().find_map(|origin| {
        let argument = origin.argument.as_ref()?;
        let is_candidate = (is_unique_key && argument.name == key) || is_only(argument);
        is_candidate.then_some((argument, origin.constant.as_deref()))
    })?;

    // Check only the first match, because a wrapper can have an unrelated input with the same name.
    let is_other_constant = constant.is_some_and(|constant| !holds(constant, value));
    if is_other_constant && !is_only(found) {
        return None;
    }
    Some(EditedInput { module: found.block.clone(), name: found.name.clone() })
}

/// Whether a constant has every value in its new type: under the same key, or anywhere if it has none in its
/// old type.
fn has_new_types(selected: &Selection, constant: &Document, values: &[ConvertedValue]) -> bool {
    let parts: Vec<&str> = constant.descendants(constant.root()).map(|node| constant.raw(node)).collect();
    let is_retyped =
        |old: &str| !parts.contains(&old) && parts.iter().any(|part| is_lossless_mismatch(old, part));

    // The documents have a value that its row hides, and only the rows have one inside a string.
    let old = &selected.changed.reviewed.documents.old;
    let is_retyped_scalar = |attribute: &&CausalAttribute| {
        let Some(before) = attribute.path().find(old).map(|node| old.raw(node)) else { return false };
        let same_key = Path(attribute.path().0.get(1..).unwrap_or_default().to_vec()).find(constant);
        same_key.is_some_and(|node| is_lossless_mismatch(before, constant.raw(node))) || is_retyped(before)
    };
    selected.attributes.iter().all(is_retyped_scalar)
        || values.iter().all(|value| value.recorded.as_deref().is_some_and(is_retyped))
}

/// Whether an attribute already held the constant as it is now. The caller may then not have changed it, and
/// converting it would change that other use: `{ a = tostring(var.v), b = var.v }`.
fn was_passed_before(selected: &Selection, constant: &Document) -> bool {
    let old = &selected.changed.reviewed.documents.old;
    let input = constant.raw(constant.root());
    selected.attributes.iter().any(|attribute| {
        let whole = Path(attribute.path().0.get(..1).unwrap_or_default().to_vec()).find(old);
        whole.is_some_and(|whole| old.descendants(whole).any(|node| old.raw(node) == input))
    })
}
