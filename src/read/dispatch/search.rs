//! Searches an input for plan text at most once.
//!
//! Unmistakable text outranks the JSON in it, which may be one of its values. Likely text counts only if there is no JSON plan.

use super::text::{self, ReadOptions};
use crate::read::tools::common::text_plan::TextPlan;
use crate::schema::Confidence;
use json_diff::json::{self, Limits};

pub enum TextSearch {
    Certain(TextPlan),
    Likely(TextPlan),
    Nothing,
    /// The input starts as JSON, so it may need no search.
    Deferred,
}

impl TextSearch {
    pub fn start(input: &str, options: ReadOptions) -> TextSearch {
        if starts_as_json(input) {
            return TextSearch::Deferred;
        }

        match text::read(input, options) {
            Some((plan, Confidence::Certain)) => TextSearch::Certain(plan),
            Some((plan, _)) => TextSearch::Likely(plan),
            None => TextSearch::Nothing,
        }
    }

    /// Returns a plan of any confidence.
    pub fn finish(self, input: &str, options: ReadOptions) -> Option<TextPlan> {
        match self {
            TextSearch::Certain(plan) | TextSearch::Likely(plan) => Some(plan),
            TextSearch::Nothing => None,
            TextSearch::Deferred => text::read(input, options).map(|(plan, _)| plan),
        }
    }
}

fn starts_as_json(input: &str) -> bool {
    let input = input.trim_start_matches('\u{feff}').trim_ascii();
    // A message stream is read line by line, as a log is.
    if input.starts_with("{\"@level\"") {
        return false;
    }
    if input.trim_start_matches(['\u{feff}', '[', ' ', '\t', '\r', '\n']).starts_with('{') {
        return true;
    }

    // A log line such as `[INFO] ...` starts with a bracket too, so accept a list only if it parses as JSON.
    input.starts_with('[') && input.ends_with(']') && json::read(input.into(), Limits::default()).is_ok()
}
