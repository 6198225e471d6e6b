//! Reports what rules and provider facts know about the differences of two documents.

use crate::model::ATTRIBUTES;
use crate::providers::facts::AppliedFacts;
use crate::providers::facts::kubernetes::LiveOrigin;
use crate::providers::quirks::attribute_names;
use crate::resource::ReviewedResource;
use crate::schema::{Action, Classification, Coverage, OldIs};
use json_diff::json::NodeKind;
use json_diff::kinds::ChangeKind;
use json_diff::path::Path;
use resource_diff::decide::SiteContext;
use resource_diff::syntax::cursor::Cursor;

pub fn coverage(
    reviewed: &ReviewedResource,
    stated_type: Option<&str>,
    applied: Option<&AppliedFacts>,
) -> Coverage {
    let decision = reviewed.decision();
    let mut coverage = Coverage {
        r#type: decision.options.r#type.as_deref().or(stated_type).unwrap_or_default().to_owned(),
        has_cost_rules: decision.has_cost_rules(),
        source: applied.map(|applied| applied.facts.source.to_string()),
        is_manifest: applied.is_some_and(|applied| applied.facts.is_manifest),
        ..Coverage::default()
    };
    let drift = reviewed.three_way.iter().filter_map(|three_way| three_way.drift.as_ref());
    let sites =
        decision.sites.contexts(|_| true).chain(drift.flat_map(|drift| drift.sites.contexts(|_| true)));
    for (site, context) in sites {
        if site.classification == Classification::Computed {
            coverage.unset.extend(context.has_fallback_scope().then(|| context.path().to_string()));
        } else if site.has_effect() || site.classification.is_same() {
            add_finding(&mut coverage, reviewed, &context, site.classification, applied);
        }
    }
    coverage
}

/// Adds a finding's path to each list of `coverage` that describes it.
fn add_finding(
    coverage: &mut Coverage,
    reviewed: &ReviewedResource,
    context: &SiteContext,
    class: Classification,
    applied: Option<&AppliedFacts>,
) {
    let forces = context.effect().most == Action::Replace;
    if !forces && applied.is_none() {
        return;
    }

    let path = context.path();
    if forces && class.is_same() {
        coverage.resolved_forcing.push(path.to_string());
    } else if forces && is_risky_to_revert(reviewed, context, &path) {
        coverage.security.push(path.to_string());
    }

    if is_removed_by_user(reviewed, context, applied) {
        coverage.removed.push(path.to_string());
    }

    let Some(applied) = applied else { return };
    let may_delete_data = class.has_effect() && applied.edited_storage_key(context).is_some();
    let keeps_condition = is_mutable_as_spec(applied, context) && applied.is_undecided(&path);
    if !forces && (may_delete_data || keeps_condition) {
        return coverage.conditional.push(path.to_string());
    }
    if context.has_users_cost() || (forces && context.is_forced_by_users_inner_rule()) {
        return;
    }
    if forces {
        coverage.forcing.push(path.to_string());
    } else if applied.is_undecided(&path) {
        coverage.conditional.push(path.to_string());
    } else if !applied.is_listed(&path) {
        coverage.unlisted.push(path.to_string());
    }
}

/// Whether a manifest's difference has its cost from a rule of the user that names no key below `spec`.
fn is_mutable_as_spec(applied: &AppliedFacts, context: &SiteContext) -> bool {
    let Some((_, rule)) = &context.resolved().cost else { return false };
    applied.facts.is_manifest && rule.source.is_none() && rule.pattern.keys().all(|key| key == "spec")
}

/// Whether only Old has the value, and the facts say that the service has not set it.
fn is_removed_by_user(
    reviewed: &ReviewedResource,
    context: &SiteContext,
    applied: Option<&AppliedFacts>,
) -> bool {
    if let Some(origin) = applied.and_then(|applied| live_origin(applied, context)) {
        return origin == LiveOrigin::Applied || reviewed.decision().options.old_is == Some(OldIs::Inputs);
    }

    let is_template = applied.is_some_and(|applied| applied.facts.is_partial);
    context.site.kind == ChangeKind::Delete && (context.has_fallback_scope() || is_template)
}

/// What is known about a difference, if it is a value that only a live Kubernetes object has.
pub fn live_origin(applied: &AppliedFacts, context: &SiteContext) -> Option<LiveOrigin> {
    if context.site.kind != ChangeKind::Delete || context.differences.is_in_text(context.site.path) {
        return None;
    }
    applied.live_origin(Cursor::at(context.documents.old, context.old?))
}

fn is_risky_to_revert(reviewed: &ReviewedResource, context: &SiteContext, path: &Path) -> bool {
    let is_safeguard = |name: &String| ATTRIBUTES.is_encryption(name) || ATTRIBUTES.is_protection(name);
    if attribute_names(path).iter().any(is_safeguard) {
        return may_lower_protection(context, path);
    }
    if reviewed.explained.masking.reason(context).is_some() {
        return true;
    }

    !ATTRIBUTES.is_label(&path.first_name()) && reviewed.knowledge().security_sensitive(path).is_some()
}

/// Whether restoring the old value of a safeguard may turn it off.
fn may_lower_protection(context: &SiteContext, path: &Path) -> bool {
    let is_negated = |name: &String| {
        ATTRIBUTES.is_encryption(name) && ["disable", "unencrypt"].iter().any(|word| name.contains(word))
    };
    if attribute_names(path).iter().any(is_negated) {
        return true;
    }

    let old = context.old.map(|old| context.documents.old.kind(old));
    let new = context.new.map(|new| context.documents.new.kind(new));
    match (old, new) {
        (Some(NodeKind::True), _) | (_, Some(NodeKind::False)) => false,
        // Restoring `false` may lower protection even if the new value is unset: the default may be safer.
        (Some(NodeKind::False), _) => true,
        _ => !matches!(new, None | Some(NodeKind::Null)),
    }
}
