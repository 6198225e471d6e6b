//! Groups the steps of a run by resource.

use super::heading::TextStep;
use super::line::MarkedLine;
use super::properties::marked_key;
use super::run::TextRun;
use crate::providers::quirks::short_type;
use crate::read::tools::pulumi::step::StepRole;
use crate::schema::Action;
use indexmap::IndexMap;
use json_diff::sort::Gather;
use std::cmp::Reverse;
use std::collections::BTreeSet;

/// The steps of one object, in input order. Never empty.
pub struct StepGroup<'r, 't>(pub Vec<&'r TextStep<'t>>);

impl<'r, 't> StepGroup<'r, 't> {
    /// The step that determines the action. A replacement outranks its own delete step, and a block outranks a row.
    pub fn main(&self) -> &'r TextStep<'t> {
        let rank = |step: &&TextStep| {
            let action = step.action().unwrap_or(Action::Update);
            (
                step.role() != StepRole::Refresh,
                action == Action::Replace,
                action,
                !step.op.is_empty(),
                step.urn.is_some(),
                Reverse(step.role()),
            )
        };
        self.0.iter().copied().max_by_key(rank).unwrap_or(self.0[0])
    }

    /// Whether the preview of a `pulumi up` shows only an update in place.
    pub fn is_previewed_as_update(&self) -> bool {
        self.only_updates(|step| !step.is_applied)
    }

    /// Whether `pulumi up` updated in place, whatever its preview showed.
    pub fn is_applied_as_update(&self) -> bool {
        self.only_updates(|step| step.is_applied)
    }

    fn only_updates(&self, is_in_half: fn(&TextStep) -> bool) -> bool {
        let half = || self.0.iter().filter(|step| is_in_half(step));
        half().any(|step| step.op == "update") && half().all(|step| step.action() != Some(Action::Replace))
    }

    /// Whether this is a replacement without its other steps, whose order is therefore unknown.
    pub fn lacks_replacement_steps(&self) -> bool {
        self.0.iter().any(|step| step.op == "replace")
            && !self.0.iter().any(|step| matches!(step.role(), StepRole::New | StepRole::Old))
    }

    /// Whether the totals count this resource under `op`.
    pub fn is_counted_as(&self, op: &str) -> bool {
        self.0.iter().any(|step| step.op == op || (op == "replace" && step.role() == StepRole::New))
    }
}

