//! Tells the objects of two plans apart, by digests of their identifiers, and places a resource among its components.

use super::comparison::{Comparison, ReviewedContent};
use crate::providers::stateful::ResourceType;

impl Comparison {
    /// Returns a short digest of the prior object's ARN, link, UID or ID, unless that is redacted.
    pub fn fingerprint(&self, resource: u32) -> Option<String> {
        // A digest may contain a short secret by chance, and must stay whole.
        let mut found = None;
        self.read_plan(resource, |plan, id| found = plan.fingerprint(id));
        found
    }

    /// Whether the prior object's ARN, link, UID or ID has this digest. `None` if the input shows none.
    pub fn has_fingerprint(&self, resource: u32, fingerprint: &str) -> Option<bool> {
        self.read_plan(resource, |plan, id| plan.has_fingerprint(id, fingerprint))
    }

    /// For each stack, returns each refreshed object's address and fingerprint, and whether CI has masked a part of its ID. They
    /// must never be displayed.
    pub fn refreshed_objects(&self) -> Vec<Vec<(String, String, bool)>> {
        let mut found = Vec::new();
        self.content.read(|content| {
            if let ReviewedContent::Plan(plans) = content {
                found = plans.refreshed_objects();
            }
        });
        found
    }

    /// Returns the URN of a resource's parent without redaction. It must never be displayed.
    pub fn parent_urn(&self, resource: u32) -> Option<String> {
        let mut found = None;
        self.read_plan(resource, |plan, id| {
            found = plan.change(id).and_then(|change| change.pulumi.parent.clone());
        });
        found
    }

    /// Whether the data-loss catalog knows a resource's type, which is then no component's.
    pub fn has_known_type(&self, resource: u32) -> bool {
        self.read_plan(resource, |plan, id| {
            plan.change(id).is_some_and(|change| ResourceType::get(change.tool, &change.r#type).is_known())
        })
    }
}
