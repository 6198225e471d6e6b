//! Turns the facts about a type into rules for two documents.
//!
//! Tools spell one attribute differently: `root_block_device[0].volume_size` in Terraform is `rootBlockDevice.volumeSize` in Pulumi. Each
//! rule uses the spelling of the documents, or else that of the type's tool.

use super::exceptions::{
    are_comparable_links, default_in, has_known_condition, is_forced_by_sibling, is_reset_if_omitted,
};
use super::stated_type::StatedType;
use super::table::{Attribute, Trait, TypeFacts};
use crate::input::cursor::Cursor;
use crate::rules::{Cost, EqualityWord, Scope, Term, Word};
use crate::schema::FactLookup;
use json_diff::json::{Document, NodeKind};
use json_diff::path::{Path, Step};
use std::collections::BTreeMap;

const ZERO_VALUES: &str = r#""", false, 0"#;

/// The facts for two documents.
pub struct AppliedFacts {
    pub facts: TypeFacts,
    /// The paths at which the documents have the resource's attributes.
    roots: Vec<Path>,
}

impl AppliedFacts {
    /// Prefers the type that the documents state, because it determines their shape.
    pub fn find(
        lookup: &FactLookup,
        stated: Option<&StatedType>,
        given: Option<&str>,
    ) -> Option<AppliedFacts> {
        let find = |name, roots: &[Path]| {
            Some(AppliedFacts { facts: TypeFacts::find(lookup, name)?, roots: roots.to_vec() })
        };
        stated
            .and_then(|stated| find(&stated.name, &stated.roots))
            .or_else(|| find(given?, &[Path::default()]))
    }

    /// `documents` starts with the old one.
    pub fn rules(&self, documents: &[&Document]) -> Vec<(Path, Vec<Term>)> {
        let mut writer = RuleWriter { facts: &self.facts, old: documents[0], rules: Vec::new() };
        for root in &self.roots {
            let values = documents.iter().map(|document| Cursor::root(document)).collect();
            writer.block(&self.facts.root, &root.0, &root.0.iter().fold(values, descend));
        }
        writer.rules
    }

    /// Whether a change at a path forces replacement under a condition that the facts do not state.
    pub fn is_conditional(&self, path: &Path) -> bool {
        let Some(path) = self.relative(path).filter(|_| !has_known_condition(&self.facts)) else {
            return false;
        };
        let attributes: Vec<Option<&Attribute>> = self.facts.root.along(&path).collect();
        let innermost = attributes.last().copied().unwrap_or(Some(&self.facts.root));
        attributes.iter().flatten().any(|attribute| attribute.is(Trait::Conditional))
            || innermost.is_some_and(has_conditional_child)
    }

    /// Whether the facts cover the top-level attribute of a path.
    pub fn is_listed(&self, path: &Path) -> bool {
        let Some(path) = self.relative(path) else {
            // `Condition` is the only CloudFormation resource attribute that can delete the resource.
            return self.facts.is_partial && path.first_name() != "Condition";
        };
        // Pulumi's own keys, such as `__defaults`, never force replacement.
        self.facts.is_partial
            || path.first_name().starts_with("__")
            || self.facts.root.along(&path).next().flatten().is_some()
    }

    fn relative(&self, path: &Path) -> Option<Path> {
        let root = self.roots.iter().find(|root| root.contains(path))?;
        Some(Path(path.0[root.0.len()..].to_vec()))
    }
}

fn has_conditional_child(attribute: &Attribute) -> bool {
    attribute
        .children
        .iter()
        .flatten()
        .any(|child| child.is(Trait::Conditional) || has_conditional_child(child))
}

fn descend<'d>(values: Vec<Cursor<'d>>, step: &Step) -> Vec<Cursor<'d>> {
    let below = |value: Cursor<'d>| -> Vec<Cursor<'d>> {
        match step {
            Step::Key(key) => value.get(key).into_iter().collect(),
            Step::Any => value.members().map(|(_, member)| member).collect(),
            _ => value.elements().collect(),
        }
    };
    values.into_iter().flat_map(below).collect()
}

