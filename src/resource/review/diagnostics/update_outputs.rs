//! Checks an update's outputs by simulating the next preview.
//!
//! The outputs replace the entire state, so omitted properties are lost and altered ones reappear as
//! differences.

use crate::resource::verdict::{Documents, ResourceDecision};
use crate::schema::{OldIs, Options};
use json_diff::diagnostic::{Code, Problem};
use json_diff::json::Document;
use resource_diff::decide::SiteDecision;
use std::collections::BTreeSet;
use std::rc::Rc;

pub fn output_problems(
    update_outputs: &Rc<Document>,
    documents: &Documents,
    decision: &ResourceDecision,
    stables: impl Iterator<Item = String>,
) -> Vec<Problem> {
    let mut problems = lost_outputs(update_outputs, documents, decision);
    problems.extend(returned_differences(update_outputs, documents, decision));
    problems.extend(changed_stables(update_outputs, documents, decision, stables));
    problems
}

/// Reports state-only outputs that the update dropped. No input restores them.
fn lost_outputs(
    update_outputs: &Document,
    documents: &Documents,
    decision: &ResourceDecision,
) -> Vec<Problem> {
    if decision.options.old_is != Some(OldIs::State) {
        return Vec::new();
    }
    let (returned, asked) = (update_outputs.property_names(), documents.new.property_names());
    let recorded = documents.old.property_names();
    let lost = recorded.iter().filter(|name| !returned.contains(*name) && !asked.contains(*name));
    let problem = |name| {
        let message = format!(
            "Update did not return `{name}`, so it is removed from state and dependents receive no value"
        );
        Problem::new(Code::OutputLost, message, None)
    };
    lost.map(problem).collect()
}

/// Reports inputs that the update altered or did not return.
fn returned_differences(
    update_outputs: &Rc<Document>,
    documents: &Documents,
    decision: &ResourceDecision,
) -> Vec<Problem> {
    let next = Documents::new(Rc::clone(update_outputs), Rc::clone(&documents.new));
    if next.lifecycle().is_some() {
        return Vec::new();
    }

    let returned = update_outputs.property_names();
    let options = Options { old_is: Some(OldIs::State), ..decision.options.clone() };
    let next =
        ResourceDecision::new(&next, Rc::clone(decision.sites.differences.rules()), options, Rc::default());

    let problem = |name| {
        if returned.contains(&name) {
            let message = format!(
                "Update returned a value for `{name}` that differs from its input, so the next preview will \
                 show a change"
            );
            return Problem::new(Code::OutputDiffers, message, None);
        }
        let message =
            format!("Update did not return the input `{name}`, so every preview will show it as added");
        Problem::new(Code::OutputLost, message, None)
    };
    next.sites.properties(SiteDecision::is_real).into_iter().map(problem).collect()
}

/// Reports stable properties that changed.
fn changed_stables(
    update_outputs: &Rc<Document>,
    documents: &Documents,
    decision: &ResourceDecision,
    stables: impl Iterator<Item = String>,
) -> Vec<Problem> {
    let both = Documents::new(Rc::clone(&documents.old), Rc::clone(update_outputs));
    let rules = Rc::clone(decision.sites.differences.rules());
    let changed = ResourceDecision::new(&both, rules, decision.options.clone(), Rc::default())
        .sites
        .properties(SiteDecision::has_effect);
    let returned = update_outputs.property_names();
    let broken: BTreeSet<String> =
        stables.filter(|name| returned.contains(name) && changed.contains(name)).collect();
    let problem = |name| {
        let message = format!(
            "Update changed `{name}`, which is declared stable; dependents were planned with the old value"
        );
        Problem::new(Code::StableChanged, message, None)
    };
    broken.into_iter().map(problem).collect()
}
