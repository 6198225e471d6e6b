//! Identifies the object behind a resource without showing its identifier, which may hold an account number.

use crate::plan::trace::ReviewedPlan;
use crate::plan::trace::id::ChangeId;
use crate::providers::IDENTIFIERS;
use crate::resource::{is_placeholder, limits};
use json_diff::asset_hash::sha256;
use json_diff::json::{Document, NodeId};
use json_diff::kinds::ValueType;
use json_diff::path::{Path, Step};
use json_diff::pulumi_value;
use resource_diff::syntax::cursor::Cursor;
use std::rc::Rc;

const HEX_DIGITS: usize = 12;

/// The start of an identifier's SHA-256 digest, in hexadecimal.
pub fn fingerprint_of(identifier: &str) -> String {
    sha256(identifier.as_bytes())[..HEX_DIGITS].to_owned()
}

struct PriorIdentifier {
    path: Path,
    document: Rc<Document>,
    node: NodeId,
    fingerprint: String,
}

impl ReviewedPlan {
    /// The fingerprint to print. It is never that of a redacted value, which could be guessed from it.
    pub fn fingerprint(&self, id: ChangeId) -> Option<String> {
        let reviewed = self.resource(id)?;
        let rules = reviewed.decision().sites.differences.rules();
        let is_shown = |PriorIdentifier { path, document, node, .. }: &PriorIdentifier| {
            !reviewed.explained.masking.redacts(rules, document, *node, path)
        };
        Some(self.prior_identifiers(id).into_iter().find(is_shown)?.fingerprint)
    }

    /// Whether an identifier of the prior object has this fingerprint, even a redacted one. `None` if the input shows none.
    pub fn has_fingerprint(&self, id: ChangeId, fingerprint: &str) -> Option<bool> {
        let identifiers = self.prior_identifiers(id);
        (!identifiers.is_empty()).then(|| identifiers.iter().any(|each| each.fingerprint == fingerprint))
    }

    fn prior_identifiers(&self, id: ChangeId) -> Vec<PriorIdentifier> {
        let objects = self.prior_objects(id);
        let in_objects = |name| objects.iter().filter_map(move |object| identifier_in(object, name));

        // In any other type, `metadata` is the user's, and two objects may share its `uid`.
        let is_kubernetes = self.change(id).is_some_and(|change| change.r#type.starts_with("kubernetes"));
        let names = IDENTIFIERS.into_iter().filter(|name| is_kubernetes || !name.contains("metadata"));
        names.flat_map(in_objects).collect()
    }

    /// The ID and the outputs that the input has beside the compared values, and then the old side of those.
    fn prior_objects(&self, id: ChangeId) -> Vec<Rc<Document>> {
        let Some(change) = self.change(id) else { return Vec::new() };

        let exported = change.exported_values.iter().map(|span| self.inputs.plan.source.slice(*span));
        let beside = exported.chain(change.prior_id.as_deref()).filter_map(|json| {
            let object = if json.starts_with('{') { json.to_owned() } else { format!("{{\"id\":{json}}}") };
            pulumi_value::read(object.into_bytes(), limits(self.inputs.options.limits)).ok().map(Rc::new)
        });
        beside.chain(self.documents(id).map(|sides| sides.old)).collect()
    }
}

fn identifier_in(object: &Rc<Document>, name: &str) -> Option<PriorIdentifier> {
    let (path, value) = attribute_at(Cursor::root(object), name)?;
    let (_, node) = value.location();
    let text = value.written()?;

    let is_scalar = matches!(pulumi_value::type_of(object, node), ValueType::String | ValueType::Number);
    if !is_scalar || text.is_empty() || is_placeholder(&text) {
        return None;
    }
    Some(PriorIdentifier { path, document: Rc::clone(object), node, fingerprint: fingerprint_of(&text) })
}

/// Follows a dotted name. Terraform has a block such as `metadata` as a list of one.
fn attribute_at<'d>(mut value: Cursor<'d>, name: &str) -> Option<(Path, Cursor<'d>)> {
    let mut steps = Vec::new();
    for key in name.split('.') {
        if let Some(block) = value.elements().next() {
            steps.push(Step::Index(0));
            value = block;
        }
        steps.push(Step::Key(key.to_owned()));
        value = value.get(key)?;
    }
    Some((Path(steps), value))
}
