//! Recognizes the rows that the CDK causes: a new asset hash, and its own metadata.

use super::bookkeeping::is_cdk_metadata;
use crate::providers::assets::{ASSET_HASH_DIGITS, is_asset_hash};
use crate::schema::{Classification, DiffRow, RowMark, ShownValue};
use serde_json::{Map, Value};

/// Reports show this many digits of an asset hash.
const SHOWN_DIGITS: usize = 8;

pub fn mark_row(_: &str, row: &DiffRow) -> Option<RowMark> {
    if is_metadata(row) {
        return Some(RowMark::Bookkeeping);
    }
    is_new_asset(row).then_some(RowMark::Asset)
}

fn is_metadata(row: &DiffRow) -> bool {
    if row.path != "Metadata" {
        return row.path.strip_prefix("Metadata[\"").is_some_and(is_cdk_metadata);
    }

    row.old.iter().chain(&row.new).all(|side| {
        let entries = serde_json::from_str::<Map<String, Value>>(side.text.as_deref().unwrap_or_default());
        entries.is_ok_and(|entries| entries.keys().all(|key| is_cdk_metadata(key)))
    })
}

/// Whether the two values differ only in an asset hash. A nested template is no asset, because it can change any resource.
fn is_new_asset(row: &DiffRow) -> bool {
    if row.class != Classification::Different || row.path == "TemplateURL" {
        return false;
    }

    let (Some(before), Some(after)) = (text_of(row.old.as_ref()), text_of(row.new.as_ref())) else {
        return false;
    };
    let (Some(old_hash), Some(new_hash)) = (asset_hash(before), asset_hash(after)) else { return false };
    old_hash[..SHOWN_DIGITS] != new_hash[..SHOWN_DIGITS] && before.replacen(old_hash, new_hash, 1) == after
}

fn text_of(value: Option<&ShownValue>) -> Option<&str> {
    value?.text.as_deref()
}

/// The first hash in a JSON text that is an object key or the tag of an asset image. A bare hash or a digest can be anything.
fn asset_hash(json: &str) -> Option<&str> {
    let starts = json.match_indices(['"', '/', ':']).map(|(index, _)| index + 1);
    starts.into_iter().find_map(|start| {
        let hash = json.get(start..start + ASSET_HASH_DIGITS)?;
        let (before, after) = (&json[..start], &json[start + ASSET_HASH_DIGITS..]);
        (is_asset_hash(hash) && (is_object_key(before, after) || is_image_tag(before, after))).then_some(hash)
    })
}

/// As in `"assets/HASH.zip"`.
fn is_object_key(before: &str, after: &str) -> bool {
    let extension =
        after.strip_prefix('.').and_then(|rest| rest.split_once('"')).map_or("", |(name, _)| name);
    let is_word =
        !extension.is_empty() && extension.bytes().all(|byte| byte.is_ascii_alphanumeric() || byte == b'_');
    is_word && !before.ends_with(':')
}

/// As in `"…/cdk-hnb659fds-container-assets-${AWS::AccountId}-${AWS::Region}:HASH"`.
fn is_image_tag(before: &str, after: &str) -> bool {
    let Some(image) = before.rsplit('"').next().and_then(|text| text.strip_suffix(':')) else { return false };
    let repository = image.rsplit_once("container-assets-").map(|(_, rest)| rest);
    let is_asset_repository = image.ends_with("aws-cdk/assets")
        || repository.is_some_and(|rest| !rest.replace("::", "").contains([':', '@']));
    is_asset_repository && after.starts_with('"')
}
