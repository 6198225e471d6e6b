//! JSON nodes, stored as a flat array in source order.

use crate::diagnostic::Span;

/// A JSON value's type.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum NodeKind {
    Null,
    True,
    False,
    /// A number, as written.
    Number,
    /// A string literal.
    String,
    List,
    Map,
}

impl NodeKind {
    /// The kind for an opening bracket.
    pub(super) fn of_bracket(bracket: u8) -> NodeKind {
        if bracket == b'[' { NodeKind::List } else { NodeKind::Map }
    }
}

/// A value of a document, as an index into its nodes.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct NodeId(pub u32);

impl NodeId {
    /// The top-level value.
    pub const ROOT: NodeId = NodeId(0);
}

/// A value or key. Nodes are in document order, so a container's first child follows it.
#[derive(Clone, Copy, Debug)]
pub struct Node {
    pub span: Span,
    pub kind: NodeKind,
    /// A string with a backslash in it.
    pub escaped: bool,
    /// A container that is parsed on first access. It contains no marks or problems.
    pub is_folded: bool,
    /// Whether it is a mark or has one inside; set when the document is complete.
    pub has_mark: bool,
    /// The first node after this subtree.
    pub next: u32,
    /// The number of elements or members. If folded: the node that holds the children, or 0 until they are parsed.
    pub len: u32,
}

impl Node {
    /// Its length in bytes.
    pub fn text_length(&self) -> u32 {
        self.span.end - self.span.start
    }
}
