//! Strict Base64 (RFC 4648): a single alphabet, complete or absent padding, and no trailing bits.

use base64::Engine;
use base64::engine::general_purpose::{STANDARD, STANDARD_NO_PAD, URL_SAFE, URL_SAFE_NO_PAD};

/// Decodes either alphabet, ignoring line breaks. Line breaks alone are not valid Base64.
pub fn base64_decoded(text: &str) -> Option<Vec<u8>> {
    let mut symbols = text.as_bytes().to_vec();
    symbols.retain(|byte| !matches!(byte, b'\r' | b'\n'));

    let is_url_safe = symbols.iter().any(|symbol| matches!(symbol, b'-' | b'_'));
    let engine = match (is_url_safe, symbols.ends_with(b"=")) {
        (false, true) => &STANDARD,
        (false, false) => &STANDARD_NO_PAD,
        (true, true) => &URL_SAFE,
        (true, false) => &URL_SAFE_NO_PAD,
    };
    let bytes = engine.decode(&symbols).ok()?;
    (bytes.is_empty() == text.is_empty()).then_some(bytes)
}

/// Encodes with the standard alphabet and padding, on one line.
pub fn base64_encoded(bytes: &[u8]) -> String {
    STANDARD.encode(bytes)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn reads_bytes_and_writes_them_in_one_way() {
        let table: [(&str, Option<&[u8]>); 24] = [
            ("", Some(b"")),
            ("QQ==", Some(b"A")),
            ("QQ", Some(b"A")),
            ("QUI=", Some(b"AB")),
            ("QUI", Some(b"AB")),
            ("QUJD", Some(b"ABC")),
            ("QU\r\nJD\n", Some(b"ABC")),
            ("QUI\n=\n", Some(b"AB")),
            ("+/+/", Some(&[0xfb, 0xff, 0xbf])),
            ("-_-_", Some(&[0xfb, 0xff, 0xbf])),
            ("+_+_", None),
            ("\n", None),
            ("=", None),
            ("==", None),
            ("Q", None),
            ("Q===", None),
            ("QQ=", None),
            ("QUJD=", None),
            ("QUJD====", None),
            ("QR==", None),
            ("QUJ=", None),
            ("QU JD", None),
            ("QUJD!", None),
            ("QQ==QQ==", None),
        ];
        for (text, expected) in table {
            assert_eq!(base64_decoded(text).as_deref(), expected, "{text}");
        }
        for bytes in [&b""[..], b"A", b"AB", b"ABC", b"ABCD", &[0xfb, 0xff, 0xbf, 0]] {
            let text = base64_encoded(bytes);
            assert_eq!((text.len() % 4, base64_decoded(&text).as_deref()), (0, Some(bytes)));
        }
    }
}