struct RuleWriter<'f> {
    facts: &'f TypeFacts,
    old: &'f Document,
    rules: Vec<(Path, Vec<Term>)>,
}

impl RuleWriter<'_> {
    /// Writes the rules for the children of a block. `values` are the block's occurrences in the documents.
    fn block(&mut self, block: &Attribute, steps: &[Step], values: &[Cursor]) {
        let mut members: BTreeMap<String, Vec<Cursor>> = BTreeMap::new();
        for (key, value) in values.iter().flat_map(|value| value.members()) {
            members.entry(key).or_default().push(value);
        }
        let found: Vec<_> =
            members.iter().filter_map(|(key, values)| Some((block.child(key)?, key, values))).collect();
        for child in block.children.iter().flatten() {
            let mut spellings =
                found.iter().filter(|(attribute, ..)| attribute.name == child.name).peekable();
            if spellings.peek().is_none() {
                self.attribute(child, values, &below(steps, Step::Key(self.spelling(child))), &[]);
            }
            for (_, key, own) in spellings {
                self.attribute(child, values, &below(steps, Step::Key((*key).clone())), own);
            }
        }
    }

    fn attribute(&mut self, attribute: &Attribute, blocks: &[Cursor], steps: &[Step], values: &[Cursor]) {
        let default = default_in(self.facts, attribute, blocks);
        let secret = attribute.is(Trait::Sensitive).then(|| term(Word::Scope(Scope::Secret)));
        let mut words: Vec<Term> = self
            .cost(attribute, blocks)
            .into_iter()
            .chain(self.scope(attribute, default, values))
            .chain(secret)
            .collect();
        words.extend(default.map(|value| Term::new(Word::Equality(EqualityWord::Default), value)));
        words.extend(self.normalizers(attribute, values));
        let normalizer = attribute.normalizer.as_deref().and_then(|word| Term::parse(word).ok());
        let is_link = |term: &Term| term.word == Word::Equality(EqualityWord::GcpLink);
        let normalizer = normalizer.filter(|term| !is_link(term) || are_comparable_links(values, self.old));
        let elements = self.element_step(attribute, values);
        match (normalizer, &elements) {
            (Some(normalizer), Some(step)) if normalizer.word != Word::Equality(EqualityWord::Set) => {
                self.add(below(steps, step.clone()), vec![normalizer]);
            }
            (normalizer, _) => words.extend(normalizer.filter(|term| !words.contains(term))),
        }
        self.add(steps.to_vec(), words);
        if attribute.children.is_none() {
            return;
        }
        let (steps, values) = match elements {
            Some(step) => (below(steps, step.clone()), descend(values.to_vec(), &step)),
            None => (steps.to_vec(), values.to_vec()),
        };
        self.block(attribute, &steps, &values);
        // The table omits nested attributes that have no facts of their own.
        let mutable = attribute.is(Trait::ForcingLength).then(|| term(Word::Cost(Cost::Mutable)));
        let optional = self.facts.has_zero_values.then(|| optional(ZERO_VALUES));
        self.add(below(&steps, Step::Any), mutable.into_iter().chain(optional).collect());
    }

    fn add(&mut self, steps: Vec<Step>, words: Vec<Term>) {
        if !words.is_empty() {
            self.rules.push((Path(steps), words));
        }
    }

    fn cost(&self, attribute: &Attribute, blocks: &[Cursor]) -> Option<Term> {
        let is_forcing = attribute.is(Trait::Forcing)
            || attribute.is(Trait::ForcingLength)
            || is_forced_by_sibling(attribute, blocks, self.old);
        let cost = if is_forcing {
            Some(Cost::Immutable)
        } else {
            attribute.is(Trait::Updatable).then_some(Cost::Mutable)
        };
        cost.map(Word::Cost).map(term)
    }

    /// The keywords that say what omitting the attribute means.
    fn scope(&self, attribute: &Attribute, default: Option<&str>, values: &[Cursor]) -> Vec<Term> {
        // A document that omits a required attribute is partial.
        if attribute.is(Trait::Required) || is_reset_if_omitted(self.facts, attribute, values) {
            return Vec::new();
        }
        if attribute.is(Trait::Computed) || attribute.is(Trait::ReadOnly) {
            return vec![term(Word::Scope(Scope::Computed)), optional("")];
        }
        let unset = match default {
            Some(default) => default,
            None if attribute.is(Trait::Filled) || attribute.is(Trait::Map) => "{}",
            None if self.has_zero_value(attribute) => ZERO_VALUES,
            None if self.facts.is_partial => return Vec::new(),
            None => "",
        };
        vec![optional(unset)]
    }

    fn normalizers(&self, attribute: &Attribute, values: &[Cursor]) -> Vec<Term> {
        // In Pulumi, `{}` is a block that is present.
        let is_leaf = attribute.children.is_none() && !attribute.is(Trait::Single);
        let has_empty = values.iter().any(|value| matches!(value.json(), r#""""# | "[]" | "{}"));
        let empty =
            (has_empty && is_leaf && self.has_zero_value(attribute)).then_some(EqualityWord::EmptyIsMissing);
        let set = (attribute.is(Trait::Set) && !attribute.is(Trait::Single)).then_some(EqualityWord::Set);
        let has = |kind| values.iter().any(|value| value.kind() == kind);
        let is_mixed = attribute.is(Trait::Single) && has(NodeKind::List) && has(NodeKind::Map);
        empty
            .into_iter()
            .chain(set)
            .chain(is_mixed.then_some(EqualityWord::OneOrMany))
            .map(Word::Equality)
            .map(term)
            .collect()
    }

    /// Whether the provider cannot tell an unset value from an empty one.
    fn has_zero_value(&self, attribute: &Attribute) -> bool {
        let exceptions = [Trait::Required, Trait::Computed, Trait::ReadOnly, Trait::UnknownDefault];
        self.facts.has_zero_values
            && attribute.default.is_none()
            && !exceptions.into_iter().any(|flag| attribute.is(flag))
    }

    /// The step from an attribute to its elements; `None` for a scalar or a single object.
    fn element_step(&self, attribute: &Attribute, values: &[Cursor]) -> Option<Step> {
        if attribute.is(Trait::Map) {
            return Some(Step::Any);
        }
        let has = |kind| values.iter().any(|value| value.kind() == kind);
        let is_flattened = has(NodeKind::Map) || self.facts.is_bridged && attribute.is(Trait::Single);
        let is_repeatable = attribute.is_collection() || attribute.children.is_some();
        (is_repeatable && has(NodeKind::List) || attribute.is_collection() && !is_flattened)
            .then_some(Step::AnyElement)
    }

    /// The usual name of an attribute that the documents lack.
    fn spelling(&self, attribute: &Attribute) -> String {
        if !self.facts.is_bridged {
            return attribute.name.clone();
        }
        let mut words = attribute.name.split('_');
        let mut name = words.next().unwrap_or_default().to_owned();
        for word in words {
            let mut letters = word.chars();
            name.extend(letters.next().map(|first| first.to_ascii_uppercase()).into_iter().chain(letters));
        }
        match name.strip_suffix('y') {
            _ if !attribute.is_collection() || attribute.is(Trait::Single) || name.ends_with('s') => name,
            Some(stem) if !stem.ends_with(['a', 'e', 'o']) => format!("{stem}ies"),
            _ => name + "s",
        }
    }
}

fn term(word: Word) -> Term {
    Term::new(word, "")
}

fn optional(unset: &str) -> Term {
    Term::new(Word::Scope(Scope::Optional), unset)
}

fn below(steps: &[Step], step: Step) -> Vec<Step> {
    [steps, &[step]].concat()
}
