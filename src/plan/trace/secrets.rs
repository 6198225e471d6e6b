//! Collects the secrets of a whole plan: those of its resources, changed or not, and those beside them.

use super::evaluate::named_secrets::name_kind;
use crate::model::{ChangeValues, Plan, ResourceChange, StatedChange};
use crate::providers::quirks::sensitive_attributes;
use crate::resource::ReviewedResource;
use crate::secrets::{
    GuessedSecrets, NameKind, SecretList, SecretTexts, is_random, plain_attribute, quoted_messages,
};
use json_diff::diagnostic::Span;
use json_diff::json::{Document, Limits};
use json_diff::path::Path;
use json_diff::path_set::PatternSet;
use json_diff::pulumi_value;
use resource_diff::syntax::cursor::Cursor;
use std::rc::Rc;

/// Ends the address of the declaration that names an export.
const EXPORT_NAME: &str = ".Export.Name";

pub struct PlanSecrets<'p> {
    plan: &'p Plan,
    limits: Limits,
    declared: SecretTexts,
    guessed: GuessedSecrets,
    /// The guesses of an earlier evaluation of this plan. With them, nothing is searched again.
    earlier: Option<Rc<GuessedSecrets>>,
}

impl<'p> PlanSecrets<'p> {
    /// Starts with the secrets outside the compared values.
    pub fn new(plan: &'p Plan, limits: Limits, earlier: Option<Rc<GuessedSecrets>>) -> PlanSecrets<'p> {
        let (declared, guessed) = Default::default();
        let mut secrets = PlanSecrets { plan, limits, declared, guessed, earlier };
        secrets.add_declared_beside();
        if secrets.earlier.is_none() {
            secrets.search_beside();
        }
        secrets
    }

    /// Adds a resource that was compared.
    pub fn add_reviewed(&mut self, change: &ResourceChange, reviewed: &ReviewedResource) {
        let (decision, documents) = (reviewed.decision(), &reviewed.documents);
        for document in [&documents.old, &documents.new] {
            let plain = plain_attribute(&change.r#type, Cursor::root(document));
            self.declared.add_listed(document, &decision.plan_metadata.secrets, plain);
            self.declared.add_of(document, decision.sites.differences.rules());
            if change.tool.lists_own_resources || decision.plan_metadata.stated.is_none() {
                self.declared.add_state(document);
            }
        }

        if self.earlier.is_none() {
            self.guessed.add_sides([&documents.old, &documents.new], name_kind(change), &change.r#type);
            self.add_attributes(change, &documents.old);
            self.add_attributes(change, &documents.new);
            self.search_uncompared(change);
        }
    }

    /// Adds a resource whose sides are the same, and were not parsed.
    pub fn add_unchanged(&mut self, change: &ResourceChange) {
        let (ChangeValues::Pair(sides), None) = (&change.values, &self.earlier) else { return };
        self.search_uncompared(change);
        let Some(document) = self.read(sides.new) else { return };
        self.guessed.add_document(&document, name_kind(change), &change.r#type);
        self.add_attributes(change, &document);

        let sensitive = sensitive_attributes(&change.r#type, &[&document]);
        if !sensitive.is_empty() {
            let plain = plain_attribute(&change.r#type, Cursor::root(&document));
            self.guessed.texts.add_listed(&Rc::new(document), &SecretList::declared(sensitive), plain);
        }
    }

    /// Returns all secrets, and the guesses for a later evaluation.
    pub fn finish(mut self) -> (SecretTexts, Rc<GuessedSecrets>) {
        let guessed = self.earlier.unwrap_or_else(|| Rc::new(self.guessed));
        guessed.add_to(&mut self.declared);
        (self.declared, guessed)
    }

    fn read(&self, span: Option<Span>) -> Option<Document> {
        pulumi_value::read_part(&self.plan.source, span?, self.limits).ok()
    }

    fn add_declared_beside(&mut self) {
        for span in &self.plan.secrets {
            if let Some(document) = self.read(Some(*span)) {
                self.declared.add(&Rc::new(document), &PatternSet::from_iter([Path::default()]));
            }
        }
        for span in &self.plan.marked {
            if let Some(document) = self.read(Some(*span)) {
                self.declared.add_declared(&document);
            }
        }
    }

    fn search_beside(&mut self) {
        // In a template, a resource's address is its logical ID.
        for change in self.plan.changes.iter().filter(|change| change.r#type.contains("::")) {
            self.guessed.add_name(&change.address);
        }

        for (name, span) in &self.plan.named_values {
            let Some(value) = self.read(Some(*span)) else { continue };
            self.guessed.add_document(&value, NameKind::of_variable(name), "");

            // Only the attributes of a data source have no name.
            if name.is_empty() {
                self.guessed.add_names(&value, "");
            }
        }
        for message in quoted_messages(self.plan) {
            self.guessed.add_message(message);
        }
    }

    /// Adds the names that one side gives a resource or an export, and a random value that only its address reveals as a secret.
    fn add_attributes(&mut self, change: &ResourceChange, document: &Document) {
        if change.section.has_resources() {
            self.guessed.add_names(document, &change.r#type);
            self.guessed.add_random(document, &change.r#type, &change.address);
        } else if change.address.ends_with(EXPORT_NAME)
            && let Some(name) = Cursor::root(document).str()
        {
            self.guessed.add_name(&name);
        }
    }

    /// Searches the values that are not in a resource's two documents: Pulumi's state or old inputs, and three-way changes.
    fn search_uncompared(&mut self, change: &ResourceChange) {
        // Pulumi has the ID beside the outputs, which an unchanged resource does not compare.
        for span in &change.exported_values {
            let is_id = self.plan.source.slice(*span).starts_with('"');
            if (is_id || is_random(&change.r#type))
                && let Some(document) = self.read(Some(*span))
            {
                self.add_attributes(change, &document);
            }
        }

        if let Some(id) = &change.prior_id
            && let Ok(document) = pulumi_value::read(id.clone().into_bytes(), self.limits)
        {
            self.guessed.add_random(&document, &change.r#type, &change.address);
        }

        match &change.values {
            ChangeValues::Pair(sides) if sides.state != sides.old => {
                let other = if sides.is_state { sides.old } else { sides.state };
                if let Some(document) = self.read(other) {
                    self.guessed.add_document(&document, NameKind::Plain, &change.r#type);
                    self.add_attributes(change, &document);
                }
            }
            ChangeValues::Changes(changes) => {
                for StatedChange { path, old, new, remote, .. } in changes {
                    let kind = path.keys().fold(NameKind::Plain, NameKind::member);
                    let [old_text, new_text, remote_text] =
                        [old, new, remote].map(|span| span.map(|span| self.plan.source.slice(span)));
                    let has_drift = remote_text != old_text && remote_text != new_text;
                    for span in [*old, *new, remote.filter(|_| has_drift)] {
                        self.search(span, kind);
                    }
                }
            }
            _ => {}
        }
    }

    fn search(&mut self, span: Option<Span>, kind: NameKind) {
        if let Some(document) = self.read(span) {
            self.guessed.add_document(&document, kind, "");
        }
    }
}
