//! Converts values to the form that reports show.
//!
//! A call becomes a string, so that no path leads into it: `"${If(IsProd, 'db.m7g.large', Size)}"`. If it contains objects, the string is
//! JSON, in which later stages can still find sensitive keys: `{"${FindInMap(Images, AWS::Region)}": {"eu-west-1": "ami-1"}}`.

use crate::model::Truth;
use crate::read::tools::cloudformation::values::difference::Differ;
use crate::read::tools::cloudformation::values::parameters::StackParameters;
use crate::read::tools::cloudformation::values::ssm;
use crate::read::tools::cloudformation::values::value::{Expr, Label};
use json_diff::json;
use resource_diff::syntax::embedded::{holds_json, read_container};

/// Shorter secrets are too common to hide wherever they occur.
const MIN_SECRET_LENGTH: usize = 4;

#[derive(Clone, Copy)]
pub struct Formatter<'f>(pub &'f StackParameters);

impl Formatter<'_> {
    /// Returns `new` as the report shows it: equal values in their old spelling, and unknown where the same expression resolves to
    /// another value.
    pub fn planned(self, differ: Differ, old: &Expr, new: &Expr) -> Expr {
        match (old, new) {
            (Expr::Map(_), Expr::Map(fields)) => Expr::map(
                &mut fields
                    .iter()
                    .map(|(key, value)| (key.clone(), self.planned(differ, old.get(key), value))),
            ),
            (Expr::List(old), Expr::List(new)) if old.len() == new.len() => {
                Expr::List(old.iter().zip(new).map(|(old, new)| self.planned(differ, old, new)).collect())
            }
            _ if differ.differs(old, new) == Truth::No => self.shown(old),
            _ => {
                let new = self.shown(new);
                if !old.is_absent() && self.shown(old).to_json() == new.to_json() {
                    Expr::Unknown
                } else {
                    new
                }
            }
        }
    }

    pub fn shown(self, value: &Expr) -> Expr {
        value.rewrite(&|inner| match inner {
            Expr::Call(..) | Expr::Concat(_) if has_objects(inner) => {
                // Add a line break after the first key, so that even a short value is shown as a line diff.
                Some(Expr::Text(self.tree(inner).to_json().replacen("}\":", "}\":\n", 1)))
            }
            Expr::Call(..) | Expr::Concat(_) | Expr::Parameter(_) => Some(Expr::Text(self.string(inner))),
            _ => None,
        })
    }

    /// Writes a string in the syntax of `Fn::Sub`. In JSON text, the quotes of a call are escaped, so that
    /// they do not end the string around it: `{"team": ["${Join('\",\"', Teams)}"]}`.
    pub fn string(self, value: &Expr) -> String {
        let parts = value.parts();
        let mut texts = self.part_texts(value);
        let plain = texts.concat();
        if !holds_json(&plain) {
            return plain;
        }

        let mut is_escaped = false;
        for (part, text) in parts.iter().zip(&mut texts) {
            if part.scalar().is_none() && text.contains('"') {
                let quoted = json::quoted(text);
                quoted[1..quoted.len() - 1].clone_into(text);
                is_escaped = true;
            }
        }
        if is_escaped && read_container(texts.concat()).is_some() { texts.concat() } else { plain }
    }

    fn part_texts(self, value: &Expr) -> Vec<String> {
        let part = |part: &Expr| match (part.scalar(), self.0.public_source(part)) {
            (Some(text), _) => text.to_owned(),
            (_, Some(path)) => ssm::dynamic_reference(path),
            _ => ["${", &self.operand(part), "}"].concat(),
        };
        value.parts().iter().map(part).collect()
    }

    fn operand(self, value: &Expr) -> String {
        match value {
            _ if self.is_secret(value) => "(sensitive value)".to_owned(),
            Expr::Absent => "AWS::NoValue".to_owned(),
            Expr::Unknown => "(known after apply)".to_owned(),
            Expr::Literal(text) | Expr::Typed(text) => text.clone(),
            Expr::Parameter(name) | Expr::Reference(name) if self.0.public_source(value).is_none() => {
                name.clone()
            }
            Expr::List(items) => ["[", &self.list(items.iter()), "]"].concat(),
            Expr::Map(fields) => {
                let members: Vec<_> = fields.iter().map(|(key, member)| self.member(key, member)).collect();
                ["{", &members.join(", "), "}"].concat()
            }
            Expr::Call(..) => self.call(value, &operands(value)),
            _ => ["'", &self.part_texts(value).concat(), "'"].concat(),
        }
    }

    /// Without quotes, a reference after a key such as `Password` would read as a credential.
    fn member(self, key: &str, value: &Expr) -> String {
        match value {
            Expr::Parameter(_) | Expr::Reference(_) => format!("{key}: '{}'", self.string(value)),
            _ => format!("{key}: {}", self.operand(value)),
        }
    }

    fn list<'v>(self, values: impl Iterator<Item = &'v Expr>) -> String {
        values.map(|value| self.operand(value)).collect::<Vec<_>>().join(", ")
    }

    fn call(self, call: &Expr, operands: &[&Expr]) -> String {
        let Expr::Call(name, _, label) = call else { return "Join".to_owned() };
        let label = label.name().map(|name| Expr::Reference(name.to_owned()));
        format!(
            "{}({})",
            name.trim_start_matches("Fn::"),
            self.list(label.iter().chain(operands.iter().copied()))
        )
    }

    /// Turns each call that contains objects into an object with one key.
    pub fn tree(self, value: &Expr) -> Expr {
        value.rewrite(&|inner| match inner {
            Expr::Call(..) | Expr::Concat(_) if has_objects(inner) => {
                let operands = operands(inner);
                let (keys, content) = match operands.split_first() {
                    Some((entries, keys)) if is_lookup(inner) && !keys.iter().copied().any(is_object) => {
                        (keys, self.tree(entries))
                    }
                    _ => (&[][..], Expr::List(operands.iter().map(|operand| self.tree(operand)).collect())),
                };
                let key = ["${", &self.call(inner, keys), "}"].concat();
                Some(Expr::map(&mut std::iter::once((key, content))))
            }
            Expr::Call(..) | Expr::Concat(_) | Expr::Parameter(_) => Some(Expr::Text(self.string(inner))),
            _ => self.is_secret(inner).then(|| Expr::Text(self.operand(inner))),
        })
    }

    fn is_secret(self, value: &Expr) -> bool {
        let text = value.scalar().filter(|text| text.len() >= MIN_SECRET_LENGTH);
        text.is_some() && self.0.secrets.iter().any(|secret| secret.contains(&|each| each.scalar() == text))
    }
}

