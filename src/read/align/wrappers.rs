//! Unwraps the entries that state their own type, and merges the two levels on which Azure and Databricks keep attributes.

use super::nested::{is_tainted, wraps};
use super::{AlignedPair, NEW, OLD};
use crate::providers::facts::{AppliedFacts, StatedType, Trait, TypeFacts, of_wrapper, table_key};
use crate::providers::quirks::fold_name;
use json_diff::path::{Path, Step};
use resource_diff::syntax::cursor::Cursor;
use std::collections::BTreeSet;

/// Where an Azure resource and a Databricks job keep most attributes. Their CLIs and providers also use a flat form.
const NESTED: [&str; 2] = [AZURE_NESTED, "settings"];
const AZURE_NESTED: &str = "properties";

/// The keys that Azure keeps outside `properties`.
const AZURE_KEYS: [&str; 8] = ["name", "location", "tags", "sku", "kind", "identity", "zones", "plan"];

/// A state entry, an export entry or a template resource.
struct Wrapper {
    stated: StatedType,
    /// The path of the attributes.
    path: Path,
}

impl Wrapper {
    fn read(root: Cursor) -> Option<Wrapper> {
        let stated = of_wrapper(root)?;
        let first = |step: &Step| if *step == Step::AnyElement { Step::Index(0) } else { step.clone() };
        let path = Path(stated.roots.first()?.0.iter().map(first).collect());
        let is_single = root.elements_of("instances").len() <= 1;
        (is_single && !is_tainted(root) && value_at(root, &path)?.is_map())
            .then_some(Wrapper { stated, path })
    }
}

fn value_at<'d>(root: Cursor<'d>, path: &Path) -> Option<Cursor<'d>> {
    path.0.iter().try_fold(root, |value, step| match step {
        Step::Key(key) => value.get(key),
        _ => value.elements().next(),
    })
}

/// Whether two objects have a key in common, in any spelling.
fn share_key(a: Cursor, b: Cursor) -> bool {
    let names: BTreeSet<String> = a.members().map(|(key, _)| fold_name(&key)).collect();
    b.members().any(|(key, _)| names.contains(&fold_name(&key)))
}

/// An object under one of the `NESTED` keys, whose members the other document has at the top level.
struct NestedAttributes<'d> {
    name: &'static str,
    side: usize,
    key: Cursor<'d>,
    inner: Cursor<'d>,
}

fn find_nested<'d>(roots: [Cursor<'d>; 2], applied: Option<&AppliedFacts>) -> Option<NestedAttributes<'d>> {
    for name in NESTED {
        for (side, other) in [(OLD, NEW), (NEW, OLD)] {
            let entry = roots[side].entries().rfind(|(key, _)| key.str().is_some_and(|key| key == name));
            let Some((key, inner)) = entry else { continue };

            let is_attribute = applied.is_some_and(|applied| applied.facts.root.child(name).is_some());
            let is_other_flat = !roots[other].has(name) && share_key(inner, roots[other]);
            if is_other_flat && !is_attribute && !share_key(inner, roots[side]) {
                return Some(NestedAttributes { name, side, key, inner });
            }
        }
    }
    None
}

impl AlignedPair {
    /// Replaces a wrapper with its attributes, unless the other document is wrapped alike. Returns `None` if
    /// it gives up.
    pub(super) fn unwrap(&mut self) -> Option<()> {
        let roots = self.roots();
        let wrappers = roots.map(Wrapper::read);
        let stated = wrappers.iter().flatten().next()?.stated.clone();

        let mut attributes = roots;
        for (side, other) in [(OLD, NEW), (NEW, OLD)] {
            let Some(wrapper) = &wrappers[side] else { continue };
            let is_alike = wrapper.stated.roots.iter().any(|root| roots[other].has(&root.first_name()));
            if is_alike || table_key(&wrapper.stated.name) != table_key(&stated.name) {
                return None;
            }
            attributes[side] = value_at(roots[side], &wrapper.path)?;
        }

        let [old, new] = attributes;
        let are_related = share_key(old, new) || wraps(old, new) || wraps(new, old);
        if !are_related {
            return None;
        }

        let ranges = [OLD, NEW].map(|side| (roots[side].range(), attributes[side].range()));
        for (side, (wrapper, (outer, inner))) in wrappers.into_iter().zip(ranges).enumerate() {
            let Some(Wrapper { path, .. }) = wrapper else { continue };
            let edits =
                vec![(outer.start..inner.start, String::new()), (inner.end..outer.end, String::new())];
            self.remember_names(side, &path);
            self.edit(side, edits)?;
            let message = format!("only `{path}` is compared, because the documents have different shapes");
            self.note(side, message);
            if side == NEW {
                self.new_root = path.clone();
            } else {
                self.old_root = path.clone();
            }
            self.moves.push((path, Path::default()));
        }

        self.stated = Some(StatedType { roots: vec![Path::default()], ..stated });
        Some(())
    }

    /// A state file records an untyped attribute as `{"value": …, "type": …}`. This unwraps those that the new document has bare.
    pub(super) fn unwrap_untyped(&mut self, facts: &TypeFacts) {
        let recorded = |value: Cursor| {
            let is_pair = value.entries().len() == 2 && value.has("type");
            if is_pair { value.get("value").map(Cursor::range) } else { None }
        };
        let is_from_state =
            self.moves.iter().any(|(from, _)| from.0.last() == Some(&Step::Key("attributes".to_owned())));

        let [old, new] = self.roots();
        let mut edits = Vec::new();
        for (key, value) in old.members() {
            if facts.root.child(&key).is_some_and(|attribute| attribute.is(Trait::Untyped))
                && new.get(&key).and_then(recorded).is_none()
                && let Some(inner) = recorded(value)
            {
                edits.push((value.range().start..inner.start, String::new()));
                edits.push((inner.end..value.range().end, String::new()));
            }
        }

        if is_from_state && !edits.is_empty() {
            self.edit(OLD, edits);
        }
    }

    /// Merges a nested object into the top level, if that is where the other document has its keys:
    /// `{"properties": {"a": 1}}` becomes `{"a": 1}`. Returns `None` if nothing was merged.
    pub(super) fn merge_nested(&mut self, applied: Option<&AppliedFacts>) -> Option<()> {
        let is_wrapped = !self.moves.is_empty() || self.stated.is_some();
        if is_wrapped {
            return None;
        }
        let roots = self.roots();
        let NestedAttributes { name, side, key, inner } = find_nested(roots, applied)?;

        let own_keys = roots[side].members().map(|(key, _)| key).filter(|key| key != name);
        let azure_keys = AZURE_KEYS.into_iter().filter(|key| name == AZURE_NESTED && !inner.has(key));
        let outer_keys = own_keys.chain(azure_keys.map(str::to_owned)).collect();

        let opening = key.range().start..inner.range().start + 1;
        let closing = inner.range().end - 1..inner.range().end;
        self.edit(side, vec![(opening, String::new()), (closing, String::new())])?;
        self.note(side, format!("the keys in `{name}` are compared as top-level keys"));

        let path = Path(vec![Step::Key(name.to_owned())]);
        if side == NEW {
            self.new_root = path.clone();
            self.outer_keys = outer_keys;
        } else {
            self.old_root = path.clone();
        }
        self.is_merged = true;
        self.moves.push((path, Path::default()));
        Some(())
    }
}
