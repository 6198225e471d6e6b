//! Gives access to a resource's values without the cost of comparing them.

use crate::model::PairAttributes;
use crate::plan::trace::ReviewedPlan;
use crate::plan::trace::id::ChangeId;
use crate::resource::{Documents, secret_paths};
use crate::secrets::{Masking, with_meant_secrets};
use json_diff::json::{Document, NodeId};
use json_diff::path::Path;
use resource_diff::rules::Rules;
use std::rc::Rc;

/// The unmasked values of one resource.
pub struct ResourceValues {
    pub documents: Documents,
    masking: Masking,
    rules: Rc<Rules>,
}

impl ResourceValues {
    pub fn of_pair(PairAttributes { r#type, old, new, sensitive, .. }: &PairAttributes) -> ResourceValues {
        ResourceValues {
            documents: Documents::new(Rc::clone(old), Rc::clone(new)),
            masking: Masking::new(&[], sensitive.iter().cloned().collect(), Rc::default(), r#type),
            rules: Rc::default(),
        }
    }

    /// Whether the plan or a rule marks a value as sensitive.
    pub fn is_sensitive(&self, document: &Document, node: NodeId, path: &Path) -> bool {
        self.masking.is_marked(document, node, path) || self.rules.at(path).resolved.is_secret
    }
}

impl ReviewedPlan {
    /// Returns `None` if the values cannot be read.
    pub fn resource_values(&self, index: ChangeId) -> Option<ResourceValues> {
        let (change, documents) = (&self.changes()[index], self.documents(index)?);
        let paths = secret_paths(documents.pair(), &change.r#type, &change.secrets, false);
        let rules = self.inputs.rules.rules(&change.address, &change.r#type, &[]);
        Some(ResourceValues {
            masking: Masking::new(&[], paths, Rc::clone(self.secret_texts()), &change.r#type),
            rules: with_meant_secrets(rules, [&documents.old, &documents.new], None),
            documents,
        })
    }
}
