//! Checks a provider's `Diff` response against the verdict.

use crate::providers::pulumi_engine::{DiffChanges, DiffResponse, PropertyName};
use crate::resource::verdict::{Documents, ResourceDecision};
use crate::schema::{Action, OldIs, Stated};
use json_diff::diagnostic::{Code, Problem};
use json_diff::json::Document;
use json_diff::path::{Path, PathSyntax};
use resource_diff::decide::SiteDecision;
use resource_diff::name_list::listed;

/// A response and the decision.
pub struct ProviderDiffCheck<'a> {
    pub response: &'a DiffResponse,
    /// The engine's resulting action.
    pub stated: Option<&'a Stated>,
    pub documents: &'a Documents,
    pub decision: &'a ResourceDecision,
}

/// An action's name in a message.
fn action_name(action: Action) -> &'static str {
    match action {
        Action::NoOp => "no change",
        _ => "an in-place update",
    }
}

impl ProviderDiffCheck<'_> {
    /// All conflicts between the response and the values: in its action, its `replaces` and its `stables`.
    pub fn problems(&self) -> Vec<Problem> {
        let ProviderDiffCheck { response, documents, decision, .. } = *self;
        if let Some((action, _)) = documents.lifecycle() {
            let what = if action == Action::Create { "created" } else { "deleted" };
            let message = format!(
                "ignoring the Diff response: the engine does not call Diff for a resource that is \
                    being {what}"
            );
            return vec![Problem::new(Code::AnswerUnused, message, None)];
        }

        let mut problems = self.action_problems();
        let mut report = |code, message: String, name: &PropertyName| {
            problems.push(Problem::new(code, message, name.span));
        };
        let surviving = decision.sites.properties(SiteDecision::has_effect);

        for name in &response.replaces {
            let property = self.top_level_name(&name.text);
            if !self.is_input(&property) {
                let message = format!(
                    "Diff requests replacement for `{property}`, which is not an input, so users cannot find \
                     the cause in their configuration"
                );
                report(Code::ReplacesNoInput, message, name);
            } else if !surviving.contains(&property) {
                let message = format!(
                    "Diff requests replacement for `{property}`, but its values are equivalent under the \
                     rules; the provider compares them differently"
                );
                report(Code::ReplacesUnchanged, message, name);
            }
        }

        for name in response.stables.iter().filter(|name| surviving.contains(&name.text)) {
            let message = format!(
                "Diff declares `{}` stable, but it changes; dependents were planned with the old value",
                name.text
            );
            report(Code::StableChanged, message, name);
        }
        problems
    }

    /// Reports an engine action that contradicts the values, and response fields that have no effect.
    fn action_problems(&self) -> Vec<Problem> {
        let ProviderDiffCheck { response, decision, .. } = *self;
        let result = &response.result;
        let mut problems = Vec::new();
        let mut report = |code, message: String| {
            problems.push(Problem::new(code, message, response.replaces.first().map(|name| name.span)));
        };

        let real = decision.sites.properties(SiteDecision::is_real);
        if result.changes == DiffChanges::None && !real.is_empty() {
            let names = listed(real.iter().map(String::as_str), ", ");
            let differ = if real.len() == 1 { "differs" } else { "differ" };
            report(
                Code::UpdateSkipped,
                format!("Diff reports no changes, but {names} {differ}; the update is silently skipped"),
            );
        }

        if let Some(message) = self.ineffective_replaces() {
            report(Code::ReplacesInVain, message.to_owned());
        }

        if result.delete_before_replace && !result.replaces() {
            report(
                Code::DeleteBeforeReplaceInVain,
                "deleteBeforeReplace has no effect because Diff does not request a replacement".to_owned(),
            );
        }

        if let Some((code, message)) = self.verdict_conflict() {
            report(code, message);
        }
        problems
    }

    /// The message for a response whose `changes` field keeps its `replaces` from taking effect.
    fn ineffective_replaces(&self) -> Option<&'static str> {
        let result = &self.response.result;
        if !result.replaces() {
            return None;
        }

        match (result.changes, self.stated.map(|stated| stated.action)) {
            (DiffChanges::None, _) => {
                Some("Diff sets `replaces` but reports no changes, so the resource is not replaced")
            }
            (DiffChanges::Unknown, None) => Some(
                "Diff sets `replaces` but omits `changes`, so the resource is replaced only if its inputs \
                 differ",
            ),
            (DiffChanges::Unknown, Some(Action::NoOp)) => Some(
                "Diff sets `replaces` but omits `changes`, and the inputs are unchanged, so the resource is \
                 not replaced",
            ),
            _ => None,
        }
    }

    /// The code and message for a requested action that is stronger or weaker than the verdict.
    fn verdict_conflict(&self) -> Option<(Code, String)> {
        let verdict = self.decision.verdict_outcome(self.documents);
        match self.stated?.action {
            Action::Replace if verdict.action != Action::Replace => Some((
                Code::StatedIsMore,
                format!(
                    "Diff requests a replacement, but the values and rules call for {}",
                    action_name(verdict.action)
                ),
            )),
            Action::Update if verdict.action == Action::Replace => Some((
                Code::StatedIsLess,
                "Diff requests an in-place update, but the rules require a replacement".to_owned(),
            )),
            Action::Update if verdict.action == Action::NoOp => Some((
                Code::StatedIsMore,
                "Diff requests an update, but there are no effective changes under the rules".to_owned(),
            )),
            _ => None,
        }
    }

    /// Whether a property is or was configured. State does not distinguish inputs from outputs.
    fn is_input(&self, property: &str) -> bool {
        let has = |document: &Document| document.member(document.root(), property).is_some();
        let was_input = self.decision.options.old_is != Some(OldIs::State) && has(&self.documents.old);
        has(&self.documents.new) || was_input
    }

    /// The top-level property of a name, which is a path unless a document has it as a key.
    fn top_level_name(&self, name: &str) -> String {
        let Documents { old, new, .. } = self.documents;
        let is_key = [old, new].iter().any(|document| document.member(document.root(), name).is_some());
        if is_key {
            return name.to_owned();
        }

        match Path::parse(name, PathSyntax::Engine) {
            Ok(path) => path.first_name(),
            Err(_) => name.split(['.', '[']).next().unwrap_or(name).to_owned(),
        }
    }
}
