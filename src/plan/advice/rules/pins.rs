//! The rule for tools that have no state commands, where a renamed resource must keep its old address.

use crate::plan::advice::situation::{Advice, Situation};
use crate::plan::advice::subject::Subject;
use crate::plan::trace::with_ids;
use crate::schema::{AddressMove, FixedProperty};
use json_diff::path::{Path, Step};

/// The resource or one of its roots was renamed. The advice covers every rename in the stack, because pinning only some resources of a
/// construct can still replace or empty them.
pub fn new_logical_ids(subject: &Subject, _: Option<&Advice>) -> Option<Advice> {
    if !subject.change.tool.pins_addresses {
        return None;
    }

    let plan = subject.plan;
    let changes = plan.changes();
    let mut involved = std::iter::once(subject.index).chain(plan.roots_of(subject.index));
    let (index, grade) = involved.find_map(|each| Some((each, changes[each].rename.as_ref()?.grade)))?;

    let mut moves = Vec::new();
    let mut overrides = Vec::new();
    let mut remaining = Vec::new();
    for (id, old) in with_ids(changes).filter(|(_, change)| change.stack == changes[index].stack) {
        let Some(rename) = &old.rename else { continue };
        let new = &changes[rename.to];
        moves.push(AddressMove { from: old.address.clone(), to: new.address.clone() });

        for (name, is_derived) in &rename.forcing {
            let recorded = || plan.resource(id)?.recorded(&Path(vec![Step::Key(name.clone())]));
            if *is_derived
                && let Some(value) = recorded()
                && let Some(path) = &new.cloudformation.construct_path
            {
                overrides.push(FixedProperty {
                    blocks: vec![path.clone()],
                    ..FixedProperty::named(name, Some(value))
                });
            } else {
                remaining.push(format!("{}.{name}", new.address));
            }
        }
    }

    let is_generated = changes[index].cloudformation.construct_path.is_some()
        || moves.iter().any(|each| ends_with_hash(&each.to));
    let advice =
        Subject::new(plan, index).advice(Situation::NewLogicalIds { moves, overrides, is_generated });
    let is_sure = plan.moves().set_of(index).is_some_and(|set| set.doubt.is_none());
    Some(Advice { grade, remaining, ..advice }.recommended_if(is_sure).first_if(true))
}

/// Without path metadata, a generated logical ID is recognizable by its eight hexadecimal digits. Digits alone may be a date.
fn ends_with_hash(id: &str) -> bool {
    let Some(suffix) = id.as_bytes().last_chunk::<8>() else { return false };
    suffix.iter().all(|byte| matches!(byte, b'0'..=b'9' | b'A'..=b'F'))
        && !suffix.iter().all(u8::is_ascii_digit)
}
