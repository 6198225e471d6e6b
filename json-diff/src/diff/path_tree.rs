//! Stores paths as a prefix tree. Each node has a segment and a parent.

use super::document_pairs::{DocumentPairs, PairId, PathId, Side, SideNode};
use crate::json::{NodeId, NodeKind};
use crate::path::{Literal, Path, Step};

/// What stands at a path on either side.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct NodePair {
    pub old: Option<NodeId>,
    pub new: Option<NodeId>,
}

impl NodePair {
    pub fn both(old: NodeId, new: NodeId) -> NodePair {
        NodePair { old: Some(old), new: Some(new) }
    }

    /// The value of one side.
    pub fn side(self, side: Side) -> Option<NodeId> {
        match side {
            Side::Old => self.old,
            Side::New => self.new,
        }
    }
}

/// Paths that lead through documents. Keys are read from the documents when asked for.
#[derive(Debug)]
pub struct PathTree {
    /// Where the root itself stands, as it is shown and as an engine sees it.
    base: [Path; 2],
    /// The first is the root and its own parent.
    nodes: Vec<PathNode>,
    /// The members by which paths name elements of keyed lists.
    members: Vec<Vec<(String, Literal)>>,
}

/// How much a [`PathTree`] held at a moment.
#[derive(Clone, Copy, Debug)]
pub struct PathTreeMark {
    nodes: usize,
    members: usize,
}

#[derive(Clone, Copy, Debug)]
struct PathNode {
    parent: PathId,
    part: PathPart,
    pair: PairId,
    values: NodePair,
}

/// The last step of a path.
#[derive(Clone, Copy, Debug)]
pub enum PathPart {
    /// A key, in the documents that the path ends in.
    Key(SideNode),
    /// A position.
    Index(u32),
    /// An element of a keyed list.
    Keyed {
        index: u32,
        /// The members that name it, as an index into those of the tree.
        members: u32,
    },
    /// No step: the value that words made of the one above. For an engine the path ends there if it is
    /// `opaque`, as a text that holds a document is.
    Inside {
        /// An engine does not look into it.
        opaque: bool,
    },
}

impl PathTree {
    /// The path of two whole documents.
    pub fn new(values: NodePair) -> Self {
        Self::below_base([Path::default(), Path::default()], values)
    }

    /// The path of two values that stand somewhere: `base` is where, as it is shown and as an engine sees it.
    pub fn below_base(base: [Path; 2], values: NodePair) -> Self {
        let root = PathNode {
            parent: PathId::ROOT,
            part: PathPart::Inside { opaque: false },
            pair: PairId::MAIN,
            values,
        };
        let mut nodes = Vec::with_capacity(16);
        nodes.push(root);
        PathTree { base, nodes, members: Vec::new() }
    }

    /// A path one step further in the same documents.
    pub fn below(&mut self, parent: PathId, part: PathPart, values: NodePair) -> PathId {
        self.push(parent, part, self.pair_of(parent), values)
    }

    /// The path of what words made of a value.
    pub fn inside(&mut self, parent: PathId, opaque: bool, pair: PairId, values: NodePair) -> PathId {
        self.push(parent, PathPart::Inside { opaque }, pair, values)
    }

    /// The path of an element of a keyed list.
    pub fn keyed(
        &mut self,
        parent: PathId,
        index: u32,
        members: Vec<(String, Literal)>,
        values: NodePair,
    ) -> PathId {
        self.members.push(members);
        let members = self.members.len() as u32 - 1;
        self.below(parent, PathPart::Keyed { index, members }, values)
    }

    /// The pair of documents that a path ends in.
    pub fn pair_of(&self, id: PathId) -> PairId {
        self.nodes[id.index()].pair
    }

    pub fn values(&self, id: PathId) -> NodePair {
        self.nodes[id.index()].values
    }

    /// The path above; the root's is itself.
    pub fn parent(&self, id: PathId) -> PathId {
        self.nodes[id.index()].parent
    }

    /// The path right below the root that it begins with; the root's is itself.
    pub fn outermost(&self, mut id: PathId) -> PathId {
        while self.parent(id) != PathId::ROOT {
            id = self.parent(id);
        }
        id
    }

    /// Whether the values at a path have no mark in them, and are not two lists or two objects: what a walk found there really differs.
    pub fn is_plain_leaf(&self, pairs: &DocumentPairs, id: PathId) -> bool {
        let PathNode { pair, values, .. } = self.nodes[id.index()];
        let documents = pairs.documents(pair);
        let (old, new) =
            (values.old.map(|old| documents.old.node(old)), values.new.map(|new| documents.new.node(new)));
        let are_containers = matches!((old, new), (Some(old), Some(new)) if old.kind == new.kind && matches!(old.kind, NodeKind::List | NodeKind::Map));
        !are_containers && old.is_none_or(|old| !old.has_mark) && new.is_none_or(|new| !new.has_mark)
    }

    /// Its last step.
    pub fn part(&self, id: PathId) -> PathPart {
        self.nodes[id.index()].part
    }

    /// Paths made from number `first` on, in order.
    pub fn since(&self, first: usize) -> impl Iterator<Item = PathId> + use<> {
        (first as u32..self.nodes.len() as u32).map(PathId)
    }

