//! The content of JSON strings.

use super::search::common_prefix;
use std::borrow::Cow;

/// Unescapes a string's content, which must have passed the parser.
///
/// The result is WTF-8: UTF-8 in which a lone surrogate keeps its own three bytes, so that
/// distinct strings stay distinct.
pub fn unescape(bytes: &[u8]) -> Cow<'_, [u8]> {
    let Some(first) = bytes.iter().position(|byte| *byte == b'\\') else {
        return Cow::Borrowed(bytes);
    };

    let mut out = Vec::with_capacity(bytes.len());
    out.extend_from_slice(&bytes[..first]);
    let mut at = first;
    while at < bytes.len() {
        let rest = &bytes[at..];
        let plain = rest.iter().position(|byte| *byte == b'\\').unwrap_or(rest.len());
        if plain > 0 {
            out.extend_from_slice(&rest[..plain]);
            at += plain;
            continue;
        }

        match bytes[at + 1] {
            b'u' => {
                let (code, after) = code_point(bytes, at);
                push_wtf8(&mut out, code);
                at = after;
            }
            short => {
                out.push(match short {
                    b'b' => 0x08,
                    b'f' => 0x0c,
                    b'n' => b'\n',
                    b'r' => b'\r',
                    b't' => b'\t',
                    itself => itself,
                });
                at += 2;
            }
        }
    }
    Cow::Owned(out)
}

/// Whether two strings are equal after unescaping.
pub fn have_same_content(a: &[u8], b: &[u8]) -> bool {
    let same = common_prefix(a, b);
    if same == a.len().max(b.len()) {
        return true;
    }

    // Only escapes like `\u0041` and `\/` have alternative forms, so one must be at the first mismatch.
    let has_optional_escape = |text: &[u8]| {
        let near = &text[same.saturating_sub(5)..text.len().min(same + 2)];
        near.windows(2).any(|pair| matches!(pair, [b'\\', b'u' | b'/']))
    };
    (has_optional_escape(a) || has_optional_escape(b)) && unescape(a) == unescape(b)
}

/// The length of the leading escape sequence, if any. Accepts unvalidated input.
pub fn escape_length(text: &[u8]) -> Option<usize> {
    match text {
        [b'\\', b'"' | b'\\' | b'/' | b'b' | b'f' | b'n' | b'r' | b't', ..] => Some(2),
        _ => unit(text, 0).map(|_| code_point(text, 0).1),
    }
}

/// Decodes the `\uXXXX` escape or surrogate pair at `at`. Returns the code point and the end offset.
fn code_point(bytes: &[u8], at: usize) -> (u32, usize) {
    let high = unit(bytes, at).unwrap_or(0xfffd);
    if (0xd800..0xdc00).contains(&high)
        && let Some(low @ 0xdc00..0xe000) = unit(bytes, at + 6)
    {
        return (0x10000 + ((high - 0xd800) << 10) + (low - 0xdc00), at + 12);
    }
    (high, at + 6)
}

/// The value of the `\uXXXX` at `at`, if one is there.
pub fn unit(bytes: &[u8], at: usize) -> Option<u32> {
    let [b'\\', b'u', digits @ ..] = bytes.get(at..at + 6)? else {
        return None;
    };
    digits.iter().try_fold(0, |value, digit| Some(value << 4 | char::from(*digit).to_digit(16)?))
}

fn push_wtf8(out: &mut Vec<u8>, code: u32) {
    if let Some(character) = char::from_u32(code) {
        out.extend_from_slice(character.encode_utf8(&mut [0; 4]).as_bytes());
    } else {
        out.extend([0xe0 | (code >> 12) as u8, 0x80 | (code >> 6 & 0x3f) as u8, 0x80 | (code & 0x3f) as u8]);
    }
}

/// WTF-8 as UTF-8: each lone surrogate becomes U+FFFD.
pub fn lossy(mut wtf8: Vec<u8>) -> String {
    for at in 0..wtf8.len().saturating_sub(2) {
        if wtf8[at] == 0xed && wtf8[at + 1] >= 0xa0 {
            wtf8[at..at + 3].copy_from_slice("\u{fffd}".as_bytes());
        }
    }
    String::from_utf8(wtf8).unwrap_or_default()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn resolves_escapes() {
        let table: [(&str, &[u8]); 8] = [
            ("plain", b"plain"),
            (r#"a\"b\\c\/d"#, b"a\"b\\c/d"),
            (r"\b\f\n\r\t", b"\x08\x0c\n\r\t"),
            (r"\u0041\u00e9", "Aé".as_bytes()),
            (r"\uD83D\uDE00!", "😀!".as_bytes()),
            (r"\ud800", b"\xed\xa0\x80"),
            (r"\ud800\ud800", b"\xed\xa0\x80\xed\xa0\x80"),
            (r"\ud800A", b"\xed\xa0\x80A"),
        ];
        for (inner, expected) in table {
            assert_eq!(&*unescape(inner.as_bytes()), expected, "{inner}");
        }
    }

    #[test]
    fn contents_are_the_same_where_they_are_without_escapes() {
        let parts =
            r#" a u / \/ \\ \" \n \u000a \u000A \u002f \u0061 é \u00e9 😀 \ud83d \ude00 \uDE00"#.split(' ');
        let texts: Vec<String> =
            parts.clone().flat_map(|a| parts.clone().map(move |b| [a, b].concat())).collect();
        for (a, b) in texts.iter().flat_map(|a| texts.iter().map(move |b| (a, b))) {
            let expected = unescape(a.as_bytes()) == unescape(b.as_bytes());
            assert_eq!(have_same_content(a.as_bytes(), b.as_bytes()), expected, "{a} {b}");
        }
    }

    #[test]
    fn lengths_of_escapes() {
        let table = [
            (r"\n1", Some(2)),
            (r"\u00e9a", Some(6)),
            (r"\ud83d\ude00\n", Some(12)),
            (r"\ud83d\u0041", Some(6)),
            (r"\u00g0", None),
            (r"\", None),
            (r"\q", None),
            ("a", None),
            ("", None),
        ];
        for (text, expected) in table {
            assert_eq!(escape_length(text.as_bytes()), expected, "{text}");
        }
    }

    #[test]
    fn half_characters_are_replaced() {
        let table = [
            ("é😀", "é😀"),
            (r"a\ud800b\udfff", "a\u{fffd}b\u{fffd}"),
            ("\u{d7ff}\u{e000}", "\u{d7ff}\u{e000}"),
        ];
        for (inner, expected) in table {
            assert_eq!(lossy(unescape(inner.as_bytes()).into_owned()), expected);
        }
    }
}
