//! Evaluates the replacements that provider code decides. `data/providers/README.md` describes the table, `conditions.json`.
//!
//! Tests have three results: `None` means that the documents do not show the answer.

use super::table::{Attribute, Trait, TypeFacts};
use json_diff::glob::matches_glob;
use json_diff::json::{Decimal, NodeKind};
use json_diff::path::{Path, Step};
use resource_diff::syntax::cursor::Cursor;
use serde_json::Value;
use std::cmp::Ordering;

/// The result of evaluating a condition on a change, from weakest to strongest.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum ConditionResult {
    Update,
    Unknown,
    Replace,
}

/// A condition's result for one occurrence of an attribute.
pub struct EvaluatedCondition {
    pub path: Path,
    pub result: ConditionResult,
    /// Completes "It forces replacement when". `None` if the condition is unknown.
    pub when: Option<String>,
}

/// Evaluates the conditions of the attributes that differ. `old` and `new` are the objects at `root`.
pub fn evaluate(facts: &TypeFacts, root: &Path, old: &[Cursor], new: &[Cursor]) -> Vec<EvaluatedCondition> {
    let resource = Occurrence { attribute: &facts.root, sides: [old.first().copied(), new.first().copied()] };
    let mut evaluator = ConditionEvaluator { resource, results: Vec::new() };
    if old.len().max(new.len()) > 1 {
        evaluator.leave_open(&facts.root, &root.0);
    } else {
        evaluator.block(resource, &root.0);
    }
    evaluator.results
}

/// The changed attributes of a resource whose condition has this result, and that nothing else makes forcing.
pub fn conditional_paths(facts: &TypeFacts, [old, new]: [Cursor; 2], result: ConditionResult) -> Vec<Path> {
    let is_plain = |attribute: &Attribute| !attribute.is(Trait::Forcing) && attribute.children.is_none();
    let conditions = evaluate(facts, &Path::default(), &[old], &[new]).into_iter();
    let paths = conditions.filter(|condition| condition.result == result).map(|condition| condition.path);
    paths.filter(|path| facts.root.along(path).flatten().all(is_plain)).collect()
}

/// An attribute with its old and new value.
#[derive(Clone, Copy)]
struct Occurrence<'a> {
    attribute: &'a Attribute,
    sides: [Option<Cursor<'a>>; 2],
}

/// A value as the provider sees it.
#[derive(Clone, PartialEq)]
enum Operand {
    Unset,
    Scalar(String),
    /// A list or an object, with the JSON of its elements.
    Collection(Vec<String>),
}

const OLD: usize = 0;
const NEW: usize = 1;

impl<'a> Occurrence<'a> {
    /// Returns a child of a single block, and its key if either side has it.
    fn child(self, attribute: &'a Attribute) -> (Occurrence<'a>, Option<String>) {
        let is_child =
            |key: &str| self.attribute.child(key).is_some_and(|found| std::ptr::eq(found, attribute));
        let [old, new] = self.sides.map(|side| {
            let block = side.map(|side| side.elements().next().unwrap_or(side))?;
            block.members().find(|(key, _)| is_child(key))
        });
        let sides = [&old, &new].map(|member| member.as_ref().map(|(_, value)| *value));
        (Occurrence { attribute, sides }, new.or(old).map(|(key, _)| key))
    }

    fn operand(self, side: usize) -> Option<Operand> {
        let Some(value) = self.sides[side].filter(|value| value.kind() != NodeKind::Null) else {
            return self.omitted_operand(side);
        };
        let is_interpolated = value.json().starts_with('"') && value.json().contains("${");
        if value.is_opaque() || is_interpolated {
            return None;
        }

        match value.written() {
            Some(text) => Some(Operand::Scalar(text)),
            None if value.is_map() => Some(Operand::Collection(vec![value.json().to_owned()])),
            None if value.has_elements() => {
                Some(Operand::Collection(value.elements().map(|each| each.json().to_owned()).collect()))
            }
            None => Some(Operand::Unset),
        }
    }

