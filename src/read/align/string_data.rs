//! The API server stores a Secret's `stringData` in `data`, as Base64. This moves each old key to the field that the new document uses.

use super::{AlignedPair, JsonEdit, OLD};
use json_diff::json::quoted;
use resource_diff::normalize::{base64_decoded, base64_encoded};
use resource_diff::syntax::cursor::Cursor;
use std::collections::BTreeMap;

const DATA: &str = "data";
const STRING_DATA: &str = "stringData";

impl AlignedPair {
    pub(super) fn match_string_data(&mut self) -> Option<()> {
        let [old, new] = self.roots();
        if !is_secret(old) || !is_secret(new) {
            return None;
        }

        let edits = replace_fields(old, regrouped_fields(old, new)?);
        self.edit(OLD, edits)?;
        self.has_converted_keys = true;
        self.note(OLD, "`stringData` is compared with `data`, where the API server stores it as Base64");
        Some(())
    }
}

fn is_secret(root: Cursor) -> bool {
    root.text_of("apiVersion").as_deref() == Some("v1") && root.text_of("kind").as_deref() == Some("Secret")
}

/// The old `data` and `stringData` as JSON members, with each key in the field that `new` uses.
/// Returns `None` if no key moves.
fn regrouped_fields(old: Cursor, new: Cursor) -> Option<String> {
    // Read `stringData` last: if both fields have a key, its value overrides that of `data`.
    let mut stored = BTreeMap::new();
    let mut new_fields = BTreeMap::new();
    for field in [DATA, STRING_DATA] {
        stored.extend(old.members_of(field).map(|(key, value)| (key, (field, value))));
        new_fields.extend(new.members_of(field).map(|(key, _)| (key, field)));
    }

    let mut fields = BTreeMap::<&str, Vec<String>>::new();
    let mut is_moved = false;
    for (key, (old_field, value)) in stored {
        let (field, json) = if let Some(&new_field) = new_fields.get(&key)
            && new_field != old_field
            && let Some(json) = converted(value, new_field)
        {
            is_moved = true;
            (new_field, json)
        } else {
            (old_field, value.json().to_owned())
        };
        fields.entry(field).or_default().push(format!("{}: {json}", quoted(&key)));
    }
    if !is_moved {
        return None;
    }

    let objects = fields.iter().map(|(field, members)| format!("\"{field}\": {{{}}}", members.join(", ")));
    Some(objects.collect::<Vec<_>>().join(", "))
}

/// Replaces the first of the two fields with `json`, and removes the second with the comma before it.
fn replace_fields(secret: Cursor, json: String) -> Vec<JsonEdit> {
    let mut replacement = Some(json);
    let mut previous_end = 0;
    let mut edits = Vec::new();
    for (key, value) in secret.entries() {
        let end = value.range().end;
        if key.str().is_some_and(|key| key == DATA || key == STRING_DATA) {
            edits.push(match replacement.take() {
                Some(json) => (key.range().start..end, json),
                None => (previous_end..end, String::new()),
            });
        }
        previous_end = end;
    }
    edits
}

fn converted(value: Cursor, field: &str) -> Option<String> {
    let text = value.text()?;
    if value.is_opaque() {
        return None;
    }

    let text = if field == DATA {
        base64_encoded(text.as_bytes())
    } else {
        String::from_utf8(base64_decoded(&text)?).ok()?
    };
    Some(quoted(&text))
}
