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

/// The policy must be in the input. It is rarely set, and a preview without values would otherwise warn of every edit.
pub fn scale_down_stake(
    resource_type: &ResourceType,
    settings: &ResourceSettings,
    policy: &[Setting],
) -> Option<Stake> {
    let may_delete =
        |policy: &Setting| matches!(policy, Setting::Sensitive(_)) || policy.visible() == Some("Delete");
    if !policy.iter().any(may_delete) || !may_remove_pods(settings) {
        return None;
    }

    let lost = "the volume claims of the pods that it removes";
    Some(Stake { lost, ..resource_type.category?.stake(Ending::Deleted) })
}

fn may_remove_pods(settings: &ResourceSettings) -> bool {
    let old = SCALE_SETTINGS.map(|name| settings.prior(name));
    let new = SCALE_SETTINGS.map(|name| settings.planned(name));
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
