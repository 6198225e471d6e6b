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

use super::caches::Setters;
use crate::model::Section;
use crate::plan::trace::ReviewedPlan;
use crate::plan::trace::id::{ChangeId, with_ids};
use crate::providers::mirrored_lists::MirroredList;
use crate::resource::{Documents, is_placeholder};
use crate::schema::{Action, ChangeKind, DiffRow, RowMark};
use json_diff::path::{Path, Step, covers};
use resource_diff::syntax::cursor::Cursor;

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
        if change.section != Section::Drift {
            return OwnDrift::default();
        }
        let Some((name_attribute, lists)) = MirroredList::of_parent(&change.r#type) else {
            return OwnDrift::default();
        };
        let [old, new] = [&documents.old, &documents.new].map(|side| Cursor::root(side));
        let Some(name) = new.text_of(name_attribute) else { return OwnDrift::default() };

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
        let key = element_key(list, name, content);
        if key.iter().any(|text| is_placeholder(text)) {
            return false;
        }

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
        setters.get(&key).is_some_and(|setters| setters.iter().any(is_of_parent))
    }

    /// A resource that is created, imported or itself drifted may only match what somebody set by hand, so it is left out.
    fn find_setters(&self) -> Setters {
        let mut setters = Setters::new();
        for (id, change) in with_ids(self.changes()) {
            let Some((parents, list)) = MirroredList::of_setter(&change.r#type) else { continue };
            let is_unchanged = change.section == Section::Planned && self.happens(id) == Action::NoOp;
            if !is_unchanged || self.drift_of(change).is_some() {
                continue;
            }

            let Some(documents) = self.documents(id) else { continue };
            let values = Cursor::root(&documents.old);
            for parent in values.text_of(parents).into_iter().chain(values.texts(parents)) {
                for content in list.contents_set_by(values) {
                    setters.entry(element_key(list, &parent, content)).or_default().push(id);
                }
            }
        }
        setters
    }
}

fn element_key(list: MirroredList, parent: &str, mut content: Vec<String>) -> Vec<String> {
    content.extend([list.attribute().to_owned(), parent.to_owned()]);
    content
}
