//! Decides whether the edit of a multi-line text can be shown, although the text names a `NoEcho` parameter.
//!
//! ```text
//! - install nginx        shown          install nginx        hidden: the old line may
//! + install haproxy                   - join tiger-4711      spell out the secret
//!   join ${Key}                       + join ${Key}
//! ```

use crate::model::Truth;
use crate::read::tools::cloudformation::values::difference::Differ;
use crate::read::tools::cloudformation::values::parameters::StackParameters;
use crate::read::tools::cloudformation::values::value::Expr;
use std::collections::BTreeMap;

/// Stands for a `NoEcho` parameter in a line.
const SECRET_MARK: char = '\0';

pub fn is_edit_public(sides: [&Expr; 2], parameters: &StackParameters, differ: Differ) -> bool {
    let changes_secret =
        sides[0].contains(&|inner| parameters.is_no_echo(inner) && differ.differs(inner, inner) > Truth::No);
    !changes_secret
        && keeps_secret_lines(sides, parameters)
        && !sides.iter().any(|side| spells_out_secret(side, parameters))
}

pub fn is_multi_line(text: &Expr) -> bool {
    text.parts().iter().filter_map(Expr::scalar).any(|part| part.contains('\n'))
}

fn keeps_secret_lines([old, new]: [&Expr; 2], parameters: &StackParameters) -> bool {
    match (old, new) {
        (Expr::Call(name, old, _), Expr::Call(other, new, _)) if name == other => match name.as_str() {
            "Fn::Base64" => keeps_secret_lines([old, new], parameters),
            "Fn::If" if old.items().len() == new.items().len() && !old.items().is_empty() => {
                let mut branches = old.items().iter().zip(new.items());
                branches.all(|(old, new)| old == new || keeps_secret_lines([old, new], parameters))
            }
            _ => false,
        },
        _ if is_multi_line(old) && is_multi_line(new) => {
            // Require the same secret lines in the same places, and at least one. An edited branch without
            // the parameter may be the secret's fallback, so it stays hidden.
            let [old, new] = [old, new].map(|text| with_secret_marks(text, parameters));
            let lines = secret_lines(&old);
            !lines.is_empty() && lines == secret_lines(&new) && !moves_secret_line(&old, &new)
        }
        _ => false,
    }
}

/// Marks each use of a `NoEcho` parameter. A call belongs to one line, whatever its arguments are.
fn with_secret_marks(text: &Expr, parameters: &StackParameters) -> String {
    let mut marked = String::new();
    for part in text.parts() {
        if part.contains(&|inner| parameters.is_no_echo(inner)) {
            marked.push(SECRET_MARK);
        }
        marked.push_str(&part.scalar().map_or_else(|| part.to_json(), str::to_owned));
    }
    marked
}

fn secret_lines(marked: &str) -> Vec<&str> {
    marked.lines().filter(|line| line.contains(SECRET_MARK)).collect()
}

/// Whether a secret line moves past another line. It may then take the place of one that spelled out the secret.
fn moves_secret_line(old: &str, new: &str) -> bool {
    let [old, new] = [old, new].map(secret_lines_above);
    old.iter().any(|(line, above)| new.get(line).is_some_and(|other| other != above))
}

/// Counts the secret lines above each other line. Blank and repeated lines have no position to compare.
fn secret_lines_above(marked: &str) -> BTreeMap<&str, usize> {
    let mut counts = BTreeMap::new();
    let mut repeated = Vec::new();
    let mut above = 0;
    for line in marked.lines().filter(|line| !line.trim().is_empty()) {
        if line.contains(SECRET_MARK) {
            above += 1;
        } else if counts.insert(line, above).is_some() {
            repeated.push(line);
        }
    }

    for line in repeated {
        counts.remove(line);
    }
    counts
}

/// Unlike the search for copies, this finds a secret of any length, and each item of a comma-delimited one.
fn spells_out_secret(text: &Expr, parameters: &StackParameters) -> bool {
    let is_in_text = |item: &str| {
        !item.is_empty() && text.contains(&|part| part.scalar().is_some_and(|part| part.contains(item)))
    };
    let is_spelled =
        |secret: &Expr| secret.scalar().unwrap_or_default().split(',').map(str::trim).any(is_in_text);
    parameters.secrets.iter().any(|secret| secret.contains(&is_spelled))
}
