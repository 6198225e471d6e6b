//! The document pairs of a comparison: the inputs, and embedded documents decoded by normalizers.

use crate::diagnostic::Span;
use crate::json::{self, Document, NodeId};
use crate::kinds::{Dialect, Embedded};
use std::rc::Rc;

/// The two documents of a comparison.
#[derive(Clone, Copy)]
pub struct DocumentRefs<'d> {
    /// What is recorded.
    pub old: &'d Document,
    /// What is asked for.
    pub new: &'d Document,
}

/// A side of a comparison.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Side {
    /// What is recorded.
    Old,
    /// What is asked for.
    New,
}

impl<'d> DocumentRefs<'d> {
    /// The document of one side.
    pub fn side(&self, side: Side) -> &'d Document {
        match side {
            Side::Old => self.old,
            Side::New => self.new,
        }
    }

    /// How many bytes two values have in common from their start. Of texts that differ in length this
    /// is 0: they are not equal, and looking for the first difference is left to what is inside them.
    #[inline(always)]
    pub(super) fn common_prefix(self, old: Span, new: Span) -> u32 {
        let length = old.end - old.start;
        if length != new.end - new.start {
            return 0;
        }
        json::common_prefix_at(
            [self.old.source().bytes(), self.new.source().bytes()],
            [old.start, new.start],
            length,
        )
    }

    /// Whether two strings say the same, whatever escapes they are written with.
    #[inline(never)]
    pub(super) fn have_same_content(self, old: Span, new: Span) -> bool {
        let inner = |document: &'d Document, span: Span| {
            &document.source().bytes()[span.start as usize + 1..span.end as usize - 1]
        };
        json::have_same_content(inner(self.old, old), inner(self.new, new))
    }
}

/// A value of one side or the other.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct SideNode {
    pub side: Side,
    pub node: NodeId,
}

/// A path in a [`PathTree`](super::PathTree).
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct PathId(pub u32);

impl PathId {
    pub const ROOT: PathId = PathId(0);

    /// Its number in the order in which paths were added: a path comes after those that it begins with.
    pub fn index(self) -> usize {
        self.0 as usize
    }
}

/// Two documents that are compared: those that were read, or what words found inside them.
#[derive(Clone, Debug)]
pub struct DocumentPair {
    /// What is recorded.
    pub old: Rc<Document>,
    /// What is asked for.
    pub new: Rc<Document>,
    /// What equal means inside them without rules.
    pub dialect: Dialect,
    /// The notation of the text that a document was found in.
    pub embedded: Option<Embedded>,
    /// The path of the value that it was found in.
    pub container: PathId,
}

impl DocumentPair {
    /// The document of one side.
    pub fn side(&self, side: Side) -> &Rc<Document> {
        match side {
            Side::Old => &self.old,
            Side::New => &self.new,
        }
    }
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct PairId(u32);

impl PairId {
    /// The documents that were read.
    pub const MAIN: PairId = PairId(0);
}

/// All documents of a comparison.
#[derive(Clone, Debug)]
pub struct DocumentPairs(Vec<DocumentPair>);

impl DocumentPairs {
    /// Two documents that were read.
    pub fn new(old: Rc<Document>, new: Rc<Document>, dialect: Dialect) -> DocumentPairs {
        DocumentPairs(vec![DocumentPair { old, new, dialect, embedded: None, container: PathId::ROOT }])
    }

    /// The pair of this number.
    pub fn pair(&self, id: PairId) -> &DocumentPair {
        &self.0[id.0 as usize]
    }

    /// The documents of a pair.
    pub fn documents(&self, id: PairId) -> DocumentRefs<'_> {
        let DocumentPair { old, new, .. } = self.pair(id);
        DocumentRefs { old, new }
    }

    pub fn push(&mut self, pair: DocumentPair) -> PairId {
        self.0.push(pair);
        PairId(self.0.len() as u32 - 1)
    }

    pub fn count(&self) -> usize {
        self.0.len()
    }

    /// Forgets all but the first ones.
    pub fn truncate(&mut self, count: usize) {
        self.0.truncate(count);
    }
}
