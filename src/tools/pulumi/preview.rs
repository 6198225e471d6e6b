//! The digest that `pulumi preview --json` writes (upstream: `pkg/display/json.go`).

use super::step::{PreviewStep, Spelling, Steps};
use crate::input::builder::PlanBuilder;
use crate::input::cursor::{Cursor, documents};
use json_diff::diagnostic::Code;

pub fn read(builder: &mut PlanBuilder, roots: &[Cursor]) {
    let mut steps = Steps::default();
    let mut errors = 0;
    for digest in documents(roots) {
        builder.expect_list(digest, "steps");
        for step in digest.elements_of("steps") {
            match PreviewStep::read(builder, step, Spelling::Preview) {
                Some(step) if step.finds_drift(builder.source) => {
                    let drift = step.drift(builder);
                    builder.changes.push(drift);
                }
                Some(step) => steps.add(step),
                None => {}
            }
        }
        errors += digest
            .elements_of("diagnostics")
            .filter(|diagnostic| diagnostic.text_of("severity").as_deref() == Some("error"))
            .count();
    }
    incomplete(builder, errors);
    steps.push_changes(builder);
}

/// Says that a run failed. What its errors say may hold secrets.
pub fn incomplete(builder: &mut PlanBuilder, errors: usize) {
    if errors > 0 {
        let errors = if errors == 1 { "an error".to_owned() } else { format!("{errors} errors") };
        let message = format!("the run reported {errors}: the plan holds only what was planned all the same");
        builder.report(Code::PlanIncomplete, message, None);
    }
}
