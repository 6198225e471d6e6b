//! Facts that hold only for some values. The tables record the usual case.

use super::table::{Attribute, Trait, TypeFacts};
use json_diff::json::Document;
use resource_diff::syntax::cursor::Cursor;

const IMMUTABLE: &str = "immutable";

/// Returns an attribute's default as JSON, if it is the same in all `blocks`: the objects that have, or could have, the attribute.
pub fn default_in<'a>(facts: &TypeFacts, attribute: &'a Attribute, blocks: &[Cursor]) -> Option<&'a str> {
    let usual = match attribute.default.as_deref()? {
        // Bridged providers replace this default with their own. The exception is the dynamic bridge, whose
        // types are all in the `index` module.
        r#""Managed by Terraform""# if facts.is_bridged && !facts.name.contains(":index:") => {
            r#""Managed by Pulumi""#
        }
        usual => usual,
    };
    let mut defaults = blocks.iter().map(|block| match attribute.name.as_str() {
        "imagePullPolicy" => Some(if is_pinned(&block.text_of("image")?) { usual } else { r#""Always""# }),
        "backoffLimit" if block.has("backoffLimitPerIndex") => None,
        _ => Some(usual),
    });
    let first = defaults.next().unwrap_or(Some(usual));
    if defaults.all(|other| other == first) { first } else { None }
}

/// Whether omitting a computed attribute may still change it. `values` are its occurrences in the documents.
pub fn is_reset_if_omitted(facts: &TypeFacts, attribute: &Attribute, values: &[Cursor]) -> bool {
    // Omitting the name of a bridged resource changes it, because Pulumi then generates one.
    let is_name = || {
        facts.root.child(&attribute.name).is_some_and(|top| std::ptr::eq(top, attribute))
            && (attribute.name == "name" || facts.root.child(&format!("{}_prefix", attribute.name)).is_some())
    };
    let is_auto_named = facts.is_bridged && !attribute.is(Trait::ReadOnly) && is_name();

    // Omitting `clusterIP: None` changes it, because the API server never makes a Service headless by itself.
    let is_headless = attribute.name == "clusterIP" && values.iter().any(|value| value.json() == r#""None""#);
    is_auto_named || is_headless
}

/// Whether the old object's `immutable` flag makes changes to an attribute force replacement, as in a `ConfigMap`.
pub fn is_forced_by_sibling(attribute: &Attribute, blocks: &[Cursor], old: &Document) -> bool {
    attribute.is(Trait::Conditional) && blocks.iter().any(|block| block.is_in(old) && block.flag(IMMUTABLE))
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
