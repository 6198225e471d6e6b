//! The lists that a parent reads back, although other resources set their elements: a role's policies and a bucket's versioning.

use resource_diff::syntax::cursor::Cursor;

#[derive(Clone, Copy)]
pub enum MirroredList {
    ManagedPolicies,
    InlinePolicies,
    Versioning,
}

/// The types that set an element, each with the attribute that names its parents.
const SETTER_TYPES: [(&str, &str, MirroredList); 5] = [
    ("aws_iam_role_policy_attachment", "role", MirroredList::ManagedPolicies),
    ("aws_iam_role_policy_attachments_exclusive", "role_name", MirroredList::ManagedPolicies),
    ("aws_iam_policy_attachment", "roles", MirroredList::ManagedPolicies),
    ("aws_iam_role_policy", "role", MirroredList::InlinePolicies),
    ("aws_s3_bucket_versioning", "bucket", MirroredList::Versioning),
];

const VERSIONING_FLAGS: [&str; 2] = ["enabled", "mfa_delete"];

impl MirroredList {
    /// The attribute that holds the name of a parent of this type, and its lists.
    pub fn of_parent(r#type: &str) -> Option<(&'static str, &'static [MirroredList])> {
        match r#type {
            "aws_iam_role" => Some(("name", &[Self::ManagedPolicies, Self::InlinePolicies])),
            "aws_s3_bucket" => Some(("bucket", &[Self::Versioning])),
            _ => None,
        }
    }

    /// The attribute with which a resource of this type names its parents, and the list that it sets.
    pub fn of_setter(r#type: &str) -> Option<(&'static str, MirroredList)> {
        SETTER_TYPES.iter().find(|(name, ..)| *name == r#type).map(|(_, parents, list)| (*parents, *list))
    }

    pub fn attribute(self) -> &'static str {
        match self {
            Self::ManagedPolicies => "managed_policy_arns",
            Self::InlinePolicies => "inline_policy",
            Self::Versioning => "versioning",
        }
    }

    /// The values that make up an element. `None` if one is missing.
    pub fn content(self, element: Cursor) -> Option<Vec<String>> {
        match self {
            Self::ManagedPolicies => Some(vec![element.text()?]),
            Self::InlinePolicies => Some(vec![element.text_of("name")?, element.text_of("policy")?]),
            Self::Versioning => Some(VERSIONING_FLAGS.map(|flag| element.flag(flag).to_string()).to_vec()),
        }
    }

    /// The content of each element that a resource with these values sets.
    pub fn contents_set_by(self, values: Cursor) -> Vec<Vec<String>> {
        let versioning = |block: Cursor| {
            let is_enabled = |name| block.text_of(name).is_some_and(|status| status == "Enabled");
            ["status", "mfa_delete"].map(|name| is_enabled(name).to_string()).to_vec()
        };
        match self {
            Self::ManagedPolicies => {
                let arns = values.text_of("policy_arn").into_iter().chain(values.texts("policy_arns"));
                arns.map(|arn| vec![arn]).collect()
            }
            Self::InlinePolicies => self.content(values).into_iter().collect(),
            Self::Versioning => values.elements_of("versioning_configuration").map(versioning).collect(),
        }
    }

    /// Whether `new` continues the element `old`, and turns off none of its protections.
    pub fn keeps(self, old: Cursor, new: Cursor) -> bool {
        match self {
            Self::ManagedPolicies => old.json() == new.json(),
            Self::InlinePolicies => old.text_of("name") == new.text_of("name"),
            Self::Versioning => VERSIONING_FLAGS.iter().all(|flag| new.flag(flag) || !old.flag(flag)),
        }
    }
}
