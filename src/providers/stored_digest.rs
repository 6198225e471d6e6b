//! Recognizes the digest that a provider stores in place of a value, such as a startup script. Assigning it would lose the script.

use crate::model::ATTRIBUTES;
use crate::providers::quirks::fold_name;
use json_diff::json::{Document, NodeId, NodeKind};
use json_diff::path::Path;

/// The sizes of MD5, SHA-1 and the SHA-2 digests.
const DIGEST_BYTES: [usize; 6] = [16, 20, 28, 32, 48, 64];

/// Whether the value at a path is such a digest, or is a block that has one.
pub fn has_stored_digest(document: &Document, path: &Path) -> bool {
    path.find(document).is_some_and(|node| holds_stored_digest(document, node, path))
}

/// The same for a value that is already found. Finding it again is linear in the size of its map.
pub fn holds_stored_digest(document: &Document, node: NodeId, path: &Path) -> bool {
    if path.keys().last().is_some_and(|name| is_stored_digest(document, name, node)) {
        return true;
    }

    let maps = document.descendants(node).filter(|inner| document.kind(*inner) == NodeKind::Map);
    maps.flat_map(|map| document.members(map))
        .any(|member| is_stored_digest(document, &document.str(member.key), member.value))
}

fn is_stored_digest(document: &Document, name: &str, value: NodeId) -> bool {
    document.kind(value) == NodeKind::String
        && is_encoded_digest(&document.str(value))
        && ATTRIBUTES.hashed.iter().any(|hashed| fold_name(hashed) == fold_name(name))
}

/// Recognizes decimal, hexadecimal, Base32 and either Base64 alphabet, also after a label such as `sha256:`.
pub fn is_encoded_digest(text: &str) -> bool {
    let is_algorithm = |label: &str| label == "md5" || label.starts_with("sha");
    let labeled = text.split_once([':', '-']).filter(|(label, _)| is_algorithm(&label.to_ascii_lowercase()));
    is_bare_digest(text) || labeled.is_some_and(|(_, digest)| is_bare_digest(digest))
}

fn is_bare_digest(text: &str) -> bool {
    let digits = text.trim_end_matches('=');
    let has_size = |bits_per_digit| {
        DIGEST_BYTES.iter().any(|bytes| (bytes * 8).div_ceil(bits_per_digit) == digits.len())
    };

    let is_hexadecimal = !digits.is_empty() && digits.bytes().all(|byte| byte.is_ascii_hexdigit());
    let is_base32 = has_size(5) && digits.bytes().all(|byte| byte.is_ascii_alphanumeric());
    let is_base64 =
        has_size(6) && digits.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"+/-_".contains(&byte));
    is_hexadecimal || is_base32 || is_base64
}
