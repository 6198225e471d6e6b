//! Finds the real differences under a path.

use crate::compare::Differences;
use json_diff::diff::PathId;
use json_diff::kinds::ChangeKind;

/// The differences that count, by the paths above them. They are in the order of the documents, so that those below one path are
/// neighbours.
pub struct DifferencesBelow {
    /// The numbers of those that count.
    counting: Vec<usize>,
    /// For each path the first one below it.
    first: Vec<Option<usize>>,
    /// For each path the end of those below it.
    end: Vec<usize>,
    /// For each path whether members directly below it are missing on the new side, and on the old one.
    lacks: Vec<[bool; 2]>,
}

impl DifferencesBelow {
    pub fn new(differences: &Differences, counts: impl Fn(usize) -> bool) -> DifferencesBelow {
        let paths = differences.paths.count();
        let mut below = DifferencesBelow {
            counting: (0..differences.all.len()).filter(|index| counts(*index)).collect(),
            first: vec![None; paths],
            end: vec![0; paths],
            lacks: vec![[false; 2]; paths],
        };
        let site = |index: usize| differences.all[index].site;
        for (number, index) in below.counting.iter().enumerate() {
            differences.paths.up(site(*index).path, |path| {
                let first = &mut below.first[path.index()];
                first.is_none() && first.replace(number).is_none()
            });
            let lacks = &mut below.lacks[differences.paths.parent(site(*index).path).index()];
            lacks[0] |= site(*index).kind == ChangeKind::Delete;
            lacks[1] |= site(*index).kind == ChangeKind::Add;
        }
        for (number, index) in below.counting.iter().enumerate().rev() {
            differences.paths.up(site(*index).path, |path| {
                let end = &mut below.end[path.index()];
                *end == 0 && std::mem::replace(end, number + 1) == 0
            });
        }
        below
    }

    /// The numbers of the differences below a path.
    pub fn members(&self, path: PathId) -> &[usize] {
        self.first[path.index()].map_or(&[], |first| &self.counting[first..self.end[path.index()]])
    }

    /// Whether each side has a member directly below a path that the other one lacks.
    pub fn is_exchanged(&self, path: PathId) -> bool {
        self.lacks[path.index()] == [true; 2]
    }

    /// Whether the new side has a member directly below a path that the old one lacks.
    pub fn has_addition(&self, path: PathId) -> bool {
        self.lacks[path.index()][1]
    }
}
