//! Recognizes the DDL statements that delete stored data, in both dialects of Spanner.

/// The objects that `ALTER TABLE … DROP` can remove without deleting data. Anything else is a column, whose keyword is optional.
const HARMLESS_DROPS: [&str; 9] =
    ["CONSTRAINT", "DEFAULT", "NOT", "ROW", "TTL", "SYNONYM", "IDENTITY", "EXPRESSION", "ON"];

pub fn deletes_data(script: &str) -> bool {
    without_comments(script).to_ascii_uppercase().split(';').any(|statement| {
        let words: Vec<&str> = statement.split_whitespace().collect();
        match words.as_slice() {
            ["DROP", "TABLE" | "DATABASE", ..] | ["DROP", "CHANGE", "STREAM", ..] => true,
            ["ALTER", "TABLE", _, actions @ ..] => actions.windows(2).any(|pair| match pair {
                ["DROP", object] => !HARMLESS_DROPS.contains(object),
                // Adding or changing a row deletion policy (TTL) counts, because it also
                // applies to existing rows.
                pair => matches!(pair, ["ADD" | "REPLACE", "ROW"] | ["ADD" | "ALTER", "TTL"]),
            }),
            _ => false,
        }
    })
}

/// Replaces comments and string literals with spaces.
fn without_comments(mut script: &str) -> String {
    const DELIMITERS: [(&str, &str); 4] = [("--", "\n"), ("#", "\n"), ("/*", "*/"), ("'", "'")];
    let mut code = String::new();
    while let Some(next) = script.chars().next() {
        let skipped = DELIMITERS.iter().find_map(|(open, close)| {
            Some(script.strip_prefix(open)?.split_once(close).map_or("", |(_, rest)| rest))
        });
        code.push(if skipped.is_some() { ' ' } else { next });
        script = skipped.unwrap_or(&script[next.len_utf8()..]);
    }
    code
}
