//! Finds `ref` rules that meet a differing object without their key, or a list of objects.

use crate::compare::Differences;
use crate::rules::{Rule, Term};
use json_diff::diagnostic::{Code, Problem};
use json_diff::diff::PathId;
use json_diff::json::{Document, NodeId};
use json_diff::kinds::ValueType;
use json_diff::pulumi_value::type_of;

/// Returns at most one warning for each rule.
pub fn missing_reference_keys(differences: &Differences) -> Vec<Problem> {
    let mut problems: Vec<Problem> = Vec::new();
    for path in differences.paths.since(1) {
        if let Some(problem) = missing_reference_key(differences, path)
            && problems.iter().all(|other| other.span != problem.span)
        {
            problems.push(problem);
        }
    }
    problems
}

/// Returns a warning if the path has a `ref` rule that does not fit one of its values.
pub fn missing_reference_key(differences: &Differences, path: PathId) -> Option<Problem> {
    let rule = differences.rule_state(path).resolved.equality.as_ref()?;
    let key = rule.equalities.iter().find_map(Term::reference_key)?;

    let (pair, values) = (differences.pair_at(path), differences.paths.values(path));
    let mut sides = [(&pair.old, values.old), (&pair.new, values.new)].into_iter();
    sides.find_map(|(document, node)| reference_mistake(rule, key, document, node?))
}

fn reference_mistake(rule: &Rule, key: &str, document: &Document, node: NodeId) -> Option<Problem> {
    let Rule { pattern, span, equalities, .. } = rule;
    let is_map = |node| type_of(document, node) == ValueType::Map;
    let has_id = document.member(node, key).is_some_and(|id| type_of(document, id) != ValueType::Null);
    let (message, note) = match type_of(document, node) {
        ValueType::Map if !has_id => (
            format!("an object at `{pattern}` has no `{key}`, so `ref` compares all of it"),
            "Name the key that holds its ID, as in `ref(tunnelId)`.".to_owned(),
        ),
        // Warn about a list of objects only if `ref` is the rule's sole equality keyword. A list keyword
        // beside it would pass `ref` on to the elements.
        ValueType::List if equalities.len() == 1 && document.elements(node).any(is_map) => (
            format!("`{pattern}` is a list, so `ref` compares all of it"),
            format!("Write the rule for `{pattern}[*]`."),
        ),
        _ => return None,
    };
    Some(Problem::new(Code::RefKeyMissing, message, *span).with_note(note))
}
