//! The hash after which deployment tools name an asset.
//!
//! Where it may stand depends on what a wrong match costs. To unmask a value or shorten a row, callers require a whole object key or
//! image tag. To withhold an undo, any part of a file name is enough.

pub const ASSET_HASH_DIGITS: usize = 64;

/// Whether a text is a SHA-256 hash as these tools write it.
pub fn is_asset_hash(text: &str) -> bool {
    text.len() == ASSET_HASH_DIGITS && text.bytes().all(|digit| matches!(digit, b'0'..=b'9' | b'a'..=b'f'))
}
