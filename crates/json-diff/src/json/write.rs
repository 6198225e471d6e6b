//! Quotes and escapes JSON strings.

use super::{Document, NodeId};
use crate::diagnostic::Span;
use crate::sort::Order;

use super::lanes::Lanes;

/// Quotes as JSON.
pub fn quoted(content: &str) -> String {
    let mut quoted = String::with_capacity(content.len() + 2);
    push_quoted(&mut quoted, content);
    quoted
}

/// Appends a JSON string in runs: few characters need escaping.
pub fn push_quoted(out: &mut String, content: &str) {
    const DIGITS: &[u8; 16] = b"0123456789abcdef";
    let mut rest = content;
    push_ascii(out, b'"');
    while let Some(index) = first_escaped(rest.as_bytes()) {
        out.push_str(&rest[..index]);
        let byte = rest.as_bytes()[index];
        if let Some(short) = b"\n\r\t".iter().position(|control| *control == byte) {
            out.push_str(["\\n", "\\r", "\\t"][short]);
        } else if byte < b' ' {
            out.push_str("\\u00");
            push_ascii(out, DIGITS[usize::from(byte >> 4)]);
            push_ascii(out, DIGITS[usize::from(byte & 15)]);
        } else {
            push_ascii(out, b'\\');
            push_ascii(out, byte);
        }
        rest = &rest[index + 1..];
    }
    out.push_str(rest);
    push_ascii(out, b'"');
}

fn push_ascii(out: &mut String, byte: u8) {
    out.push(char::from(byte & 0x7f));
}

/// The first byte that needs an escape.
fn first_escaped(text: &[u8]) -> Option<usize> {
    let (quote, backslash, last_control) = (Lanes::of(b'"'), Lanes::of(b'\\'), Lanes::of(b' ' - 1));
    let is_plain = |lanes: &Lanes| {
        lanes.are(quote).or(lanes.are(backslash)).or(lanes.are_at_most(last_control)).bits() == 0
    };
    let plain = 16 * text.as_chunks().0.iter().map(Lanes::new).take_while(is_plain).count();
    Some(plain + text[plain..].iter().position(|byte| matches!(byte, b'"' | b'\\' | ..b' '))?)
}

/// The JSON of a value with some spans replaced. An edit inside an already replaced span is dropped.
pub fn edited(document: &Document, node: NodeId, mut edits: Vec<(Span, String)>) -> String {
    edits.order_by_key(|(span, _)| span.start);
    let mut rest = document.span(node);
    let mut text = String::new();
    for (span, replacement) in edits {
        if span.start >= rest.start {
            text.push_str(document.source().slice(Span { end: span.start, ..rest }));
            text.push_str(&replacement);
            rest.start = span.end;
        }
    }
    text + document.source().slice(rest)
}

#[cfg(test)]
mod tests {
    use super::*;
    use proptest::prelude::*;

    proptest! {
        #[test]
        fn a_text_is_read_as_it_was(text in "(a{0,20}[\\x00-\\x23\\\\é😀]?){0,5}") {
            prop_assert_eq!(serde_json::from_str::<String>(&quoted(&text)).unwrap(), text);
        }
    }
}
