//! Follows a nested template's `NoEcho` parameters up to the values that its parents pass to them.
//!
//! ```text
//! root          Parameters: {Word: !Ref Login}     hides this argument, and the default of Login
//! child         Parameters: {Master: !Ref Word}    the same for Word, which it reports to the root
//! grandchild    Master: {NoEcho: true}
//! ```

use super::joined_credentials::alternatives;
use super::masks::uses_parameter;
use super::no_echo::without_conditions;
use crate::read::tools::cloudformation::values::calls::with_calls;
use crate::read::tools::cloudformation::values::parameters::{NestedSecret, StackParameters};
use crate::read::tools::cloudformation::values::transition::Transition;
use crate::read::tools::cloudformation::values::value::Expr;
use json_diff::path::{Path, Step};
use resource_diff::syntax::cursor::Cursor;

/// The parameters whose values a parent stack must hide.
pub fn secret_parameters(templates: [Cursor; 2], parameters: &StackParameters) -> Vec<String> {
    let mut names: Vec<String> = parameters.no_echo.iter().cloned().collect();
    if parameters.nested_secrets.is_empty() {
        return names;
    }

    for template in templates {
        let template = with_calls(&Expr::from_json(template, 0));
        let passed = parameters.passed_secrets(&template);
        let declared = template.get("Parameters").fields().keys();
        names.extend(declared.filter(|name| passed.iter().any(|value| uses_parameter(value, name))).cloned());
    }
    names
}

/// The paths of a resource's secret arguments. One that has only references reveals nothing.
pub fn masked_arguments(resource: &Transition, parameters: &StackParameters) -> Vec<Path> {
    let has_literal = |value: &Expr| without_conditions(value).contains(&|inner| inner.scalar().is_some());

    let mut paths = Vec::new();
    for secret in parameters.nested_secrets.iter().filter(|secret| secret.stack == resource.id) {
        for side in resource.sides() {
            for (property, value) in side.properties.fields() {
                if secret.arguments(value).into_iter().any(has_literal) {
                    paths.push(Path(vec![Step::Key(property.clone()), Step::Key(secret.parameter.clone())]));
                }
            }
        }
    }
    paths
}

/// The whole values that a resource's secret arguments may have: literals, branches, mapping entries and
/// defaults.
pub fn possible_secrets(resource: &Transition, secret: &NestedSecret, templates: [Cursor; 2]) -> Vec<Expr> {
    let mut pending = Vec::new();
    for side in resource.sides() {
        pending.extend(secret.arguments(&side.properties));
    }

    let mut found = Vec::new();
    while let Some(value) = pending.pop() {
        match value {
            Expr::Parameter(name) => {
                let default = |template: Cursor| {
                    Expr::as_written(template.get("Parameters").and_then(|all| all.get(name)?.get("Default")))
                };
                found.extend(templates.map(default));
            }
            _ if value.scalar().is_some() => found.push(value.clone()),
            _ => pending.extend(alternatives(value).into_iter().chain(value.fields().values())),
        }
    }
    found
}
