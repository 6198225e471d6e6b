//! Detects an update of a `StatefulSet` that removes pods whose claims are deleted with them.

use super::attributes::{ResourceSettings, Setting};
use crate::providers::stateful::ResourceType;
use crate::schema::{Ending, Stake};
use resource_diff::syntax::cursor::Cursor;

const STATEFUL_SETS: &str = "kubernetes_stateful_set kubernetes_stateful_set_v1";

pub const SCALE_POLICY: &str = "spec.persistent_volume_claim_retention_policy.when_scaled";
const REPLICAS: &str = "spec.replicas";
const FIRST_ORDINAL: &str = "spec.ordinals.start";

/// The settings that decide which pods exist.
pub const SCALE_SETTINGS: [&str; 2] = [REPLICAS, FIRST_ORDINAL];

/// The attributes of `kubernetes_manifest` that hold its object. Only `object` has what an autoscaler or another tool has set.
const MANIFEST_ROOTS: [&str; 2] = ["manifest", "object"];

pub fn is_stateful_set(resource_type: &ResourceType) -> bool {
    resource_type.is_one_of(STATEFUL_SETS)
}

/// Whether a manifest shows that its pods have no claims. One without a pod template is only a patch.
pub fn lacks_claim_templates(manifest: Cursor) -> bool {
    let Some(spec) = manifest.get("spec") else { return false };

    let has_templates =
        spec.get("volumeClaimTemplates").is_some_and(|all| !matches!(all.json(), "null" | "[]"));
    manifest.has("kind") && spec.has("template") && !has_templates
}

pub fn is_generic_manifest(resource_type: &ResourceType) -> bool {
    resource_type.is_one_of("kubernetes_manifest")
}

pub fn scale_down_stake(
    resource_type: &ResourceType,
    settings: &ResourceSettings,
    policy: &[Setting],
) -> Option<Stake> {
    if !may_delete_claims(policy) || !may_remove_pods(settings, SCALE_SETTINGS) {
        return None;
    }
    lost_claims(resource_type)
}

/// The same for a `StatefulSet` inside `kubernetes_manifest`.
pub fn manifest_scale_down_stake(settings: &ResourceSettings) -> Option<Stake> {
    // A sensitive root may hold any policy. If only one root shows its kind, check only that one.
    let shows_kind =
        |root: &&str| settings.planned(&format!("{root}.kind")).iter().any(|kind| kind.visible().is_some());
    let is_any_shown = MANIFEST_ROOTS.iter().any(shows_kind);
    let mut roots = MANIFEST_ROOTS.into_iter().filter(|root| !is_any_shown || shows_kind(root));
    if !roots.any(|root| is_scaled_down_in(root, settings)) {
        return None;
    }
    lost_claims(&ResourceType::of_api_object("kubernetes:apps:StatefulSet"))
}

fn is_scaled_down_in(root: &str, settings: &ResourceSettings) -> bool {
    let path = |name: &str| format!("{root}.{name}");
    if !may_delete_claims(&settings.planned(&path(SCALE_POLICY))) {
        return false;
    }

    // Plan text hides the kind, which is unchanged, so there the policy must suffice.
    let kinds = settings.prior(&path("kind"));
    let is_other_kind = kinds.iter().filter_map(Setting::visible).any(|kind| kind != "StatefulSet");
    let lacks_claims =
        settings.whole_prior().and_then(|old| old.get(root)).is_some_and(lacks_claim_templates);
    !is_other_kind && !lacks_claims && may_remove_pods(settings, [&path(REPLICAS), &path(FIRST_ORDINAL)])
}

fn lost_claims(stateful_set: &ResourceType) -> Option<Stake> {
    let lost = "the volume claims of the pods that it removes";
    Some(Stake { lost, ..stateful_set.category?.stake(Ending::Deleted) })
}

/// The policy must be in the input. It is rarely set, and a preview without values would otherwise warn of every edit.
fn may_delete_claims(policy: &[Setting]) -> bool {
    policy.iter().any(|value| matches!(value, Setting::Sensitive(_)) || value.visible() == Some("Delete"))
}

/// `paths` lead to the [`SCALE_SETTINGS`].
fn may_remove_pods(settings: &ResourceSettings, paths: [&str; 2]) -> bool {
    let old = paths.map(|path| settings.prior(path));
    let new = paths.map(|path| settings.planned(path));
    if old == new && !new.iter().flatten().any(Setting::is_undetermined) {
        return false;
    }

    match (ordinals(&old), ordinals(&new)) {
        (Some(old), Some(new)) => !old.is_empty() && (new.start > old.start || new.end < old.end),
        _ => true,
    }
}

/// The numbers of the pods, if the input shows them.
fn ordinals([replicas, start]: &[Vec<Setting>; 2]) -> Option<std::ops::Range<u64>> {
    let number = |values: &[Setting], default: u32| match values.first() {
        None | Some(Setting::Hidden) => Some(default),
        Some(Setting::Visible(text)) if text.is_empty() || text == "null" => Some(default),
        Some(value) => value.visible()?.parse().ok(),
    };
    let start = u64::from(number(start, 0)?);
    Some(start..start + u64::from(number(replicas, 1)?))
}
