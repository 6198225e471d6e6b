//! A parsed document: a flat array of nodes over the text.

use super::encoding::Source;
use super::node::{Node, NodeId, NodeKind};
use super::position::LineIndex;
use super::{string, tree};
use crate::diagnostic::{Problem, Span};
use crate::sorted::SortedSet;
use std::borrow::Cow;
use std::cell::{Cell, RefCell};

/// A member of an object: two nodes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Member {
    /// The key, a string node.
    pub key: NodeId,
    pub value: NodeId,
}

/// JSON text with the place of every value in it.
#[derive(Clone, Debug)]
pub struct Document {
    source: Source,
    nodes: Vec<Cell<Node>>,
    /// What is in folded containers that somebody looked into; numbered after the other nodes.
    unfolded: RefCell<Vec<Node>>,
    marks: Vec<NodeId>,
    problems: Vec<Problem>,
}

impl Document {
    pub fn new(source: Source, nodes: Vec<Cell<Node>>, marks: Vec<NodeId>, problems: Vec<Problem>) -> Self {
        Document { source, nodes, unfolded: RefCell::default(), marks, problems }
    }

    /// The value that the whole text is.
    pub fn root(&self) -> NodeId {
        NodeId::ROOT
    }

    /// The text that was read, as UTF-8.
    pub fn source(&self) -> &Source {
        &self.source
    }

    /// Warnings from reading.
    pub fn problems(&self) -> &[Problem] {
        &self.problems
    }

    pub fn kind(&self, id: NodeId) -> NodeKind {
        self.node(id).kind
    }

    /// Where this value stands, in bytes of the text.
    pub fn span(&self, id: NodeId) -> Span {
        self.node(id).span
    }

    /// The value as written, quotes and brackets included.
    pub fn raw(&self, id: NodeId) -> &str {
        self.source.slice(self.span(id))
    }

    /// How many elements or members a container has; duplicate keys count each.
    pub fn len(&self, id: NodeId) -> u32 {
        self.node(self.unfolded(id)).len
    }

    /// Whether a string is written with escapes.
    pub fn is_escaped(&self, id: NodeId) -> bool {
        self.node(id).escaped
    }

