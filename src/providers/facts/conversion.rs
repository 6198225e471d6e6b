//! Automatic type conversion of scalars, by tool.
//!
//! Terraform converts it to the schema's type, and so does Pulumi's bridge in most cases. `CloudFormation` passes every scalar as a string.
//! The Kubernetes API server rejects it.

use super::table::{Attribute, Trait, TypeFacts};
use crate::schema::{PairTool, ValueType};
use json_diff::json::{Decimal, NodeKind, is_number, quoted};
use json_diff::path::{Path, Step};
use resource_diff::rules::{EqualityWord, Rule, Term, Word};
use resource_diff::syntax::cursor::Cursor;
use resource_diff::syntax::yaml;

const CONVERSIONS: [(ValueType, EqualityWord); 3] = [
    (ValueType::String, EqualityWord::String),
    (ValueType::Number, EqualityWord::Number),
    (ValueType::Boolean, EqualityWord::Boolean),
];

/// Returns the keyword that converts an attribute's scalars as the tool does, if any of them has another type.
pub fn conversion(facts: &TypeFacts, attribute: &Attribute, values: &[Cursor]) -> Option<Term> {
    let is_typed = facts.is_partial || facts.is_bridged || facts.tool == PairTool::Terraform;
    if !is_typed || attribute.is(Trait::Untyped) || attribute.children.is_some() {
        return None;
    }

    let wanted = declared_type(attribute).unwrap_or(ValueType::String);
    if values.iter().filter_map(|value| scalar_type(*value)).all(|found| found == wanted) {
        return None;
    }

    // Do not convert a number such as 1.30: CloudFormation passes it as "1.30" or "1.3", depending on how the
    // template is submitted.
    let is_ambiguous = |value: &Cursor| {
        Decimal::parse(value.json()).is_some_and(|number| number.plain().as_deref() != Some(value.json()))
    };
    // Do not convert to a Boolean for a bridged provider that uses Terraform's plugin framework: that bridge
    // rejects a string in a Boolean attribute.
    let is_rejected = facts.is_bridged && !facts.has_zero_values && wanted == ValueType::Boolean;
    if is_rejected || (facts.is_partial && values.iter().any(is_ambiguous)) {
        return None;
    }

    let (_, word) = CONVERSIONS.into_iter().find(|(to, _)| *to == wanted)?;
    Some(Term::new(Word::Equality(word), ""))
}

/// The type to which a rule from provider facts converts values.
pub fn converted_type(rule: &Rule) -> Option<ValueType> {
    let is_from_facts = rule.source.is_some();
    if !is_from_facts {
        return None;
    }

    let first = rule.equalities.first()?;
    CONVERSIONS.into_iter().find(|(_, word)| first.word == Word::Equality(*word)).map(|(to, _)| to)
}

/// A scalar that the API server rejects for its type.
#[derive(Clone)]
pub struct Mistyped {
    pub path: Path,
    pub wanted: ValueType,
    /// The JSON of the same value in that type, if it has one.
    pub converted: Option<String>,
    /// Its offset in the document, if it needs quotes around a spelling that its JSON lacks, such as `off` for `false`.
    pub respelled_at: Option<usize>,
}

/// Finds the mistyped scalars in a manifest's value at `path`.
pub fn mistyped(attribute: &Attribute, path: &Path, value: Cursor) -> Vec<Mistyped> {
    let is_element = matches!(path.0.last(), Some(Step::Index(_)));
    match value.kind() {
        _ if value.is_opaque() && !value.is_map() => Vec::new(),
        NodeKind::List if !is_element => {
            let elements = (0..).zip(value.elements());
            elements
                .flat_map(|(index, each)| mistyped(attribute, &path.join(Step::Index(index)), each))
                .collect()
        }
        NodeKind::Map => {
            let in_member = |(key, member): (String, Cursor)| match attribute.child(&key) {
                Some(child) => mistyped(child, &path.join(Step::Key(key)), member),
                None => Vec::from_iter(mistyped_scalar(attribute, path.join(Step::Key(key)), member)),
            };
            value.members().flat_map(in_member).collect()
        }
        _ => Vec::from_iter(mistyped_scalar(attribute, path.clone(), value)),
    }
}

fn mistyped_scalar(attribute: &Attribute, path: Path, value: Cursor) -> Option<Mistyped> {
    // In a field that takes an integer or a string, the string must be a port's name or a percentage. So
    // report a quoted number, such as "8080", as mistyped.
    let is_integer_or_string = attribute.is(Trait::Untyped) && attribute.normalizer.is_none();
    if is_integer_or_string && let Some(number) = value.text().and_then(|text| text.parse::<u32>().ok()) {
        return Some(Mistyped {
            path,
            wanted: ValueType::Number,
            converted: Some(number.to_string()),
            respelled_at: None,
        });
    }

    if attribute.is(Trait::Untyped) || attribute.normalizer.is_some() || value.is_opaque() {
        return None;
    }
    let wanted = declared_type(attribute).or_else(|| type_of_default(attribute))?;
    if scalar_type(value) == Some(wanted) {
        return None;
    }

    let text = value.written().filter(|text| !yaml::is_alias(text))?;
    let spelling = if wanted == ValueType::String { yaml::other_spelling(value) } else { None };
    let converted = match wanted {
        ValueType::Number => is_number(&text).then_some(text),
        ValueType::Boolean => matches!(text.as_str(), "true" | "false").then_some(text),
        _ => Some(quoted(spelling.unwrap_or(&text))),
    };
    Some(Mistyped { path, wanted, converted, respelled_at: spelling.map(|_| value.range().start) })
}

fn type_of_default(attribute: &Attribute) -> Option<ValueType> {
    Some(match attribute.default.as_deref()? {
        "true" | "false" => ValueType::Boolean,
        json if json.starts_with('"') => ValueType::String,
        _ => ValueType::Number,
    })
}

fn declared_type(attribute: &Attribute) -> Option<ValueType> {
    let types = [
        (Trait::Number, ValueType::Number),
        (Trait::Boolean, ValueType::Boolean),
        (Trait::Text, ValueType::String),
    ];
    types.into_iter().find(|(flag, _)| attribute.is(*flag)).map(|(_, declared)| declared)
}

fn scalar_type(value: Cursor) -> Option<ValueType> {
    match value.kind() {
        NodeKind::String => Some(ValueType::String),
        NodeKind::Number => Some(ValueType::Number),
        NodeKind::True | NodeKind::False => Some(ValueType::Boolean),
        NodeKind::Null | NodeKind::List | NodeKind::Map => None,
    }
}
