//! Keeps a respelled number visible. `1.1` and `1.10` are different texts to `CloudFormation`, but as equal
//! numbers they would get no row.
//!
//! ```text
//! old     new         compared as
//! 1.10    1.1         "1.10" and "1.1"
//! [1.10]  [2, 1.1]    ["1.10"] and [2, "1.1"]
//! ```

use super::value::Expr;
use json_diff::json::Decimal;
use std::collections::{BTreeMap, BTreeSet};

pub fn quote_respelled_numbers(old: &mut Expr, new: &mut Expr) {
    // Compare two lists as wholes, not only index by index, because a row may pair any two of their elements.
    let are_comparable =
        matches!((&*old, &*new), (Expr::Literal(_), Expr::Literal(_)) | (Expr::List(_), Expr::List(_)));
    if are_comparable {
        if old == new {
            return;
        }
        quote_anywhere(old, new);
    }

    match (old, new) {
        (Expr::Map(old), Expr::Map(new)) => {
            for (key, before) in old {
                if let Some(after) = new.get_mut(key) {
                    quote_respelled_numbers(before, after);
                }
            }
        }
        (Expr::List(old), Expr::List(new)) if old.len() == new.len() => {
            for (before, after) in old.iter_mut().zip(new) {
                quote_respelled_numbers(before, after);
            }
        }
        _ => {}
    }
}

/// Quotes each number that loses one spelling and gains another, at any position in the two values.
fn quote_anywhere(old: &mut Expr, new: &mut Expr) {
    let (before, after) = (literal_counts(old), literal_counts(new));
    let (lost, gained) = (surplus_numbers(&before, &after), surplus_numbers(&after, &before));
    if !lost.iter().any(|number| gained.contains(number)) {
        return;
    }

    for side in [old, new] {
        *side = side.rewrite(&|inner| {
            let Expr::Literal(text) = inner else { return None };
            let number = canonical(text)?;
            (lost.contains(&number) && gained.contains(&number)).then(|| Expr::Text(text.clone()))
        });
    }
}

fn literal_counts(value: &Expr) -> BTreeMap<&str, usize> {
    let mut counts = BTreeMap::new();
    value.visit(&mut |inner| {
        if let Expr::Literal(text) = inner {
            *counts.entry(text.as_str()).or_default() += 1;
        }
    });
    counts
}

/// The canonical form of each spelling that `side` has more often than `other`.
fn surplus_numbers(side: &BTreeMap<&str, usize>, other: &BTreeMap<&str, usize>) -> BTreeSet<String> {
    let mut numbers = BTreeSet::new();
    for (text, count) in side {
        if count > other.get(text).unwrap_or(&0) {
            numbers.extend(canonical(text));
        }
    }
    numbers
}

pub fn canonical(literal: &str) -> Option<String> {
    Some(Decimal::parse(literal)?.normal())
}
