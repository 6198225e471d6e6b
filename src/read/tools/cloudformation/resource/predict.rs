//! Predicts the action for one resource, and its effect on references to it.

use super::conditions::toggle;
use super::in_place::{declines_replacement, is_in_place_by_setting, repeats_physical_id};
use crate::model::Truth;
use crate::providers::assets::{ASSET_HASH_DIGITS, is_asset_hash};
use crate::read::tools::cloudformation::types::profile::{REMOVED, TYPE_CHANGE};
use crate::read::tools::cloudformation::values::difference::{Differ, is_identifier};
use crate::read::tools::cloudformation::values::facts::TypeBehavior;
use crate::read::tools::cloudformation::values::schemas::{SchemaTable, TypeSchema};
use crate::read::tools::cloudformation::values::transition::{
    CONDITION, DELETION_POLICY, Definition, REPLACE_POLICY, Transition, Transitions,
};
use crate::read::tools::cloudformation::values::value::{Expr, Fields, split_reference};
use crate::schema::Action;

/// The stack's settings that affect a prediction.
pub struct StackScope<'p, 's> {
    pub schemas: &'p SchemaTable<'s>,
    pub differ: Differ<'p>,
    /// The `AllowedValues` of parameters.
    pub allowed: &'p Fields,
    /// Whether this is a nested stack that a condition may remove.
    pub may_be_removed: bool,
}

