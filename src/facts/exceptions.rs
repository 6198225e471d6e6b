//! Facts that hold only for some values. The tables record the usual case.

use super::table::{Attribute, Trait, TypeFacts};
use crate::input::cursor::Cursor;
use crate::knowledge::fold_name;
use crate::model::ATTRIBUTES;
use json_diff::json::Document;

const IMMUTABLE: &str = "immutable";

/// Returns an attribute's default as JSON, if it is the same in all `blocks`: the objects that have, or could have, the attribute.
pub fn default_in<'a>(facts: &TypeFacts, attribute: &'a Attribute, blocks: &[Cursor]) -> Option<&'a str> {
    let usual = match attribute.default.as_deref()? {
        r#""Managed by Terraform""# if facts.is_bridged => r#""Managed by Pulumi""#,
        usual => usual,
    };
    let mut defaults = blocks.iter().map(|block| match attribute.name.as_str() {
        "imagePullPolicy" => Some(if is_pinned(&block.text_of("image")?) { usual } else { r#""Always""# }),
        "backoffLimit" if block.has("backoffLimitPerIndex") => None,
        _ => Some(usual),
    });
    let first = defaults.next().unwrap_or(Some(usual));
    first.filter(|_| defaults.all(|other| other == first))
}

/// Whether omitting a computed attribute may still change it. `values` are its occurrences in the documents.
pub fn is_reset_if_omitted(facts: &TypeFacts, attribute: &Attribute, values: &[Cursor]) -> bool {
    // Pulumi generates a name if the program has none.
    let is_name = || {
        facts.root.child(&attribute.name).is_some_and(|top| std::ptr::eq(top, attribute))
            && (attribute.name == "name" || facts.root.child(&format!("{}_prefix", attribute.name)).is_some())
    };
    // The API server never makes a Service headless.
    let is_headless =
        || attribute.name == "clusterIP" && values.iter().any(|value| value.json() == r#""None""#);
    facts.is_bridged && !attribute.is(Trait::ReadOnly) && is_name() || is_headless()
}

/// Whether a sibling makes changes to an attribute force replacement: `user_data_replace_on_change`, or a `ConfigMap`'s `immutable`.
pub fn is_forced_by_sibling(attribute: &Attribute, blocks: &[Cursor], old: &Document) -> bool {
    let switch = fold_name(&format!(
        "{}{}",
        attribute.name.trim_end_matches("_base64"),
        ATTRIBUTES.replace_switch_suffix
    ));
    blocks.iter().any(|block| {
        if block.is_in(old) {
            attribute.is(Trait::Conditional) && block.flag(IMMUTABLE)
        } else {
            block.members().any(|(key, value)| value.is_true() && fold_name(&key) == switch)
        }
    })
}

/// Whether [`is_forced_by_sibling`] decides the type's conditional replacements.
pub fn has_known_condition(facts: &TypeFacts) -> bool {
    facts.is_manifest && facts.root.child(IMMUTABLE).is_some()
}

/// Whether an image has a tag other than `latest`, or a digest and no tag.
fn is_pinned(image: &str) -> bool {
    let (reference, digest) = image.split_once('@').unwrap_or((image, ""));
    let name = reference.rsplit('/').next().unwrap_or(reference);
    name.split_once(':').map_or(!digest.is_empty(), |(_, tag)| tag != "latest")
}

/// Whether Google's provider compares these values as `gcp-link` does. It accepts a bare name for a link, but not a partial path, and a
/// new link may name another project than an old name did.
pub fn are_comparable_links(values: &[Cursor], old: &Document) -> bool {
    let elements = values.iter().flat_map(|value| value.elements().chain([*value]));
    let texts: Vec<(bool, String)> =
        elements.filter_map(|value| Some((value.is_in(old), value.text()?))).collect();
    let has_new_link = texts.iter().any(|(is_old, text)| !is_old && text.contains('/'));
    texts.iter().all(
        |(is_old, text)| {
            if text.contains('/') { text.contains("projects/") } else { !(*is_old && has_new_link) }
        },
    )
}
