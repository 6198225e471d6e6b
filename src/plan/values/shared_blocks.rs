//! Finds the resources that one block declares through several calls of its module.

use super::caches::NameIndex;
use crate::model::{ResourceChange, Section};
use crate::plan::ReviewedPlan;
use crate::plan::id::{ChangeId, with_ids};

impl ReviewedPlan {
    /// The instances of a resource's block in all calls of its module. Empty if there is only one call.
    pub fn instances_in_all_calls(&self, index: ChangeId) -> &[ChangeId] {
        let Some(block) = shared_block(&self.changes()[index]) else { return &[] };
        let blocks = self.values.shared_blocks.get_or_init(|| index_blocks(self.changes()));
        blocks.get(&block).map_or(&[], Vec::as_slice)
    }
}

fn index_blocks(changes: &[ResourceChange]) -> NameIndex {
    let mut blocks = NameIndex::new();
    for (id, change) in with_ids(changes).filter(|(_, change)| change.section == Section::Planned) {
        if let Some(block) = shared_block(change) {
            blocks.entry(block).or_default().push(id);
        }
    }
    blocks
}

fn shared_block(change: &ResourceChange) -> Option<(usize, String)> {
    Some((change.stack, change.written.as_ref()?.shared_block.clone()?))
}