pub fn group_steps<'r, 't>(run: &'r TextRun<'t>) -> Vec<StepGroup<'r, 't>> {
    let mut groups = group_blocks(&run.blocks);
    let mut unmatched: IndexMap<_, Vec<usize>> = IndexMap::new();
    for (index, group) in groups.iter().enumerate().rev() {
        let main = group.main();
        unmatched.entry((short_type(main.r#type), main.name)).or_default().push(index);
    }

    // A run can show a resource both as a block and as a row, so join them by type and name. A block without
    // a URN has no name, so a changed row may also join a nameless block of its type.
    for rows in group_rows(&run.rows) {
        let row = rows.main();
        let mut names = [row.name, ""].into_iter().take(if row.op == "same" { 1 } else { 2 });
        match names.find_map(|name| unmatched.get_mut(&(short_type(row.r#type), name))?.pop()) {
            Some(index) => groups[index].0.extend(rows.0),
            None => groups.push(rows),
        }
    }
    attach_details(&mut groups);
    groups
}

/// Maps each changed key to the group that lists it without values, or to `None` if several do.
fn rows_by_changed_key<'t>(groups: &[StepGroup<'_, 't>]) -> IndexMap<&'t str, Option<usize>> {
    let mut owners = IndexMap::new();
    for (index, group) in groups.iter().enumerate() {
        let has_values = group.0.iter().any(|step| !step.body.is_empty());
        if has_values {
            continue;
        }
        for key in group.0.iter().flat_map(|step| step.keys()) {
            let owner = owners.entry(key).or_insert(Some(index));
            *owner = owner.filter(|owner| *owner == index);
        }
    }
    owners
}

/// Moves properties without a header to the only row that lists their first changed key.
fn attach_details(groups: &mut Vec<StepGroup>) {
    let owners = rows_by_changed_key(groups);

    let mut attached = BTreeSet::new();
    for index in 0..groups.len() {
        let [block] = groups[index].0[..] else { continue };
        let key = block.body.iter().find_map(|line| marked_key(MarkedLine::new(&line.text)));
        if block.r#type.is_empty()
            && let Some(owner) = key.and_then(|key| *owners.get(key)?)
            && attached.insert(owner)
        {
            groups[index].0.clear();
            groups[owner].0.insert(0, block);
        }
    }
    groups.retain(|group| !group.0.is_empty());
}

/// Steps with equal keys belong to one object. Fields that do not identify it are left empty.
#[derive(Default, PartialEq, Eq, Hash)]
struct GroupKey<'t> {
    r#type: &'t str,
    urn_or_name: &'t str,
    /// Distinguishes objects whose other fields are equal.
    ordinal: usize,
}

/// Groups blocks by the object that they describe. A deletion that is not part of a replacement is its own
/// object, even if it shares a URN.
fn group_blocks<'r, 't>(blocks: &'r [TextStep<'t>]) -> Vec<StepGroup<'r, 't>> {
    let mut replaced = BTreeSet::new();
    replaced.extend(
        blocks
            .iter()
            .filter(|block| block.action() == Some(Action::Replace))
            .map(|block| (block.urn, block.id)),
    );
    let mut awaiting = awaiting_deletion(blocks);
    let mut occurrences: IndexMap<_, usize> = IndexMap::new();

    group_by(blocks, |index, block| {
        let is_replacement_step = match block.role() {
            StepRole::Old => replaced.contains(&(block.urn, block.id)),
            _ => block.action() == Some(Action::Replace),
        };
        let is_removal = matches!(block.action(), Some(Action::Delete | Action::Forget));
        if !is_replacement_step
            && block.role() == StepRole::Old
            && let Some(new_urn) = block.id.and_then(|id| awaiting.swap_remove(id))
        {
            return GroupKey { urn_or_name: new_urn, ..GroupKey::default() };
        }

        match block.urn {
            Some(urn) if is_replacement_step || !is_removal => {
                GroupKey { urn_or_name: urn, ..GroupKey::default() }
            }
            // Without URNs, the nth `++` of a type belongs to its nth `+-`.
            None if is_replacement_step => {
                let entry = occurrences.entry((block.r#type, block.op));
                let ordinal = *entry.and_modify(|count| *count += 1).or_default();
                GroupKey { r#type: block.r#type, ordinal, ..GroupKey::default() }
            }
            _ => GroupKey { ordinal: index, ..GroupKey::default() },
        }
    })
}

/// Maps IDs to the URNs of `++` steps without a `--` step. With an alias, that step has the same ID but the old URN.
fn awaiting_deletion<'t>(blocks: &[TextStep<'t>]) -> IndexMap<&'t str, &'t str> {
    let with_role = |role| blocks.iter().filter(move |block| block.role() == role);
    let mut deleted = BTreeSet::new();
    deleted.extend(with_role(StepRole::Old).map(|block| (block.urn, block.id)));
    let unpaired = with_role(StepRole::New).filter(|block| !deleted.contains(&(block.urn, block.id)));
    unpaired.filter_map(|block| block.id.zip(block.urn)).collect()
}

fn group_rows<'r, 't>(rows: &'r [TextStep<'t>]) -> Vec<StepGroup<'r, 't>> {
    let name_of = |row: &TextStep<'t>| (row.r#type, row.urn.unwrap_or(row.name));
    let [updated, replaced] = [Action::Update, Action::Replace].map(|action| -> BTreeSet<_> {
        rows.iter().filter(|row| row.action() == Some(action)).map(name_of).gather()
    });

    group_by(rows, |index, row| {
        let name @ (r#type, urn_or_name) = name_of(row);
        let is_leftover = row.role() == StepRole::Old && updated.contains(&name) && !replaced.contains(&name);
        let ordinal = if row.is_table_row { index } else { usize::from(row.op == "delete" || is_leftover) };
        GroupKey { r#type, urn_or_name, ordinal }
    })
}

fn group_by<'r, 't>(
    steps: &'r [TextStep<'t>],
    mut key: impl FnMut(usize, &TextStep<'t>) -> GroupKey<'t>,
) -> Vec<StepGroup<'r, 't>> {
    let mut groups: IndexMap<_, Vec<_>> = IndexMap::new();
    for (index, step) in steps.iter().enumerate() {
        groups.entry(key(index, step)).or_default().push(step);
    }
    groups.into_values().map(StepGroup).collect()
}
