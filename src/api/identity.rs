//! Tells the objects of two plans apart, by digests of their identifiers.

use super::comparison::{Comparison, ReviewedContent};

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
}
