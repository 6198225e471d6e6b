//! Finds lists and objects that are byte-identical in both inputs, so they can be validated once and parsed
//! lazily.
//!
//! The search has no false positives. A container that it misses is parsed on both sides.

use super::brackets::child_end;
use super::node::NodeKind;
use super::parser::{Marks, OpenContainer, Parser, Resume, Sink, Visit};
use super::search::{common_prefix, ends_with};
use crate::diagnostic::Span;

/// A list or object found in both inputs.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct EqualContainer {
    /// Its offset in each input.
    pub starts: [u32; 2],
    pub length: u32,
}

/// The smallest container worth recording, in bytes.
const SHORTEST: u32 = 32;

/// How many added or removed members to look past for a shared one.
const AHEAD: usize = 4;

/// The search pays off above this input size, and stops once differing bytes exceed equal ones by this much.
/// Tests use a lower limit so that their short inputs are searched too.
pub const WORTHWHILE: usize = if cfg!(any(test, debug_assertions)) { 64 } else { 4096 };

/// Only differences before this one trigger a check for whether the rest of the input merely shifted.
const SHIFT_TRIES: u32 = 8;

/// Finds the outermost equal containers without marks, in order.
///
/// Alternates between two steps: parse the bytes that both inputs share, which records the containers in them, and
/// skip the member or element in which they differ. Only `old` is parsed.
pub fn equal_containers([old, new]: [&[u8]; 2], depth: u32, marks: Marks) -> Vec<EqualContainer> {
    let mut parser = Parser::new(EqualFinder::default(), depth, marks);
    let mut next = NextChild { starts: [0, 0], resume: Resume::AtChild };
    // How many more differing bytes may be skipped. Equal bytes add to it.
    let mut allowance = WORTHWHILE;
    let mut shift_tries = SHIFT_TRIES;

    loop {
        // Parse up to the next difference.
        let [old_at, new_at] = next.starts;
        let same = common_prefix(&old[old_at..], &new[new_at..]);
        let differs_at = old_at + same;
        parser.sink.shift = new_at.wrapping_sub(old_at);
        let document_end = parser.read(&old[..differs_at], old_at, next.resume);
        let old_child = parser.sink.child;
        // No container is open: the document has ended.
        if document_end.is_some() || old_child > differs_at {
            break;
        }

        // Skip the child that differs, looking no further than the allowance.
        let new_child = old_child.wrapping_add(parser.sink.shift);
        allowance += same;
        let windows = [(old, old_child), (new, new_child)]
            .map(|(text, start)| &text[..text.len().min(start + allowance)]);
        match next_child(windows, [old_child, new_child], differs_at - old_child) {
            Some(found) if found != next => next = found,
            // The child exceeds the allowance, or either side is invalid JSON.
            _ => break,
        }
        let [old_next, new_next] = next.starts;
        parser.sink.equal_from = old_next;

        // After an insertion, the rest may be only shifted. One more parse then finishes the search.
        shift_tries = shift_tries.saturating_sub(1);
        let rest = &old[old_next..];
        if shift_tries > 0 && rest.len() > WORTHWHILE && ends_with(&new[new_next..], rest) {
            parser.sink.shift = new.len().wrapping_sub(old.len());
            parser.read(old, old_next, next.resume);
            break;
        }

        let skipped = old_next - old_child + new_next - new_child;
        let Some(remaining) = allowance.checked_sub(skipped) else { break };
        allowance = remaining;
    }

    parser.sink.equal
}

/// Collects the containers that lie entirely within a range shared by both inputs.
#[derive(Default)]
struct EqualFinder {
    equal: Vec<EqualContainer>,
    /// Containers that start before this differ or contain a mark.
    equal_from: usize,
    /// The delta from an old offset to the new one.
    shift: usize,
    /// The start of the current member or element.
    child: usize,
}

impl Sink for EqualFinder {
    fn token(&mut self, _: NodeKind, _: Span, _: bool) -> bool {
        true
    }

    fn mark(&mut self, span: Span) {
        self.equal_from = span.end as usize;
    }

    fn lone_surrogate(&mut self, span: Span) {
        self.mark(span);
    }

    fn child(&mut self, offset: usize) {
        self.child = offset;
    }

    fn open(&mut self, _: &[u8], _: usize, _: bool) -> Visit {
        Visit::Enter(self.equal.len() as u32)
    }

    #[inline(always)]
    fn close(&mut self, OpenContainer { index, start, .. }: OpenContainer, end: usize, is_root: bool) {
        self.child = end;
        let length = end as u32 - start;
        // The root is always read, so never fold it.
        if start as usize >= self.equal_from && length >= SHORTEST && !is_root {
            self.equal.truncate(index as usize);
            self.equal
                .push(EqualContainer { starts: [start, start.wrapping_add(self.shift as u32)], length });
        }
    }
}

