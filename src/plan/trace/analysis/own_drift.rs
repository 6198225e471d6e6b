//! Finds the drift that the configuration's own resources have made.
//!
//! ```text
//! drift      aws_iam_role.app                    managed_policy_arns: [] -> [ARN]
//! unchanged  aws_iam_role_policy_attachment.app  role = "app", policy_arn = ARN
//! ```
//!
//! A role reads back the policies that other resources attach, and a bucket its versioning. The state's copy lags by one apply, so
//! the plan lists such a value as drift although nobody changed it outside the tool. A removed element and a protection that is
//! turned off never count as such.

use crate::model::Section;
use crate::plan::trace::ReviewedPlan;
use crate::plan::trace::id::{ChangeId, with_ids};
use crate::resource::{Documents, is_placeholder};
use crate::schema::{Action, ChangeKind, DiffRow, RowMark};
use json_diff::path::{Path, Step, covers};
use resource_diff::syntax::cursor::Cursor;
use std::collections::BTreeMap;

/// A list attribute of a parent whose elements other resources set.
#[derive(Clone, Copy)]
enum MirroredList {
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

/// The resources that set each element, by the list's attribute, the parent's name and the element's content.
pub type Setters = BTreeMap<[String; 3], Vec<ChangeId>>;

#[derive(Default)]
pub struct OwnDrift {
    /// The lists that have no other drift.
    pub attributes: Vec<Path>,
    /// The new elements in the remaining lists.
    elements: Vec<Path>,
}

impl OwnDrift {
    pub fn mark(&self, rows: &mut [DiffRow]) {
        for row in rows {
            let is_in = |paths: &[Path]| paths.iter().any(|path| covers(&path.to_string(), &row.path));
            if is_in(&self.attributes) || (row.kind == ChangeKind::Add && is_in(&self.elements)) {
                row.mark = Some(RowMark::OwnDrift);
            }
        }
    }
}

impl ReviewedPlan {
    /// Empty unless the change is the drift of a role or a bucket.
    pub(in crate::plan::trace) fn own_drift(&self, id: ChangeId, documents: &Documents) -> OwnDrift {
        let change = &self.changes()[id];
        let (name_attribute, lists): (_, &[_]) = match (change.section, change.r#type.as_str()) {
            (Section::Drift, "aws_iam_role") => {
                ("name", &[MirroredList::ManagedPolicies, MirroredList::InlinePolicies])
            }
            (Section::Drift, "aws_s3_bucket") => ("bucket", &[MirroredList::Versioning]),
            _ => return OwnDrift::default(),
        };
        let [old, new] = [&documents.old, &documents.new].map(|side| Cursor::root(side));
        let Some(name) = new.get(name_attribute).and_then(known_text) else { return OwnDrift::default() };

        let mut own = OwnDrift::default();
        for list in lists {
            let [before, after] = [old, new].map(|side| side.elements_of(list.attribute()));
            let (before, after) = (before.as_slice(), after.as_slice());
            let is_added = |index: &usize| before.iter().all(|each| each.json() != after[*index].json());
            let (set, manual): (Vec<_>, Vec<_>) = (0..after.len())
                .filter(is_added)
                .partition(|index| self.has_setter(id, &name, *list, after[*index]));
            let loses_nothing = before.iter().all(|old| after.iter().any(|new| list.keeps(*old, *new)));

            let key = Step::Key(list.attribute().to_owned());
            if !set.is_empty() && manual.is_empty() && loses_nothing {
                own.attributes.push(Path(vec![key]));
            } else {
                own.elements
                    .extend(set.iter().map(|index| Path(vec![key.clone(), Step::Index(*index as i64)])));
            }
        }
        own
    }

