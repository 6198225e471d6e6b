//! The schema of `data/impact/`, documented in `data/README.md`. Each file is parsed on first use.

use crate::schema::{Ending, HoldsData, Stake};
use serde::Deserialize;
use serde::de::DeserializeOwned;
use std::collections::BTreeMap;
use std::sync::LazyLock;

pub static CATEGORIES: LazyLock<Vec<Category>> =
    LazyLock::new(|| parse(include_str!(concat!(env!("OUT_DIR"), "/impact/categories.json"))));
pub static GUARDS: LazyLock<Vec<Guard>> =
    LazyLock::new(|| parse(include_str!(concat!(env!("OUT_DIR"), "/impact/guards.json"))));
pub static TYPES: LazyLock<OtherTypes> =
    LazyLock::new(|| parse(include_str!(concat!(env!("OUT_DIR"), "/impact/types.json"))));

fn parse<T: DeserializeOwned>(json: &str) -> T {
    serde_json::from_str(json).expect("tests validate the embedded data")
}

/// Space-separated type names by common prefix: `{"aws_s3": "bucket object"}`.
pub type TypeList = BTreeMap<String, String>;

#[derive(Deserialize)]
#[serde(deny_unknown_fields, rename_all = "camelCase")]
pub struct Category {
    pub kind: String,
    pub holds_data: HoldsData,
    pub lost: String,
    pub types: TypeList,
    #[serde(default)]
    pub endings: Vec<DeleteBehavior>,
    #[serde(default)]
    pub updates: Vec<LossyUpdate>,
    #[serde(default)]
    pub deletions: Vec<LossyDeletion>,
    pub safe_order: Vec<MigrationStep>,
    #[serde(default)]
    pub variants: Vec<Variant>,
}

/// Types of a category that hold something else, or are migrated in another way.
#[derive(Deserialize)]
#[serde(deny_unknown_fields, rename_all = "camelCase")]
pub struct Variant {
    pub of: String,
    pub lost: Option<String>,
    #[serde(default)]
    pub safe_order: Vec<MigrationStep>,
}

impl Category {
    pub fn of(stake: &Stake) -> Option<&'static Category> {
        CATEGORIES.iter().find(|category| category.kind == stake.kind)
    }

    pub fn stake(&'static self, ending: Ending) -> Stake {
        let Category { kind, holds_data, lost, .. } = self;
        Stake {
            kind,
            holds_data: *holds_data,
            lost,
            ending,
            days: None,
            note: None,
            snapshot: None,
            caveat: None,
        }
    }
}

/// A step that preserves the data during an intended replacement.
#[derive(Deserialize)]
#[serde(untagged)]
pub enum MigrationStep {
    Always(String),
    Conditional(ConditionalStep),
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub struct ConditionalStep {
    pub text: String,
    pub of: Option<String>,
    pub except: Option<String>,
    #[serde(default)]
    pub r#if: Vec<SettingTest>,
    pub when: Option<StepCondition>,
}

#[derive(Clone, Copy, Deserialize)]
#[serde(rename_all = "camelCase")]
pub enum StepCondition {
    /// A general guard refuses the deletion.
    Protected,
    /// An encryption setting forces the replacement.
    Encryption,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields, rename_all = "camelCase")]
pub struct DeleteBehavior {
    pub of: String,
    #[serde(default)]
    pub guards: Vec<Guard>,
    pub default: Disposal,
    pub same_name: Option<NameReuse>,
}

#[derive(Default, Deserialize)]
#[serde(deny_unknown_fields, rename_all = "camelCase")]
pub struct Disposal {
    pub ending: Ending,
    pub days: Option<u32>,
    pub days_from: Option<String>,
    pub snapshot_from: Option<String>,
    pub note: Option<String>,
    pub holds_data: Option<HoldsData>,
    pub lost: Option<String>,
    pub smaller_loss: Option<SmallerLoss>,
}

/// The loss that remains if the input shows that a part is kept, such as an instance's root volume.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub struct SmallerLoss {
    #[serde(default)]
    pub r#if: Vec<SettingTest>,
    #[serde(default)]
    pub except: Vec<SettingTest>,
    pub lost: String,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Guard {
    pub r#if: Vec<SettingTest>,
    #[serde(default)]
    pub except: Vec<SettingTest>,
    pub then: Disposal,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields, rename_all = "camelCase")]
pub struct SettingTest {
    pub of: Option<String>,
    pub setting: String,
    #[serde(default)]
    pub in_block: bool,
    pub is: Option<String>,
    pub above: Option<u32>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub struct NameReuse {
    pub property: String,
    /// The setting within which names are unique, such as the region.
    pub within: Option<String>,
    pub ending: Option<Ending>,
    pub note: String,
}

/// A setting with which the deletion of a type deletes data that is stored elsewhere.
#[derive(Deserialize)]
#[serde(deny_unknown_fields, rename_all = "camelCase")]
pub struct LossyDeletion {
    pub of: String,
    pub r#if: Vec<SettingTest>,
    #[serde(default)]
    pub except: Vec<SettingTest>,
    pub holds_data: Option<HoldsData>,
    pub lost: String,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields, rename_all = "camelCase")]
pub struct LossyUpdate {
    pub of: String,
    pub property: String,
    pub when: LossTrigger,
    pub default: Option<u32>,
    pub default_from: Option<String>,
    pub unless: Option<String>,
    pub holds_data: Option<HoldsData>,
    pub lost: Option<String>,
    pub note: Option<String>,
}

#[derive(Clone, Copy, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "camelCase")]
pub enum LossTrigger {
    Changed,
    Edited,
    Shortened,
    Removed,
    RemovedUnlessRenamed,
    Added,
    Disabled,
    DropStatement,
    ImageExpiry,
    ObjectExpiry,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields, rename_all = "camelCase")]
pub struct OtherTypes {
    pub identifiers: TypeList,
    pub deleted_only_if_empty: Vec<String>,
    pub opaque: TypeList,
    /// The types that are stateless, unless the object has this key at some depth.
    pub stateless_without: BTreeMap<String, String>,
    pub stateless_families: TypeList,
    pub stateless: TypeList,
}
