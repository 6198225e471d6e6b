//! Decides whether the edit of a multi-line text can be shown, although the text names a `NoEcho` parameter.
//!
//! ```text
//! - install nginx        shown          install nginx        hidden: the old line may
//! + install haproxy                   - join tiger-4711      spell out the secret
//!   join ${Key}                       + join ${Key}
//! ```

use super::difference::Differ;
use super::parameters::StackParameters;
use super::value::Expr;
use crate::model::Truth;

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
            // A branch without the parameter may be the secret's fallback.
            let lines = secret_lines(old, parameters);
            !lines.is_empty() && lines == secret_lines(new, parameters)
        }
        _ => false,
    }
}

/// The lines that use a `NoEcho` parameter. A call belongs to one line, whatever its arguments are.
fn secret_lines(text: &Expr, parameters: &StackParameters) -> Vec<String> {
    let mut marked = String::new();
    for part in text.parts() {
        if part.contains(&|inner| parameters.is_no_echo(inner)) {
            marked.push(SECRET_MARK);
        }
        marked.push_str(&part.scalar().map_or_else(|| part.to_json(), str::to_owned));
    }
    marked.lines().filter(|line| line.contains(SECRET_MARK)).map(str::to_owned).collect()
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
