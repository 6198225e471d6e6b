//! Tells a difference that nobody intended from an edit, which a fix reverts only if it was unintended.

use super::edit::is_masked;
use crate::pair::conclusion::{PairDifference, PairDifferences};
use crate::providers::facts::Mistyped;
use crate::schema::{Cause, Classification, ReallyChanges, ValueType};
use json_diff::pulumi_value;
use resource_diff::decide::SiteContext;
use resource_diff::syntax::cursor::Cursor;

/// From 2^53 on, different integers round to the same double.
const MAX_EXACT_INTEGER: f64 = 9_007_199_254_740_992.0;

/// Whether the new value should be the old one: it is equivalent, or a conversion has changed it, as from
/// `"14.10"` to `14.1`.
pub fn is_noise(differences: &PairDifferences, difference: &PairDifference) -> bool {
    let really_changes = difference.assessed.really_changes();
    // If the API server rejects the old value's type, the new value is a correction, not noise.
    if differences.mistyped_in_old.contains(&difference.assessed.path) {
        return false;
    }
    // An unquoted word such as `off` is noise only if Old has that same word as a string. Whoever wrote `off`
    // did not mean the old `"false"`.
    let [old, new] = difference.values();
    if let Some(wrong) = differences.mistyped.iter().find(|wrong| has_respelled(new, wrong)) {
        return wrong.converted.as_deref() == old.map(Cursor::json);
    }
    if really_changes.is_spurious() {
        return true;
    }

    let Some(context) = difference.context else { return true };
    let SiteContext { documents, old: Some(old), new: Some(_), .. } = context else { return false };
    let mistyped = differences.mistyped.iter().find(|wrong| wrong.path == difference.assessed.path);
    if mistyped.is_some_and(|wrong| wrong.converted.as_deref() == Some(documents.old.raw(old))) {
        return true;
    }
    if difference.assessed.class != Classification::Different || difference.assessed.cause == Cause::Unknown {
        return false;
    }

    is_accidental_conversion(differences, difference, &context)
}

/// Whether the values differ in type, and the new one looks like an unintended conversion of the old one.
fn is_accidental_conversion(
    differences: &PairDifferences,
    difference: &PairDifference,
    context: &SiteContext,
) -> bool {
    let SiteContext { documents, old: Some(old), new: Some(new), .. } = *context else { return false };
    let really_changes = difference.assessed.really_changes();

    let types = [pulumi_value::type_of(documents.old, old), pulumi_value::type_of(documents.new, new)];
    let is_data = |each: &ValueType| {
        matches!(
            each,
            ValueType::String | ValueType::Number | ValueType::Boolean | ValueType::List | ValueType::Map
        )
    };
    if types[0] == types[1] || !types.iter().all(is_data) {
        return false;
    }

    // Do not call it an accident if Old may be the service's form, such as an ID expanded to an object or a
    // joined list. New should not send that form. An object in New may set more than its ID, so it is no
    // accident either.
    let is_expanded = difference.assessed.cause == Cause::Reference;
    let has_container = types.iter().any(|each| matches!(each, ValueType::List | ValueType::Map));
    if is_expanded || (has_container && difference.assessed.suggested.is_none()) {
        return false;
    }

    let is_same_number =
        as_number(documents.old.raw(old)).is_some_and(|old| Some(old) == as_number(documents.new.raw(new)));
    let is_deliberate = is_same_number
        && match types {
            // Quoting the same number is deliberate: it is how users stop it from losing digits.
            [ValueType::Number, ValueType::String] => true,
            [ValueType::String, ValueType::Number] => {
                has_edited_digits(&documents.old.str(old), documents.new.raw(new))
            }
            _ => false,
        };
    if is_deliberate {
        return false;
    }

    really_changes == ReallyChanges::Unknown || (is_same_number && !is_masked(differences, context))
}

fn as_number(json: &str) -> Option<f64> {
    json.trim_matches('"').parse().ok()
}

/// Whether a number has digits that converting the old string cannot have produced.
fn has_edited_digits(old_string: &str, new_number: &str) -> bool {
    // A longer number, as from `"15.1"` to `15.10`, is an edit, because no conversion adds a digit.
    if new_number.len() > old_string.len() {
        return true;
    }

    // A huge number that went through a double has that double's shortest form. Any other digits are an edit.
    as_number(new_number)
        .is_some_and(|value| value.abs() >= MAX_EXACT_INTEGER && value.to_string() != new_number)
}

/// Whether a value of the new document is or contains this mistyped scalar, and JSON spells that differently.
pub fn has_respelled(value: Option<Cursor>, wrong: &Mistyped) -> bool {
    wrong.respelled_at.zip(value).is_some_and(|(offset, value)| value.range().contains(&offset))
}
