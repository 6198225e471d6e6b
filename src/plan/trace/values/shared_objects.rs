//! Finds destroyed objects that a second address holds too.
//!
//! Equal state is no proof, because plans omit provider aliases. The objects need an identifier that is unique across accounts.

use super::caches::SharedObjects;
use super::known::identities_in;
use crate::model::address::is_data_source;
use crate::model::{ChangeValues, OldObject, ResourceChange, Section};
use crate::plan::trace::ReviewedPlan;
use crate::plan::trace::graph::fixpoint::PlanInputs;
use crate::plan::trace::id::{ChangeId, with_ids};
use crate::resource::limits;
use crate::schema::Action;
use json_diff::pulumi_value;
use json_diff::sort::Gather;
use std::collections::{BTreeMap, BTreeSet};

/// The hexadecimal digits in an ID such as `vpc-0a1b2c3d4e5f67890`.
const GENERATED_DIGITS: usize = 17;
const UUID_GROUPS: [usize; 5] = [8, 4, 4, 4, 12];

impl ReviewedPlan {
    pub(in crate::plan::trace) fn shared_objects(&self) -> &SharedObjects {
        self.values.shared_objects.get_or_init(|| find(&self.inputs))
    }
}

/// Maps each change that destroys a shared object to a change at another address that holds the same object.
fn find(inputs: &PlanInputs) -> SharedObjects {
    let changes = &inputs.plan.changes;
    let destroyed_types: BTreeSet<&str> =
        changes.iter().filter(|change| destroys(change)).map(|change| change.r#type.as_str()).gather();

    let mut holders: BTreeMap<String, Vec<ChangeId>> = BTreeMap::new();
    for (index, change) in with_ids(changes) {
        if destroyed_types.contains(change.r#type.as_str())
            && is_managed(change)
            && let Some(key) = object_key(inputs, change)
        {
            holders.entry(key).or_default().push(index);
        }
    }

    let mut shared = SharedObjects::new();
    for same in holders.values() {
        for &index in same.iter().filter(|index| destroys(&changes[**index])) {
            if let Some(other) = same.iter().find(|other| changes[**other].address != changes[index].address)
            {
                shared.insert(index, *other);
            }
        }
    }
    shared
}

fn is_managed(change: &ResourceChange) -> bool {
    change.section == Section::Planned && !change.is_provider() && !is_data_source(&change.address)
}

fn destroys(change: &ResourceChange) -> bool {
    matches!(change.stated_action(), Some(Action::Delete | Action::Replace))
        && change.old_object == OldObject::Managed
}

/// The type and the identifiers of the existing object, if one of them is unique.
fn object_key(inputs: &PlanInputs, change: &ResourceChange) -> Option<String> {
    let ChangeValues::Pair(sides) = &change.values else { return None };
    let mut identities = Vec::new();
    for span in sides.old.iter().chain(&change.exported_values) {
        let document = pulumi_value::read_part(&inputs.plan.source, *span, limits(inputs.options.limits));
        identities.extend(identities_in(&document.ok()?));
    }

    let is_identified = identities.iter().any(|id| is_unique(id));
    is_identified.then(|| format!("{} {} {}", change.stack, change.r#type, identities.join(" ")))
}

fn is_unique(id: &str) -> bool {
    let is_hex = |part: &str| part.bytes().all(|byte| byte.is_ascii_hexdigit());
    let is_qualified = ["arn:", "/subscriptions/", "projects/"].iter().any(|start| id.starts_with(start));
    let is_google_link = id.contains(".googleapis.com/") && id.contains("/projects/");
    let is_generated =
        id.rsplit_once('-').is_some_and(|(_, end)| end.len() == GENERATED_DIGITS && is_hex(end));
    let is_uuid = id.split('-').map(str::len).eq(UUID_GROUPS) && id.split('-').all(is_hex);
    is_qualified || is_google_link || is_generated || is_uuid
}