    fn has_setter(&self, drift: ChangeId, name: &str, list: MirroredList, element: Cursor) -> bool {
        let Some(content) = list.content(element) else { return false };
        let parent = &self.changes()[drift];
        // With several provider configurations, the same name may exist in another account, so also require a reference.
        let is_of_parent = |id: &ChangeId| {
            let setter = &self.changes()[*id];
            let refers_to_parent = || {
                self.inputs.graph.used(*id).any(|(used, _)| self.changes()[used].address == parent.address)
            };
            setter.stack == parent.stack
                && (!setter.terraform.has_several_provider_configurations || refers_to_parent())
        };

        let setters = self.analyses.setters.get_or_init(|| self.find_setters());
        let key = [list.attribute().to_owned(), name.to_owned(), content];
        setters.get(&key).is_some_and(|setters| setters.iter().any(is_of_parent))
    }

    /// A resource that is created, imported or itself drifted may only match what somebody set by hand, so it is left out.
    fn find_setters(&self) -> Setters {
        let mut setters = Setters::new();
        for (id, change) in with_ids(self.changes()) {
            let Some((_, parents, list)) = SETTER_TYPES.iter().find(|(name, ..)| *name == change.r#type)
            else {
                continue;
            };
            let is_unchanged = change.section == Section::Planned && self.happens(id) == Action::NoOp;
            if !is_unchanged || self.drift_of(change).is_some() {
                continue;
            }

            let Some(documents) = self.documents(id) else { continue };
            let values = Cursor::root(&documents.old);
            for parent in known_texts(values, parents) {
                for content in list.contents_set_by(values) {
                    setters
                        .entry([list.attribute().to_owned(), parent.clone(), content])
                        .or_default()
                        .push(id);
                }
            }
        }
        setters
    }
}

impl MirroredList {
    fn attribute(self) -> &'static str {
        match self {
            Self::ManagedPolicies => "managed_policy_arns",
            Self::InlinePolicies => "inline_policy",
            Self::Versioning => "versioning",
        }
    }

    /// A text that is equal only for equal elements. `None` if a part is not known.
    fn content(self, element: Cursor) -> Option<String> {
        let text = |name| element.get(name).and_then(known_text);
        match self {
            Self::ManagedPolicies => known_text(element),
            Self::InlinePolicies => Some([text("name")?, text("policy")?].join(" ")),
            Self::Versioning => Some(versioning_content(VERSIONING_FLAGS.map(|flag| element.flag(flag)))),
        }
    }

    /// The content of each element that a resource with these values sets.
    fn contents_set_by(self, values: Cursor) -> Vec<String> {
        let versioning = |block: Cursor| {
            let is_enabled = |name| block.text_of(name).is_some_and(|status| status == "Enabled");
            versioning_content(["status", "mfa_delete"].map(is_enabled))
        };
        match self {
            Self::ManagedPolicies => {
                [known_texts(values, "policy_arn"), known_texts(values, "policy_arns")].concat()
            }
            Self::InlinePolicies => self.content(values).into_iter().collect(),
            Self::Versioning => values.elements_of("versioning_configuration").map(versioning).collect(),
        }
    }

    /// Whether `new` continues the element `old`, and turns off none of its protections.
    fn keeps(self, old: Cursor, new: Cursor) -> bool {
        match self {
            Self::ManagedPolicies => old.json() == new.json(),
            Self::InlinePolicies => old.text_of("name") == new.text_of("name"),
            Self::Versioning => VERSIONING_FLAGS.iter().all(|flag| new.flag(flag) || !old.flag(flag)),
        }
    }
}

const VERSIONING_FLAGS: [&str; 2] = ["enabled", "mfa_delete"];

fn versioning_content([is_enabled, has_mfa_delete]: [bool; 2]) -> String {
    format!("{is_enabled} {has_mfa_delete}")
}

fn known_text(value: Cursor) -> Option<String> {
    value.text().filter(|text| !is_placeholder(text))
}

/// The strings of an attribute that holds one, or a list of them.
fn known_texts(values: Cursor, name: &str) -> Vec<String> {
    values.get(name).into_iter().chain(values.elements_of(name)).filter_map(known_text).collect()
}
