//! Helm's annotations, and its output that is no stream of manifests.

use crate::providers::facts::kubernetes::{built_in_kind, stored_data};
use crate::providers::facts::manifest_token;
use crate::providers::stateful::ResourceType;
use json_diff::diagnostic::Problem;
use json_diff::json::{self, ParseFailure};
use resource_diff::syntax::cursor::Cursor;

const HOOK: &str = "helm.sh/hook";

const HOW_TO_GET_MANIFESTS: &str = "Compare two files of manifests instead. `helm template` renders a chart, and \
    `helm get manifest` prints an installed release.";

/// The events on which a hook runs. Even an empty annotation takes an object out of its release.
pub fn hook_events(manifest: Cursor) -> Option<String> {
    let annotations = annotations(manifest)?;
    annotations.has(HOOK).then(|| annotations.text_of(HOOK).unwrap_or_default())
}

pub fn is_hook(manifest: Cursor) -> bool {
    hook_events(manifest).is_some()
}

/// Whether Helm deletes the old object before it runs a hook. With only the policy `hook-failed`, it does
/// not.
pub fn is_recreated_hook(old: Cursor, new: Cursor) -> bool {
    is_hook(new) && (is_deleted_first(new) || is_deleted_after(old))
}

/// The data that each upgrade deletes with a hook, even if the hook is unchanged. A custom resource may have some,
/// unless the catalog knows better.
pub fn data_of_deleted_hook(old: Cursor, new: Cursor) -> Option<&'static str> {
    if !is_hook_deleted_by_upgrade(old, new) {
        return None;
    }

    if old.has("apiVersion") && built_in_kind(old).is_none() && !is_stateless(old) {
        return Some("any data that it manages, because Helm deletes this hook in an upgrade");
    }
    stored_data(&old.text_of("kind")?, old)
        .map(|_| "everything in it, because Helm deletes this hook in an upgrade")
}

fn is_stateless(manifest: Cursor) -> bool {
    let Some(token) = manifest_token(manifest) else { return false };

    let resource_type = ResourceType::of_api_object(&token);
    resource_type.category.is_none() && resource_type.is_known_for(|| Some(manifest))
}

/// Whether an upgrade deletes the object that the same hook has left. Helm never deletes a definition.
fn is_hook_deleted_by_upgrade(old: Cursor, new: Cursor) -> bool {
    let events = hook_events(new);
    let is_rerun = events == hook_events(old) && events.is_some_and(|events| events.contains("upgrade"));
    let is_definition = new.text_of("kind").as_deref() == Some("CustomResourceDefinition");
    is_rerun && !is_definition && !is_deleted_after(old) && (is_deleted_first(new) || is_deleted_after(new))
}

fn is_deleted_first(hook: Cursor) -> bool {
    delete_policy(hook).is_none_or(|policy| policy.contains("before-hook-creation"))
}

fn is_deleted_after(hook: Cursor) -> bool {
    delete_policy(hook).is_some_and(|policy| policy.contains("hook-succeeded"))
}

fn delete_policy(hook: Cursor) -> Option<String> {
    annotations(hook)?.text_of("helm.sh/hook-delete-policy")
}

/// Whether Helm leaves an object in the cluster when a release no longer has it.
pub fn is_kept(manifest: Cursor) -> bool {
    let policy = annotations(manifest).and_then(|annotations| annotations.text_of("helm.sh/resource-policy"));
    is_hook(manifest) || policy.as_deref() == Some("keep")
}

fn annotations(manifest: Cursor) -> Option<Cursor> {
    manifest.get("metadata")?.get("annotations")
}

/// Rewords the error for the output of `helm upgrade --dry-run`, which has prose around its manifests.
pub fn explain_failure(failure: ParseFailure) -> ParseFailure {
    let text = failure.source.text();
    if !json::contains(text, "\nREVISION: ") || !json::contains(text, "\nMANIFEST:") {
        return failure;
    }

    let Problem { code, span, .. } = failure.problem;
    let message = "cannot read Helm's description of a release, as `helm upgrade --dry-run` prints it";
    ParseFailure { problem: Problem::new(code, message, span).with_note(HOW_TO_GET_MANIFESTS), ..failure }
}