    /// The value of an attribute that one side omits or sets to null.
    fn omitted_operand(self, side: usize) -> Option<Operand> {
        if let Some(default) = &self.attribute.default {
            return Some(Operand::Scalar(default.trim_matches('"').to_owned()));
        }

        let is = |flag| self.attribute.is(flag);
        let is_computed = is(Trait::Computed) || is(Trait::ReadOnly);
        if side == NEW && is_computed {
            self.operand(OLD)
        } else if is_computed || is(Trait::Required) || is(Trait::UnknownDefault) {
            None
        } else {
            Some(Operand::Unset)
        }
    }

    /// Whether one side is among the listed values.
    fn is_one_of(self, side: usize, values: &Value) -> Option<bool> {
        let operand = self.operand(side)?;
        let ignores_case = self.attribute.normalizer.as_deref() == Some("case-insensitive");
        let is_match = |value: &Value| match (&operand, value) {
            (Operand::Unset, _) => value.is_null() || *value == false,
            (Operand::Collection(_), _) => false,
            (Operand::Scalar(text), Value::Null) => matches!(text.as_str(), "" | "0" | "false"),
            (Operand::Scalar(text), Value::String(glob)) if ignores_case => {
                matches_glob(&glob.to_lowercase(), &text.to_lowercase())
            }
            (Operand::Scalar(text), Value::String(glob)) => matches_glob(glob, text),
            (Operand::Scalar(text), other) => text.parse::<Value>().is_ok_and(|parsed| parsed == *other),
        };
        Some(values.as_array()?.iter().any(is_match))
    }

    /// Whether the value changes as a case says.
    fn changes_as(self, change: &str, order: &Value) -> Option<bool> {
        match (change, self.operand(OLD)?, self.operand(NEW)?) {
            ("remove-element", Operand::Collection(old), Operand::Collection(new)) => {
                // If the missing element is an object, answer "unknown": the new list may have the same
                // block, written another way.
                let removed = old.iter().find(|element| !new.contains(element));
                removed.map_or(Some(false), |element| (!element.starts_with('{')).then_some(true))
            }
            ("remove-element", old, _) => Some(old != Operand::Unset),
            (_, Operand::Scalar(old), Operand::Scalar(new)) => {
                let wanted = if change == "decrease" { Ordering::Less } else { Ordering::Greater };
                Some(rank(&new, &old, order)? == wanted)
            }
            _ => None,
        }
    }
}

/// Orders two values by their position in `order`, or else as versions: by the numbers in them.
fn rank(a: &str, b: &str, order: &Value) -> Option<Ordering> {
    if let Some(order) = order.as_array() {
        let position = |text: &str| order.iter().position(|each| each == text);
        return Some(position(a)?.cmp(&position(b)?));
    }

    let numbers = |text: &str| -> Option<Vec<Decimal>> {
        let digits = text.split(|letter: char| !letter.is_ascii_digit()).filter(|part| !part.is_empty());
        digits.map(Decimal::of_digits).collect()
    };
    let (a, b) = (numbers(a)?, numbers(b)?);
    // `7` and `6.x` may mean any release of that series. If one version is a prefix of the other, as with `7`
    // and `7.1`, their order is unknown.
    match a.iter().zip(&b).find(|(a, b)| a != b) {
        Some((a, b)) => a.partial_cmp(b),
        None if a.len() == b.len() && !a.is_empty() => Some(Ordering::Equal),
        None => None,
    }
}

struct ConditionEvaluator<'a> {
    resource: Occurrence<'a>,
    results: Vec<EvaluatedCondition>,
}

impl<'a> ConditionEvaluator<'a> {
    fn block(&mut self, block: Occurrence<'a>, steps: &[Step]) {
        for attribute in block.attribute.children.iter().flatten().filter(|child| child.has_conditions) {
            let (occurrence, Some(key)) = block.child(attribute) else { continue };
            let [old, new] = occurrence.sides.map(|side| side.map(Cursor::json));
            if old == new && !occurrence.sides[NEW].is_some_and(Cursor::is_opaque) {
                continue;
            }

            let steps = [steps, &[Step::Key(key)]].concat();
            if let Some(condition) = &attribute.condition {
                let result = self.decide(condition, occurrence, block).unwrap_or(ConditionResult::Unknown);
                self.results.push(EvaluatedCondition {
                    path: Path(steps.clone()),
                    result,
                    when: condition["when"].as_str().map(str::to_owned),
                });
            }
            self.elements(occurrence, &steps);
        }
    }