    pub fn count(&self) -> usize {
        self.nodes.len()
    }

    /// The moment to [`rewind`](Self::rewind) to.
    pub fn mark(&self) -> PathTreeMark {
        PathTreeMark { nodes: self.nodes.len(), members: self.members.len() }
    }

    /// Forgets the paths that were added since a moment.
    pub fn rewind(&mut self, mark: PathTreeMark) {
        self.nodes.truncate(mark.nodes);
        self.members.truncate(mark.members);
    }

    pub fn path(&self, pairs: &DocumentPairs, id: PathId) -> Path {
        self.with_base(0, self.ancestors(id).filter_map(|node| self.step(pairs, node)).collect())
    }

    /// Its first step, if it has one.
    pub fn first(&self, pairs: &DocumentPairs, id: PathId) -> Option<Step> {
        let own = || self.ancestors(id).filter(|node| !matches!(node.part, PathPart::Inside { .. })).last();
        self.base[0].0.first().cloned().or_else(|| self.step(pairs, own()?))
    }

    /// Whether a key on the path is like this.
    pub fn any_key(&self, pairs: &DocumentPairs, id: PathId, is_wanted: &dyn Fn(&str) -> bool) -> bool {
        let mut base = self.base[0].0.iter();
        base.any(|step| matches!(step, Step::Key(key) if is_wanted(key)))
            || self.ancestors(id).any(|last| match last.part {
                PathPart::Key(SideNode { side, node }) => {
                    is_wanted(&pairs.documents(last.pair).side(side).str(node))
                }
                _ => false,
            })
    }

    /// The same as an engine sees it: by positions, and not into texts.
    pub fn positional(&self, pairs: &DocumentPairs, id: PathId) -> Path {
        let mut steps = Vec::new();
        for node in self.ancestors(id) {
            match node.part {
                PathPart::Inside { opaque: true } => steps.clear(),
                PathPart::Keyed { index, .. } => steps.push(Step::Index(i64::from(index))),
                part => steps.extend(step(pairs, node.pair, part)),
            }
        }
        self.with_base(1, steps)
    }

    /// Steps, the last one first, behind those of the base.
    fn with_base(&self, spelling: usize, steps: Vec<Step>) -> Path {
        Path(self.base[spelling].0.iter().cloned().chain(steps.into_iter().rev()).collect())
    }

    /// How many steps a path has.
    pub fn depth(&self, id: PathId) -> usize {
        let own = self.ancestors(id).filter(|node| !matches!(node.part, PathPart::Inside { .. })).count();
        self.base[0].0.len() + own
    }

    /// Visits a path and those above it, as long as the visitor wants.
    pub fn up(&self, id: PathId, mut goes_on: impl FnMut(PathId) -> bool) {
        let mut next = id;
        while goes_on(next) && next != PathId::ROOT {
            next = self.parent(next);
        }
    }

    /// Whether a path has no step: it is the root, or what words made of it.
    pub fn is_whole(&self, id: PathId) -> bool {
        self.ancestors(id).all(|node| matches!(node.part, PathPart::Inside { .. }))
    }

    /// Whether a path ends with a key.
    pub fn ends_with_key(&self, id: PathId) -> bool {
        matches!(self.part(id), PathPart::Key(_))
    }

    /// The last key of a path, if it ends with one.
    pub fn last_key(&self, pairs: &DocumentPairs, id: PathId) -> Option<String> {
        let PathNode { part: PathPart::Key(SideNode { side, node }), pair, .. } = self.nodes[id.index()]
        else {
            return None;
        };
        Some(pairs.documents(pair).side(side).text(node))
    }

    /// The nodes of a path, the last one first.
    fn ancestors(&self, id: PathId) -> impl Iterator<Item = PathNode> + '_ {
        let mut next = Some(id);
        std::iter::from_fn(move || {
            let id = next?;
            let node = self.nodes[id.index()];
            next = (id != PathId::ROOT).then_some(node.parent);
            Some(node)
        })
    }

    /// The last step of a path, as it is shown.
    fn step(&self, pairs: &DocumentPairs, node: PathNode) -> Option<Step> {
        match node.part {
            PathPart::Keyed { members, .. } => Some(Step::Match(self.members[members as usize].clone())),
            part => step(pairs, node.pair, part),
        }
    }

    fn push(&mut self, parent: PathId, part: PathPart, pair: PairId, values: NodePair) -> PathId {
        self.nodes.push(PathNode { parent, part, pair, values });
        PathId(self.nodes.len() as u32 - 1)
    }
}

fn step(pairs: &DocumentPairs, pair: PairId, part: PathPart) -> Option<Step> {
    match part {
        PathPart::Key(SideNode { side, node }) => {
            Some(Step::Key(pairs.documents(pair).side(side).text(node)))
        }
        PathPart::Index(index) | PathPart::Keyed { index, .. } => Some(Step::Index(i64::from(index))),
        PathPart::Inside { .. } => None,
    }
}

/// A key of the new document.
pub fn new_key(node: NodeId) -> PathPart {
    PathPart::Key(SideNode { side: Side::New, node })
}

/// A key of the old document.
pub fn old_key(node: NodeId) -> PathPart {
    PathPart::Key(SideNode { side: Side::Old, node })
}
