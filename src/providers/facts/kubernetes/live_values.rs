//! Finds the values that only a live object has, and what its last-applied annotation says about each.
//!
//! The annotation proves a removal, by listing the value. It never proves that a value stays, because Helm or a server-side apply
//! may have set it since.

use super::field::{AddedValues, Field, identity};
use super::merging::{ListMerge, list_merge, retains_keys};
use json_diff::json::NodeKind;
use json_diff::path::{Path, Step};
use json_diff::sort::Gather;
use resource_diff::rules::STEPS;
use resource_diff::syntax::cursor::Cursor;
use serde_json::Value;
use std::collections::{BTreeMap, BTreeSet};

/// The origin of a live value that the manifest omits.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum LiveOrigin {
    /// The annotation lists it, so the user has removed it.
    Applied,
    /// The annotation lacks it, so a client-side apply keeps it.
    NeverApplied,
    /// There is no annotation.
    Unrecorded,
}

/// A list with an element that only the live object has. By position, the elements after it would all seem to change.
pub struct KeyedList {
    /// Starts at the object.
    pub path: Path,
    pub key: &'static str,
}

/// Both maps are keyed by the value's offset in the live document.
#[derive(Default)]
pub struct LiveOnlyValues {
    /// Has no value inside an atomic list.
    pub origins: BTreeMap<u32, LiveOrigin>,
    pub keyed_lists: BTreeMap<u32, KeyedList>,
}

impl LiveOnlyValues {
    pub fn find(object: Field, added: &AddedValues, has_schema: bool) -> LiveOnlyValues {
        let applied = added.last_applied();
        let mut search = LiveValueSearch {
            added,
            has_schema,
            has_annotation: applied.is_some(),
            path: Path::default(),
            found: LiveOnlyValues::default(),
        };
        search.members(object, applied.as_ref());
        search.found
    }

    /// The member by which the elements of a list are compared, if not by position.
    pub fn key_of(&self, list: Field) -> Option<&'static str> {
        Some(self.keyed_lists.get(&list.live?.span().start)?.key)
    }
}

struct LiveValueSearch<'a> {
    added: &'a AddedValues,
    has_schema: bool,
    has_annotation: bool,
    /// The path of the field that is being visited.
    path: Path,
    found: LiveOnlyValues,
}

impl LiveValueSearch<'_> {
    /// Visits a child that both documents have. `applied` is its value in the annotation.
    fn descend(&mut self, step: Step, field: Field, applied: Option<&Value>) {
        if self.path.0.len() >= STEPS {
            return;
        }

        self.path.0.push(step);
        match field.live.map(Cursor::kind) {
            Some(NodeKind::Map) => self.members(field, applied),
            Some(NodeKind::List) => self.elements(field, applied),
            _ => {}
        }
        self.path.0.pop();
    }

    fn members(&mut self, map: Field, applied: Option<&Value>) {
        let (Some(live), Some(manifest)) = (map.live, map.manifest) else { return };
        let written: BTreeMap<String, Cursor> = manifest.members().gather();
        let is_merged = !retains_keys(&self.path, self.has_schema);

        for (key, value) in live.members() {
            let applied = applied.and_then(|applied| applied.get(&key));
            if let Some(manifest) = written.get(&key) {
                self.descend(Step::Key(key), Field { live: Some(value), manifest: Some(*manifest) }, applied);
            } else if is_merged {
                self.record(value, applied);
            }
        }
    }

    fn elements(&mut self, list: Field, applied: Option<&Value>) {
        let (Some(live), Some(manifest)) = (list.live, list.manifest) else { return };
        let merge_key = match list_merge(&self.path, self.has_schema) {
            ListMerge::Atomic => return,
            ListMerge::ByKey(key) => Some(key),
            ListMerge::ByValue => None,
        };
        if let Some(key) = merge_key.filter(|key| self.needs_key(list, key)) {
            self.found.keyed_lists.insert(live.span().start, KeyedList { path: self.path.clone(), key });
        }

        let identify = |element| identity(element, merge_key);
        let written: BTreeSet<String> = manifest.elements().filter_map(identify).gather();
        let applied = applied_elements(applied, merge_key);
        for (step, element) in list.steps(self.found.key_of(list)) {
            let Some(value) = element.live else { continue };
            let Some(name) = identify(value) else { continue };

            let applied = applied.get(&name).copied();
            if !written.contains(&name) {
                self.record(value, applied);
            } else if element.manifest.and_then(identify) == Some(name) {
                self.descend(step, element, applied);
            }
        }
    }

    /// Whether the live list has a further element, and matching by key hides no change.
    fn needs_key(&self, list: Field, key: &str) -> bool {
        let Some([live, written]) = list.identities(key) else { return false };
        let in_live: BTreeSet<&String> = live.iter().gather();
        let in_manifest: BTreeSet<&String> = written.iter().gather();

        let mut elements = list.live.into_iter().flat_map(Cursor::elements).zip(&live);
        let has_further = elements.any(|(value, name)| !in_manifest.contains(name) && !self.added.has(value));

        // Matching by key would hide a reordering, which matters for variables and init containers. So
        // require the same order for the elements that both lists have.
        let kept = live.iter().filter(|name| in_manifest.contains(name));
        let keeps_order = kept.eq(written.iter().filter(|name| in_live.contains(name)));

        // If the key is a port or mount path and the manifest has a new one, it may be an edit of the live
        // element. Keep matching by position then.
        let may_be_edited = key != "name" && written.iter().any(|name| !in_live.contains(name));
        has_further && keeps_order && !may_be_edited
    }

    fn record(&mut self, value: Cursor, applied: Option<&Value>) {
        let origin = match applied {
            Some(applied) if lists(applied, value) => LiveOrigin::Applied,
            _ if self.has_annotation => LiveOrigin::NeverApplied,
            _ => LiveOrigin::Unrecorded,
        };
        self.found.origins.insert(value.span().start, origin);
    }
}

/// Whether the annotation has set a live value. `kubectl` records `annotations: {}` for a manifest without any.
fn lists(applied: &Value, live: Cursor) -> bool {
    match applied {
        Value::Null => false,
        Value::Object(members) if members.is_empty() => live.is_zero(),
        Value::Array(elements) if elements.is_empty() => live.is_zero(),
        _ => true,
    }
}

/// The elements of a list in the annotation, by their identity.
fn applied_elements<'v>(list: Option<&'v Value>, merge_key: Option<&str>) -> BTreeMap<String, &'v Value> {
    let identify = |element: &'v Value| {
        let name = merge_key.map_or(element, |key| &element[key]);
        (name.as_str().map_or_else(|| name.to_string(), str::to_owned), element)
    };
    list.and_then(Value::as_array).into_iter().flatten().map(identify).gather()
}
