//! One entry of the knowledge base.

use super::condition::AttributeConditions;
use super::names::PathGlob;
use super::notation::ValueNotation;
use super::type_names::{TypeNames, fold_type};
use crate::model::ResourceSide;
use crate::schema::{Cause, Evidence};
use json_diff::diff::DocumentRefs;
use json_diff::glob::matches_glob;
use resource_diff::rules::Term;
use serde::de::Error;
use serde::{Deserialize, Deserializer};

/// A fact about some attributes. Each entry makes exactly one claim.
#[derive(Default, Deserialize)]
#[serde(default, deny_unknown_fields, rename_all = "camelCase")]
#[expect(clippy::struct_excessive_bools, reason = "mirrors the data format")]
pub struct AttributeFact {
    pub(super) paths: Vec<PathGlob>,
    when: AttributeConditions,
    when_old: AttributeConditions,
    when_new: AttributeConditions,
    pub(super) unless: AttributeConditions,
    /// One sentence for the report.
    pub reason: String,
    #[serde(rename = "equal", deserialize_with = "parse_terms")]
    pub normalizers: Vec<Term>,
    pub decode: Option<ValueNotation>,
    /// With `yaml`, whether the parser reads YAML 1.1, in which a bare `off` is a Boolean.
    pub legacy_yaml: bool,
    /// With `gcp-link`, the parents in which a short name resolves, such as `zones/{zone}/disks`.
    pub resolves_in: Vec<String>,
    matters: Vec<String>,
    pub added_by_service: bool,
    /// Patterns of the value that the service adds. Empty if it generates the value.
    added_values: Vec<String>,
    /// Patterns of the elements that the service adds to this list.
    pub added_elements: Vec<String>,
    /// The service or the user may have added this key, or elements of this list.
    pub may_be_added: bool,
    /// The actor that may change the value outside the configuration, such as "an autoscaler".
    pub managed_by: Option<String>,
    pub not_read_back: bool,
    pub read_only: bool,
    /// The block is a set in Terraform's schema, so its elements have no index.
    pub set_block: bool,
    pub security_sensitive: bool,
    pub trap: Option<Trap>,
    pub conflict: Option<Conflict>,
    /// An attribute that narrows what the resource manages, such as the condition of an IAM binding.
    pub scoped_by: Option<String>,
    /// The first provider version that updates the attribute in place.
    pub in_place_since: Option<String>,
    /// How to make a change in the service that the provider makes by replacement.
    pub change_outside: Option<String>,
}

/// A well-known mistake and its remedy.
#[derive(Default, Deserialize)]
#[serde(default, deny_unknown_fields, rename_all = "camelCase")]
pub struct Trap {
    pub advice: String,
    /// The attribute that should hold the value.
    pub use_instead: Option<String>,
    /// Whether ignoring the attribute is the accepted fix.
    pub ignore: bool,
}

/// Other resource types that manage the same setting.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Conflict {
    types: Vec<String>,
    /// Pairs of this resource's and the other's attributes, which are equal if both have the same target.
    pub on: Vec<[String; 2]>,
    pub advice: String,
}

impl Conflict {
    pub fn matches_type(&self, resource_type: &str) -> bool {
        let names = TypeNames::of_any_tool(resource_type);
        self.types.iter().any(|pattern| names.matches(&fold_type(pattern)))
    }
}

impl AttributeFact {
    pub fn evidence(&self) -> Evidence {
        Evidence { reason: self.reason.clone() }
    }

    /// Whether the service adds this value. `None` stands for anything but a string.
    pub fn adds(&self, value: Option<&str>) -> bool {
        let is_listed = |value| self.added_values.iter().any(|pattern| matches_glob(pattern, value));
        self.added_by_service && (self.added_values.is_empty() || value.is_some_and(is_listed))
    }

    /// Whether the entry says that a difference with this cause is a real change.
    pub fn matters(&self, cause: Cause) -> bool {
        let family = match cause {
            Cause::KeyedOrder => Cause::Order,
            Cause::NullMissing | Cause::Default => Cause::Empty,
            other => other,
        };
        self.matters.iter().any(|name| ["*", cause.as_str(), family.as_str()].contains(&name.as_str()))
    }

    /// Whether the entry bears on equivalence rather than on advice.
    pub(super) fn is_about_equivalence(&self) -> bool {
        !self.normalizers.is_empty()
            || self.decode.is_some()
            || !self.matters.is_empty()
            || self.added_by_service
            || !self.added_elements.is_empty()
            || self.may_be_added
    }

    /// Whether the input hides the setting that would make this entry false.
    pub fn hides_exception(&self, resource: ResourceSide) -> bool {
        self.unless.are_hidden(resource)
    }

    pub(super) fn applies_to(&self, DocumentRefs { old, new }: DocumentRefs) -> bool {
        [old, new].iter().all(|side| self.when.all_hold(side) && !self.unless.any_holds(side))
            && self.when_old.all_hold(old)
            && self.when_new.all_hold(new)
    }
}

fn parse_terms<'de, D: Deserializer<'de>>(deserializer: D) -> Result<Vec<Term>, D::Error> {
    let parse = |word: &String| Term::parse(word).map_err(|_| D::Error::custom("invalid normalizer"));
    Vec::<String>::deserialize(deserializer)?.iter().map(parse).collect()
}
