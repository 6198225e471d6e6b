//! Redacts the errors and warnings that a plan quotes from its tool, which may repeat values that the diff masks.

use super::addresses::REDACTED;
use super::credentials::credentials_in_message;
use super::texts::{SecretTexts, with_placeholders};
use crate::model::Plan;
use json_diff::diagnostic::{Code, Problem};
use std::cell::LazyCell;

/// The texts of a plan's problems that may quote values.
pub fn quoted_messages(plan: &Plan) -> impl Iterator<Item = &String> {
    let problems = plan.problems.iter().filter(|problem| may_quote_values(problem));
    problems.flat_map(|problem| std::iter::once(&problem.message).chain(&problem.notes))
}

/// The plan's problems, without credentials and without any value that the diff masks.
pub fn redacted_problems(plan: &Plan, secrets: &SecretTexts) -> Vec<Problem> {
    let secrets = LazyCell::new(|| secrets.with_common());
    let mut problems = plan.problems.clone();
    for problem in problems.iter_mut().filter(|problem| may_quote_values(problem)) {
        for text in std::iter::once(&mut problem.message).chain(&mut problem.notes) {
            let redacted = without_credentials(&secrets.redacted(text));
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

fn without_credentials(text: &str) -> String {
    let mut is_secret = vec![false; text.len()];
    for (range, _) in credentials_in_message(text) {
        is_secret[range].fill(true);
    }
    with_placeholders(text, &is_secret)
}

fn without_short_secrets(mut text: &str, secrets: &SecretTexts) -> String {
    let mut shown = String::new();
    while let Some(first) = text.chars().next() {
        let is_inside_word = shown.ends_with(char::is_alphanumeric);
        let length = if is_inside_word { None } else { secrets.spellings.short_word(text) };
        let (start, rest) = text.split_at(length.unwrap_or(first.len_utf8()));
        shown.push_str(if length.is_some() { REDACTED } else { start });
        text = rest;
    }
    shown
}