/// Where the inputs match again.
#[derive(Clone, Copy, PartialEq, Eq)]
struct NextChild {
    /// The offsets in the old and the new input.
    starts: [usize; 2],
    resume: Resume,
}

/// Resynchronizes after differing children: right after them, or at a later member that matches the other side's.
/// The children begin at `starts` (old, then new) and share their first `same` bytes.
fn next_child(texts: [&[u8]; 2], starts: [usize; 2], same: usize) -> Option<NextChild> {
    let ends = [0, 1].map(|side| child_end(texts[side], starts[side]));
    later_matching_member(texts, starts, ends, same).or_else(|| behind_children(texts, ends))
}

/// Looks past added or removed members for the one that shares the longest prefix with the other side's child. The
/// prefix must be longer than `same`.
fn later_matching_member(
    texts: [&[u8]; 2],
    starts: [usize; 2],
    ends: [usize; 2],
    same: usize,
) -> Option<NextChild> {
    // Only members, which match by key, need lookahead. An insertion shifts a list, and lists are compared by index.
    let common = &texts[0][starts[0]..starts[0] + same];
    let differs_in_key = common.starts_with(b"\"") && !common.contains(&b':');
    if !differs_in_key {
        return None;
    }

    let mut longest = same;
    let mut best = None;
    for side in [0, 1] {
        let mut end = ends[side];
        for _ in 0..AHEAD {
            if texts[side].get(end) != Some(&b',') {
                break;
            }
            let common = common_prefix(&texts[side][end + 1..], &texts[1 - side][starts[1 - side]..]);
            if common > longest {
                let mut starts = starts;
                starts[side] = end + 1;
                longest = common;
                best = Some(NextChild { starts, resume: Resume::AtChild });
            }
            end = child_end(texts[side], end + 1);
        }
    }
    best
}

/// Resumes behind two children, or at the end of both containers if only one has more children.
fn behind_children(texts: [&[u8]; 2], mut ends: [usize; 2]) -> Option<NextChild> {
    let byte = |side: usize, at: usize| texts[side].get(at).copied();

    // Skip the rest of the longer container.
    if byte(0, ends[0]) != byte(1, ends[1]) {
        for side in [0, 1] {
            while byte(side, ends[side]) == Some(b',') {
                ends[side] = child_end(texts[side], ends[side] + 1);
            }
        }
    }

    let end_alike = byte(0, ends[0])? == byte(1, ends[1])?;
    end_alike.then_some(NextChild { starts: ends, resume: Resume::BehindChild })
}

#[cfg(test)]
mod tests {
    use super::super::{Document, Limits, Marks, NodeId, NodeKind, read_both, read_marked};
    use super::*;
    use proptest::prelude::*;
    use serde_json::Value;

    /// Returns the equal containers, without the padding that makes them long enough.
    fn found(old: &str, new: &str) -> Vec<String> {
        let long = |text: &str| text.replace('x', &"x".repeat(SHORTEST as usize)).into_bytes();
        let [old, new] = [old, new].map(long);
        let equal = equal_containers([&old, &new], 100, MARKS);
        let texts = equal.iter().map(|EqualContainer { starts: [start, at], length }| {
            let part = |text: &[u8], start: u32| text[start as usize..][..*length as usize].to_vec();
            assert_eq!(part(&old, *start), part(&new, *at));
            String::from_utf8(part(&old, *start)).unwrap().replace(&"x".repeat(SHORTEST as usize), "x")
        });
        texts.collect()
    }

