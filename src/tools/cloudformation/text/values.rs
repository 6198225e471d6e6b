//! Converts printed values to expressions.

use crate::model::HIDDEN;
use crate::syntax::cursor::Cursor;
use crate::tools::cloudformation::functions;
use crate::tools::cloudformation::value::{Expr, Label};
use json_diff::json::{self, Limits};

/// The CDK appends this to a logical ID in the references to a replaced resource.
pub const REPLACED: &str = "(replaced)";

/// A separator is copied for each item, so nested calls could otherwise grow exponentially.
const MAX_SEPARATOR_SIZE: usize = 64;

pub fn parse_json(text: &str) -> Option<Expr> {
    let document = json::read(text.into(), Limits::default()).ok()?;
    Some(Expr::from_json(Cursor::root(&document), 0))
}

/// Reads `Path Name: OLD to NEW`, or a single object after `[+]` and `[-]`. Returns the name, and the old and the new value.
pub fn named_sides(mark: char, entry: &str) -> Option<(&str, [Expr; 2])> {
    let (names, text) = entry.split_at(entry.find(": {")?);
    let text = &text[": ".len()..];
    let sides = match mark {
        '+' => [Expr::Absent, parse_json(text)?],
        '-' => [parse_json(text)?, Expr::Absent],
        // A quote inside a string is escaped.
        _ => {
            let (old, new) = text.split_at(text.find("} to {\"")? + 1);
            [parse_json(old)?, parse_json(&new[" to ".len()..])?]
        }
    };
    Some((names.rsplit(' ').next()?, sides))
}

/// Strings are printed without quotes, so `5` may be one.
pub fn scalar(text: String) -> Expr {
    match parse_json(&text) {
        Some(Expr::Literal(literal)) if literal == text => Expr::Literal(literal),
        _ => Expr::Text(text),
    }
}

/// An added or removed property, which is printed as JSON unless it is a string.
pub fn whole(text: String) -> Expr {
    if text.starts_with(['{', '['])
        && let Some(value) = parse_json(&text)
    {
        return value;
    }
    scalar(text)
}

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
