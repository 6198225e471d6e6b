//! Finds grants to everyone, such as `public-read` or `allUsers`, in attributes that mean access but are no known security setting.

use super::permissions::is_deny_rule;
use crate::model::ATTRIBUTES;
use crate::providers::quirks::fold_name;
use json_diff::glob::matches_glob;
use json_diff::json::{self, Limits};
use resource_diff::syntax::cursor::Cursor;
use resource_diff::syntax::embedded::holds_json;

/// The nesting limit for embedded documents.
const MAX_EMBEDDED: u32 = 2;

/// A cheap test, before the value is parsed.
pub fn may_have_public_grant(json: &str) -> bool {
    ATTRIBUTES.public_grants.iter().any(|pattern| json.contains(pattern.trim_start_matches('*')))
}

/// The public grants that a value gains. `name` is the folded and dotted path of its attribute.
pub fn new_public_grants(name: &str, old_json: &str, new_json: &str) -> Vec<String> {
    if !may_have_public_grant(new_json) || name.split('.').any(|key| ATTRIBUTES.grants_nothing(key)) {
        return Vec::new();
    }

    let is_access = ATTRIBUTES.means_access(name);
    let mut gained = grants_in(new_json, is_access, MAX_EMBEDDED);
    for old in grants_in(old_json, is_access, MAX_EMBEDDED) {
        // A grant is not new if an old one equals or includes it, as `public-read-write` includes
        // `public-read`.
        if let Some(position) = gained.iter().position(|new| old.starts_with(new)) {
            gained.swap_remove(position);
        }
    }
    gained
}

/// `is_access` says whether the attribute that holds the JSON means access. Otherwise only its members can.
fn grants_in(json: &str, is_access: bool, embedded: u32) -> Vec<String> {
    let mut grants = Vec::new();
    let Ok(document) = json::read(json.into(), Limits::default()) else { return grants };

    let mut pending = vec![(Cursor::root(&document), is_access)];
    while let Some((value, is_access)) = pending.pop() {
        if is_deny_rule(&document, value.location().1) {
            continue;
        }

        pending.extend(value.elements().map(|element| (element, is_access)));
        for (key, member) in value.members() {
            let name = fold_name(&key);
            if !ATTRIBUTES.grants_nothing(&name) {
                pending.push((member, is_access || ATTRIBUTES.means_access(&name)));
            }
        }

        let Some(text) = value.text() else { continue };
        if embedded > 0 && holds_json(&text) {
            grants.extend(grants_in(&text, is_access, embedded - 1));
        } else if is_access && ATTRIBUTES.public_grants.iter().any(|pattern| matches_glob(pattern, &text)) {
            grants.push(text);
        }
    }
    grants
}