    /// A string's or key's content with its escapes resolved, as WTF-8: a lone surrogate keeps its own three bytes.
    pub fn content(&self, id: NodeId) -> Cow<'_, [u8]> {
        let quoted = self.bytes(id);
        let inner = quoted.get(1..quoted.len().saturating_sub(1)).unwrap_or_default();
        if self.is_escaped(id) { string::unescape(inner) } else { Cow::Borrowed(inner) }
    }

    /// A string's or key's content as text, borrowed where it is written without escapes.
    pub fn str(&self, id: NodeId) -> Cow<'_, str> {
        if self.is_escaped(id) {
            return Cow::Owned(self.text(id));
        }
        let Span { start, end } = self.span(id);
        Cow::Borrowed(self.source.slice(Span { start: start + 1, end: end - 1 }))
    }

    /// A string's or key's content as text; half a character becomes U+FFFD, and reading has reported it.
    pub fn text(&self, id: NodeId) -> String {
        if self.is_escaped(id) {
            string::lossy(self.content(id).into_owned())
        } else {
            self.str(id).into_owned()
        }
    }

    /// What stands behind something inside of a value: behind a key, what it is the key of.
    pub fn next_within(&self, around: NodeId, id: NodeId) -> Option<NodeId> {
        Some(NodeId(id.0 + 1)).filter(|next| next.0 < self.node(around).next)
    }

    /// Whether a string's content is exactly `text`.
    pub fn is(&self, id: NodeId, text: &str) -> bool {
        let Span { start, end } = self.span(id);
        let is_as_long = || (end - start) as usize == text.len() + 2;
        (self.is_escaped(id) || is_as_long()) && *self.content(id) == *text.as_bytes()
    }

    /// The nodes of a value and of all that is inside it.
    pub fn subtree(&self, id: NodeId) -> impl Iterator<Item = Node> {
        (id.0..self.node(id).next).map(|id| self.node(NodeId(id)))
    }

    /// The value as written, as bytes.
    pub fn bytes(&self, id: NodeId) -> &[u8] {
        let Span { start, end } = self.span(id);
        self.source.bytes().get(start as usize..end as usize).unwrap_or_default()
    }

    /// The elements of a list, in order.
    pub fn elements(&self, list: NodeId) -> Elements<'_> {
        let list = self.unfolded(list);
        Elements { document: self, child: list.0 + 1, end: self.node(list).next }
    }

    /// The members of an object, in order, duplicates included.
    pub fn members(&self, map: NodeId) -> Members<'_> {
        Members(self.elements(map))
    }

    /// The value of the last member with this key; what is no object has none.
    pub fn member(&self, map: NodeId, key: &str) -> Option<NodeId> {
        if self.kind(map) != NodeKind::Map {
            return None;
        }
        let (mut members, mut found) = (self.members(map), None);
        while let Some((member, written, _)) = members.next_nodes() {
            if (written.escaped || written.length() as usize == key.len() + 2) && self.is(member.key, key) {
                found = Some(member.value);
            }
        }
        found
    }

    /// A value and all that is inside it, in no order; keys are not among them.
    pub fn descendants(&self, id: NodeId) -> impl Iterator<Item = NodeId> + '_ {
        let mut open = vec![id];
        std::iter::from_fn(move || {
            let id = open.pop()?;
            match self.kind(id) {
                NodeKind::List => open.extend(self.elements(id)),
                NodeKind::Map => open.extend(self.members(id).map(|member| member.value)),
                _ => {}
            }
            Some(id)
        })
    }

    /// The contents of an object's keys, in order.
    pub fn keys(&self, map: NodeId) -> Vec<Cow<'_, [u8]>> {
        self.members(map).map(|member| self.content(member.key)).collect()
    }

    /// The names of the top-level properties; there are none of what is no object.
    pub fn property_names(&self) -> SortedSet<String> {
        if self.kind(self.root()) != NodeKind::Map {
            return SortedSet::default();
        }
        self.members(self.root()).map(|member| self.text(member.key)).collect()
    }

    /// Whether reading remembered a mark anywhere.
    pub fn has_marks(&self) -> bool {
        !self.marks.is_empty()
    }

    /// The marks that reading remembered, inside `id` or `id` itself.
    pub fn marks_within(&self, id: NodeId) -> &[NodeId] {
        if self.marks.is_empty() {
            return &[];
        }
        let from = self.marks.partition_point(|mark| *mark < id);
        let to = self.marks.partition_point(|mark| mark.0 < self.node(id).next);
        &self.marks[from..to]
    }

    /// Positions in UTF-16 code units. The first one reads the whole text once.
    pub fn line_index(&self) -> LineIndex<'_> {
        LineIndex::new(&self.source)
    }

    #[inline(always)]
    pub(crate) fn node(&self, id: NodeId) -> Node {
        match self.nodes.get(id.0 as usize) {
            Some(node) => node.get(),
            None => self.unfolded_node(id),
        }
    }

    #[cold]
    #[inline(never)]
    fn unfolded_node(&self, id: NodeId) -> Node {
        self.unfolded.borrow()[id.0 as usize - self.nodes.len()]
    }

    /// The node that has what is in a container: of a folded one, which is read now, another one.
    fn unfolded(&self, id: NodeId) -> NodeId {
        if self.node(id).is_folded { self.unfold(id) } else { id }
    }

    #[cold]
    fn unfold(&self, id: NodeId) -> NodeId {
        let folded = self.node(id);
        if folded.len > 0 {
            return NodeId(folded.len);
        }
        let mut unfolded = self.unfolded.borrow_mut();
        let first = (self.nodes.len() + unfolded.len()) as u32;
        let inside = tree::unfold(self.source.bytes(), folded.span);
        unfolded.extend(inside.into_iter().map(|node| Node { next: node.get().next + first, ..node.get() }));
        if let Some(node) = self.nodes.get(id.0 as usize) {
            node.set(Node { len: first, ..folded });
        }
        NodeId(first)
    }
}

/// The elements of a list.
pub struct Elements<'d> {
    document: &'d Document,
    child: u32,
    end: u32,
}

impl Elements<'_> {
    /// The next one with its node.
    #[inline(always)]
    pub(crate) fn next_node(&mut self) -> Option<(NodeId, Node)> {
        let id = (self.child < self.end).then_some(NodeId(self.child))?;
        let node = self.document.node(id);
        self.child = node.next;
        Some((id, node))
    }
}

impl Iterator for Elements<'_> {
    type Item = NodeId;

    fn next(&mut self) -> Option<NodeId> {
        Some(self.next_node()?.0)
    }
}

/// The members of an object.
pub struct Members<'d>(Elements<'d>);

impl Members<'_> {
    /// The next one with the nodes of its key and its value.
    #[inline(always)]
    pub(crate) fn next_nodes(&mut self) -> Option<(Member, Node, Node)> {
        let (key, value) = (self.0.next_node()?, self.0.next_node()?);
        Some((Member { key: key.0, value: value.0 }, key.1, value.1))
    }
}

impl Iterator for Members<'_> {
    type Item = Member;

    fn next(&mut self) -> Option<Member> {
        Some(self.next_nodes()?.0)
    }
}
