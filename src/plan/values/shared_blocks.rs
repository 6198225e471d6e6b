//! Finds the resources that one block declares through several calls of its module.

use super::caches::{SharedBlock, SharedBlocks};
use crate::model::{ResourceChange, Section};
use crate::plan::ReviewedPlan;
use crate::plan::id::{ChangeId, with_ids};
use crate::schema::Action;
use std::collections::{BTreeMap, BTreeSet};

impl ReviewedPlan {
    /// The block that declares a resource, unless its module has only one call.
    pub fn shared_block(&self, index: ChangeId) -> Option<&SharedBlock> {
        let key = block_key(&self.changes()[index])?;
        self.values.shared_blocks.get_or_init(|| index_blocks(self)).get(&key)
    }
}

fn index_blocks(plan: &ReviewedPlan) -> SharedBlocks {
    let mut blocks = SharedBlocks::new();
    for (id, change) in with_ids(plan.changes()).filter(|(_, change)| change.section == Section::Planned) {
        if let Some(key) = block_key(change) {
            blocks.entry(key).or_default().instances.push(id);
        }
    }

    for block in blocks.values_mut() {
        block.extremes = extremes_by_action(plan, &block.instances);
        block.actions_by_call = actions_by_call(plan, &block.instances);
    }
    blocks
}

fn extremes_by_action(plan: &ReviewedPlan, instances: &[ChangeId]) -> Vec<ChangeId> {
    let name_of = |id: ChangeId| &plan.changes()[id].name;

    let mut extremes: BTreeMap<Action, [ChangeId; 2]> = BTreeMap::new();
    for &id in instances {
        let [first, last] = extremes.entry(plan.happens(id)).or_insert([id, id]);
        if name_of(id) < name_of(*first) {
            *first = id;
        }
        if name_of(id) > name_of(*last) {
            *last = id;
        }
    }
    extremes.into_values().flatten().collect()
}

fn actions_by_call(plan: &ReviewedPlan, instances: &[ChangeId]) -> BTreeMap<String, BTreeSet<Action>> {
    let mut actions: BTreeMap<String, BTreeSet<Action>> = BTreeMap::new();
    for &id in instances {
        let modules = plan.changes()[id].written.iter().flat_map(|written| &written.inputs);
        for key in modules.filter_map(|inputs| inputs.shared_call_key.clone()) {
            actions.entry(key).or_default().insert(plan.happens(id));
        }
    }
    actions
}

fn block_key(change: &ResourceChange) -> Option<(usize, String)> {
    Some((change.stack, change.written.as_ref()?.shared_block.clone()?))
}
