//! Parses the optional `Diff` and `Update` responses, which sibling modules check against the values.

use super::dynamic_provider;
use super::provider_diff::ProviderDiffCheck;
use super::update_outputs::output_problems;
use crate::providers::pulumi_engine::{DiffChanges, DiffResponse, Property, PropertyMap, WireForm};
use crate::resource::verdict::{Documents, ResourceDecision};
use crate::schema::diagnostics::{diagnostic, diagnostics, first_of};
use crate::schema::{Diagnostic, Input, OldIs, Stated};
use json_diff::diagnostic::{Code, Problem};
use json_diff::json::{Document, Limits, LineIndex, NodeKind, ParseFailure};
use json_diff::pulumi_value;
use resource_diff::rules::Flag;
use std::rc::Rc;

/// The note for a truncated list of problems.
const MORE: &str = "similar problems are not listed.";

/// The provider's responses.
#[derive(Default)]
pub struct ProviderAnswers {
    response: Option<(DiffResponse, Document)>,
    /// Whether the whole response was parsed. A partial one implies no action.
    is_complete: bool,
    /// Parse errors.
    read_problems: Vec<Diagnostic>,
}

impl ProviderAnswers {
    /// Parses both; also returns the update outputs.
    pub fn read(
        response: Option<Vec<u8>>,
        update_outputs: Option<Vec<u8>>,
        limits: Limits,
    ) -> (ProviderAnswers, Option<Rc<Document>>) {
        let mut answers = ProviderAnswers::default();
        if let Some(document) = answers.document(response, Input::ProviderDiff, limits) {
            let (response, problems) = DiffResponse::read(&document);
            answers.is_complete = problems.is_empty();
            answers.read_problems.extend(diagnostics(problems, Input::ProviderDiff, document.source()));
            answers.response = Some((response, document));
        }

        let update_outputs = answers.document(update_outputs, Input::UpdateOutputs, limits);
        let is_map = |document: &Document| document.kind(document.root()) == NodeKind::Map;
        if let Some(document) = update_outputs.as_ref().filter(|document| !is_map(document)) {
            let message = "ignoring the update outputs: expected an object";
            let problem = Problem::new(Code::OutsShape, message, document.span(document.root()));
            answers.read_problems.push(diagnostic(problem, Input::UpdateOutputs, &document.line_index()));
        }
        (answers, update_outputs.filter(is_map).map(Rc::new))
    }

    fn document(&mut self, text: Option<Vec<u8>>, input: Input, limits: Limits) -> Option<Document> {
        match pulumi_value::read(text?, limits) {
            Ok(document) => Some(document),
            Err(ParseFailure { source, problem, .. }) => {
                self.read_problems.push(diagnostic(problem, input, &LineIndex::new(&source)));
                None
            }
        }
    }

    pub fn has_response(&self) -> bool {
        self.response.is_some()
    }

    /// The action that the engine derives from the response, or `None` if that needs unavailable inputs.
    pub fn stated(&self, documents: &Documents, decision: &ResourceDecision) -> Option<Stated> {
        if !self.is_complete {
            return None;
        }
        let (response, _) = self.response.as_ref()?;

        let options = &decision.options;
        let compares_inputs = response.result.changes == DiffChanges::Unknown;
        let lacks_old_inputs = compares_inputs && options.old_is == Some(OldIs::State);
        if documents.lifecycle().is_some() || lacks_old_inputs {
            return None;
        }

        let inputs = |document: &Document| match Property::read(document, document.root(), WireForm::State) {
            Ok(Property::Map(members)) if compares_inputs => members,
            _ => PropertyMap::default(),
        };
        let (old, new) = (inputs(&documents.old), inputs(&documents.new));
        let outcome = response.result.clone().outcome(&old, &new, options).ok()?;
        Some(Stated { action: outcome.action, reasons: outcome.replace_keys, order: outcome.order })
    }

    /// Parse errors, and conflicts between the responses and the values.
    pub fn diagnostics(&self, documents: &Documents, decision: &ResourceDecision) -> Vec<Diagnostic> {
        let mut all = self.read_problems.clone();
        all.extend(self.disagreements(documents, decision));
        all
    }

    /// Conflicts between the responses and the values.
    pub fn disagreements(&self, documents: &Documents, decision: &ResourceDecision) -> Vec<Diagnostic> {
        let mut all = Vec::new();

        if let Some((response, document)) = &self.response {
            let stated = self.stated(documents, decision);
            let checked = ProviderDiffCheck { response, stated: stated.as_ref(), documents, decision };
            let mut problems = checked.problems();
            if decision.language().is_some() {
                problems.extend(dynamic_provider::response_problems(response, documents, decision));
            }
            all.extend(diagnostics(
                first_of(problems.into_iter(), MORE),
                Input::ProviderDiff,
                document.source(),
            ));
        }

        if let Some(update_outputs) = &documents.update_outputs {
            let declared = decision.sites.flagged(documents.pair(), Flag::Stable).concat();
            let answered = self.response.iter().flat_map(|(response, _)| &response.stables);
            let stables = declared.into_iter().chain(answered.map(|name| name.text.clone()));
            let problems = output_problems(update_outputs, documents, decision, stables);
            all.extend(diagnostics(
                first_of(problems.into_iter(), MORE),
                Input::UpdateOutputs,
                update_outputs.source(),
            ));
        }
        all
    }
}
