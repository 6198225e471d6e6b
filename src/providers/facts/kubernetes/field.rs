//! Navigates a live object and its manifest together, and collects the values that the manifest need not have.

use json_diff::json::NodeKind;
use json_diff::path::{Literal, Step};
use json_diff::sort::Gather;
use resource_diff::normalize::quantity_in_base_units;
use resource_diff::syntax::cursor::Cursor;
use serde_json::Value;
use std::collections::{BTreeMap, BTreeSet};

const LAST_APPLIED: &str = "kubectl.kubernetes.io/last-applied-configuration";

/// The values at one path.
#[derive(Clone, Copy)]
pub struct Field<'d> {
    pub live: Option<Cursor<'d>>,
    pub manifest: Option<Cursor<'d>>,
}

impl<'d> Field<'d> {
    pub fn key(self, name: &str) -> Field<'d> {
        let get = |value: Option<Cursor<'d>>| value?.get(name);
        Field { live: get(self.live), manifest: get(self.manifest) }
    }

    /// Descends a dotted path.
    pub fn at(self, path: &str) -> Field<'d> {
        path.split('.').fold(self, Field::key)
    }

    /// The live elements, each with the manifest's element at its index.
    pub fn elements(self) -> Vec<Field<'d>> {
        let mut written = self.manifest.map_or_default(Cursor::elements);
        let live = self.live.map_or_default(Cursor::elements);
        live.map(|live| Field { live: Some(live), manifest: written.next() }).collect()
    }

    /// The live elements, each with the manifest's element that has the same `key`, or by index if that does not identify them.
    pub fn elements_by(self, key: &str) -> Vec<Field<'d>> {
        let Some([live, written]) = self.identities(key) else { return self.elements() };
        let elements = |list: Option<Cursor<'d>>| list.map_or_default(Cursor::elements);

        let partners: BTreeMap<String, Cursor> = written.into_iter().zip(elements(self.manifest)).gather();
        let pair = |(live, name)| Field { live: Some(live), manifest: partners.get(name).copied() };
        elements(self.live).zip(&live).map(pair).collect()
    }

    /// The values of `key` in the live and in the manifest's elements. `None` unless each element has its own.
    pub fn identities(self, key: &str) -> Option<[Vec<String>; 2]> {
        let of = |list: Option<Cursor>| {
            let names: Vec<String> =
                list?.elements().map(|each| identity(each, Some(key))).collect::<Option<_>>()?;
            let distinct: BTreeSet<&String> = names.iter().gather();
            (distinct.len() == names.len()).then_some(names)
        };
        Some([of(self.live)?, of(self.manifest)?])
    }

    /// The live elements, each with the step that selects it: by `key`, or else by index.
    pub fn steps(self, key: Option<&str>) -> Vec<(Step, Field<'d>)> {
        let Some(key) = key else { return (0..).map(Step::Index).zip(self.elements()).collect() };
        let select = |element: Field<'d>| {
            let name = element.key(key).live?;
            let literal = name.text().map_or_else(|| Literal::Bare(name.json().to_owned()), Literal::Text);
            Some((Step::Match(vec![(key.to_owned(), literal)]), element))
        };
        self.elements_by(key).into_iter().filter_map(select).collect()
    }

    /// The keys of the live object.
    pub fn keys(self) -> Vec<String> {
        self.live.map_or_default(Cursor::members).map(|(key, _)| key).collect()
    }

    /// The live string, or an empty one.
    pub fn live_text(self) -> String {
        self.live.and_then(Cursor::text).unwrap_or_default()
    }

    /// The manifest's string, or an empty one.
    pub fn text(self) -> String {
        self.manifest.and_then(Cursor::text).unwrap_or_default()
    }

    pub fn is_live(self) -> bool {
        self.live.is_some()
    }

    /// Whether the manifest has a value other than an empty list, which the server cannot tell from none.
    pub fn is_set(self) -> bool {
        self.manifest.is_some_and(|value| value.kind() != NodeKind::List || value.has_elements())
    }
}

/// The identity of an element in a merged list: the value of its merge key, or else its own.
pub fn identity(element: Cursor, merge_key: Option<&str>) -> Option<String> {
    merge_key.map_or(Some(element), |key| element.get(key))?.written()
}

/// The live values that the cluster would add to the manifest. No method adds a field that the manifest sets.
pub struct AddedValues {
    /// Their offsets in the live document.
    offsets: BTreeSet<u32>,
    /// The manifest that `kubectl apply` last applied, as JSON.
    last_applied: Option<String>,
}

impl AddedValues {
    pub fn new(object: Field) -> AddedValues {
        let last_applied = object.at("metadata.annotations").key(LAST_APPLIED).live.and_then(Cursor::text);
        AddedValues { offsets: BTreeSet::new(), last_applied }
    }

    pub fn has(&self, value: Cursor) -> bool {
        self.offsets.contains(&value.span().start)
    }

    /// Whether they include a value or a part of it.
    pub fn has_part_of(&self, value: Cursor) -> bool {
        self.offsets.range(value.span().start..value.span().end).next().is_some()
    }

    /// Whether the last applied manifest mentions a name anywhere; `None` if the object does not record one.
    pub fn was_applied(&self, name: &str) -> Option<bool> {
        Some(self.last_applied.as_ref()?.contains(&format!("\"{name}\"")))
    }

    pub fn last_applied(&self) -> Option<Value> {
        serde_json::from_str(self.last_applied.as_ref()?).ok().filter(Value::is_object)
    }

    /// Adds a field, whatever its value.
    pub fn add_if(&mut self, field: Field, condition: bool) {
        if condition
            && !field.is_set()
            && let Some(live) = field.live
        {
            self.offsets.insert(live.span().start);
        }
    }

    /// Adds a field if it has this value, given as JSON.
    pub fn default(&mut self, field: Field, json: &str) {
        let sorted = |json: &str| Some(serde_json::from_str::<Value>(json).ok()?.to_string());
        let live = field.live.and_then(|live| sorted(live.json()));
        self.add_if(field, live.is_some() && live == sorted(json));
    }

    /// Adds a field if it has the number, quantity or string that the manifest has in `source`.
    pub fn copy(&mut self, field: Field, source: Field) {
        let canonical = |value: Option<Cursor>| {
            let written = value?.written()?;
            Some(quantity_in_base_units(&written).unwrap_or(written))
        };
        self.add_if(field, source.is_set() && canonical(field.live) == canonical(source.manifest));
    }
}

/// Whether an object was read from a cluster.
pub fn is_live_object(object: Cursor) -> bool {
    let has_metadata = |name: &str| object.get("metadata").and_then(|metadata| metadata.get(name)).is_some();
    ["uid", "resourceVersion", "creationTimestamp", "managedFields"].into_iter().any(has_metadata)
        || object.get("status").is_some_and(has_nonzero_value)
}

/// Generators write a status such as `{"loadBalancer": {}}`.
fn has_nonzero_value(status: Cursor) -> bool {
    let (document, root) = status.location();
    let mut values = document.descendants(root).map(|node| Cursor::at(document, node));
    values.any(|value| !value.is_container() && !value.is_zero())
}
