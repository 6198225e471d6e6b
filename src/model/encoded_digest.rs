//! Recognizes text that has the form of a digest.

/// The sizes of MD5, SHA-1 and the SHA-2 digests.
const DIGEST_BYTES: [usize; 6] = [16, 20, 28, 32, 48, 64];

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
