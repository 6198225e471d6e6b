//! Converts printed values to expressions.

use crate::read::tools::cloudformation::values::value::Expr;
use json_diff::json::{self, Limits};
use resource_diff::syntax::cursor::Cursor;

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
        // Split at `} to {"`. The same text inside a JSON string does not match, because
        // its quote is escaped.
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
