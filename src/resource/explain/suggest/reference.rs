//! Finds the member by which a scalar may refer to an object, as `"c0ffee"` does to `{"sha": "c0ffee", "url": "…"}`.

use super::arguments::names_as_written;
use crate::providers::quirks::{fold_name, is_identifier_name};
use json_diff::json::NodeKind;
use resource_diff::decide::SiteContext;
use resource_diff::rules::{EqualityWord, Term, Word};
use resource_diff::syntax::cursor::Cursor;

pub const REF_CONDITION: &str = "the cloud API uses only the object's ID";
const MEMBER_CONDITION: &str = "the equal member identifies the object, and the cloud API uses no other";

/// The keywords that equate an object with a scalar.
pub struct ReferenceWords {
    pub terms: Vec<Term>,
    pub same_if: &'static str,
}

/// Returns `None` unless one side is an object, and the other is its ID or a string that equals one of its members.
pub fn reference_words(context: &SiteContext) -> Option<ReferenceWords> {
    let old = Cursor::at(context.documents.old, context.old?);
    let new = Cursor::at(context.documents.new, context.new?);
    let (object, scalar) = if old.is_map() { (old, new) } else { (new, old) };
    let (key, value) = referenced_member(object, scalar)?;

    let argument = if key == "id" { String::new() } else { names_as_written(std::slice::from_ref(&key)) };
    let mut terms = vec![Term::new(Word::Equality(EqualityWord::Ref), &argument)];
    if value.kind() != scalar.kind() {
        terms.push(Term::new(Word::Equality(EqualityWord::Integer), ""));
    }
    Some(ReferenceWords {
        terms,
        same_if: if is_id(&key, object) { REF_CONDITION } else { MEMBER_CONDITION },
    })
}

/// The member of an object that equals a scalar, if its key shows that it identifies the object.
pub fn identifying_member<'d>(object: Cursor<'d>, scalar: Cursor) -> Option<(String, Cursor<'d>)> {
    referenced_member(object, scalar).filter(|(key, _)| is_id(key, object) || is_identifier_name(key))
}

/// The member of an object that equals a scalar and may identify the object. An ID comes first, and then
/// another identifier.
fn referenced_member<'d>(object: Cursor<'d>, scalar: Cursor) -> Option<(String, Cursor<'d>)> {
    if object.is_special() || !matches!(scalar.kind(), NodeKind::String | NodeKind::Number) {
        return None;
    }

    let text = scalar.written().filter(|text| !text.is_empty())?;
    let equal: Vec<_> =
        object.members().filter(|(_, value)| value.written().as_ref() == Some(&text)).collect();

    let id = equal.iter().find(|(key, _)| is_id(key, object));
    // Match a member other than the ID only if both are strings. A number can happen to
    // equal a count or size.
    let is_same_string = |value: &Cursor| [value.kind(), scalar.kind()] == [NodeKind::String; 2];
    let others = equal.iter().filter(|(key, value)| is_same_string(value) && !is_class(key));
    id.or_else(|| others.min_by_key(|(key, _)| !is_identifier_name(key))).cloned()
}

/// Many objects share such a member, so a rule for it would hide a change of the others.
fn is_class(key: &str) -> bool {
    let name = fold_name(key);
    ["type", "kind", "class", "category", "mode", "state", "status"].iter().any(|word| name.ends_with(word))
}

/// Beside `id`, a key such as `site_id` identifies another object.
fn is_id(key: &str, object: Cursor) -> bool {
    let is_plain_id = |key: &str| fold_name(key) == "id";
    let ends_like_id = ["_id", "-id", "Id", "ID", "uid"].iter().any(|end| key.ends_with(end));
    is_plain_id(key) || (ends_like_id && !object.members().any(|(other, _)| is_plain_id(&other)))
}
