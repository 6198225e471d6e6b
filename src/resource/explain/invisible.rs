//! Describes differences in whitespace and invisible characters.

/// Describes how two strings differ in whitespace, line endings, or a trailing slash or dot.
pub fn difference(old: &str, new: &str) -> String {
    if let Some(description) = line_ending_difference(old, new) {
        return description;
    }

    let (a, b) = (old.trim_end(), new.trim_end());
    if a == b {
        let [old_end, new_end] = [&old[a.len()..], &new[b.len()..]].map(shown_end);
        return format!("trailing whitespace: {old_end} → {new_end}");
    }

    for (mark, name) in [('/', "slash"), ('.', "dot")] {
        let with_mark = |text: &str, other: &str| text.strip_suffix(mark) == Some(other);
        if with_mark(old, new) || with_mark(new, old) {
            let which = if old.len() > new.len() { "old" } else { "new" };
            return format!("a trailing {name} in the {which} value");
        }
    }

    let (old, new) = around(old, new);
    format!("whitespace: {old} → {new}")
}

/// Describes two strings that differ in line endings, and otherwise only in trailing whitespace.
fn line_ending_difference(old: &str, new: &str) -> Option<String> {
    let [crlf_old, crlf_new] = [old, new].map(|text| text.matches("\r\n").count());
    let [old, new] = [old, new].map(|text| text.replace("\r\n", "\n"));
    let content = old.trim_end();
    if crlf_old == crlf_new || content != new.trim_end() {
        return None;
    }

    let (old_end, new_end) = (&old[content.len()..], &new[content.len()..]);
    let trailing = if old_end == new_end {
        String::new()
    } else {
        format!("; trailing whitespace: {} → {}", shown_end(old_end), shown_end(new_end))
    };

    let lines = crlf_old.abs_diff(crlf_new);
    let endings = if lines == 1 { "one line ending" } else { &format!("{lines} line endings") };
    let (with, without) = if crlf_old > crlf_new { ("the old", "the new") } else { ("the new", "the old") };
    Some(format!("{endings}: CRLF in {with} value, LF in {without} value{trailing}"))
}

/// Describes how two strings that look identical differ in invisible characters or kinds of whitespace.
pub fn invisible(old: &str, new: &str) -> Option<String> {
    fn visible(text: &str) -> impl Iterator<Item = char> {
        let marks = text.chars().filter(|mark| !is_invisible(*mark));
        marks.map(|mark| if is_blank(mark) { ' ' } else { mark })
    }
    if old == new || !visible(old).eq(visible(new)) {
        return None;
    }
    characters(old, new)
}

/// The code points at the first difference between two strings.
pub fn characters(old: &str, new: &str) -> Option<String> {
    let start = old.chars().zip(new.chars()).take_while(|(a, b)| a == b).count();
    let name = |text: &str| {
        let numbers: Vec<String> = text.chars().skip(start).take(2).map(number).collect();
        if numbers.is_empty() { "end of string".to_owned() } else { numbers.join(" ") }
    };
    (old != new).then(|| format!("character {}: {} → {}", start + 1, name(old), name(new)))
}

/// Formats a code point.
fn number(mark: char) -> String {
    format!("U+{:04X}", u32::from(mark))
}

/// Whether a character is invisible.
fn is_invisible(mark: char) -> bool {
    matches!(mark, '\u{ad}' | '\u{200b}'..='\u{200f}' | '\u{202a}'..='\u{202e}' | '\u{2060}'..='\u{2064}' | '\u{feff}')
        || (mark.is_control() && !is_blank(mark))
}

fn is_blank(mark: char) -> bool {
    mark.is_whitespace()
}

/// Makes trailing whitespace visible.
fn shown_end(end: &str) -> String {
    if end.is_empty() { "none".to_owned() } else { marked(end) }
}

/// Characters of context shown before the first difference.
const AROUND: usize = 8;

/// Excerpts of both strings around the first difference.
fn around(old: &str, new: &str) -> (String, String) {
    let start = old.chars().zip(new.chars()).take_while(|(a, b)| a == b).count().saturating_sub(AROUND);
    let part = |text: &str| {
        let cut: String = text.chars().skip(start).take(AROUND * 3).collect();
        format!("\"{}\"", marked(&cut))
    };
    (part(old), part(new))
}

/// Replaces whitespace with visible symbols, and truncates.
fn marked(text: &str) -> String {
    let mut out = String::new();
    for mark in text.chars().take(AROUND * 4) {
        match mark {
            ' ' => out.push('·'),
            '\t' => out.push('→'),
            '\n' => out.push('␊'),
            '\r' => out.push('␍'),
            mark if is_invisible(mark) || is_blank(mark) => out.push_str(&number(mark)),
            mark => out.push(mark),
        }
    }
    if text.chars().count() > AROUND * 4 {
        out.push('…');
    }
    out
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn what_cannot_be_seen_is_shown() {
        let table = [
            ("a\r\nb\r\n", "a\nb\n", "2 line endings: CRLF in the old value, LF in the new value"),
            ("a\n", "a\r\n", "one line ending: CRLF in the new value, LF in the old value"),
            (
                "a\r\nb\r\n",
                "a\nb",
                "2 line endings: CRLF in the old value, LF in the new value; trailing whitespace: ␊ → none",
            ),
            ("a \n", "a", "trailing whitespace: ·␊ → none"),
            ("a/", "a", "a trailing slash in the old value"),
            ("a", "a.", "a trailing dot in the new value"),
            ("a\tb", "a b", "whitespace: \"a→b\" → \"a·b\""),
        ];
        for (old, new, expected) in table {
            assert_eq!(difference(old, new), expected, "{old:?} {new:?}");
        }
    }

    #[test]
    fn texts_that_look_alike_are_told_apart_by_numbers() {
        let table = [
            ("a\u{200b}b", "ab", Some("character 2: U+200B U+0062 → U+0062")),
            ("a\u{a0}b", "a b", Some("character 2: U+00A0 U+0062 → U+0020 U+0062")),
            ("ab", "ac", None),
            ("ab", "ab", None),
        ];
        for (old, new, expected) in table {
            assert_eq!(invisible(old, new).as_deref(), expected, "{old:?} {new:?}");
        }
    }
}
