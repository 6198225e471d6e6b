//! The value of a created or deleted document. Nothing is compared, so no finding or row has it.

use super::resource::ReviewedResource;
use crate::schema::ShownValue;
use json_diff::json::{Document, NodeKind};
use json_diff::path::Path;

impl ReviewedResource {
    /// The masked document, if the other side is absent.
    pub fn sole_document(&self) -> Option<ShownValue> {
        let is_absent = |document: &Document| document.kind(document.root()) == NodeKind::Null;
        let (old, new) = (&self.documents.old, &self.documents.new);
        let document = match (is_absent(old), is_absent(new)) {
            (true, false) => new,
            (false, true) => old,
            _ => return None,
        };

        self.explained.masking.value_at(self.decision().sites.differences.rules(), document, &Path::default())
    }
}