    /// Pairs the elements of a block by position, as the provider does for a list.
    fn elements(&mut self, occurrence: Occurrence<'a>, steps: &[Step]) {
        if occurrence.sides.iter().flatten().any(|side| side.kind() == NodeKind::String) {
            return self.leave_open(occurrence.attribute, steps);
        }
        if !occurrence.sides.iter().flatten().any(|side| side.kind() == NodeKind::List) {
            return self.block(occurrence, steps);
        }

        let [old, new] = occurrence.sides.map(|side| match side {
            Some(single) if single.is_map() => vec![single],
            list => list.map_or_default(Cursor::elements).collect(),
        });
        let length = old.len().max(new.len());
        if length > 1 && occurrence.attribute.is(Trait::Set) {
            return self.leave_open(occurrence.attribute, &[steps, &[Step::AnyElement]].concat());
        }

        for index in 0..length {
            let sides = [old.get(index).copied(), new.get(index).copied()];
            self.block(Occurrence { sides, ..occurrence }, &[steps, &[Step::Index(index as i64)]].concat());
        }
    }

    /// Marks a whole block as undecided if it has conditions, because its old and new values cannot be paired.
    fn leave_open(&mut self, block: &Attribute, steps: &[Step]) {
        if block.children.iter().flatten().any(|child| child.has_conditions) {
            let path = Path(steps.to_vec());
            self.results.push(EvaluatedCondition { path, result: ConditionResult::Unknown, when: None });
        }
    }

    fn decide(
        &self,
        condition: &Value,
        occurrence: Occurrence<'a>,
        block: Occurrence<'a>,
    ) -> Option<ConditionResult> {
        for case in condition["cases"].as_array()? {
            if self.matches(case, occurrence, block)? {
                return match case["then"].as_str() {
                    None | Some("replace") => Some(ConditionResult::Replace),
                    Some("update") => Some(ConditionResult::Update),
                    Some(_) => None,
                };
            }
        }
        Some(ConditionResult::Update)
    }

    /// Whether all tests of a case hold. One that fails decides, even if others are unknown.
    fn matches(&self, case: &Value, occurrence: Occurrence<'a>, block: Occurrence<'a>) -> Option<bool> {
        let mut tests = Vec::new();
        for (side, values, siblings) in [(OLD, "old", "whereOld"), (NEW, "new", "where")] {
            tests.extend(case.get(values).map(|values| occurrence.is_one_of(side, values)));
            for (path, values) in case[siblings].as_object().into_iter().flatten() {
                tests.push(self.sibling(block, path, |sibling| sibling.is_one_of(side, values)));
            }
        }
        tests.extend(case["change"].as_str().map(|change| occurrence.changes_as(change, &case["order"])));
        for path in case["unchanged"].as_array().into_iter().flatten().filter_map(Value::as_str) {
            // Equal values pass this test. Different ones give "unknown" rather than false, because two
            // spellings may name one value.
            let is_unchanged = |sibling: Occurrence| {
                let [old, new] = sibling.sides.map(|side| side.map(Cursor::json));
                (old == new || sibling.operand(OLD)? == sibling.operand(NEW)?).then_some(true)
            };
            tests.push(self.sibling(block, path, is_unchanged));
        }

        if tests.contains(&Some(false)) {
            Some(false)
        } else {
            tests.iter().all(Option::is_some).then_some(true)
        }
    }

    /// Tests the attribute at a dotted path, which is relative to the block unless it starts with a slash.
    fn sibling(
        &self,
        block: Occurrence<'a>,
        path: &str,
        test: impl Fn(Occurrence) -> Option<bool>,
    ) -> Option<bool> {
        let (start, path) = path.strip_prefix('/').map_or((block, path), |path| (self.resource, path));
        let child = |parent: Occurrence<'a>, name: &str| Some(parent.child(parent.attribute.child(name)?).0);
        test(path.split('.').try_fold(start, child)?)
    }
}
