//! Reproduces the engine's input diff and detailed diff (upstream: `PropertyMap.Diff`).
//!
//! Uses [`diff::find`] with the engine's definition of equality.

use super::property::{Property, PropertyMap, WireForm};
use crate::schema::{DiffKind, PropertyDiff};
use json_diff::diff::{self, DocumentPairs, NodePair};
use json_diff::json::{Document, Limits};
use json_diff::kinds::{ChangeKind, Dialect};
use json_diff::path::{self, Path, Step};
use json_diff::pulumi_value;
use json_diff::sort::Order;
use std::rc::Rc;

/// One difference between two sets of inputs.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PropertyChange {
    /// The path, by list index.
    pub path: Path,
    /// The change kind. A null list element counts as present.
    pub kind: ChangeKind,
    pub old: Option<Property>,
    pub new: Option<Property>,
}

/// Returns the differences in old-input order, with additions last. Secrets and outputs are unwrapped.
pub fn property_changes(old: &PropertyMap, new: &PropertyMap) -> Vec<PropertyChange> {
    let (Some(old), Some(new)) = (document(old), document(new)) else { return Vec::new() };
    let pairs = DocumentPairs::new(Rc::new(old), Rc::new(new), Dialect::Pulumi);
    let documents = pairs.documents(diff::PairId::MAIN);
    let (found, paths) = diff::find(documents, Dialect::Pulumi, diff::ListMode::Positions);
    let change = |site: &diff::DiffSite| {
        let NodePair { old, new } = paths.values(site.path);
        let read = |document: &Document, node| Property::read(document, node, WireForm::Wire).ok();
        let old = old.and_then(|node| read(documents.old, node));
        let new = new.and_then(|node| read(documents.new, node));
        let is_same = old.as_ref().zip(new.as_ref()).is_some_and(|(old, new)| old.equals(new));
        let path = paths.positional(&pairs, site.path);
        (!is_same).then_some(PropertyChange { path, kind: site.kind, old, new })
    };
    found.sites.iter().filter_map(change).collect()
}

fn document(members: &PropertyMap) -> Option<Document> {
    let inputs = Property::Map(members.clone()).unwrapped();
    pulumi_value::read(inputs.to_json().into_bytes(), Limits::default()).ok()
}

/// The changed top-level properties, sorted (upstream: `ChangedKeys`).
pub fn changed_keys(changes: &[PropertyChange]) -> Vec<String> {
    let key = |change: &PropertyChange| match change.path.0.first() {
        Some(Step::Key(key)) => Some(key.clone()),
        _ => None,
    };
    let mut keys: Vec<String> = changes.iter().filter_map(key).collect();
    keys.order();
    keys.dedup();
    keys
}

/// One entry per input change (upstream: `NewDetailedDiffFromObjectDiff`). Null is absent, even in lists.
pub fn detailed_diff(changes: &[PropertyChange]) -> Vec<PropertyDiff> {
    let entry = |change: &PropertyChange| {
        let is_null = |side: &Option<Property>| side.as_ref().is_none_or(|value| !value.has_value());
        let kind = match (change.kind, is_null(&change.old), is_null(&change.new)) {
            (ChangeKind::Update, true, _) => DiffKind::Add,
            (ChangeKind::Update, _, true) => DiffKind::Delete,
            (kind, ..) => diff_kind(kind, false),
        };
        PropertyDiff { path: change.path.spelled(path::PathSyntax::Engine), kind, input_diff: true }
    };
    changes.iter().map(entry).collect()
}

/// The kind of a change in a detailed diff.
pub fn diff_kind(kind: ChangeKind, forces_replace: bool) -> DiffKind {
    let kind = match kind {
        ChangeKind::Add => DiffKind::Add,
        ChangeKind::Delete => DiffKind::Delete,
        ChangeKind::Update | ChangeKind::Move => DiffKind::Update,
    };
    if forces_replace { as_replace(kind) } else { kind }
}

/// The replacing variant of a diff kind.
pub fn as_replace(kind: DiffKind) -> DiffKind {
    match kind {
        DiffKind::Add | DiffKind::AddReplace => DiffKind::AddReplace,
        DiffKind::Delete | DiffKind::DeleteReplace => DiffKind::DeleteReplace,
        DiffKind::Update | DiffKind::UpdateReplace => DiffKind::UpdateReplace,
    }
}

/// Whether the change forces a replacement.
pub fn is_replace(kind: DiffKind) -> bool {
    as_replace(kind) == kind
}
