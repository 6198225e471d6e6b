//! Finds the end of a warning. Its text can contain anything, such as a check's `error_message` that starts with `Error: `.

use crate::read::tools::common::failure::has_message;

/// The summaries of warnings whose detail is written in the configuration.
const CHECKS: [&str; 2] = ["assertion failed", "condition failed"];

#[derive(Clone, Copy, Default, PartialEq, Eq)]
pub enum WarningState {
    #[default]
    Outside,
    BoxHeading,
    Box,
    /// With `-no-color` there is no box, and only the first line after the source excerpt is known to belong to the warning.
    CheckHeading,
    CheckExcerpt,
}

impl WarningState {
    /// Advances by one line, and returns whether it continues a warning.
    pub fn continues(&mut self, line: &str) -> bool {
        use WarningState::{Box, BoxHeading, CheckExcerpt, CheckHeading, Outside};
        let line = line.trim_end();
        let next = match *self {
            BoxHeading if line.ends_with('│') => Some(Box),
            Box if line.contains('│') => Some(Box),
            CheckHeading | CheckExcerpt if line.is_empty() => Some(*self),
            CheckHeading if line.starts_with("  on ") || line.starts_with("  with ") => Some(CheckExcerpt),
            CheckExcerpt if line.starts_with(' ') => Some(CheckExcerpt),
            CheckExcerpt if line.starts_with("Error: ") => Some(Outside),
            _ => None,
        };
        *self = next.unwrap_or_else(|| WarningState::at(line));
        next.is_some()
    }

    /// The state after a line that continues no warning.
    pub fn at(line: &str) -> Self {
        if !has_message(line, "Warning: ") {
            WarningState::Outside
        } else if line.contains("│ Warning: ") {
            WarningState::BoxHeading
        } else if CHECKS.iter().any(|summary| line.trim_end().ends_with(summary)) {
            WarningState::CheckHeading
        } else {
            WarningState::Outside
        }
    }
}
