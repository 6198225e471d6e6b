//! Turns the facts about a type into rules for two documents.
//!
//! Tools spell one attribute differently: `root_block_device[0].volume_size` in Terraform is `rootBlockDevice.volumeSize` in Pulumi. Each
//! rule uses the spelling of the documents, or else that of the type's tool.

use super::conversion::conversion;
use super::ecs::container_normalizer;
use super::exceptions::{default_in, is_forced_by_sibling, is_reset_if_omitted};
use super::google::provider_normalizer;
use super::table::{AbsentRules, Attribute, Trait, TypeFacts};
use crate::providers::quirks::may_hold_json;
use crate::schema::PairTool;
use json_diff::json::{Document, NodeKind};
use json_diff::path::{Path, Step};
use resource_diff::engine_keys::DEFAULTS;
use resource_diff::rules::{Cost, EqualityWord, Rule, STEPS, Scope, Term, Word};
use resource_diff::syntax::cursor::Cursor;
use std::collections::BTreeMap;
use std::rc::Rc;

const ZERO_VALUES: &str = r#""", false, 0"#;

#[derive(Default)]
pub struct SchemaRules {
    pub rules: Vec<Rc<Rule>>,
    /// The computed values that the new document omits from the elements of a forcing set. The provider keeps them, unless they are
    /// part of the element's hash, which the table does not record.
    pub omitted_from_sets: Vec<Path>,
}

/// Writes the rules for the attributes at `root`. `documents` are the old one, the new one and any remote one.
pub fn schema_rules(facts: &TypeFacts, root: &Path, documents: &[&Document]) -> SchemaRules {
    let mut writer = RuleWriter {
        facts,
        old: documents[0],
        new: documents[1],
        prior: documents.get(2).unwrap_or(&documents[0]),
        depth: root.0.len(),
        written: SchemaRules::default(),
    };
    writer.block(&facts.root, &root.0, &values_at(documents, root));
    writer.written
}

/// The values that a pattern matches in any of the documents.
pub fn values_at<'d>(documents: &[&'d Document], pattern: &Path) -> Vec<Cursor<'d>> {
    pattern.0.iter().fold(documents.iter().map(|document| Cursor::root(document)).collect(), descend)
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

/// The members of all objects among `values`, by key.
fn members<'d>(values: &[Cursor<'d>]) -> BTreeMap<String, Vec<Cursor<'d>>> {
    let mut members: BTreeMap<String, Vec<Cursor>> = BTreeMap::new();
    for (key, value) in values.iter().flat_map(|value| value.members()) {
        members.entry(key).or_default().push(value);
    }
    members
}

struct RuleWriter<'f> {
    facts: &'f TypeFacts,
    old: &'f Document,
    new: &'f Document,
    /// The prior state: the remote document if there is one, otherwise Old.
    prior: &'f Document,
    /// The length of the path to the resource's attributes.
    depth: usize,
    written: SchemaRules,
}

