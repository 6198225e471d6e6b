//! Edits a line separately inside and outside its string literals.

/// Splits a line into alternating parts outside and inside string literals. The latter include their quotes.
fn split_quoted(line: &str) -> Vec<&str> {
    let (mut parts, mut start, mut is_escaped) = (Vec::new(), 0, false);
    for (index, byte) in line.bytes().enumerate() {
        let is_quoted = parts.len() % 2 == 1;
        if byte == b'"' && !is_escaped {
            let end = index + usize::from(is_quoted);
            parts.push(&line[start..end]);
            start = end;
        }
        is_escaped = is_quoted && byte == b'\\' && !is_escaped;
    }
    parts.push(&line[start..]);
    parts
}

pub fn unquoted_parts(line: &str) -> impl Iterator<Item = &str> {
    split_quoted(line).into_iter().step_by(2)
}

/// Edits the parts of a line outside and inside string literals.
pub fn edit_parts(line: &str, unquoted: &dyn Fn(&str) -> String, quoted: &dyn Fn(&str) -> String) -> String {
    let edits = [unquoted, quoted].into_iter().cycle();
    split_quoted(line).into_iter().zip(edits).map(|(part, edit)| edit(part)).collect()
}

pub fn replace_each(text: &str, replacements: &[(&str, &str)]) -> String {
    replacements.iter().fold(
        text.to_owned(),
        |text, (from, to)| if text.contains(from) { text.replace(from, to) } else { text },
    )
}
