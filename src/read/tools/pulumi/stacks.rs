//! Assigns changes to stacks by their URNs.

use super::profile::PROFILE;
use super::urn;
use crate::model::Section;
use crate::read::tools::common::builder::{DEFAULT_STACK, PlanBuilder};
use crate::schema::{Action, Event};
use std::collections::BTreeSet;

/// The type of a stack's root resource.
pub const STACK: &str = "pulumi:pulumi:Stack";

pub fn stack_of(builder: &mut PlanBuilder, urn: &str) -> usize {
    let name = urn::fields(urn).map(|[stack, project, ..]| [project, stack].join("/"));
    builder.stack(name.unwrap_or_else(|| DEFAULT_STACK.to_owned()), &PROFILE)
}

/// Assigns each resource to the stack that its URN names. Also recognizes `pulumi destroy`, which deletes the
/// root resource. Outputs have no URN, and get their stack when they are read.
pub fn assign_stacks(builder: &mut PlanBuilder) {
    let mut changes = std::mem::take(&mut builder.changes);
    let mut previous: Option<(String, usize)> = None;
    let mut destroyed = BTreeSet::new();

    for change in changes.iter_mut().filter(|change| change.section != Section::Output) {
        // Adjacent resources almost always share a stack, so reuse the previous one if the URN
        // prefix matches.
        change.stack = match &previous {
            Some((prefix, stack)) if urn::has_prefix(&change.address, prefix) => *stack,
            _ => {
                let stack = stack_of(builder, &change.address);
                previous = urn::stack_prefix(&change.address).map(|prefix| (prefix.to_owned(), stack));
                stack
            }
        };
        if change.r#type == STACK && change.stated_action() == Some(Action::Delete) {
            destroyed.insert(change.stack);
        }
    }

    for change in changes.iter_mut().filter(|change| destroyed.contains(&change.stack)) {
        change.delete_event = Some(Event::Destroy);
    }

    if changes.is_empty() {
        builder.stack(DEFAULT_STACK.to_owned(), &PROFILE);
    }
    builder.changes = changes;
}
