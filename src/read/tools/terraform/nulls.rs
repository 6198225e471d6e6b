//! Finds the arguments whose only references are null variables, and which may therefore be unset.

use super::module::{Module, references};
use json_diff::json::NodeKind;
use json_diff::path::{Path, PathSyntax, Step};
use resource_diff::syntax::cursor::Cursor;

/// The limit on references followed per argument.
const MAX_FOLLOWED: usize = 100;

/// Whether every reference in an expression of `block` may be null. `variables` are the plan's input variables.
pub fn may_be_null(module: &Module, block: Cursor, expression: Cursor, variables: Option<Cursor>) -> bool {
    NullSearch { variables, followed: 0 }.expression(module, block, expression, &[])
}

struct NullSearch<'c> {
    variables: Option<Cursor<'c>>,
    followed: usize,
}

impl NullSearch<'_> {
    /// Whether the part of an expression's value that `path` selects may be null.
    fn expression(&mut self, module: &Module, block: Cursor, expression: Cursor, path: &[Step]) -> bool {
        if expression.has("constant_value") {
            return is_null_at(expression.get("constant_value"), path);
        }

        let references = references(expression);
        !references.is_empty()
            && references.iter().all(|reference| {
                Path::parse(reference, PathSyntax::Engine)
                    .is_ok_and(|steps| self.reference(module, block, &[&steps.0, path].concat()))
            })
    }

    /// Follows a reference, such as `var.settings.key`, to its value. Beyond the limit, that may be anything.
    fn reference(&mut self, module: &Module, block: Cursor, steps: &[Step]) -> bool {
        let [Step::Key(kind), Step::Key(name), path @ ..] = steps else { return false };
        self.followed += 1;
        if self.followed > MAX_FOLLOWED {
            return true;
        }

        let is_null_in = |variables: Option<Cursor>, key: &str| {
            let variable = variables.and_then(|all| all.get(name));
            variable.is_some_and(|variable| variable.has(key) && is_null_at(variable.get(key), path))
        };
        match (kind.as_str(), module.calls) {
            ("var", None) => is_null_in(self.variables, "value"),
            ("var", Some((caller, call))) => match call.get("expressions").and_then(|all| all.get(name)) {
                Some(argument) => self.expression(caller, call, argument, path),
                None => is_null_in(module.cursor.get("variables"), "default"),
            },
            ("each", _) if name == "value" => block
                .get("for_each_expression")
                .is_some_and(|items| self.expression(module, block, items, &[&[Step::Any], path].concat())),
            _ => false,
        }
    }
}

/// Whether `path` selects a null. A missing member counts, because an omitted optional attribute is null.
fn is_null_at(value: Option<Cursor>, path: &[Step]) -> bool {
    let Some(value) = value else { return true };
    let Some((step, rest)) = path.split_first() else { return value.kind() == NodeKind::Null };
    match step {
        Step::Key(key) => is_null_at(value.get(key), rest),
        Step::Index(index) => {
            is_null_at(usize::try_from(*index).ok().and_then(|index| value.elements().nth(index)), rest)
        }
        _ => {
            let mut items = value.elements().chain(value.members().map(|(_, member)| member));
            items.any(|item| is_null_at(Some(item), rest))
        }
    }
}
