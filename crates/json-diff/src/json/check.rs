//! Checks whether a span is a plain JSON object, without building a tree.

use super::Limits;
use super::encoding::Source;
use super::equal_groups::hash_bytes;
use super::node::NodeKind;
use super::parser::{Marks, OpenContainer, Parser, Sink, Visit};
use crate::diagnostic::Span;

/// The most keys to check for duplicates. Larger objects are parsed.
const MOST: usize = 256;

/// Counts the members of a valid JSON object that has no marks and no duplicate top-level keys.
/// Returns `None` if that is uncertain.
pub fn plain_members(source: &Source, span: Span, limits: Limits, marks: Marks) -> Option<u32> {
    let text = source.bytes().get(..span.end as usize)?;
    let keys = RootKeys { text, depth: 0, is_next: false, hashes: Vec::with_capacity(32), is_plain: true };
    let mut parser = Parser::new(keys, limits.depth, marks);
    let is_object =
        text.get(span.start as usize) == Some(&b'{') && parser.document(text, span.start as usize);
    (is_object && parser.sink.is_plain).then_some(parser.sink.hashes.len() as u32)
}

/// Keeps the keys of the outermost object.
struct RootKeys<'t> {
    text: &'t [u8],
    depth: u32,
    /// Whether a top-level key is next.
    is_next: bool,
    hashes: Vec<u32>,
    is_plain: bool,
}

impl RootKeys<'_> {
    #[inline(never)]
    fn add(&mut self, key: Span, is_escaped: bool) {
        let hash = hash_bytes(&self.text[key.start as usize..key.end as usize]);
        self.is_plain &= !is_escaped && self.hashes.len() < MOST && !self.hashes.contains(&hash);
        self.hashes.push(hash);
        self.is_next = false;
    }
}

impl Sink for RootKeys<'_> {
    #[inline(always)]
    fn token(&mut self, _: NodeKind, span: Span, is_escaped: bool) -> bool {
        if self.is_next {
            self.add(span, is_escaped);
        }
        true
    }

    fn mark(&mut self, _: Span) {
        self.is_plain = false;
    }

    fn lone_surrogate(&mut self, span: Span) {
        self.mark(span);
    }

    fn child(&mut self, _: usize) {
        self.is_next = self.depth == 1;
    }

    fn open(&mut self, _: &[u8], _: usize, _: bool) -> Visit {
        self.depth += 1;
        Visit::Enter(0)
    }

    fn close(&mut self, _: OpenContainer, _: usize, _: bool) {
        self.depth -= 1;
    }
}

/// A sink that keeps nothing, for syntax checks.
pub struct Discard;

impl Sink for Discard {
    #[inline(always)]
    fn token(&mut self, _: NodeKind, _: Span, _: bool) -> bool {
        true
    }

    fn mark(&mut self, _: Span) {}

    fn lone_surrogate(&mut self, _: Span) {}

    fn child(&mut self, _: usize) {}

    #[inline(always)]
    fn open(&mut self, _: &[u8], _: usize, _: bool) -> Visit {
        Visit::Enter(0)
    }

    fn close(&mut self, _: OpenContainer, _: usize, _: bool) {}
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_plain_objects_are_counted() {
        let table = [
            ("{}", Some(0)),
            (r#"{"a":"a", "b":{"a":1,"a":2}, "c":["a",{}]}"#, Some(3)),
            (r#"{"a":1,"b":[],"a":1}"#, None),
            (r#"{"a":1,"\u0061":1}"#, None),
            (r#"{"a":[["m"]]}"#, None),
            (r#"{"a":"\ud800"}"#, None),
            (r#"{"a":[1 2]}"#, None),
            (r#"{"a":[[[1]]]}"#, None),
            ("{} 1", None),
            ("[]", None),
            ("", None),
        ];
        let marks = Marks { lengths: 1 << 1, is_mark: |content| content == b"m" };
        for (text, expected) in table {
            let source = Source::from(text.to_owned());
            let limits = Limits { depth: 3, ..Limits::default() };
            assert_eq!(plain_members(&source, source.whole(), limits, marks), expected, "{text}");
        }
    }
}
