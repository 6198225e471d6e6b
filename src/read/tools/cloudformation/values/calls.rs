//! Recognizes the calls in a value as it is written, without evaluating them.

use super::functions;
use super::value::{Expr, Label};
use crate::model::HIDDEN;

/// The CDK appends this to a logical ID in the references to a replaced resource.
pub const REPLACED: &str = "(replaced)";

/// A separator is copied for each item, so nested calls could otherwise grow exponentially.
const MAX_SEPARATOR_SIZE: usize = 64;

pub fn is_function(key: &str) -> bool {
    key == "Ref" || key.starts_with("Fn::")
}

/// Turns the objects that call a function into calls and references.
pub fn with_calls(value: &Expr) -> Expr {
    value.rewrite(&|inner| {
        let (name, argument) = inner.fields().first_key_value()?;
        if inner.fields().len() != 1 || !is_function(name) {
            return None;
        }

        let argument = with_calls(argument);
        Some(apply(name, &argument).unwrap_or_else(|| Expr::labeled_call(name, argument, Label::None)))
    })
}

fn apply(name: &str, argument: &Expr) -> Option<Expr> {
    let id = |value: &Expr| {
        let text = value.scalar().filter(|text| *text != HIDDEN)?;
        Some(text.trim_end_matches(REPLACED).trim_end().to_owned())
    };
    match (name, argument.items()) {
        ("Ref", _) => id(argument).map(Expr::Reference),
        ("Fn::GetAtt", [target, attribute]) => {
            Some(Expr::Reference([&id(target)?, ".", attribute.scalar()?].concat()))
        }
        ("Fn::Join", [separator, list]) if separator.size() < MAX_SEPARATOR_SIZE => {
            functions::join(separator, list)
        }
        _ => None,
    }
}
