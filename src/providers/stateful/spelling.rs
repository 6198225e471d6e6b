//! Matches the spellings that tools use for one attribute name.

/// Whether a key spells a Terraform attribute name. Bridged providers write `column_family` as `columnFamilies`, and Kafka writes
/// `retention_ms` as `retention.ms`.
///
/// It is looser than `fold_name` on purpose: within one catalog entry, a missed setting costs more than a wrong match.
pub fn is_same_name(key: &str, name: &str) -> bool {
    let initial = |text: &str| text.bytes().next().map(|byte| byte.to_ascii_lowercase());
    key == name || (initial(key) == initial(name) && letters(key).eq(letters(name)))
}

/// A hash that all spellings of a name share.
pub fn name_hash(name: &str) -> u32 {
    letters(name).fold(0, |hash: u32, letter| hash.wrapping_mul(31).wrapping_add(u32::from(letter)))
}

fn letters(text: &str) -> impl Iterator<Item = u8> {
    let ([stem @ .., b'i', b'e', b's'] | [stem @ .., b's' | b'y'] | stem) = text.as_bytes();
    stem.iter().copied().filter(|byte| !matches!(byte, b'_' | b'.')).map(|byte| byte.to_ascii_lowercase())
}
