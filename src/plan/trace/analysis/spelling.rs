//! Finds keys that a program spells differently from the state, such as `projectId` for `project_id`.

use super::analyzed::CausalAttribute;
use crate::model::{ChangeValues, ConfigSyntax, ResourceChange, SideSpans};
use crate::providers::quirks::fold_name;
use crate::resource::Documents;
use crate::schema::{ChangeKind, DiffKind};
use json_diff::path::{Path, Step};
use std::collections::BTreeMap;

/// Returns the added and the removed path of each such key, if nothing else causes the change.
pub fn respelled_keys(
    change: &ResourceChange,
    documents: &Documents,
    attributes: &[CausalAttribute],
) -> Option<Vec<[Path; 2]>> {
    if change.tool.syntax != ConfigSyntax::Program {
        return None;
    }

    // By parent and normalized key: the added path and the removed path.
    let mut pairs: BTreeMap<(&[Step], String), [Option<&Path>; 2]> = BTreeMap::new();
    for (path, kind) in causing_paths(change, attributes) {
        let (Step::Key(key), parent) = path.0.split_last()? else { return None };
        let side = [ChangeKind::Add, ChangeKind::Delete].iter().position(|each| Some(*each) == kind)?;
        let pair = pairs.entry((parent, fold_name(&key.replace('-', "")))).or_default();
        if pair[side].is_some() {
            return None;
        }
        pair[side] = Some(path);
    }

    let pairs = pairs.into_values().map(|[added, removed]| Some([added?.clone(), removed?.clone()]));
    let pairs = pairs.collect::<Option<Vec<_>>>().filter(|pairs| !pairs.is_empty())?;
    let keeps_value = |[added, removed]: &[Path; 2]| {
        added.find(&documents.new).map(|node| documents.new.raw(node))
            == removed.find(&documents.old).map(|node| documents.old.raw(node))
    };
    pairs.iter().all(keeps_value).then_some(pairs)
}

/// The paths that cause the action, including those without values, and whether each is added or removed.
fn causing_paths<'c>(
    change: &'c ResourceChange,
    attributes: &'c [CausalAttribute],
) -> Vec<(&'c Path, Option<ChangeKind>)> {
    let mut listed = BTreeMap::new();
    if let ChangeValues::Pair(SideSpans { state_diff: Some(diff), elided: Some(_), .. }) = &change.values {
        listed.extend(diff.iter().map(|(path, kind)| (path, *kind)));
    }
    let valueless = change.valueless_causes().map(|(path, _)| match listed.get(path) {
        Some(DiffKind::Add | DiffKind::AddReplace) => (path, Some(ChangeKind::Add)),
        Some(DiffKind::Delete | DiffKind::DeleteReplace) => (path, Some(ChangeKind::Delete)),
        _ => (path, None),
    });
    let visible = attributes.iter().map(|attribute| (attribute.path(), Some(attribute.difference.kind)));
    visible.chain(valueless).collect()
}
