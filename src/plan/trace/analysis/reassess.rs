//! Revises the assessment of a cause with evidence from the plan, such as drift, another owner or a value that changes on every run.

use super::analyzed::{CausalAttribute, Diagnosis};
use super::spelling::respelled_keys;
use super::weak_evidence::is_uncompared;
use crate::model::{ResourceChange, Truth};
use crate::plan::trace::values::known::MIN_NAME_LENGTH;
use crate::resource::{AssessedDifference, Assessment, Documents, is_generated_value};
use crate::schema::{Action, Cause, Classification, ReallyChanges};
use json_diff::json::{Document, NodeKind};
use json_diff::path::{Path, Step};
use json_diff::pulumi_value;

impl CausalAttribute {
    /// The assessment that the plan's evidence supports, if it has any.
    pub(in crate::plan::trace) fn revised(
        &self,
        change: &ResourceChange,
        documents: &Documents,
    ) -> Option<Assessment> {
        use ReallyChanges::{No, ProbablyNot, Unknown, Yes};
        let AssessedDifference { class, cause, .. } = self.difference;
        let is_replaced = change.stated_action() == Some(Action::Replace);
        let other_owner = if self.is_spurious() { None } else { self.other_owner };
        let Documents { old, new, .. } = documents;
        let has_mask =
            || self.path().find(new).is_some_and(|node| new.raw(node).contains(pulumi_value::MASK));

        let revised = match class {
            _ if self.is_unreturned && has_mask() => {
                Assessment::new(Unknown, "The input is masked, so it may have changed.")
            }
            _ if self.is_unreturned => Assessment::new(No, "The input is unchanged."),
            _ if self.other_name.is_some() => {
                Assessment::new(No, "The state has this value under another name.")
            }
            // Another resource manages the removed value. A replacement recreates that value too, so the
            // difference is probably not real. An update really removes it (next arm).
            _ if other_owner.is_some_and(|other_owner| other_owner.explains_all) && is_replaced => {
                Assessment::new(ProbablyNot, "Another resource manages the removed value.")
            }
            _ if other_owner.is_some() => Yes.into(),
            _ if self.diagnosis == Diagnosis::NotReadBack => {
                Assessment::new(Unknown, "Equivalent only if the object already has the new value.")
            }
            _ if matches!(self.diagnosis, Diagnosis::AddedOutside | Diagnosis::MaybeServiceAdded)
                && !self.is_security_setting =>
            {
                Assessment::new(Unknown, "Equivalent only if the cloud API added the removed value.")
            }
            Classification::Masked if change.has_elided_values() => Unknown.into(),
            Classification::Masked if is_uncompared(change, documents, &self.difference) => Unknown.into(),
            // The tool compared the values behind the masks, so trust it that they differ.
            Classification::Masked => Yes.into(),
            _ if self.changes_each_run && is_generated(old, self.path()) => ProbablyNot.into(),
            // In a plan, a missing key was removed from the configuration on purpose. Count it as a real
            // change, although it looks like a value that the service filled in.
            Classification::Different
                if cause == Cause::BackendFilled && self.difference.really_changes() == Unknown =>
            {
                Yes.into()
            }
            _ if self.may_be_unedited && !self.is_security_setting => {
                Assessment::new(Unknown, self.diagnosis_condition())
            }
            _ => return None,
        };

        (revised.really_changes != self.difference.really_changes()).then_some(revised)
    }

    fn diagnosis_condition(&self) -> &'static str {
        match self.diagnosis {
            Diagnosis::Removed => "Equivalent only if the service or the provider set the removed value.",
            Diagnosis::Timestamp | Diagnosis::GeneratedName => "The name may be generated again on each run.",
            Diagnosis::MovedValue => {
                "Equivalent only if the provider reads the value back under the other name."
            }
            _ => "Equivalent only if the object already has the new value.",
        }
    }
}

/// The condition under which all of a resource's causes are harmless, if together they suggest one.
pub fn shared_doubt(
    change: &ResourceChange,
    documents: &Documents,
    attributes: &[CausalAttribute],
) -> Option<&'static str> {
    let valueless = change.valueless_causes().map(|(path, _)| path);
    if change.is_provider_upgrade(attributes.iter().map(CausalAttribute::path).chain(valueless)) {
        return Some("Equivalent only if the new provider version behaves the same.");
    }
    respelled_keys(change, documents, attributes)
        .map(|_| "Equivalent only if the provider accepts both spellings.")
}

/// Diagnoses each pair of attributes of one block in which one loses the very string that the other gains.
pub fn mark_moved_values(change: &ResourceChange, documents: &Documents, attributes: &mut [CausalAttribute]) {
    let Documents { old, new, .. } = documents;
    let lost = |attribute: &CausalAttribute| match attribute.diagnosis {
        _ if is_hidden(change, attribute) => None,
        Diagnosis::Removed => block_and_string(old, attribute.path()),
        _ => None,
    };
    let gained = |attribute: &CausalAttribute| match attribute.diagnosis {
        _ if is_hidden(change, attribute) => None,
        Diagnosis::Added => block_and_string(new, attribute.path()),
        // Providers store an omitted string as "", so treat a change from "" as an addition.
        Diagnosis::Changed if documents.old_side().is_unset(attribute.path()) == Truth::Yes => {
            block_and_string(new, attribute.path())
        }
        _ => None,
    };
    let removed: Vec<_> = attributes.iter().map(lost).collect();
    let added: Vec<_> = attributes.iter().map(gained).collect();

    for (index, attribute) in attributes.iter_mut().enumerate() {
        let moves_out = removed[index].is_some() && added.contains(&removed[index]);
        let moves_in = added[index].is_some() && removed.contains(&added[index]);
        if moves_out || moves_in {
            attribute.diagnosis = Diagnosis::MovedValue;
            attribute.may_be_unedited = true;
        }
    }
}

/// Equal placeholders do not show that their values are equal, and a report must not say so of two secrets.
fn is_hidden(change: &ResourceChange, attribute: &CausalAttribute) -> bool {
    let mut hidden = change.secrets.iter().chain(&change.printed.redacted_paths);
    attribute.difference.class == Classification::Masked || hidden.any(|path| path.contains(attribute.path()))
}

/// The enclosing block and the value of an attribute, if the value is a string long enough to be distinctive.
fn block_and_string(document: &Document, path: &Path) -> Option<(Option<Vec<Step>>, String)> {
    let is_member = matches!(path.0.as_slice(), [.., Step::Key(_), Step::Key(_)] | [.., Step::Index(_)]);
    if is_member {
        return None;
    }

    let node = path.find(document).filter(|node| document.kind(*node) == NodeKind::String)?;
    let text = document.text(node);
    if text.len() < MIN_NAME_LENGTH || text.contains(pulumi_value::MASK) {
        return None;
    }

    let block = path.0.split_last().map(|(_, block)| block.to_vec());
    Some((block, text))
}

/// Whether a value is nothing but timestamps and UUIDs.
pub fn is_generated(document: &Document, path: &Path) -> bool {
    path.find(document).is_some_and(|node| {
        let mut scalars =
            document.descendants(node).filter_map(|node| pulumi_value::Scalar::at(document, node)).peekable();
        scalars.peek().is_some() && scalars.all(|scalar| scalar.as_text().is_some_and(is_generated_value))
    })
}