/// Predicts the action for a resource from its two definitions. One whose condition is false counts as
/// absent.
pub fn predict<'s>(resource: &Transition, scope: &StackScope<'_, 's>) -> Transition<'s> {
    let StackScope { schemas, differ, allowed, may_be_removed } = *scope;
    let mut result = Transition::new(resource.id.clone(), [resource.old.clone(), resource.new.clone()]);
    let old = resource.old.as_deref().filter(|old| exists(old) > Truth::No);
    let new = resource.new.as_deref().filter(|new| exists(new) > Truth::No);

    match (old, new) {
        (Some(old), Some(new)) => {
            modify(&mut result, [old, new], schemas, differ);
            let toggle = toggle([&old.condition, &new.condition], differ, allowed);
            if toggle.may_turn_off || may_be_removed {
                result.schema = schemas.get(&new.r#type);
                result = possible_removal(result);
            } else if toggle.may_turn_on && result.action == Action::NoOp {
                result.action = Action::Create;
                result.chance = Truth::Maybe;
                result.reason = Some(CONDITION);
            }
        }
        (Some(old), None) => {
            result.retention = result.worst_retention(DELETION_POLICY);
            result.action = result.retention.removal();
            result.chance = exists(old);
            result.reason = Some(if result.new.is_some() { CONDITION } else { REMOVED });
            result.new = None;
        }
        (None, Some(new)) => {
            result.action = Action::Create;
            result.chance = exists(new);
            result.reason = result.old.is_some().then_some(CONDITION);
            result.old = None;
        }
        (None, None) => {}
    }

    if result.action != Action::NoOp {
        result.schema = schemas.get(&result.latest().r#type);

        let is_conditional = resource.sides().any(|side| exists(side) < Truth::Yes);
        if is_conditional && !may_be_removed {
            result.condition_names =
                [&resource.old, &resource.new].map(|side| side.as_ref()?.condition_name.clone());
        }
    }
    result
}

fn exists(resource: &Definition) -> Truth {
    resource.condition.truth().map_or(Truth::Maybe, Truth::from)
}

/// Records the changed properties of a resource that exists on both sides, and whether it is updated or
/// replaced.
fn modify(result: &mut Transition, [old, new]: [&Definition; 2], schemas: &SchemaTable, differ: Differ) {
    let mut updated = differ.differs(&old.attributes, &new.attributes);
    for name in old.properties.keys_with(&new.properties) {
        let chance = differ.differs(old.properties.get(name), new.properties.get(name));
        if chance > Truth::No {
            result.changed.insert(name.clone(), chance);
            updated = updated.max(chance);
        }
    }
    if updated == Truth::Maybe && adds_or_removes_value(&old.properties, &new.properties) {
        updated = Truth::Yes;
    }

    let mut replaced = Truth::No;
    if old.r#type != new.r#type {
        replaced = Truth::Yes;
        result.reason = Some(TYPE_CHANGE);
    } else if !result.changed.is_empty() && !repeats_physical_id([old, new], differ) {
        let mut schema = schemas.get(&new.r#type);
        if declines_replacement([old, new]) {
            schema = schema.map(|schema| TypeSchema { conditional: "", ..schema });
        }
        result.forced_by = replacement(schema, new.behavior(), &old.properties, &new.properties, differ);
        result.forced_by.retain(|(path, chance)| {
            *chance == Truth::Yes || !is_in_place_by_setting([old, new], path, differ)
        });
        replaced = result.forced_by.iter().map(|(_, chance)| *chance).max().unwrap_or(Truth::No);
    }

    if replaced > Truth::No {
        result.action = Action::Replace;
        result.chance = replaced.min(exists(old));
        result.retention = result.worst_retention(REPLACE_POLICY);
    } else if updated > Truth::No {
        result.action = Action::Update;
        result.chance = updated.min(exists(old));
    }
}

/// Whether only one side has a key. That is an update, whatever its value turns out to be, unless that can be `AWS::NoValue`.
fn adds_or_removes_value(old: &Expr, new: &Expr) -> bool {
    match (old, new) {
        (Expr::Map(_), Expr::Map(_)) => {
            old.keys_with(new).any(|key| adds_or_removes_value(old.get(key), new.get(key)))
        }
        (Expr::List(old), Expr::List(new)) if old.len() == new.len() => {
            old.iter().zip(new).any(|(old, new)| adds_or_removes_value(old, new))
        }
        (Expr::Absent, value) | (value, Expr::Absent) => match value {
            Expr::Call(..) => !value.contains(&|inner| matches!(inner, Expr::Absent | Expr::Unknown)),
            Expr::Typed(json) => json != "null",
            Expr::Absent | Expr::Unknown => false,
            _ => true,
        },
        _ => false,
    }
}

/// Returns the changed paths that force replacement, each with its certainty. Without a schema, any change
/// may.
pub fn replacement(
    schema: Option<TypeSchema>,
    behavior: TypeBehavior,
    old: &Expr,
    new: &Expr,
    differ: Differ,
) -> Vec<(String, Truth)> {
    let mut paths = Vec::new();
    let mut add = |path: &str, chance: Truth| {
        if chance > Truth::No {
            paths.push((path.to_owned(), chance));
        }
    };

    for name in old.keys_with(new).filter(|name| schema.is_none() || name.starts_with("Fn::")) {
        let [old, new] = [old, new].map(|side| side.get(name));
        if behavior.updates_assets_in(name) {
            add(name, differ.differs(&without_hashes(old), &without_hashes(new)).min(Truth::Maybe));
        } else if !behavior.updates_in_place(name) {
            add(name, differ.differs(old, new).min(Truth::Maybe));
        }
    }

    if let Some(schema) = schema {
        for (list, at_most) in [(schema.create_only, Truth::Yes), (schema.conditional, Truth::Maybe)] {
            for path in list.split_ascii_whitespace() {
                add(path, differ.differs_at(old, new, path).min(at_most));
            }
        }
        for (name, key) in behavior.immutable_items() {
            add(name, differ.edits_item(old.get(name), new.get(name), key));
        }
    }
    paths
}

/// Removes the content hashes of CDK assets from all text.
fn without_hashes(value: &Expr) -> Expr {
    let is_delimiter = |each: char| !each.is_ascii_hexdigit();
    value.rewrite(&|inner| {
        let Expr::Text(text) = inner else { return None };
        let words = text.split_inclusive(is_delimiter).map(|word| {
            if is_asset_hash(word.trim_end_matches(is_delimiter)) { &word[ASSET_HASH_DIGITS..] } else { word }
        });
        Some(Expr::Text(words.collect()))
    })
}

/// A resource whose condition may become false has two outcomes: its removal, or else the change in `kept`.
fn possible_removal(mut kept: Transition) -> Transition {
    let mut removal = Transition::new(kept.id.clone(), [kept.old.clone(), kept.new.clone()]);
    removal.retention = removal.worst_retention(DELETION_POLICY);
    removal.action = removal.retention.removal();
    removal.chance = Truth::Maybe;
    removal.reason = Some(CONDITION);
    removal.changed.clone_from(&kept.changed);

    kept.chance = Truth::Maybe;
    kept.is_accounted_for = kept.action == Action::Replace && kept.retention <= removal.retention;
    removal.alternative = (kept.action != Action::NoOp).then(|| Box::new(kept));
    removal
}

/// Whether `Fn::GetAtt` returns another value after the update, or `Ref` if `attribute` is empty.
pub fn reference_change(target: &Transition, attribute: &str) -> Truth {
    // A reference is valid only while its target exists, so disregard a condition that adds or removes the
    // target, and consider only how it changes if it is kept.
    let Some(target) = target.if_kept().filter(|kept| kept.action != Action::NoOp) else { return Truth::No };
    if is_api_id(target, attribute) {
        return Truth::No;
    }

    let behavior = target.latest().behavior();
    let change_of = |property: &str| target.changed.get(property).copied().unwrap_or_default();
    let direct = change_of(attribute.split('.').next().unwrap_or_default());
    let derived = behavior.attribute_source(attribute).map_or(Truth::No, change_of);

    // A nested stack or a custom resource's handler can return other attributes after any update, so even an
    // update in place may change their `Fn::GetAtt`.
    let is_from_handler = target.latest().is_custom()
        && !target.changed.is_empty()
        && behavior.attribute_source(attribute).is_none();
    let is_computed = behavior.is_nested_stack() || is_from_handler;
    let indirect = match target.action {
        Action::Update => Truth::from(is_computed && !attribute.is_empty()).min(Truth::Maybe),
        _ if is_identifier(attribute) => target.chance,
        _ => Truth::Maybe,
    };
    direct.max(derived).max(indirect)
}

/// Whether a reference reads an ID of an existing SAM API. An edit can replace only its stage or its domain.
fn is_api_id(target: &Transition, attribute: &str) -> bool {
    let (Some(old), Some(new)) = (&target.old, &target.new) else { return false };
    matches!(attribute, "" | "RootResourceId" | "RestApiId" | "ApiId" | "ApiEndpoint")
        && old.r#type == new.r#type
        && new.behavior().is_sam_api()
}

/// Orders resources after those that they reference (Kahn's algorithm, linear). Resources in or behind a cycle are returned second.
pub fn dependency_order(resources: &Transitions, has_transform: bool) -> (Vec<usize>, Vec<usize>) {
    let count = resources.all.len();
    // For each resource, the number of its references to resources that are not ordered yet.
    let mut waiting = vec![0_usize; count];
    // How many of those are in a `DeploymentPreference`, which the transform moves to its own resource.
    let mut detached = vec![0_usize; count];
    let mut users = vec![Vec::new(); count];
    for (user, resource) in resources.all.iter().enumerate() {
        for (property, target) in resource.new.iter().flat_map(|new| &new.references) {
            let (id, attribute) = split_reference(target);
            if let Some(used) = resources.index.get(id)
                && !is_api_id(&resources.all[*used], attribute)
            {
                let is_detached = has_transform
                    && property == "DeploymentPreference"
                    && resource.latest().r#type.starts_with("AWS::Serverless::");
                waiting[user] += 1;
                detached[user] += usize::from(is_detached);
                users[*used].push((user, is_detached));
            }
        }
    }

    let mut order: Vec<usize> = (0..count).filter(|index| waiting[*index] == 0).collect();
    let mut apis = (0..count).filter(|index| resources.all[*index].latest().behavior().is_sam_api());
    let mut nearly_ready: Vec<usize> =
        (0..count).filter(|index| waiting[*index] == detached[*index]).collect();
    for next in 0..count {
        // If only cycles remain, break one at a SAM resource. It expands to several resources, so the cycle
        // need not exist after expansion.
        if next == order.len() {
            let mut candidates = std::iter::from_fn(|| nearly_ready.pop()).chain(&mut apis);
            let Some(first) = candidates.find(|index| waiting[*index] > 0) else { break };
            waiting[first] = 0;
            order.push(first);
        }

        for &(user, is_detached) in &users[order[next]] {
            if waiting[user] == 1 {
                order.push(user);
            }
            waiting[user] = waiting[user].saturating_sub(1);
            detached[user] -= usize::from(is_detached);
            if waiting[user] == detached[user] {
                nearly_ready.push(user);
            }
        }
    }
    (order, (0..count).filter(|index| waiting[*index] > 0).collect())
}
