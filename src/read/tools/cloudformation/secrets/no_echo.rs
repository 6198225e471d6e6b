//! Finds the changed values that may spell out a `NoEcho` parameter, such as the literal that it replaces.

use super::scripts;
use crate::model::Truth;
use crate::read::tools::cloudformation::values::difference::Differ;
use crate::read::tools::cloudformation::values::parameters::StackParameters;
use crate::read::tools::cloudformation::values::value::{Expr, Label};
use crate::read::tools::common::builder::PlanBuilder;
use json_diff::path::{Path, Step};
use std::collections::BTreeMap;

pub struct NoEchoSearch<'s> {
    pub differ: Differ<'s>,
    pub parameters: &'s StackParameters,
}

impl NoEchoSearch<'_> {
    /// Returns the paths to mask, and records their literals as secrets.
    pub fn run(&self, builder: &mut PlanBuilder, sides: [&Expr; 2]) -> Vec<Path> {
        let mut found = Vec::new();
        if !self.parameters.no_echo.is_empty() {
            self.find_secrets(builder, sides.map(without_conditions).each_ref(), &mut Vec::new(), &mut found);
        }
        found
    }

    /// Marks changed values with a `NoEcho` parameter on either side, because the other side may spell out
    /// the secret.
    fn find_secrets(
        &self,
        builder: &mut PlanBuilder,
        [old, new]: [&Expr; 2],
        path: &mut Vec<Step>,
        found: &mut Vec<Path>,
    ) {
        if let (Expr::Map(fields), Expr::Map(_)) = (old, new) {
            for (key, value) in fields {
                path.push(Step::Key(key.clone()));
                self.find_secrets(builder, [value, new.get(key)], path, found);
                path.pop();
            }
            return;
        }
        if old.is_absent() || new.is_absent() || self.differ.differs(old, new) == Truth::No {
            return;
        }

        let is_secret = |value: &Expr| self.parameters.is_no_echo(value);
        let has_secret = old.contains(&is_secret) || new.contains(&is_secret);
        let moves_secret = |(old, new): (&Expr, &Expr)| old.contains(&is_secret) != new.contains(&is_secret);
        let are_aligned_lists = !old.items().is_empty() && old.items().len() == new.items().len();

        if are_aligned_lists && !old.items().iter().zip(new.items()).any(moves_secret) {
            path.push(Step::AnyElement);
            for (old, new) in old.items().iter().zip(new.items()) {
                self.find_secrets(builder, [old, new], path, found);
            }
            path.pop();
            return;
        }
        if !has_secret || scripts::is_edit_public([old, new], self.parameters, self.differ) {
            return;
        }

        let [old, new] = self.without_common_elements([old, new]);
        if let Some(pairs) = self.named_holders(&old, &new) {
            path.push(Step::AnyElement);
            for pair in pairs {
                self.find_secrets(builder, pair, path, found);
            }
            path.pop();
        } else {
            found.push(Path(path.clone()));
            add_secrets(builder, [&old, &new].into_iter().flat_map(literals).collect());
        }
    }

    /// Pairs the elements with a `NoEcho` reference, such as containers, if both lists have the same ones by
    /// name.
    fn named_holders<'e>(&self, old: &'e Expr, new: &'e Expr) -> Option<Vec<[&'e Expr; 2]>> {
        let (Expr::List(old), Expr::List(new)) = (old, new) else { return None };
        let has_secret = |element: &&Expr| element.contains(&|inner| self.parameters.is_no_echo(inner));
        let [old, new] = [old, new].map(|list| list.iter().filter(has_secret).collect::<Vec<_>>());
        if old.len() != new.len() {
            return None;
        }

        let pair = |(old, new): (&'e Expr, &'e Expr)| {
            (old.get("Name").scalar()? == new.get("Name").scalar()?).then_some([old, new])
        };
        old.into_iter().zip(new).map(pair).collect()
    }

    /// Drops the elements that two lists share. A bare `NoEcho` reference, as in `--password REF`, must also
    /// follow the same element, or a literal may have taken its place.
    fn without_common_elements(&self, sides: [&Expr; 2]) -> [Expr; 2] {
        let [Expr::List(old), Expr::List(new)] = sides else { return sides.map(Expr::clone) };
        let key_of = |list: &[Expr], index: usize| {
            let is_bare_secret = list[index].fields().is_empty()
                && list[index].contains(&|inner| self.parameters.is_no_echo(inner));
            let start = if is_bare_secret { index.saturating_sub(1) } else { index };
            list[start..=index].iter().map(Expr::to_json).collect::<String>()
        };

        [(old, new), (new, old)].map(|(own, other)| {
            let mut unmatched: BTreeMap<String, usize> = BTreeMap::new();
            for index in 0..other.len() {
                *unmatched.entry(key_of(other, index)).or_default() += 1;
            }

            let mut rest = Vec::new();
            for (index, element) in own.iter().enumerate() {
                match unmatched.get_mut(&key_of(own, index)) {
                    Some(count @ 1..) if self.differ.differs(element, element) == Truth::No => *count -= 1,
                    _ => rest.push(element.clone()),
                }
            }
            Expr::List(rest)
        })
    }
}

/// Has the copies of these values redacted in the whole report.
pub fn add_secrets(builder: &mut PlanBuilder, values: Vec<Expr>) {
    if !values.is_empty() {
        let span = builder.append(&Expr::List(values).to_json());
        builder.secrets.push(span);
    }
}

/// A report shows only the name of a condition, so a secret in it redacts nothing.
pub fn without_conditions(value: &Expr) -> Expr {
    value.rewrite(&|inner| match inner {
        Expr::Call(name, argument, Label::Condition(_)) => {
            Some(Expr::call(name, argument.items().iter().skip(1).map(without_conditions).collect()))
        }
        _ => None,
    })
}

/// The whole strings in a value. Those in a call are shown as part of one string, so their copies would not
/// be recognized.
fn literals(value: &Expr) -> Vec<Expr> {
    let mut found = Vec::new();
    value.rewrite(&|inner| matches!(inner, Expr::Concat(_)).then_some(Expr::Absent)).visit(&mut |inner| {
        found.extend(matches!(inner, Expr::Text(_)).then(|| inner.clone()));
    });
    found
}
