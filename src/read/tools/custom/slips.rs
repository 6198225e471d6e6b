//! Recognizes an entry whose sides are not where the reader looks for them. Read as it stands, it could hide a replacement.

use crate::read::tools::common::builder::PlanBuilder;
use json_diff::json::{self, Document, Limits};
use resource_diff::syntax::cursor::Cursor;
use resource_diff::syntax::embedded::holds_json_object;
use std::collections::BTreeSet;

const SIDES: [&str; 2] = ["old", "new"];

/// A member whose name starts with one of these words is probably an old side.
const OLD_SIDE_WORDS: [&str; 12] = [
    "actual", "before", "current", "deployed", "existing", "live", "old", "olds", "prev", "previous",
    "prior", "state",
];

/// Only the first objects are compared, which keeps the time linear.
const MAX_FIELDS: usize = 50;

/// An object in an entry, or one level below that.
struct EntryField {
    /// The entry's member that is or contains it.
    member: String,
    /// As in `state.props`.
    path: String,
    keys: BTreeSet<String>,
}

impl EntryField {
    /// Whether either has most of the other's keys.
    fn resembles(&self, other: &EntryField) -> bool {
        2 * self.keys.intersection(&other.keys).count() > self.keys.len().min(other.keys.len())
    }

    /// Recognizes `before`, `priorInputs` and `old_props`.
    fn is_named_like_old(&self) -> bool {
        let mut words = self.member.split(|each: char| !each.is_ascii_lowercase());
        words.next().is_some_and(|first| OLD_SIDE_WORDS.contains(&first))
            || OLD_SIDE_WORDS.contains(&&*self.member.to_ascii_lowercase())
    }

    /// Whether it may be the side that is `absent`.
    fn may_be_other_side(&self, side: &EntryField, absent: &str) -> bool {
        let is_partial_old =
            absent == "old" && self.is_named_like_old() && !self.keys.is_disjoint(&side.keys);
        side.keys.is_empty() || side.resembles(self) || is_partial_old
    }
}

/// Says what is wrong with an entry, and what to write instead.
pub fn find_slip(builder: &mut PlanBuilder, entry: Cursor) -> Option<String> {
    if let Some(side) = SIDES.into_iter().find(|side| entry.get(side).is_some_and(is_json_text)) {
        return Some(format!("has JSON text as `{side}`; pass the object itself"));
    }

    let missing: Vec<&str> = SIDES.into_iter().filter(|side| !entry.has(side)).collect();
    let has_other_object = entry.members().any(|(name, value)| value.is_map() && !SIDES.contains(&&*name));
    if missing.is_empty() || !has_other_object {
        return None;
    }

    let (sides, others): (Vec<EntryField>, Vec<EntryField>) =
        fields_of(builder, entry).into_iter().partition(|field| SIDES.contains(&&*field.member));
    if let [absent] = missing[..] {
        let other =
            others.iter().find(|other| sides.iter().any(|side| other.may_be_other_side(side, absent)))?;
        return Some(format!(
            "has no `{absent}`, but `{}` looks like it; rename that field, or add `{absent}: null`",
            other.path
        ));
    }

    let mut pairs = others
        .iter()
        .enumerate()
        .flat_map(|(index, one)| others[index + 1..].iter().map(move |other| (one, other)));
    let (one, other) = pairs.find(|(one, other)| one.member != other.member && one.resembles(other))?;
    Some(format!("has `{}` and `{}`; name them `old` and `new`", one.path, other.path))
}

fn is_json_text(value: Cursor) -> bool {
    let text = value.text().filter(|text| holds_json_object(text));
    text.is_some_and(|text| json::read(text.into_bytes(), Limits::default()).is_ok())
}

/// The objects of an entry, then those inside the ones that are not its sides.
fn fields_of(builder: &mut PlanBuilder, entry: Cursor) -> Vec<EntryField> {
    let mut fields = Vec::new();
    let mut nested = Vec::new();
    for (member, object) in objects_in(builder, entry, MAX_FIELDS) {
        let object = Cursor::root(&object);
        if !SIDES.contains(&&*member) {
            for (name, inner) in objects_in(builder, object, MAX_FIELDS - nested.len()) {
                let keys = keys_of(Cursor::root(&inner));
                nested.push(EntryField { member: member.clone(), path: format!("{member}.{name}"), keys });
            }
        }
        fields.push(EntryField { path: member.clone(), member, keys: keys_of(object) });
    }

    fields.append(&mut nested);
    fields
}

fn objects_in(builder: &mut PlanBuilder, parent: Cursor, limit: usize) -> Vec<(String, Document)> {
    let objects = parent.members().filter(|(_, value)| value.is_map()).take(limit);
    objects.filter_map(|(name, value)| Some((name, builder.read_outline(value.span())?))).collect()
}

fn keys_of(object: Cursor) -> BTreeSet<String> {
    object.members().map(|(key, _)| key).collect()
}
