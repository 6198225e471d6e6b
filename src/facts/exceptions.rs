//! Facts that hold only for some values. The tables record the usual case.

use super::table::Attribute;
use crate::input::cursor::Cursor;
use json_diff::json::Document;

/// Returns an attribute's default as JSON, if it is the same in all `blocks`: the objects that have, or could have, the attribute.
pub fn default_in<'a>(attribute: &'a Attribute, blocks: &[Cursor]) -> Option<&'a str> {
    let usual = attribute.default.as_deref()?;
    let mut defaults = blocks.iter().map(|block| match attribute.name.as_str() {
        "imagePullPolicy" => Some(if is_pinned(&block.text_of("image")?) { usual } else { r#""Always""# }),
        "backoffLimit" if block.has("backoffLimitPerIndex") => None,
        _ => Some(usual),
    });
    let first = defaults.next().unwrap_or(Some(usual));
    first.filter(|_| defaults.all(|other| other == first))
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
