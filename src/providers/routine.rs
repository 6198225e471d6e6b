//! The types whose replacement is the routine way to deploy code. `RoutineType` is the schema of `data/impact/routine.json`.

use super::quirks::{bridged_type, fold_name, short_type};
use json_diff::json::NodeKind;
use resource_diff::syntax::cursor::Cursor;
use serde::Deserialize;
use std::sync::LazyLock;

static TYPES: LazyLock<Vec<RoutineType>> = LazyLock::new(|| {
    serde_json::from_str(include_str!(concat!(env!("OUT_DIR"), "/impact/routine.json")))
        .unwrap_or_else(|_| unreachable!("invalid data/impact/routine.json"))
});

/// The CDK ends the logical ID of a version with a hash of 32 digits, and SAM with one of 10.
const MIN_ID_HASH_LENGTH: usize = 8;

/// Attributes have Terraform's names, which also match those of other tools.
#[derive(Deserialize)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct RoutineType {
    /// Each tool's spelling. A Pulumi token is written without the part after its slash.
    types: Vec<String>,
    /// The attributes that say of what an object is a revision.
    series: Vec<String>,
    /// Whether its address ends in a hash, so that each revision is a deletion and a creation.
    #[serde(default)]
    pub is_version: bool,
    /// Whether the old revision becomes inactive instead of being deleted.
    #[serde(default)]
    pub is_deregistered: bool,
    /// The attribute that names a stage, which is deleted with the old revision unless the new one exists by then.
    pub stage: Option<String>,
    /// The types that let other accounts use one revision. Other stacks can refer to one too.
    #[serde(default)]
    shared_by: Vec<String>,
    /// For an uploaded object, the attribute that has the hash of its content.
    pub upload_key: Option<String>,
    /// That a new revision only updates the resources that use it. This relaxes a gate: `cdk diff` may omit those resources.
    replaces_no_dependents: Option<SourcedClaim>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct SourcedClaim {
    source: String,
}

impl RoutineType {
    pub fn of(name: &str) -> Option<&'static RoutineType> {
        let name = short_type(name);
        let find = |name: &str| TYPES.iter().find(|each| each.types.iter().any(|listed| listed == name));
        // Fall back to the bridged Terraform type, but not for uploads: they relax the data-loss gate, so
        // only their listed type names count.
        find(&name).or_else(|| find(&bridged_type(&name)?).filter(|routine| routine.upload_key.is_none()))
    }

    pub fn is_version(name: &str) -> bool {
        RoutineType::of(name).is_some_and(|routine| routine.is_version)
    }

    pub fn replaces_no_dependents(&self) -> bool {
        self.replaces_no_dependents.as_ref().is_some_and(|claim| !claim.source.is_empty())
    }

    /// Whether an object with another value for this attribute is no revision.
    pub fn names_series(&self, attribute: &str) -> bool {
        let attribute = fold_name(attribute);
        attribute == "region" || self.series.iter().any(|name| fold_name(name) == attribute)
    }

    pub fn can_be_shared(&self) -> bool {
        !self.shared_by.is_empty()
    }

    pub fn is_shared_by(&self, other_type: &str) -> bool {
        let other_type = short_type(other_type);
        self.shared_by.iter().any(|listed| *listed == other_type)
    }
}

/// The address of a version without its hash. `None` if it has none.
pub fn version_stem(address: &str) -> Option<&str> {
    let stem = address.trim_end_matches(|each: char| each.is_ascii_hexdigit());
    (address.len() >= stem.len() + MIN_ID_HASH_LENGTH).then_some(stem)
}

/// The value of an attribute in any tool's spelling, unless it is null or an empty string.
pub fn set_attribute<'d>(resource: Cursor<'d>, name: &str) -> Option<Cursor<'d>> {
    let name = fold_name(name);
    let (_, value) = resource.members().find(|(key, _)| fold_name(key) == name)?;
    (value.kind() != NodeKind::Null && value.json() != "\"\"").then_some(value)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_a_sourced_claim_rules_out_replaced_dependents() {
        let holds = |claim: &str| {
            let entry = format!(r#"{{"types": ["AWS::Batch::JobDefinition"], "series": []{claim}}}"#);
            serde_json::from_str::<RoutineType>(&entry).unwrap().replaces_no_dependents()
        };
        assert!(!holds(""));
        assert!(!holds(r#", "replacesNoDependents": {"source": ""}"#));
        assert!(holds(r#", "replacesNoDependents": {"source": "https://example.com"}"#));
    }

    #[test]
    fn a_type_is_found_in_each_spelling() {
        let spellings =
            ["aws_ecs_task_definition", "aws:ecs/taskDefinition:TaskDefinition", "aws:ecs:TaskDefinition"];
        for name in spellings {
            assert!(RoutineType::of(name).is_some_and(|routine| routine.names_series("Family")), "{name}");
        }
        for name in ["aws_ecs_service", "aws:ecs/taskDefinition", "aws:ecs/service:Service", ""] {
            assert!(RoutineType::of(name).is_none(), "{name}");
        }
    }
}
