//! JSON nodes, stored as a flat array in source order.

use crate::diagnostic::Span;

/// What a JSON value is.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum NodeKind {
    Null,
    True,
    False,
    /// A number, as written.
    Number,
    /// A text, as written.
    String,
    List,
    Map,
}

impl NodeKind {
    /// The container that begins with a bracket.
    pub(super) fn of_bracket(bracket: u8) -> NodeKind {
        if bracket == b'[' { NodeKind::List } else { NodeKind::Map }
    }
}

/// A value of a document, as an index into its nodes.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct NodeId(pub u32);

impl NodeId {
    /// The value that a whole text is.
    pub const ROOT: NodeId = NodeId(0);
}

/// One value or key. Nodes stand in document order, so a container's first child follows it.
#[derive(Clone, Copy, Debug)]
pub struct Node {
    pub span: Span,
    pub kind: NodeKind,
    /// A string with a backslash in it.
    pub escaped: bool,
    /// A container that is read when somebody looks into it. It has no marks and no problems in it.
    pub is_folded: bool,
    /// Whether it is a mark or has one inside; set when the document is complete.
    pub has_mark: bool,
    /// The first node after this value and all that is inside it.
    pub next: u32,
    /// How many elements or members a container has. Of a folded one: the node that has its children; 0 while they are not read.
    pub len: u32,
}

impl Node {
    /// The bytes of its text.
    pub fn text_length(&self) -> u32 {
        self.span.end - self.span.start
    }
}
