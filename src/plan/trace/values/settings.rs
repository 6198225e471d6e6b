//! Reads prior attributes that identify the object behind a resource.

use super::digest::digest;
use super::known::MIN_NAME_LENGTH;
use crate::model::ATTRIBUTES;
use crate::plan::trace::ReviewedPlan;
use crate::plan::trace::evaluate::resource;
use crate::plan::trace::graph::fixpoint::PlanInputs;
use crate::plan::trace::id::ChangeId;
use crate::resource::{Documents, limits};
use crate::schema::Action;
use json_diff::json::{Document, NodeId, NodeKind};
use json_diff::path::{Path, Step};
use sha2::{Digest, Sha256};
use std::cell::LazyCell;

/// The maximum number of IDs searched for in a string, to bound the running time.
const SEARCHED: usize = 1_000;

impl ReviewedPlan {
    /// Returns the prior scalar at each dotted path as JSON, from the first of repeated blocks. Sensitive values are withheld, and
    /// other masked ones are returned as a digest.
    pub fn settings(&self, id: ChangeId, names: &[String]) -> Vec<Option<String>> {
        let Some(change) = self.change(id) else { return Vec::new() };
        let reviewed = self.resource(id);
        let of_resource = |name: &String| {
            let reviewed = reviewed.as_ref()?;
            let document = &reviewed.documents.old;
            let nodes =
                name.split('.').fold(vec![document.root()], |nodes, name| inside(document, nodes, name));
            let node = *nodes.first()?;
            let is_scalar = !matches!(document.kind(node), NodeKind::List | NodeKind::Map);
            let path = Path(name.split('.').map(|name| Step::Key(name.to_owned())).collect());
            let (masking, json) = (&reviewed.explained.masking, document.raw(node));
            (is_scalar && !masking.is_marked(document, node, &path)).then(|| {
                if masking.redacts(reviewed.decision().sites.differences.rules(), document, node, &path) {
                    digest(Sha256::new_with_prefix(json))
                } else {
                    json.to_owned()
                }
            })
        };
        names.iter().map(|name| change.settings.get(name).cloned().or_else(|| of_resource(name))).collect()
    }

    /// Whether a string contains the ID or ARN of another object that one of these actions destroys, and so must change.
    ///
    /// A bucket and its access block have the same ID, but only the access block refers to the other. So the
    /// root of a cascade skips a replaced object that has its own ID.
    pub fn has_lost_id(
        &self,
        index: ChangeId,
        is_root: &dyn Fn() -> bool,
        text: &str,
        actions: &[Action],
    ) -> bool {
        let own = LazyCell::new(|| self.old_ids(index));
        self.lost_ids().iter().any(|(other, id)| {
            let action = self.happens(*other);
            let other_may_be_dependent = || action == Action::Replace && own.contains(id) && is_root();
            *other != index && actions.contains(&action) && has_segment(text, id) && !other_may_be_dependent()
        })
    }

    /// Whether a JSON string is the ID both of a resource and of another object that one of these actions
    /// destroys. That does not show which of the two refers to the other.
    pub fn shares_id(&self, index: ChangeId, json: &str, actions: &[Action]) -> bool {
        let is_value = |id: &String| id == json.trim_matches('"');
        if !self.old_ids(index).iter().any(is_value) {
            return false;
        }

        let mut others = self.lost_ids().iter().filter(|(other, id)| *other != index && is_value(id));
        others.any(|(other, _)| actions.contains(&self.happens(*other)))
    }

    /// The destroyed objects that are searched, each with one of its IDs.
    fn lost_ids(&self) -> &[(ChangeId, String)] {
        let is_lost = |index: &ChangeId| matches!(self.happens(*index), Action::Replace | Action::Delete);
        let ids = self.values.lost_ids.get_or_init(|| {
            let lost = self.ids().filter(is_lost);
            lost.flat_map(|index| self.old_ids(index).into_iter().map(move |id| (index, id))).collect()
        });
        &ids[..ids.len().min(SEARCHED * ATTRIBUTES.identities.len())]
    }

    /// The prior IDs and ARNs of a resource, except those short enough to match by coincidence.
    fn old_ids(&self, index: ChangeId) -> Vec<String> {
        let paths = ATTRIBUTES.identities.iter().map(|name| Path(vec![Step::Key(name.clone())]));
        let ids = paths.filter_map(|path| Some(self.old_text(index, &path)?.trim_matches('"').to_owned()));
        ids.filter(|id| id.len() >= MIN_NAME_LENGTH).collect()
    }

    /// Parses the values of a resource without comparing them.
    pub fn documents(&self, index: ChangeId) -> Option<Documents> {
        if let Some(documents) = self.inputs.cache.borrow().documents(index) {
            return Some(documents);
        }
        let PlanInputs { plan, options, .. } = &self.inputs;
        resource::documents(plan, &plan.changes[index], limits(options.limits)).ok()
    }

    /// Returns the ID that the input records outside the compared values. It may be sensitive.
    pub fn exported_id(&self, index: ChangeId) -> Option<&str> {
        let span = self.changes()[index].exported_values.first()?;
        self.inputs.plan.source.slice(*span).strip_prefix('"')?.strip_suffix('"')
    }

    /// The raw prior value at a path, for comparison. It may be sensitive.
    pub fn old_text(&self, index: ChangeId, path: &Path) -> Option<String> {
        let documents = self.documents(index)?;
        let node = path.find(&documents.old)?;
        Some(documents.old.raw(node).to_owned())
    }
}

/// Looks up a member in each object or list of objects.
fn inside(document: &Document, nodes: Vec<NodeId>, name: &str) -> Vec<NodeId> {
    let blocks = nodes.into_iter().flat_map(|node| match document.kind(node) {
        NodeKind::List => document.elements(node).collect(),
        _ => vec![node],
    });
    blocks.filter_map(|block| document.member(block, name)).collect()
}

/// Whether a text has an ID that is not just part of a longer word.
fn has_segment(text: &str, id: &str) -> bool {
    text.len() >= id.len()
        && text.match_indices(id).any(|(start, _)| {
            !text[..start].ends_with(char::is_alphanumeric)
                && !text[start + id.len()..].starts_with(char::is_alphanumeric)
        })
}
