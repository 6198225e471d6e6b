//! Writes the marker of hidden values into the JSON that a text reader builds.
//!
//! Two list elements that exchange their visible values look reordered, although their hidden members stay in place. The marker of a
//! partly printed element therefore includes its position. No normalizer can then equate it with any other element.

use crate::model::HIDDEN;
use std::borrow::Cow;

/// The JSON for a value that is not printed.
pub fn hidden_value() -> String {
    format!("\"{HIDDEN}\"")
}

/// The JSON for the member that stands for the hidden ones of an object.
pub fn hidden_member() -> String {
    format!("\"{HIDDEN}\":\"{HIDDEN}\"")
}

/// Adds that member, with a position, to the object at the end of `json`, which may be encoded as a string.
pub fn add_hidden_members(json: &mut String, position: usize) {
    let (closer, quote) = if json.ends_with('"') { ("}\"", "\\\"") } else { ("}", "\"") };
    let Some(open) = json.strip_suffix(closer) else { return };

    let start = format!("{quote}{HIDDEN}{quote}:{quote}{HIDDEN}");
    if open.ends_with(&format!("{start}{quote}")) {
        json.insert_str(open.len() - quote.len(), &position.to_string());
        return;
    }

    let comma = if open.ends_with('{') { "" } else { "," };
    json.insert_str(open.len(), &format!("{comma}{start}{position}{quote}"));
}

/// Spells the marker's character as an escape sequence, so that a printed string is never taken for it.
pub fn without_marker(printed: &str) -> Cow<'_, str> {
    if printed.contains(HIDDEN) { printed.replace(HIDDEN, "\\ufdd0").into() } else { printed.into() }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_element_gets_one_member_with_its_position() {
        let table = [
            ("{}", r#"{"?":"?12"}"#),
            (r#"{"a":1}"#, r#"{"a":1,"?":"?12"}"#),
            (r#"{"a":1,"?":"?"}"#, r#"{"a":1,"?":"?12"}"#),
            (r#""{\"a\":1}""#, r#""{\"a\":1,\"?\":\"?12\"}""#),
        ];
        for (element, expected) in table {
            let mut json = element.replace('?', HIDDEN);
            add_hidden_members(&mut json, 12);
            assert_eq!(json.replace(HIDDEN, "?"), expected);
        }
    }
}
