//! Recognizes an edited ECS task definition, whose replacement only registers a new revision.

use super::difference::PairDifference;
use super::differences::PairDifferences;
use crate::providers::routine::RoutineType;
use crate::schema::ReallyChanges;

/// Whether a real edit forces the replacement, and both documents are of one family.
pub fn is_new_revision(differences: &PairDifferences) -> bool {
    let Some(routine) = differences.facts.and_then(|applied| RoutineType::of(&applied.facts.name)) else {
        return false;
    };
    // Accept only a type that deregisters its old revision. The others delete it, and only
    // a plan shows what still uses it.
    if !routine.is_deregistered {
        return false;
    }

    let has_unread_hunks = differences.excerpt().is_some_and(|excerpt| excerpt.unread_hunks > 0);
    if has_unread_hunks || differences.is_unaligned {
        return false;
    }

    let changes = differences.effective();
    let changes_family = changes.iter().any(|each| routine.names_series(&each.assessed.path.first_name()));
    !changes_family && changes.into_iter().any(is_forcing_edit)
}

fn is_forcing_edit(difference: &PairDifference) -> bool {
    let is_real = difference.assessed.really_changes() == ReallyChanges::Yes;
    is_real && difference.forces_as_written && !difference.is_open
}
