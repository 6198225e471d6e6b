//! Navigates parsed JSON. Accessors treat a value of the wrong type as missing.

use super::embedded::holds_json_object;
use json_diff::diagnostic::Span;
use json_diff::json::{self, Document, NodeId, NodeKind};
use json_diff::pulumi_value;
use std::borrow::Cow;
use std::ops::Range;
use std::vec::IntoIter;

/// A value in a document parsed in outline.
#[derive(Clone, Copy, Debug)]
pub struct Cursor<'d> {
    document: &'d Document,
    node: NodeId,
}

impl<'d> Cursor<'d> {
    pub fn root(document: &'d Document) -> Cursor<'d> {
        Cursor { document, node: document.root() }
    }

    pub fn at(document: &'d Document, node: NodeId) -> Cursor<'d> {
        Cursor { document, node }
    }

    pub fn location(self) -> (&'d Document, NodeId) {
        (self.document, self.node)
    }

    /// The number of elements or members.
    pub fn length(self) -> u32 {
        if self.is_container() { self.document.len(self.node) } else { 0 }
    }

    fn here(self, node: NodeId) -> Cursor<'d> {
        Cursor { node, ..self }
    }

    pub fn is_in(self, document: &Document) -> bool {
        std::ptr::eq(self.document, document)
    }

    pub fn kind(self) -> NodeKind {
        self.document.kind(self.node)
    }

    pub fn span(self) -> Span {
        self.document.span(self.node)
    }

    pub fn range(self) -> Range<usize> {
        self.span().start as usize..self.span().end as usize
    }

    /// Whether it is or contains a value that cannot be read as written: an unknown, a secret or an asset.
    pub fn is_opaque(self) -> bool {
        pulumi_value::has_opaque(self.document, self.node) || self.is_special()
    }

    /// Whether it is itself an unknown, a secret or an asset.
    pub fn is_special(self) -> bool {
        pulumi_value::is_special(self.document, self.node)
    }

    pub fn is_container(self) -> bool {
        matches!(self.kind(), NodeKind::Map | NodeKind::List)
    }

    /// Whether it is null, `false`, `0` or empty.
    pub fn is_zero(self) -> bool {
        matches!(self.json(), "null" | "false" | "0" | r#""""#)
            || (self.is_container() && self.document.len(self.node) == 0)
    }

    /// Whether it is an object.
    pub fn is_map(self) -> bool {
        self.kind() == NodeKind::Map
    }

    /// Returns a member, treating null as missing.
    pub fn get(self, name: &str) -> Option<Cursor<'d>> {
        let member = self.document.member(self.node, name).map(|node| self.here(node));
        member.filter(|member| member.kind() != NodeKind::Null)
    }

    /// Whether a member exists, even if null.
    pub fn has(self, name: &str) -> bool {
        self.document.member(self.node, name).is_some()
    }

    /// The span of a member, even if it is null.
    pub fn span_of(self, name: &str) -> Option<Span> {
        self.document.member(self.node, name).map(|node| self.document.span(node))
    }

    /// The raw JSON.
    pub fn json(self) -> &'d str {
        self.document.raw(self.node)
    }

    /// The value of a string.
    pub fn text(self) -> Option<String> {
        self.str().map(Cow::into_owned)
    }

    /// The value of a string, borrowed if it has no escapes.
    pub fn str(self) -> Option<Cow<'d, str>> {
        (self.kind() == NodeKind::String).then(|| self.document.str(self.node))
    }

    /// Whether this is a string with a JSON object, such as a policy.
    pub fn holds_json_object(self) -> bool {
        self.str().is_some_and(|text| holds_json_object(&text))
    }

    pub fn text_of(self, name: &str) -> Option<String> {
        self.get(name)?.text()
    }

    /// A scalar as shown in an address: an unquoted string or a raw literal.
    pub fn written(self) -> Option<String> {
        match self.kind() {
            NodeKind::List | NodeKind::Map | NodeKind::Null => None,
            NodeKind::String => self.text(),
            _ => Some(self.document.raw(self.node).to_owned()),
        }
    }

    /// The text of an unquoted YAML scalar that its JSON does not show: `0644` for 420 or for `"0644"`.
    pub fn spelling(self) -> Option<&'d str> {
        self.document.source().spelling_at(self.span().start)
    }

    pub fn is_true(self) -> bool {
        self.kind() == NodeKind::True
    }

    /// Whether the value is or contains `true`.
    pub fn holds_true(self) -> bool {
        json::holds_true(self.document, self.node)
    }

    /// Whether a member is true.
    pub fn flag(self, name: &str) -> bool {
        self.get(name).is_some_and(Cursor::is_true)
    }

    /// Whether it is a nonempty list.
    pub fn has_elements(self) -> bool {
        self.kind() == NodeKind::List && self.document.elements(self.node).next().is_some()
    }

    pub fn elements(self) -> IntoIter<Cursor<'d>> {
        let mut elements = Vec::new();
        if self.kind() == NodeKind::List {
            elements.extend(self.document.elements(self.node).map(|node| self.here(node)));
        }
        elements.into_iter()
    }

    pub fn elements_of(self, name: &str) -> IntoIter<Cursor<'d>> {
        self.get(name).map_or_default(Cursor::elements)
    }

    /// Whether a member is present but is neither a list nor null.
    pub fn is_no_list(self, name: &str) -> bool {
        self.get(name).is_some_and(|member| member.kind() != NodeKind::List)
    }

    pub fn texts(self, name: &str) -> Vec<String> {
        self.elements_of(name).filter_map(Cursor::text).collect()
    }

    pub fn members(self) -> IntoIter<(String, Cursor<'d>)> {
        let mut members = Vec::new();
        if self.is_map() {
            let all = self.document.members(self.node);
            members.extend(all.map(|member| (self.document.text(member.key), self.here(member.value))));
        }
        members.into_iter()
    }

    /// Like `members`, with the location of each key.
    pub fn entries(self) -> IntoIter<(Cursor<'d>, Cursor<'d>)> {
        let members = self.is_map().then(|| self.document.members(self.node)).into_iter().flatten();
        members.map(|member| (self.here(member.key), self.here(member.value))).collect::<Vec<_>>().into_iter()
    }

    /// Joins elements or members with the brackets and whitespace of this container.
    pub fn join_like(self, parts: &[String]) -> String {
        let (open, rest) = self.json().split_at(1);
        let (content, close) = rest.split_at(rest.len() - 1);
        let leading = &content[..content.len() - content.trim_start().len()];
        let trailing = &content[content.trim_end().len()..];

        let separator = format!(",{}", if leading.is_empty() { " " } else { leading });
        format!("{open}{leading}{}{trailing}{close}", parts.join(&separator))
    }

    pub fn members_of(self, name: &str) -> IntoIter<(String, Cursor<'d>)> {
        self.get(name).map_or_default(Cursor::members)
    }
}

/// Flattens top-level lists.
pub fn documents<'d>(roots: &[Cursor<'d>]) -> Vec<Cursor<'d>> {
    let is_list = |root: &Cursor| root.kind() == NodeKind::List;
    let unwrap_list = |root: &Cursor<'d>| if is_list(root) { root.elements().collect() } else { vec![*root] };
    roots.iter().flat_map(unwrap_list).collect()
}
