//! Stores the detected pairs of old and new addresses.

use crate::schema::Grade;

/// The same object under another address.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Twin {
    /// The number of the other change.
    pub change: usize,
    pub grade: Grade,
}

/// The objects of a plan that have another address than before.
pub struct Twins {
    /// For each change, where the object is afterwards that it had.
    pub later: Vec<Option<Twin>>,
    /// For each change, where the object was before that it gets.
    pub former: Vec<Option<Twin>>,
}

impl Twins {
    pub fn new(changes: usize) -> Twins {
        Twins { later: vec![None; changes], former: vec![None; changes] }
    }

    pub fn is_free(&self, before: usize, after: usize) -> bool {
        self.later[before].is_none() && self.former[after].is_none()
    }

    /// Links two changes, if neither has a twin on that side; says whether it did.
    pub fn pair(&mut self, before: usize, after: usize, grade: Grade) -> bool {
        let is_free = self.is_free(before, after);
        if is_free {
            self.later[before] = Some(Twin { change: after, grade });
            self.former[after] = Some(Twin { change: before, grade });
        }
        is_free
    }
}
