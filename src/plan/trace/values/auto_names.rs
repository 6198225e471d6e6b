//! Recognizes the names that Pulumi generates: a table `orders` without a `name` becomes `orders-3fd9c1c`.
//!
//! A program can write such a name too, as with a Git commit. Only the provider's record tells them apart.

use super::own_name::name_path;
use crate::model::{ConfigSyntax, ResourceChange, Truth};
use crate::providers::facts::kubernetes::is_autonamed;
use crate::resource::Documents;
use crate::schema::Action;
use json_diff::json::Document;
use json_diff::path::Path;
use resource_diff::engine_keys::DEFAULTS;
use resource_diff::syntax::cursor::Cursor;

/// Whether a text is the logical name with seven or eight hexadecimal digits.
pub fn has_generated_form(text: &str, logical_name: &str) -> bool {
    let suffix = text.strip_prefix(logical_name).unwrap_or_default().trim_start_matches(['-', '_']);
    // Eight digits without a letter may be a date, such as `20240131`, so reject them.
    let has_length = suffix.len() == 7 || (suffix.len() == 8 && suffix.contains(char::is_alphabetic));
    has_length && suffix.bytes().all(|byte| byte.is_ascii_hexdigit())
}

/// Whether a name differs only because every replacement generates a new one.
pub fn is_regenerated_name(change: &ResourceChange, documents: &Documents, path: &Path) -> bool {
    let sides = [&documents.old, &documents.new];
    let mut named = change.changed_paths.iter().flatten().chain(&change.replace_paths);
    change.stated_action() == Some(Action::Replace)
        && sides.iter().all(|side| is_generated(change, side, path) != Truth::No)
        && !named.any(|named| named.contains(path))
}

/// Whether the program now sets the resource's own name, which was generated before.
pub fn overrides_generated_name(change: &ResourceChange, documents: &Documents, path: &Path) -> Truth {
    let was_generated = is_generated(change, &documents.old, path);
    let is_overridden = was_generated > is_generated(change, &documents.new, path)
        && (was_generated == Truth::Yes || is_own_name(change, &documents.old, path))
        && path.find(&documents.new).is_some();
    was_generated.min(is_overridden.into())
}

/// `Maybe` if only the form suggests it. Text omits `__defaults`, and many providers do not write it.
pub fn is_generated(change: &ResourceChange, side: &Document, path: &Path) -> Truth {
    if change.tool.syntax != ConfigSyntax::Program || is_named_by_program(change, side) {
        return Truth::No;
    }
    let Some(text) = path.find(side).and_then(|node| Cursor::at(side, node).str()) else { return Truth::No };

    let resource = Cursor::root(side);
    if path.keys().eq(["metadata", "name"]) && resource.get("metadata").is_some_and(is_autonamed) {
        return Truth::Yes;
    }

    let name = (change.tool.parse_address)(&change.address).name;
    let has_form = has_generated_form(&text, &name);
    if resource.has(DEFAULTS) {
        let is_listed = resource.texts(DEFAULTS).contains(&path.first_name());
        return Truth::from(is_listed && (has_form || is_own_name(change, side, path)));
    }

    // Reject a name such as `db_1a2b3c4`: a suffix after an underscore is more likely the program's own, such
    // as a commit hash.
    let has_default_form = has_form && !text[name.len()..].starts_with('_');
    if has_default_form { Truth::Maybe } else { Truth::No }
}

/// Pulumi generates no name for a dynamic resource, and annotates each Kubernetes object that it names. Text
/// may omit that annotation.
pub fn is_named_by_program(change: &ResourceChange, side: &Document) -> bool {
    let shows_whole_object = change.r#type.starts_with("kubernetes:") && !change.has_elided_values();
    let lacks_annotation =
        || Cursor::root(side).get("metadata").is_some_and(|metadata| !is_autonamed(metadata));
    change.is_dynamic() || (shows_whole_object && lacks_annotation())
}

/// Resources often share a logical name, so a policy's `bucket` can have the form of its own generated name.
fn is_own_name(change: &ResourceChange, side: &Document, path: &Path) -> bool {
    name_path(Cursor::root(side), change.r#type.trim_end_matches("V2")).as_ref() == Some(path)
}
