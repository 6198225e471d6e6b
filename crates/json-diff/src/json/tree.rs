//! Builds a document's nodes from parser events.

use super::brackets::container_end;
use super::check::Discard;
use super::node::{Node, NodeId, NodeKind};
use super::parser::{NO_MARKS, OpenContainer, Parser, Resume, Sink, Visit, span};
use super::syntax_error::{Expected, SyntaxError};
use crate::diagnostic::Span;
use std::cell::Cell;

/// Builds a node for each value, except inside folded or skipped containers.
#[derive(Default)]
pub struct TreeBuilder {
    pub nodes: Vec<Cell<Node>>,
    pub marks: Vec<NodeId>,
    pub surrogates: Vec<Span>,
    /// Containers known to be valid, in reverse order.
    folds: Vec<Span>,
    /// Keys whose lists and objects are skipped.
    passes: Option<fn(&[u8]) -> bool>,
    /// Checks the syntax of skipped containers, up to the first error.
    validator: Option<Parser<Discard>>,
    /// The validator, once it has stopped at an error.
    pub failed_validator: Option<Parser<Discard>>,
}

impl TreeBuilder {
    /// For a span with these folds, given in reverse order.
    pub fn folding(whole: Span, folds: Vec<Span>) -> TreeBuilder {
        let folded: u32 = folds.iter().map(|fold| fold.end - fold.start).sum();
        let mut builder = TreeBuilder { folds, ..TreeBuilder::default() };
        // Real states have a node for every ten to twenty bytes, and small documents more.
        builder
            .reserve(whole.end.saturating_sub(whole.start + folded) as usize / 10 + 16 + builder.folds.len());
        builder
    }

    pub fn passing(passes: fn(&[u8]) -> bool) -> TreeBuilder {
        TreeBuilder { passes: Some(passes), ..TreeBuilder::default() }
    }

    /// Also checks the syntax of skipped containers.
    pub fn validating(self, depth: u32) -> TreeBuilder {
        TreeBuilder { validator: Some(Parser::new(Discard, depth, NO_MARKS)), ..self }
    }

    /// The end of a skipped container. A malformed one ends at its matching bracket, so that later resources
    /// are still read.
    #[inline(never)]
    fn skipped_end(&mut self, text: &[u8], start: usize) -> Option<usize> {
        let Some(validator) = &mut self.validator else { return container_end(text, start) };
        validator.read(text, start, Resume::AtChild).or_else(|| {
            let end = container_end(text, start)?;
            self.failed_validator = self.validator.take();
            Some(end)
        })
    }

    /// Closes all open containers after a syntax error, dropping any incomplete child.
    pub fn close_all(&mut self, open: &[OpenContainer], end: usize) {
        let Some((innermost, outer)) = open.split_last() else { return };
        let node = |index: u32| self.nodes[index as usize].get();
        let children = innermost.len * if node(innermost.index).kind == NodeKind::Map { 2 } else { 1 };
        let complete = (0..children).fold(innermost.index + 1, |child, _| node(child).next);
        self.nodes.truncate(complete as usize);
        self.close(*innermost, end, false);
        for mut container in outer.iter().copied() {
            // The next open one is its last child.
            container.len += 1;
            self.close(container, end, false);
        }
    }

    #[cold]
    #[inline(never)]
    fn reserve(&mut self, nodes: usize) -> bool {
        self.nodes.try_reserve(nodes).is_ok()
    }

    #[inline(always)]
    fn push(&mut self, kind: NodeKind, span: Span, escaped: bool, is_folded: bool) -> bool {
        let has_room = self.nodes.len() != self.nodes.capacity() || self.reserve(1);
        if has_room {
            let next = self.nodes.len() as u32 + 1;
            self.nodes.push(Cell::new(Node {
                span,
                kind,
                escaped,
                is_folded,
                has_mark: false,
                next,
                len: 0,
            }));
        }
        has_room
    }

    /// Adds a folded or skipped container as a single node.
    fn skip(&mut self, text: &[u8], span: Span, is_folded: bool) -> Visit {
        if self.push(NodeKind::of_bracket(text[span.start as usize]), span, false, is_folded) {
            Visit::Skip(span.end as usize)
        } else {
            Visit::Fail(SyntaxError::OutOfMemory(span.start as usize))
        }
    }

    /// The most recent key, still escaped.
    fn last_key<'t>(&self, text: &'t [u8]) -> &'t [u8] {
        let key = self.nodes.last().map(|key| key.get().span);
        key.and_then(|key| text.get(key.start as usize + 1..key.end as usize - 1)).unwrap_or_default()
    }
}

impl Sink for TreeBuilder {
    #[inline(always)]
    fn token(&mut self, kind: NodeKind, span: Span, is_escaped: bool) -> bool {
        self.push(kind, span, is_escaped, false)
    }

    fn mark(&mut self, _: Span) {
        self.marks.push(NodeId(self.nodes.len() as u32));
    }

    fn lone_surrogate(&mut self, span: Span) {
        self.surrogates.push(span);
    }

    fn child(&mut self, _: usize) {}

    #[inline(always)]
    fn open(&mut self, text: &[u8], start: usize, is_member: bool) -> Visit {
        while let Some(fold) = self.folds.pop_if(|fold| fold.start as usize <= start) {
            if fold.start as usize == start {
                return self.skip(text, fold, true);
            }
        }
        if !self.passes.is_some_and(|passes| is_member && passes(self.last_key(text))) {
            return Visit::Enter(self.nodes.len() as u32);
        }
        match self.skipped_end(text, start) {
            Some(end) => self.skip(text, span(start, end), false),
            None => Visit::Fail(SyntaxError::Unexpected(text.len(), Expected::CommaOrEndOfMap)),
        }
    }

    #[inline(always)]
    fn close(&mut self, container: OpenContainer, end: usize, _: bool) {
        let next = self.nodes.len() as u32;
        let node = self.nodes[container.index as usize].get_mut();
        (node.span.end, node.next, node.len) = (end as u32, next, container.len);
    }
}

/// Parses a folded container, which is known to be valid.
pub fn unfold(text: &[u8], folded: Span) -> Vec<Cell<Node>> {
    let mut parser = Parser::new(TreeBuilder::folding(folded, Vec::new()), u32::MAX, NO_MARKS);
    parser.read(text, folded.start as usize, Resume::AtChild);
    parser.sink.nodes
}