fn is_lookup(value: &Expr) -> bool {
    matches!(value, Expr::Call(_, _, Label::Lookup(_)))
}

/// The arguments of a call. A condition is not among them, because the label names it.
fn operands(value: &Expr) -> Vec<&Expr> {
    let Expr::Call(name, argument, label) = value else { return value.parts().iter().collect() };
    match (name.as_str(), &**argument) {
        ("Fn::GetStackOutput", _) => ["StackName", "OutputName", "Region", "RoleArn"]
            .iter()
            .filter_map(|key| argument.fields().get(*key))
            .collect(),
        ("Fn::If", Expr::List(items)) if label.name().is_some() => items.iter().skip(1).collect(),
        (_, Expr::List(items)) => items.iter().collect(),
        _ => vec![argument],
    }
}

/// Whether the arguments of a call, or of the calls in a string, contain an object.
pub fn has_objects(value: &Expr) -> bool {
    match value {
        Expr::Concat(parts) => parts.iter().any(has_objects),
        Expr::Call(..) => operands(value).into_iter().any(is_object),
        _ => false,
    }
}

/// Includes an object in a list or in JSON text.
fn is_object(value: &Expr) -> bool {
    let is_json =
        |text: &str| text.trim_start_matches(['[', ' ', '\n']).starts_with('{') && text.contains('"');
    match value {
        Expr::Map(_) => true,
        Expr::List(items) => items.iter().any(is_object),
        _ => value.parts().first().and_then(Expr::scalar).is_some_and(is_json) || has_objects(value),
    }
}