impl RuleWriter<'_> {
    /// Writes the rules for the children of a block. `values` are the block's occurrences in the documents.
    fn block(&mut self, block: &Attribute, steps: &[Step], values: &[Cursor]) {
        let members = members(values);
        if self.facts.is_bridged && members.contains_key(DEFAULTS) {
            let words = vec![term(Word::Scope(Scope::Computed)), term(Word::Scope(Scope::WriteOnly))];
            self.add(below(steps, Step::Key(DEFAULTS.to_owned())), words);
        }

        let found: Vec<_> =
            members.iter().filter_map(|(key, values)| Some((block.child(key)?, key, values))).collect();
        for child in block.children.iter().flatten() {
            let mut spellings =
                found.iter().filter(|(attribute, ..)| attribute.name == child.name).peekable();
            if spellings.peek().is_none() {
                self.absent(child, values, steps);
            }
            for (_, key, child_values) in spellings {
                self.attribute(child, values, &below(steps, Step::Key((*key).clone())), child_values);
            }
        }

        let is_root = std::ptr::eq(block, &raw const self.facts.root);
        if self.facts.is_partial || !is_root {
            for (key, values) in members.iter().filter(|(key, _)| block.child(key).is_none()) {
                self.unlisted(key, steps, values);
            }
        }
    }

    /// Writes the rules for an attribute that the documents lack. Those are most rules of a type, so comparisons share them.
    fn absent(&mut self, attribute: &Attribute, blocks: &[Cursor], parent: &[Step]) {
        let is_shared = !self.depends_on_siblings(attribute, blocks);
        if is_shared
            && let Some(known) = &*attribute.rules_if_absent.borrow()
            && known.parent == parent
        {
            self.written.rules.extend_from_slice(&known.rules);
            return;
        }

        let steps = below(parent, Step::Key(self.spelling(attribute)));
        if !is_shared {
            return self.attribute(attribute, blocks, &steps, &[]);
        }

        // These rules are cached for other comparisons, so write them without the current `blocks`.
        let start = self.written.rules.len();
        self.attribute(attribute, &[], &steps, &[]);
        let rules = self.written.rules[start..].to_vec();
        attribute.rules_if_absent.replace(Some(AbsentRules { parent: parent.to_vec(), rules }));
    }

    /// Whether `blocks` may change the rules for an absent attribute. This must cover each use of them in [`Self::attribute`].
    fn depends_on_siblings(&self, attribute: &Attribute, blocks: &[Cursor]) -> bool {
        let may_be_defaulted = self.facts.is_bridged && blocks.iter().any(|block| block.has(DEFAULTS));
        may_be_defaulted
            || default_in(self.facts, attribute, blocks) != default_in(self.facts, attribute, &[])
            || is_forced_by_sibling(attribute, blocks, self.prior)
            || container_normalizer(attribute, blocks, &[]).is_some()
    }

    /// Writes the conversions for a member that the table omits: a string or a list of strings, or anything in a partial table.
    fn unlisted(&mut self, key: &str, parent: &[Step], values: &[Cursor]) {
        let steps = below(parent, Step::Key(key.to_owned()));
        let plain = Attribute::default();
        let words =
            conversion(self.facts, &plain, values).into_iter().chain(self.normalizers(&plain, values));
        self.add(steps.clone(), words.collect());
        if self.facts.is_partial && may_hold_json(key) {
            return;
        }

        let element_steps = below(&steps, Step::AnyElement);
        let elements = descend(values.to_vec(), &Step::AnyElement);
        self.add(element_steps.clone(), Vec::from_iter(conversion(self.facts, &plain, &elements)));
        if self.facts.is_partial && steps.len() < STEPS {
            for (steps, values) in [(&steps, values), (&element_steps, &elements)] {
                for (key, values) in members(values) {
                    self.unlisted(&key, steps, &values);
                }
            }
        }
    }

    /// Writes the rules for an attribute and its contents. `values` are its occurrences in the documents,
    /// and `blocks` those of its parent.
    fn attribute(&mut self, attribute: &Attribute, blocks: &[Cursor], steps: &[Step], values: &[Cursor]) {
        let secret = attribute.is(Trait::Sensitive).then(|| term(Word::Scope(Scope::Secret)));
        if self.is_omitted_from_set(attribute, blocks, steps, values) {
            self.written.omitted_from_sets.push(Path(steps.to_vec()));
            let words = [term(Word::Cost(Cost::Mutable)), optional(ZERO_VALUES)];
            // This precedes the attribute's usual rule, and so overrides its cost and scope.
            self.add(steps.to_vec(), words.into_iter().chain(secret.clone()).collect());
        }

        let default = default_in(self.facts, attribute, blocks);
        let scope = if self.is_defaulted(blocks, steps) {
            computed()
        } else {
            self.scope(attribute, default, values)
        };
        let mut words: Vec<Term> =
            self.cost(attribute, blocks).into_iter().chain(scope).chain(secret).collect();

        let elements = self.element_step(attribute, values);
        let leaves = elements.as_ref().map_or_else(|| values.to_vec(), |step| descend(values.to_vec(), step));
        let conversion = conversion(self.facts, attribute, &leaves);
        let normalizer = container_normalizer(attribute, blocks, &leaves)
            .or_else(|| provider_normalizer(attribute, &leaves, self.old));
        let is_set = |term: &Term| term.word == Word::Equality(EqualityWord::Set);
        let (list_words, leaf_words): (Vec<Term>, Vec<Term>) = normalizer.into_iter().partition(is_set);

        let defaults_to_false =
            attribute.is(Trait::Boolean) && elements.is_none() && self.has_zero_value(attribute);
        let default_word = default
            .or(defaults_to_false.then_some("false"))
            .map(|value| Term::new(Word::Equality(EqualityWord::Default), value));
        let value_words =
            default_word.into_iter().chain(self.normalizers(attribute, values)).chain(list_words);

        // In a collection, the keywords for scalars go into a separate rule for the elements.
        if let Some(step) = &elements {
            self.add(below(steps, step.clone()), conversion.into_iter().chain(leaf_words).collect());
            words.extend(value_words);
        } else {
            words.extend(conversion.into_iter().chain(value_words).chain(leaf_words));
        }
        words.dedup();
        self.add(steps.to_vec(), words);

        self.children(attribute, steps, values, elements);
    }

    /// Writes the rules for nested attributes. `elements` is the step into a collection.
    fn children(&mut self, attribute: &Attribute, steps: &[Step], values: &[Cursor], elements: Option<Step>) {
        let may_have_unlisted = self.facts.is_partial && !may_hold_json(&attribute.name);
        if attribute.children.is_none() && !attribute.is(Trait::ForcingLength) && !may_have_unlisted {
            return;
        }

        let (steps, values) = match elements {
            Some(step) => {
                let mut blocks = descend(values.to_vec(), &step);
                if self.is_block_in_two_shapes(attribute, values) {
                    blocks.extend(values.iter().filter(|value| value.is_map()));
                }
                (below(steps, step), blocks)
            }
            None => (steps.to_vec(), values.to_vec()),
        };
        self.block(attribute, &steps, &values);

        // The table omits nested attributes that have no facts of their own, so add a wildcard rule for them.
        let mutable = attribute.is(Trait::ForcingLength).then(|| term(Word::Cost(Cost::Mutable)));
        let optional = self.facts.has_zero_values.then(|| optional(ZERO_VALUES));
        self.add(below(&steps, Step::Any), mutable.into_iter().chain(optional).collect());
    }

    fn add(&mut self, steps: Vec<Step>, words: Vec<Term>) {
        if !words.is_empty() {
            self.written.rules.push(self.facts.rule(Path(steps), words));
        }
    }

    fn cost(&self, attribute: &Attribute, blocks: &[Cursor]) -> Option<Term> {
        let is_forcing = attribute.is(Trait::Forcing)
            || attribute.is(Trait::ForcingLength)
            || is_forced_by_sibling(attribute, blocks, self.prior);
        let cost = if is_forcing {
            Some(Cost::Immutable)
        } else {
            attribute.is(Trait::Updatable).then_some(Cost::Mutable)
        };
        cost.map(Word::Cost).map(term)
    }

    /// Whether fewer elements of a forcing set have a computed attribute in the new document than in the old one.
    fn is_omitted_from_set(
        &self,
        attribute: &Attribute,
        blocks: &[Cursor],
        steps: &[Step],
        values: &[Cursor],
    ) -> bool {
        if !attribute.is(Trait::Computed) {
            return false;
        }

        let in_old = values.iter().filter(|value| value.is_in(self.prior) && !value.is_zero()).count();
        let in_new =
            values.iter().filter(|value| value.is_in(self.new) && value.kind() != NodeKind::Null).count();
        let new_blocks = blocks.iter().filter(|block| block.is_in(self.new)).count();
        if in_new >= in_old.min(new_blocks) {
            return false;
        }

        self.is_in_forcing_set(steps)
    }

    /// Whether the attribute at `steps` is inside a set in which a change can force replacement.
    fn is_in_forcing_set(&self, steps: &[Step]) -> bool {
        let parent = Path(steps[self.depth..steps.len() - 1].to_vec());
        let mut can_force = false;
        for block in self.facts.root.along(&parent).flatten() {
            can_force |= block.can_force();
            if block.is(Trait::Set) && (can_force || block.has_forcing_child()) {
                return true;
            }
        }
        false
    }

    /// Whether Pulumi records that the provider supplied the old value, as it does for a generated name.
    fn is_defaulted(&self, blocks: &[Cursor], steps: &[Step]) -> bool {
        if !self.facts.is_bridged {
            return false;
        }

        let Some(Step::Key(key)) = steps.last() else { return false };
        let mut old = blocks.iter().filter(|block| block.is_in(self.old) && block.has(key)).peekable();
        old.peek().is_some() && old.all(|block| block.texts(DEFAULTS).contains(key))
    }

    /// The keywords that say what omitting the attribute means.
    fn scope(&self, attribute: &Attribute, default: Option<&str>, values: &[Cursor]) -> Vec<Term> {
        // Add no keyword if omitting the attribute resets it, or if it is required. A document that omits a
        // required attribute is partial, so the omission says nothing about its value.
        if attribute.is(Trait::Required) || is_reset_if_omitted(self.facts, attribute, values) {
            return Vec::new();
        }
        if attribute.is(Trait::Computed) || attribute.is(Trait::ReadOnly) {
            return computed();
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
        // Treat an empty value as missing only for a leaf: in Pulumi, `{}` is a block that is present.
        let is_leaf = attribute.children.is_none() && !attribute.is(Trait::Single);
        let has_empty = values.iter().any(|value| matches!(value.json(), r#""""# | "[]" | "{}"));
        let empty =
            (has_empty && is_leaf && self.has_zero_value(attribute)).then_some(EqualityWord::EmptyIsMissing);
        let set = (attribute.is(Trait::Set) && !attribute.is(Trait::Single)).then_some(EqualityWord::Set);
        let has = |kind| values.iter().any(|value| value.kind() == kind);
        let is_single_in_two_shapes =
            attribute.is(Trait::Single) && has(NodeKind::List) && has(NodeKind::Map);
        let is_mixed = is_single_in_two_shapes || self.is_block_in_two_shapes(attribute, values);
        empty
            .into_iter()
            .chain(set)
            .chain(is_mixed.then_some(EqualityWord::OneOrMany))
            .map(Word::Equality)
            .map(term)
            .collect()
    }

    /// Whether a Terraform provider's block is written both as an object and as a list of one.
    fn is_block_in_two_shapes(&self, attribute: &Attribute, values: &[Cursor]) -> bool {
        // Terraform accepts an object for any block, but Pulumi only for one that cannot repeat.
        let takes_object =
            self.facts.tool == PairTool::Terraform || (self.facts.is_bridged && attribute.is(Trait::Single));
        let is_block = attribute.children.is_some() && attribute.is_collection() && !attribute.is(Trait::Map);
        takes_object
            && is_block
            && values.iter().any(|value| value.is_map())
            && values.iter().any(|value| value.kind() == NodeKind::List && value.length() == 1)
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
        let is_unwrapped_by_pulumi = self.facts.is_bridged && attribute.is(Trait::Single);
        let is_flattened = has(NodeKind::Map) || is_unwrapped_by_pulumi;
        let is_declared_as_list = attribute.is_collection() && !is_flattened;
        let is_repeatable = attribute.is_collection() || attribute.children.is_some();
        let is_written_as_list = is_repeatable && has(NodeKind::List);
        (is_written_as_list || is_declared_as_list).then_some(Step::AnyElement)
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

fn computed() -> Vec<Term> {
    vec![term(Word::Scope(Scope::Computed)), optional("")]
}

fn optional(unset: &str) -> Term {
    Term::new(Word::Scope(Scope::Optional), unset)
}

fn below(steps: &[Step], step: Step) -> Vec<Step> {
    [steps, &[step]].concat()
}
