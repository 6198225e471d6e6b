//! Finds the transforms and modules of a template, whose results are not known offline.

use super::sam;
use crate::read::tools::cloudformation::values::transition::Transitions;
use crate::read::tools::cloudformation::values::value::Expr;
use json_diff::diagnostic::{Code, Problem};
use resource_diff::syntax::cursor::Cursor;
use std::collections::BTreeSet;

/// The error that names what was not expanded, if there is anything.
pub fn unexpanded(templates: [Cursor; 2], resources: &Transitions, has_transform: bool) -> Option<Problem> {
    let modules = resources.all.iter().filter(|each| each.latest().r#type.ends_with("::MODULE"));
    let modules: Vec<String> = modules.map(|each| each.id.clone()).collect();
    // A SAM API counts as unexpanded even if `Transform` is missing. Its own behavior is known, but not that
    // of the resources that it generates.
    let has_sam_api = resources.all.iter().any(|each| each.latest().behavior().is_sam_api());
    if modules.is_empty() && !has_transform && !has_sam_api {
        return None;
    }

    let message = "a template uses a transform or a module, which can add, change or remove any resource";
    let note = "Review a change set instead: run `aws cloudformation create-change-set` or `sam deploy --no-execute-changeset`, and pass the output of `aws cloudformation describe-change-set`.";
    let problem = Problem::new(Code::PlanIncomplete, message, None).with_note(note);
    Some(problem.with_subjects("Modules", modules).with_subjects("Transforms", names(templates)))
}

/// An included file or a macro can pass any parameter to a password. SAM uses only those that the template
/// passes to it. So do the language extensions, unless they compute a parameter's name.
pub fn may_hide_uses(template: Cursor) -> bool {
    let declared = Expr::as_written(template.get("Transform"));
    let hides_uses = |transform: &Expr| match transform.scalar() {
        Some(sam::TRANSFORM) => false,
        Some("AWS::LanguageExtensions") => Expr::from_json(template, 0).contains(&computes_names),
        _ => true,
    };
    one_or_many(&declared).iter().any(hides_uses) || calls_macro(template)
}

/// Recognizes a loop, and a `Ref` or `Fn::Sub` whose text is the result of another call.
fn computes_names(value: &Expr) -> bool {
    let texts = ["Ref", "Fn::Sub"].map(|function| one_or_many(value.get(function)).first());
    texts.iter().flatten().any(|text| text.scalar().is_none())
        || value.fields().keys().any(|key| key.starts_with("Fn::ForEach"))
}

fn calls_macro(template: Cursor) -> bool {
    template.json().contains("\"Fn::Transform\"")
}

fn names(templates: [Cursor; 2]) -> Vec<String> {
    let mut names = BTreeSet::new();
    let mut add = |transforms: &Expr| {
        for each in one_or_many(transforms) {
            names.extend(each.scalar().or(each.get("Name").scalar()).map(str::to_owned));
        }
    };

    for template in templates {
        add(&Expr::as_written(template.get("Transform")));
        if calls_macro(template) {
            Expr::from_json(template, 0).visit(&mut |inner| add(inner.get("Fn::Transform")));
        }
    }
    names.into_iter().collect()
}

fn one_or_many(value: &Expr) -> &[Expr] {
    match value {
        Expr::Absent | Expr::List(_) => value.items(),
        _ => std::slice::from_ref(value),
    }
}
