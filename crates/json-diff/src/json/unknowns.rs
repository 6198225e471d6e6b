//! Marks unknown values in a document, given a parallel tree of booleans such as Terraform's `after_unknown`.
//!
//! The marker is Pulumi's unknown sentinel. It is appended after the input and has no source position.

use super::document::{Document, Member};
use super::node::{Node, NodeId, NodeKind};
use crate::diagnostic::Span;
use crate::sort::Gather;
use std::borrow::Cow;
use std::cell::Cell;
use std::collections::BTreeMap;
use std::ops::Range;

/// The merge depth limit. A deeper unknown value makes its ancestor at this depth unknown.
const DEPTH: u32 = 200;

/// Merges both documents, putting the string at `mark` wherever `unknown` is `true`. Values that are neither
/// known nor unknown are omitted. Both must share one source.
pub fn with_unknowns(known: Option<&Document>, unknown: &Document, mark: Span) -> Document {
    let mut overlay = UnknownsOverlay { known, unknown, mark, nodes: Vec::new(), marks: Vec::new() };
    overlay
        .nodes
        .reserve(known.into_iter().chain([unknown]).map(|side| side.node(side.root()).next as usize).sum());
    overlay.value(known.map(Document::root), Some(unknown.root()), DEPTH);
    let UnknownsOverlay { mut nodes, mut marks, .. } = overlay;
    if nodes.is_empty() {
        // There are no known or unknown values.
        nodes.push(leaf(mark, NodeKind::String, 0));
        marks.push(NodeId::ROOT);
    }
    let problems = known.map_or_default(|known| known.problems().to_vec());
    Document::new(unknown.source().clone(), nodes, marks, problems)
}

/// Whether a value is or contains `true`. The document must have no folds.
pub fn holds_true(document: &Document, node: NodeId) -> bool {
    document.subtree(node).any(|inner| inner.kind == NodeKind::True)
}

struct UnknownsOverlay<'d> {
    known: Option<&'d Document>,
    unknown: &'d Document,
    mark: Span,
    nodes: Vec<Cell<Node>>,
    marks: Vec<NodeId>,
}

impl<'d> UnknownsOverlay<'d> {
    /// Writes a value's known and unknown parts, or nothing if it has neither.
    fn value(&mut self, known: Option<NodeId>, unknown: Option<NodeId>, depth: u32) {
        let mask = unknown.filter(|unknown| holds_true(self.unknown, *unknown));
        let known = known.zip(self.known).map(|(node, document)| (document, node));
        let Some(mask) = mask else {
            if let Some((document, node)) = known {
                self.copy(document, node);
            }
            return;
        };

        let kind = self.unknown.kind(mask);
        let has_same_shape = known.is_none_or(|(document, node)| {
            document.kind(node) == kind || document.kind(node) == NodeKind::Null
        });
        match depth.checked_sub(1) {
            Some(depth) if has_same_shape && kind == NodeKind::Map => self.members(known, mask, depth),
            Some(depth) if has_same_shape && kind == NodeKind::List => self.elements(known, mask, depth),
            _ => {
                self.marks.push(NodeId(self.nodes.len() as u32));
                let node = leaf(self.mark, NodeKind::String, self.nodes.len());
                self.nodes.push(node);
            }
        }
    }

