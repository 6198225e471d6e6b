//! Finds the real differences under a path.

use json_diff::diff::PathId;
use json_diff::kinds::ChangeKind;
use resource_diff::compare::Differences;

/// Indexes the selected differences by ancestor path. They are in document order, so those under one path are
/// contiguous.
pub struct DifferencesBelow {
    /// Indexes of the selected differences.
    counting: Vec<usize>,
    /// Per path, its start in `counting`.
    first: Vec<Option<usize>>,
    /// Per path, its end in `counting`.
    end: Vec<usize>,
    /// Per path, the changes to its direct children.
    children: Vec<ChildChanges>,
}

#[derive(Clone, Copy, Default)]
struct ChildChanges {
    has_removal: bool,
    has_addition: bool,
}

impl DifferencesBelow {
    /// Selects the differences for whose index `counts` holds.
    pub fn new(differences: &Differences, counts: impl Fn(usize) -> bool) -> DifferencesBelow {
        let paths = differences.paths.count();
        let mut below = DifferencesBelow {
            counting: (0..differences.all.len()).filter(|index| counts(*index)).collect(),
            first: vec![None; paths],
            end: vec![0; paths],
            children: vec![ChildChanges::default(); paths],
        };
        let site = |index: usize| differences.all[index].site;

        // Each walk stops at the first ancestor that is already set, so both passes take linear time.
        for (number, index) in below.counting.iter().enumerate() {
            differences.paths.up(site(*index).path, |path| {
                let first = &mut below.first[path.index()];
                if first.is_some() {
                    return false;
                }
                *first = Some(number);
                true
            });

            let siblings = &mut below.children[differences.paths.parent(site(*index).path).index()];
            siblings.has_removal |= site(*index).kind == ChangeKind::Delete;
            siblings.has_addition |= site(*index).kind == ChangeKind::Add;
        }

        for (number, index) in below.counting.iter().enumerate().rev() {
            differences.paths.up(site(*index).path, |path| {
                let end = &mut below.end[path.index()];
                let is_set = *end != 0;
                if is_set {
                    return false;
                }
                *end = number + 1;
                true
            });
        }
        below
    }

    /// The indexes of the differences under a path.
    pub fn members(&self, path: PathId) -> &[usize] {
        self.first[path.index()].map_or(&[], |first| &self.counting[first..self.end[path.index()]])
    }

    /// Whether a path has both added and removed direct children.
    pub fn is_exchanged(&self, path: PathId) -> bool {
        let children = self.children[path.index()];
        children.has_removal && children.has_addition
    }

    /// Whether a path has an added direct child.
    pub fn has_addition(&self, path: PathId) -> bool {
        self.children[path.index()].has_addition
    }
}