    #[test]
    fn finds_the_outermost_ones() {
        let table: [(&str, &str, &[&str]); 14] = [
            (r#"{"a":["x"]}"#, r#"{"a":["x"]}"#, &[r#"["x"]"#]),
            (r#"{"a":["x"],"b":1}"#, r#"{"a":["x"],"b":2}"#, &[r#"["x"]"#]),
            (r#"{"b":1,"a":["x"]}"#, r#"{"b":123,"a":["x"]}"#, &[r#"["x"]"#]),
            (r#"{"b":1,"a":["x"]}"#, r#"{"b":{"c":[1,2],"d":"],"},"a":["x"]}"#, &[r#"["x"]"#]),
            // Added or removed members.
            (r#"{"a":["x"]}"#, r#"{"0":7,"1":{},"a":["x"]}"#, &[r#"["x"]"#]),
            (r#"{"0":7,"1":{},"a":["x"]}"#, r#"{"a":["x"]}"#, &[r#"["x"]"#]),
            (r#"[[1,2],["x"]]"#, r#"[[1],["x"]]"#, &[r#"["x"]"#]),
            (r#"[[1],["x"]]"#, r#"[[1,2,3],["x"]]"#, &[r#"["x"]"#]),
            // Strings with brackets and escapes.
            (r#"{"b":"]\"}","a":["x\\"]}"#, r#"{"b":"\\","a":["x\\"]}"#, &[r#"["x\\"]"#]),
            (r#"["x"]"#, r#"["x",1]"#, &[]),
            (r#"["x"]"#, r#" ["x"]"#, &[]),
            ("1", "1", &[]),
            ("", "{", &[]),
            (r#"{"a":"#, r#"{"a":]"#, &[]),
        ];
        for (old, new, expected) in table {
            assert_eq!(found(old, new), expected, "{old} {new}");
        }
    }

    #[test]
    fn finds_what_shifted() {
        let (short, long) =
            (r#"[[1],["ax"],["bx"],["m","x"],["cx"]]"#, r#"[[0],[1],["ax"],["bx"],["m","x"],["cx"]]"#);
        assert_eq!(found(short, long), [r#"["ax"]"#, r#"["bx"]"#, r#"["cx"]"#]);
    }

    const MARKS: Marks = Marks { lengths: 1 << 1, is_mark: |content| content == b"m" };

    /// Dumps a node recursively, unfolding folded containers.
    fn flattened(document: &Document, node: NodeId) -> String {
        let is_marked = document.marks_within(node).contains(&node);
        let inside: Vec<String> = match document.kind(node) {
            NodeKind::List => document.elements(node).map(|inner| flattened(document, inner)).collect(),
            NodeKind::Map => {
                let members = document.members(node);
                members
                    .map(|member| flattened(document, member.key) + &flattened(document, member.value))
                    .collect()
            }
            _ => Vec::new(),
        };
        let (span, kind, len) = (document.span(node), document.kind(node), document.len(node));
        format!("{kind:?} {span:?} {len} {is_marked} {} {inside:?}", document.is_escaped(node))
    }

    fn is_as_alone(texts: [&str; 2]) {
        let both = read_both(texts.map(|text| text.as_bytes().to_vec()), Limits::default(), MARKS);
        for (text, beside) in texts.into_iter().zip(both) {
            match (read_marked(text.as_bytes().to_vec(), Limits::default(), MARKS), beside) {
                (Ok(alone), Ok(beside)) => {
                    assert_eq!(
                        flattened(&beside, beside.root()),
                        flattened(&alone, alone.root()),
                        "{texts:?}"
                    );
                    assert_eq!(beside.problems(), alone.problems());
                }
                (Err(alone), Err(beside)) => assert_eq!(beside.problem, alone.problem),
                _ => panic!("one can be read, and the other cannot: {texts:?}"),
            }
        }
    }

    fn json() -> impl Strategy<Value = Value> {
        let leaf = prop_oneof![
            (0..30_u8).prop_map(Value::from),
            "[am]{0,2}".prop_map(Value::from),
            "[a\"\\\\\\]{},é\n]{20,40}".prop_map(Value::from),
        ];
        leaf.prop_recursive(5, 60, 6, |inner| {
            prop_oneof![
                proptest::collection::vec(inner.clone(), 0..6).prop_map(Value::from),
                proptest::collection::vec(("[a-dm]", inner), 0..6)
                    .prop_map(|members| members.into_iter().collect::<Value>()),
            ]
        })
    }

    proptest! {
        // Each case is two to seven pairs.
        #![proptest_config(ProptestConfig { cases: 8 * ProptestConfig::default().cases, ..ProptestConfig::default() })]
        #[test]
        fn documents_are_as_if_they_were_read_alone(
            old in json(), new in json(), swaps in proptest::collection::vec((any::<prop::sample::Index>(), any::<prop::sample::Index>(), 0..9_usize), 0..6),
        ) {
            is_as_alone([&old.to_string(), &new.to_string()]);
            is_as_alone([&old.to_string(), &serde_json::to_string_pretty(&old).unwrap()]);
            // Copy ranges elsewhere, which may break the JSON.
            let mut changed = old.to_string();
            for (from, to, length) in swaps {
                let borders: Vec<usize> = changed.char_indices().map(|(at, _)| at).collect();
                let (from, to) = (from.index(borders.len()), to.index(borders.len()));
                let end = borders.get(from + length).copied().unwrap_or(changed.len());
                let part = changed[borders[from]..end].to_owned();
                changed.insert_str(borders[to], &part);
                is_as_alone([&old.to_string(), &changed]);
            }
        }
    }
}
