//! A value of a plan's outline, for readers that go from member to member. What is in it is listed here, and not by each reader: that is less
//! code for all of them.

use json_diff::diagnostic::Span;
use json_diff::json::{self, Document, NodeId, NodeKind};
use std::vec::IntoIter;

/// A value of a document that was read in outline.
#[derive(Clone, Copy, Debug)]
pub struct Cursor<'d> {
    document: &'d Document,
    node: NodeId,
}

impl<'d> Cursor<'d> {
    pub fn root(document: &'d Document) -> Cursor<'d> {
        Cursor { document, node: document.root() }
    }

    fn here(self, node: NodeId) -> Cursor<'d> {
        Cursor { node, ..self }
    }

    pub fn kind(self) -> NodeKind {
        self.document.kind(self.node)
    }

    /// Where it stands in the text.
    pub fn span(self) -> Span {
        self.document.span(self.node)
    }

    /// Whether it is an object.
    pub fn is_map(self) -> bool {
        self.kind() == NodeKind::Map
    }

    /// A member of it that is something: null counts as none.
    pub fn get(self, name: &str) -> Option<Cursor<'d>> {
        let member = self.document.member(self.node, name).map(|node| self.here(node));
        member.filter(|member| member.kind() != NodeKind::Null)
    }

    /// Whether it has a member, null or not.
    pub fn has(self, name: &str) -> bool {
        self.document.member(self.node, name).is_some()
    }

    /// Where a member stands, null or not.
    pub fn span_of(self, name: &str) -> Option<Span> {
        self.document.member(self.node, name).map(|node| self.document.span(node))
    }

    /// As it is written.
    pub fn json(self) -> &'d str {
        self.document.raw(self.node)
    }

    /// Its text, if it is one.
    pub fn text(self) -> Option<String> {
        (self.kind() == NodeKind::String).then(|| self.document.text(self.node))
    }

    /// The text of a member.
    pub fn text_of(self, name: &str) -> Option<String> {
        self.get(name)?.text()
    }

    /// A scalar as it is shown in an address: a text as it is, a number as written.
    pub fn written(self) -> Option<String> {
        match self.kind() {
            NodeKind::List | NodeKind::Map | NodeKind::Null => None,
            NodeKind::String => self.text(),
            _ => Some(self.document.raw(self.node).to_owned()),
        }
    }

    pub fn is_true(self) -> bool {
        self.kind() == NodeKind::True
    }

    /// Whether it is true, or holds something that is.
    pub fn holds_true(self) -> bool {
        json::holds_true(self.document, self.node)
    }

    /// Whether a member is true.
    pub fn flag(self, name: &str) -> bool {
        self.get(name).is_some_and(Cursor::is_true)
    }

    /// The elements of a list; of anything else, none.
    pub fn elements(self) -> IntoIter<Cursor<'d>> {
        let mut elements = Vec::new();
        if self.kind() == NodeKind::List {
            elements.extend(self.document.elements(self.node).map(|node| self.here(node)));
        }
        elements.into_iter()
    }

    /// The elements of a member that is a list.
    pub fn elements_of(self, name: &str) -> IntoIter<Cursor<'d>> {
        self.get(name).map(Cursor::elements).unwrap_or_default()
    }

    /// Whether there is something where a list should be, and it is none.
    pub fn is_no_list(self, name: &str) -> bool {
        self.get(name).is_some_and(|member| member.kind() != NodeKind::List)
    }

    /// The texts of a member that is a list of them.
    pub fn texts(self, name: &str) -> Vec<String> {
        self.elements_of(name).filter_map(Cursor::text).collect()
    }

    /// The members of an object; of anything else, none.
    pub fn members(self) -> IntoIter<(String, Cursor<'d>)> {
        let mut members = Vec::new();
        if self.is_map() {
            let all = self.document.members(self.node);
            members.extend(all.map(|member| (self.document.text(member.key), self.here(member.value))));
        }
        members.into_iter()
    }

    /// The members of a member that is an object.
    pub fn members_of(self, name: &str) -> IntoIter<(String, Cursor<'d>)> {
        self.get(name).map(Cursor::members).unwrap_or_default()
    }
}

/// The documents of a text: those that stand in a list, and those that stand by themselves.
pub fn documents<'d>(roots: &[Cursor<'d>]) -> Vec<Cursor<'d>> {
    let is_list = |root: &Cursor| root.kind() == NodeKind::List;
    let of = |root: &Cursor<'d>| if is_list(root) { root.elements().collect() } else { vec![*root] };
    roots.iter().flat_map(of).collect()
}
