//! Values as tools print them, and as people edit them before posting.

use std::borrow::Cow;
use std::cell::LazyCell;

/// Decodes the Go string literal at the start of `text`, and returns the text after it. An invalid escape is kept as written.
pub fn go_string(text: &str) -> Option<(Cow<'_, str>, &str)> {
    let mut rest = text.strip_prefix('"')?;
    let mut decoded = String::new();
    loop {
        let (bytes, mut end) = (rest.as_bytes(), 0);
        while end < bytes.len() && bytes[end] != b'"' && bytes[end] != b'\\' {
            end += 1;
        }
        let (plain, after) = (&rest[..end], rest.get(end + 1..)?);
        if bytes[end] == b'"' {
            return Some((if decoded.is_empty() { plain.into() } else { (decoded + plain).into() }, after));
        }

        let (character, length) = escape(after).unwrap_or(('\\', 0));
        decoded.push_str(plain);
        decoded.push(character);
        rest = &after[length..];
    }
}

/// Decodes the escape after a backslash, and returns the character and the escape's length.
fn escape(text: &str) -> Option<(char, usize)> {
    let hex = |digits: usize| {
        Some((char::from_u32(u32::from_str_radix(text.get(1..=digits)?, 16).ok()?)?, digits + 1))
    };
    let character = match text.chars().next()? {
        'x' => return hex(2),
        'u' => return hex(4),
        'U' => return hex(8),
        'a' => '\x07',
        'b' => '\x08',
        'f' => '\x0c',
        'n' => '\n',
        'r' => '\r',
        't' => '\t',
        'v' => '\x0b',
        literal @ ('"' | '\\') => literal,
        _ => return None,
    };
    Some((character, 1))
}

/// Whether a value contains a placeholder such as `xxxx`, `***`, `...`, `<project>` or `[redacted]`.
pub fn is_redacted(text: &str) -> bool {
    let mut rest = text.as_bytes();
    let mut has_angle = false;
    let is_date_format = LazyCell::new(|| has_month_pattern(text));

    while let [first, after @ ..] = rest {
        let starts_with = |word: &str| {
            rest.get(..word.len()).is_some_and(|start| start.eq_ignore_ascii_case(word.as_bytes()))
        };
        let is_placeholder = match rest {
            [b'x'..=b'z' | b'X'..=b'Z' | b'*' | b'.' | b'#' | b'?', second, third, ..] => {
                let is_tripled = *second == *first && *third == *first;
                let is_year = || first.eq_ignore_ascii_case(&b'y') && *is_date_format;
                is_tripled && !is_year()
            }
            [b'r' | b'R', b'e' | b'E', b'd' | b'D', ..] => starts_with("redacted"),
            [b'[', ..] => {
                ["[hidden]", "[masked]", "[removed]", "[omitted]", "[snip]"].into_iter().any(starts_with)
            }
            // In UTF-8, both `…` and `█` start with this byte.
            [0xe2, ..] => starts_with("…") || starts_with("█"),
            _ => false,
        };

        if is_placeholder {
            return true;
        }

        has_angle |= *first == b'<';
        rest = after;
    }

    has_angle && has_angle_placeholder(text)
}

/// Whether a text has the `MM` of a date format such as `yyyy-MM-dd` or `yyyyMMdd`.
fn has_month_pattern(text: &str) -> bool {
    let mut words =
        text.split(|character: char| !character.is_ascii_alphabetic()).map(str::to_ascii_lowercase);
    words.any(|word| word.contains("mm") && word.bytes().all(|letter| b"ymdths".contains(&letter)))
}

/// Markup has closing tags; a placeholder does not.
fn has_angle_placeholder(text: &str) -> bool {
    let is_name = |name: &str| {
        !name.is_empty() && name.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"-_ .".contains(&byte))
    };
    let mut names = text.split('<').skip(1).filter_map(|rest| rest.split_once('>'));
    names.any(|(name, _)| is_name(name)) && !text.contains("</")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn decodes_go_strings() {
        assert_eq!(go_string(r#""a\"\x1b\U000e0001\q" -> 1"#), Some(("a\"\x1b\u{e0001}\\q".into(), " -> 1")));
        assert_eq!(go_string(r#""open\""#), None);
    }

    #[test]
    fn recognizes_placeholders() {
        for text in [
            "arn:aws:iam::XXXX:root",
            "***",
            "<project>/a",
            "[MASKED]",
            "Redacted",
            "ab…",
            "common-yyyy",
            "xxxx/yyyy-MM",
        ] {
            assert!(is_redacted(text), "{text}");
        }
        for text in [
            "5xx",
            "**/*.js",
            "<a>b</a>",
            "a < b",
            "redis",
            "../a",
            "yyyy-MM-dd",
            "DD.MM.YYYY",
            "logs/yyyyMMdd",
        ] {
            assert!(!is_redacted(text), "{text}");
        }
    }
}
