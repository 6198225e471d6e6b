//! Redacts the errors and warnings that a plan quotes from its tool, which may repeat values that the diff masks.

use super::addresses::REDACTED;
use super::credentials::{credentials_in, url_passwords};
use super::names::{NameKind, is_value_of_secret};
use super::texts::SecretTexts;
use crate::model::{ChangeValues, Plan};
use json_diff::diagnostic::{Code, Problem};
use json_diff::json::{Limits, NodeKind};
use json_diff::pulumi_value;
use std::cell::LazyCell;

/// The plan's problems, without `declared` secrets, probable secrets and URL passwords.
pub fn redacted_problems(plan: &Plan, declared: &SecretTexts) -> Vec<Problem> {
    let secrets = LazyCell::new(|| masked_values(plan, declared.clone()));
    let mut problems = plan.problems.clone();
    for problem in problems.iter_mut().filter(|problem| may_quote_values(problem)) {
        for text in std::iter::once(&mut problem.message).chain(&mut problem.notes) {
            let redacted = without_url_passwords(&secrets.redacted(text));
            let parts: Vec<_> =
                redacted.split(REDACTED).map(|part| without_short_secrets(part, &secrets)).collect();
            *text = parts.join(REDACTED);
        }
    }
    problems
}

/// The notes of a cause have the values of an edited declaration.
fn may_quote_values(problem: &Problem) -> bool {
    match problem.code {
        Code::PlanIncomplete | Code::ApplyFailed | Code::PlanWarning => true,
        Code::PredictionCause => !problem.notes.is_empty(),
        _ => false,
    }
}

/// Adds every value that the diff masks to `secrets`, however common it is as a word.
pub(super) fn masked_values(plan: &Plan, mut secrets: SecretTexts) -> SecretTexts {
    for change in &plan.changes {
        let ChangeValues::Pair(sides) = &change.values else { continue };
        for span in [sides.old, sides.new].into_iter().flatten() {
            let Ok(document) = pulumi_value::read_part(&plan.source, span, Limits::default()) else {
                continue;
            };
            let root = document.root();
            for (credential, _) in credentials_in(&document, root, NameKind::Plain) {
                secrets.add_credential(&credential);
            }
            secrets.add_state(&document);
            for member in
                (document.kind(root) == NodeKind::Map).then(|| document.members(root)).into_iter().flatten()
            {
                if is_value_of_secret(&change.r#type, &document.str(member.key)) {
                    secrets.add_all(&document, member.value);
                }
            }
        }
    }
    secrets
}

fn without_url_passwords(text: &str) -> String {
    let mut shown = text.to_owned();
    for password in url_passwords(text).into_iter().rev() {
        shown.replace_range(password, REDACTED);
    }
    shown
}

fn without_short_secrets(mut text: &str, secrets: &SecretTexts) -> String {
    let mut shown = String::new();
    while let Some(first) = text.chars().next() {
        let is_inside_word = shown.ends_with(char::is_alphanumeric);
        let length = if is_inside_word { None } else { secrets.short_word(text) };
        let (start, rest) = text.split_at(length.unwrap_or(first.len_utf8()));
        shown.push_str(if length.is_some() { REDACTED } else { start });
        text = rest;
    }
    shown
}
