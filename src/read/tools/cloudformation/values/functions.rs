//! Intrinsic functions of evaluated arguments. Each returns `None` if its result is not known offline.

use super::value::{Expr, Label};

pub fn join(separator: &Expr, list: &Expr) -> Option<Expr> {
    let Expr::List(items) = list else { return None };
    // If an item may be `AWS::NoValue`, the result is unknown, because its separator would vanish with it.
    if separator.scalar() != Some("") && list.contains(&Expr::is_absent) {
        return None;
    }
    Some(Expr::concat(items.iter().flat_map(|item| [separator, item]).skip(1).cloned().collect()))
}

pub fn select(index: &Expr, list: &Expr) -> Option<Expr> {
    let items = list.items().get(..=index.scalar()?.parse().ok()?)?;
    let (selected, before) = items.split_last()?;
    (!before.iter().any(|item| item.contains(&Expr::is_absent))).then(|| selected.clone())
}

pub fn split(separator: &Expr, text: &Expr) -> Option<Expr> {
    let separator = separator.scalar().filter(|separator| !separator.is_empty())?;
    let text = text.scalar().filter(|text| !text.contains("{{resolve:"))?;
    Some(Expr::List(text.split(separator).map(|part| Expr::Text(part.to_owned())).collect()))
}

/// Evaluates `Fn::Or`, where one true operand is `decisive`, or `Fn::And`, where a false one is.
pub fn connective(name: &str, decisive: bool, operands: &[Expr]) -> Expr {
    if operands.iter().any(|operand| operand.truth() == Some(decisive)) {
        return decisive.into();
    }
    let mut open: Vec<Expr> = operands.iter().filter(|operand| operand.truth().is_none()).cloned().collect();
    if open.len() > 1 { Expr::call(name, open) } else { open.pop().unwrap_or_else(|| (!decisive).into()) }
}

/// Evaluates `Fn::FindInMap`. An unknown key leaves a call with the entries that it could select, so that an edit to one of them is a
/// difference and an edit to any other is not.
pub fn lookup(map: &Expr, keys: &[Expr], default: &Expr, label: Label) -> Expr {
    let Some((key, rest)) = keys.split_first() else {
        return if map.is_absent() { default.clone() } else { map.clone() };
    };
    if let Some(key) = key.scalar() {
        return lookup(map.get(key), rest, default, label);
    }
    let mut arguments = vec![candidates(map, keys)];
    arguments.extend(keys.iter().filter(|key| key.scalar().is_none()).cloned());
    arguments.extend((*default != Expr::Unknown).then(|| default.clone()));
    Expr::labeled_call("Fn::FindInMap", Expr::List(arguments), label)
}

fn candidates(map: &Expr, keys: &[Expr]) -> Expr {
    let Some((key, rest)) = keys.split_first() else { return map.clone() };
    match key.scalar() {
        Some(key) => candidates(map.get(key), rest),
        None => {
            Expr::map(&mut map.fields().iter().map(|(key, entry)| (key.clone(), candidates(entry, rest))))
        }
    }
}