    /// Writes an object: its known members, overlaid with those that the object `mask` marks as unknown.
    fn members(&mut self, known: Option<(&'d Document, NodeId)>, mask: NodeId, depth: u32) {
        let known = known.filter(|(document, node)| document.kind(*node) == NodeKind::Map);
        let unknown = self.unknown;
        let mut unvisited: BTreeMap<Cow<[u8]>, Option<Member>> =
            unknown.members(mask).map(|member| (unknown.content(member.key), Some(member))).gather();

        let base = self.begin(known, mask, NodeKind::Map);
        let mut len = 0;
        if let Some((document, map)) = known {
            let map = document.unfolded(map);
            // Members that the mask does not mention are copied in runs.
            let mut copied = map.0 + 1;
            for member in document.members(map) {
                if let Some(mask) = unvisited.get_mut(&document.content(member.key)).and_then(Option::take) {
                    self.copy_range(document, copied..member.value.0);
                    self.value(Some(member.value), Some(mask.value), depth);
                    copied = document.node(member.value).next;
                }
                len += 1;
            }
            self.copy_range(document, copied..document.node(map).next);
        }

        // Add the members that only the mask has.
        for Member { key, value } in unvisited.into_values().flatten() {
            if holds_true(unknown, value) {
                self.copy(unknown, key);
                self.value(None, Some(value), depth);
                len += 1;
            }
        }

        self.end(base, len);
    }

    fn elements(&mut self, known: Option<(&'d Document, NodeId)>, mask: NodeId, depth: u32) {
        let known = known.filter(|(document, node)| document.kind(*node) == NodeKind::List);
        let base = self.begin(known, mask, NodeKind::List);
        let known_elements: Vec<NodeId> =
            known.map_or_default(|(document, list)| document.elements(list).collect());
        let mask_elements: Vec<NodeId> = self.unknown.elements(mask).collect();

        let mut len = 0;
        for index in 0..known_elements.len().max(mask_elements.len()) {
            let before = self.nodes.len();
            self.value(known_elements.get(index).copied(), mask_elements.get(index).copied(), depth);
            len += u32::from(self.nodes.len() > before);
        }
        self.end(base, len);
    }

    fn begin(&mut self, known: Option<(&Document, NodeId)>, mask: NodeId, kind: NodeKind) -> usize {
        let span = known.map_or_else(|| self.unknown.span(mask), |(document, node)| document.span(node));
        let base = self.nodes.len();
        self.nodes.push(leaf(span, kind, base));
        base
    }

    fn end(&mut self, base: usize, len: u32) {
        let next = self.nodes.len() as u32;
        let node = self.nodes[base].get_mut();
        (node.next, node.len) = (next, len);
    }

    /// Copies a value and its marks.
    fn copy(&mut self, document: &Document, node: NodeId) {
        self.copy_range(document, node.0..document.node(node).next);
    }

    fn copy_range(&mut self, document: &Document, ids: Range<u32>) {
        let shift = (self.nodes.len() as u32).wrapping_sub(ids.start);
        let marks = document.marks_between(ids.clone());
        self.marks.extend(marks.iter().map(|mark| NodeId(mark.0.wrapping_add(shift))));
        for id in ids {
            let node = document.node(NodeId(id));
            let len = if node.is_folded { 0 } else { node.len };
            self.nodes.push(Cell::new(Node { next: node.next.wrapping_add(shift), len, ..node }));
        }
    }
}

fn leaf(span: Span, kind: NodeKind, index: usize) -> Cell<Node> {
    Cell::new(Node {
        span,
        kind,
        escaped: false,
        is_folded: false,
        has_mark: false,
        next: index as u32 + 1,
        len: 0,
    })
}

#[cfg(test)]
mod tests {
    use super::super::Limits;
    use super::super::encoding::Source;
    use super::super::parser::NO_MARKS;
    use super::super::read::read_part;
    use super::*;

    fn compact(document: &Document, id: NodeId) -> String {
        match document.kind(id) {
            NodeKind::List => {
                let items: Vec<String> = document.elements(id).map(|item| compact(document, item)).collect();
                format!("[{}]", items.join(","))
            }
            NodeKind::Map => {
                let member = |key, value| format!("{}:{}", document.raw(key), compact(document, value));
                let members: Vec<String> =
                    document.members(id).map(|each| member(each.key, each.value)).collect();
                format!("{{{}}}", members.join(","))
            }
            _ => document.raw(id).to_owned(),
        }
    }

    #[test]
    fn unknown_values_stand_where_they_will_be() {
        let table = [
            (Some(r#"{"a":1}"#), "{}", r#"{"a":1}"#),
            (Some(r#"{"a":1}"#), r#"{"id":true}"#, r#"{"a":1,"id":"?"}"#),
            (Some(r#"{"a":null}"#), r#"{"a":true}"#, r#"{"a":"?"}"#),
            (Some(r#"{"a":[1,null]}"#), r#"{"a":[false,true]}"#, r#"{"a":[1,"?"]}"#),
            (Some(r#"{"a":[1,2]}"#), r#"{"a":[false,false]}"#, r#"{"a":[1,2]}"#),
            (Some(r#"{"a":{"x":1}}"#), r#"{"a":{"y":true,"z":false}}"#, r#"{"a":{"x":1,"y":"?"}}"#),
            (Some(r#"{"a":null}"#), r#"{"a":{"y":true}}"#, r#"{"a":{"y":"?"}}"#),
            (Some(r#"{"a":1}"#), r#"{"a":{"y":true}}"#, r#"{"a":"?"}"#),
            (Some("{}"), r#"{"b":[{"c":true},{}]}"#, r#"{"b":[{"c":"?"}]}"#),
            (None, "true", "\"?\""),
            (None, "false", "\"?\""),
            (Some("1"), "false", "1"),
            (
                Some(r#"{"a":{"b":{"c":1,"d":2}}}"#),
                r#"{"a":{"b":{"c":true}}}"#,
                r#"{"a":{"b":{"c":"?","d":2}}}"#,
            ),
        ];
        for (known, unknown, expected) in table {
            let text = format!("{} {unknown}", known.unwrap_or_default());
            let (source, mark) = Source::with_tail(text.clone(), &["\"?\""]);
            let part = |start: usize, end: usize| {
                let span = Span { start: start as u32, end: end as u32 };
                read_part(&source, span, Limits::default(), NO_MARKS).unwrap()
            };
            let middle = known.unwrap_or_default().len();
            let known = known.map(|_| part(0, middle));
            let merged = with_unknowns(known.as_ref(), &part(middle + 1, text.len()), mark);
            assert_eq!(compact(&merged, merged.root()), expected, "{text}");
            let unknowns = merged.descendants(merged.root()).filter(|node| !source.has(merged.span(*node)));
            assert_eq!(unknowns.count(), expected.matches('?').count());
        }
    }

    #[test]
    fn deep_trees_end_somewhere() {
        let text = format!("{}true{}", "{\"a\":".repeat(999), "}".repeat(999));
        let (source, mark) = Source::with_tail(text.clone(), &["\"?\""]);
        let span = Span { start: 0, end: text.len() as u32 };
        let unknown = read_part(&source, span, Limits::default(), NO_MARKS).unwrap();
        let merged = with_unknowns(None, &unknown, mark);
        assert_eq!(merged.descendants(merged.root()).count(), DEPTH as usize + 1);
    }
}
