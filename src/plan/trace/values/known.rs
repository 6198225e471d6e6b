//! Extracts the known values by which objects are recognized.

use super::auto_names::has_generated_form;
use crate::model::ATTRIBUTES;
use crate::resource::{KnownValue, is_placeholder};
use indexmap::IndexMap;
use json_diff::json::{Document, NodeId, NodeKind};
use resource_diff::engine_keys::DEFAULTS;
use std::cell::LazyCell;

/// The matching length that suffices without other evidence. Shorter strings are not names.
pub const MIN_NAME_LENGTH: usize = 5;

/// The values of an object by property.
#[derive(Default)]
pub struct Values(IndexMap<String, KnownValue>);

impl Values {
    /// A document's known values, without Pulumi provider defaults.
    pub fn of(document: &Document) -> Values {
        Values::at(document, document.root())
    }

    /// Defers [`Values::of`] until the first use.
    pub fn lazy(document: &Document) -> LazyCell<Values, impl FnOnce() -> Values> {
        LazyCell::new(|| Values::of(document))
    }

    /// The known values of a nested object.
    pub fn at(document: &Document, root: NodeId) -> Values {
        if document.kind(root) != NodeKind::Map {
            return Values::default();
        }
        let is_default = default_test(document, root);
        let members = document.members(root);
        let members = members.map(|member| (document.text(member.key), member.value));
        let written = members.filter(|(name, _)| !is_default(name));
        Values(written.map(|(name, value)| (name, KnownValue::at(document, value))).collect())
    }

    pub fn get(&self, name: &str) -> Option<&KnownValue> {
        self.0.get(name)
    }

    pub fn retain(&mut self, keep: impl Fn(&str) -> bool) {
        self.0.retain(|name, _| keep(name));
    }

    /// Drops a name that Pulumi has made from the logical name and seven or eight random hexadecimal digits.
    pub fn drop_auto_name(&mut self, logical_name: &str) {
        self.0
            .retain(|_, value| !matches!(&value.texts[..], [only] if has_generated_form(only, logical_name)));
        if let Some(metadata) = self.0.get_mut("metadata") {
            metadata.texts.retain(|text| !has_generated_form(text, logical_name));
        }
    }

    pub fn iter(&self) -> impl Iterator<Item = (&str, &KnownValue)> {
        self.0.iter().map(|(name, value)| (name.as_str(), value))
    }

    /// Whether any property contains this scalar.
    pub fn has(&self, text: &str) -> bool {
        self.0.iter().any(|(_, value)| value.has(text))
    }

    /// A property's first scalar.
    pub fn first(&self, name: &str) -> Option<&str> {
        self.get(name)?.texts.first().map(String::as_str)
    }
}

/// Returns a test for the properties of an object that a Pulumi provider filled in.
fn default_test(document: &Document, object: NodeId) -> impl Fn(&str) -> bool {
    let defaults = document.member(object, DEFAULTS).map(|names| KnownValue::at(document, names));
    move |name| name == DEFAULTS || defaults.as_ref().is_some_and(|names| names.has(name))
}

/// An object's identifiers, or the document itself if it is a string.
pub fn identities_in(document: &Document) -> Vec<String> {
    let members = ATTRIBUTES.identities.iter().filter_map(|name| document.member(document.root(), name));
    let texts = members.chain([document.root()]).filter(|node| document.kind(*node) == NodeKind::String);
    texts.map(|node| document.text(node)).filter(|text| !is_placeholder(text)).collect()
}
