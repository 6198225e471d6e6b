//! Finds the renames that need a review although they are recommended.
//!
//! A wrong `moved` block hands data to another resource, so equal values are not enough for a block that covers a stateful
//! resource. One cloud identifier confirms the whole block.

use crate::plan::impact::assess;
use crate::plan::trace::{ChangeId, MoveKind, ReviewedPlan};
use crate::schema::{Grade, HoldsData};
use std::collections::BTreeMap;

#[derive(Default)]
pub struct UnconfirmedMoves {
    /// By the old address in each block. Built on first use.
    blocks: Option<BTreeMap<String, BlockEvidence>>,
}

#[derive(Default)]
struct BlockEvidence {
    has_identifier: bool,
    may_hold_data: bool,
}

impl UnconfirmedMoves {
    /// Whether the block that moves an object is unconfirmed.
    pub fn contains(&mut self, plan: &ReviewedPlan, index: ChangeId) -> bool {
        let blocks = self.blocks.get_or_insert_with(|| evidence_by_block(plan));
        blocks.get(block_of(plan, index)).is_some_and(|block| block.may_hold_data && !block.has_identifier)
    }
}

fn block_of(plan: &ReviewedPlan, index: ChangeId) -> &str {
    let block = plan.moves().effect(index).and_then(|effect| effect.moves.first());
    block.map_or(&plan.changes()[index].address, |block| &block.from)
}

fn evidence_by_block(plan: &ReviewedPlan) -> BTreeMap<String, BlockEvidence> {
    let moves = plan.moves();
    let mut blocks: BTreeMap<String, BlockEvidence> = BTreeMap::new();
    for &member in moves.sets.iter().filter(|set| set.kind == MoveKind::Rename).flat_map(|set| &set.members) {
        let block = blocks.entry(block_of(plan, member).to_owned()).or_default();
        block.has_identifier |=
            moves.matching.destination[member].is_some_and(|slot| slot.grade == Grade::Certain);
        block.may_hold_data = block.may_hold_data || may_hold_data(plan, member);
    }
    blocks
}

fn may_hold_data(plan: &ReviewedPlan, index: ChangeId) -> bool {
    matches!(assess(plan, index), Some((_, Some(stake))) if stake.holds_data != HoldsData::No)
}
