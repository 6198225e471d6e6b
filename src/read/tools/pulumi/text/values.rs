//! Rebuilds old and new JSON from printed properties, and records what the text leaves out.

use super::lists::{JsonSides, PrintedList};
use super::tree::{PrintedProperty, PropertyValue};
use crate::model::ResourceChange;
use crate::read::tools::common::hidden_members::{add_hidden_members, hidden_value, without_marker};
use crate::read::tools::common::literal::{go_string, is_redacted};
use crate::read::tools::common::text_plan::{SENSITIVE, UNKNOWN};
use crate::schema::{Action, Event};
use json_diff::json::quoted;
use json_diff::path::{Path, PathSyntax, Step};
use std::collections::BTreeSet;

/// Per resource. It bounds the memory that a few large indexes can take.
const MAX_SKIPPED_ITEMS: usize = 1000;

/// Returns the old and new object.
pub fn object_sides(properties: &[PrintedProperty], change: &mut ResourceChange) -> [String; 2] {
    SideBuilder::new(change).object(properties, "")
}

/// Returns the old and new value of one property, which takes two entries if its shape changes.
pub fn value_sides(entries: &[PrintedProperty], change: &mut ResourceChange) -> JsonSides {
    SideBuilder::new(change).member(entries, "")
}

/// Groups `- key` with the `+ key` that follows it.
pub fn members<'p, 't>(
    properties: &'p [PrintedProperty<'t>],
) -> impl Iterator<Item = &'p [PrintedProperty<'t>]> {
    properties
        .chunk_by(|first, second| first.key == second.key && (first.marker, second.marker) == ("-", "+"))
}

/// Whether there are properties, and each is unchanged or has the same visible value on both sides.
pub fn are_printed_alike(properties: &[PrintedProperty]) -> bool {
    use PropertyValue::{Container, Json, String};
    let is_alike = |property: &PrintedProperty| match (property.marker, &property.value, &property.new_value)
    {
        ("~" | "", String(old), Some(String(new))) => old == new && !is_redacted(old),
        ("~" | "", Json(old), Some(Json(new))) => old == new && ![SENSITIVE, UNKNOWN].contains(old),
        ("", Container { children, .. }, None) => children.is_empty() || are_printed_alike(children),
        ("~", Container { children, encoding: None, .. }, None) => {
            children.iter().any(|child| child.marker == "~") && are_printed_alike(children)
        }
        ("", value, None) => !matches!(value, Json(UNKNOWN) | PropertyValue::Undisplayed),
        _ => false,
    };
    !properties.is_empty() && properties.iter().all(is_alike)
}

struct SideBuilder<'c> {
    change: &'c mut ResourceChange,
    steps: Vec<Step>,
    /// Inside a decoded string: the length of that string's path.
    decoded_depth: Option<usize>,
    skipped_items: usize,
    /// The properties that are marked as changed, although both values are visible and equal.
    printed_alike: BTreeSet<Path>,
}

impl SideBuilder<'_> {
    fn new(change: &mut ResourceChange) -> SideBuilder<'_> {
        SideBuilder {
            change,
            steps: Vec::new(),
            decoded_depth: None,
            skipped_items: 0,
            printed_alike: BTreeSet::new(),
        }
    }

    /// Whether an unmarked value is part of what the step adds or removes. A deletion lists it only where a list would look shorter.
    fn lists_unmarked_value(&self) -> bool {
        match self.change.stated_action() {
            Some(Action::Create) => true,
            Some(Action::Delete) => matches!(self.steps.last(), Some(Step::Index(_))),
            _ => false,
        }
    }

    fn path(&self) -> Path {
        Path(self.steps[..self.decoded_depth.unwrap_or(self.steps.len())].to_vec())
    }

    /// Returns the old and new JSON of a list or object. `inherited` is the marker of a value that is added
    /// or removed as a whole, and otherwise empty.
    fn container(&mut self, children: &[PrintedProperty], is_list: bool, inherited: &str) -> [String; 2] {
        if is_list { self.list(children, inherited) } else { self.object(children, inherited) }
    }

    fn object(&mut self, children: &[PrintedProperty], inherited: &str) -> [String; 2] {
        let mut sides = [Vec::new(), Vec::new()];
        for entries in members(children) {
            let key = entries[0].key;
            self.steps.push(Step::Key(key.to_owned()));
            let values = self.member(entries, inherited);
            // Older providers print a real value as `<null>`. A null member compares as absent, so record a
            // change with a hidden value, or it would be lost.
            if inherited.is_empty() && self.decoded_depth.is_none() && is_lone_null(&values) {
                self.change.printed.valueless_changes.push((self.path(), Event::ValueHidden));
            }
            self.steps.pop();

            for (side, value) in sides.iter_mut().zip(values) {
                side.extend(value.map(|value| format!("{}:{value}", quoted(key))));
            }
        }
        sides.map(|side| format!("{{{}}}", side.join(",")))
    }

    fn list(&mut self, children: &[PrintedProperty], inherited: &str) -> [String; 2] {
        let mut list = PrintedList::default();
        let mut next_index: u32 = 0;
        for entries in members(children) {
            let index = entries[0].key.trim_matches(['[', ']']).parse().unwrap_or(next_index);
            self.skip_items(&mut list, index.saturating_sub(next_index) as usize);
            next_index = index.saturating_add(1);

            self.steps.push(Step::Index(index.into()));
            let mut values = self.member(entries, inherited);
            if values[0] != values[1] {
                self.drop_printed_alike();
            }
            if inherited.is_empty() && may_hide_members(&entries[0]) {
                values.iter_mut().flatten().for_each(|json| add_hidden_members(json, list.0.len()));
            }
            self.steps.pop();
            list.0.push(values);
        }

        let is_edited = inherited.is_empty() && children.iter().any(|child| !child.marker.is_empty());
        // Treat an edited list as whole only if it shows a kept element: `- [0]` alone does not say that the
        // list becomes empty. A decoded string needs none, as it is printed with its unchanged elements.
        let has_start = list.has_kept_element() || self.decoded_depth.is_some();
        if !is_edited || (has_start && list.is_whole()) { list.joined() } else { list.with_gaps() }
    }

    fn skip_items(&mut self, list: &mut PrintedList, count: usize) {
        if count > MAX_SKIPPED_ITEMS - self.skipped_items {
            self.change.printed.is_redacted = true;
            let path = self.path();
            self.change.printed.gaps.unindexed_lists.insert(path);
            list.0.push([None, None]);
            return;
        }
        self.skipped_items += count;
        list.0.resize(list.0.len() + count, [None, None]);
    }

    /// In an element that really changes, `22 => 22` is only how Pulumi prints the other members.
    fn drop_printed_alike(&mut self) {
        let element = self.path();
        let ResourceChange { printed, replace_paths, .. } = &mut *self.change;
        let is_forcing = |path: &Path| replace_paths.iter().any(|forcing| forcing == path);
        printed.valueless_changes.retain(|(path, _)| {
            !(element.contains(path) && self.printed_alike.contains(path)) || is_forcing(path)
        });
    }

    /// `inherited` is the marker of an enclosing value that is added or removed as a whole.
    fn member(&mut self, entries: &[PrintedProperty], inherited: &str) -> JsonSides {
        let valueless_before = self.change.printed.valueless_changes.len();
        let (mut old, mut new) = (None, None);
        let mut is_marked = false;
        for entry in entries {
            let marker = match entry.marker {
                _ if !inherited.is_empty() => inherited,
                "" if entry.new_value.is_some() => "~",
                marker => marker,
            };
            let [before, after] = self.entry(entry, marker);
            (old, new) = (old.or(before), new.or(after));
            is_marked |= !marker.is_empty();
            self.change.replace_paths.extend(entry.forces_replacement.then(|| self.path()));
        }

        let has_secret = || old.as_ref().is_some_and(|json| json.contains(SENSITIVE));
        if is_marked
            && old == new
            && self.change.printed.valueless_changes.len() == valueless_before
            && !has_secret()
        {
            self.change.printed.valueless_changes.push((self.path(), Event::ValueHidden));
            if self.decoded_depth.is_none() && are_printed_alike(entries) {
                self.printed_alike.insert(self.path());
            }
        }
        [old, new]
    }

    fn entry(&mut self, entry: &PrintedProperty, marker: &str) -> JsonSides {
        match (&entry.value, &entry.new_value) {
            (PropertyValue::Undisplayed, _) => {
                // At the top level, a key that `hideDiffs` hides is printed as a whole path, so
                // parse it as one.
                let printed = if self.steps.len() == 1 {
                    Path::parse(entry.key, PathSyntax::Engine).ok()
                } else {
                    None
                };
                self.change
                    .printed
                    .valueless_changes
                    .push((printed.unwrap_or_else(|| self.path()), Event::ValueHidden));
                [None, None]
            }
            (old, Some(new)) => {
                let unquoted = requoted_document(old).zip(requoted_document(new));
                let (old, new) = unquoted.as_ref().map_or((old, new), |(old, new)| (old, new));
                let [old, _] = self.value(old, "-");
                let [_, new] = self.value(new, "+");
                [old, new]
            }
            (value, None) => self.value(value, marker),
        }
    }

    fn value(&mut self, value: &PropertyValue, marker: &str) -> JsonSides {
        let [old, new] = match value {
            PropertyValue::Undisplayed => return [None, None],
            // Leave out a secret or unknown value without a marker. It is unchanged, but its placeholders
            // would not compare as equal.
            PropertyValue::Json(SENSITIVE | UNKNOWN) if marker.is_empty() && !self.lists_unmarked_value() => {
                return [None, None];
            }
            PropertyValue::Omitted => {
                let path = self.path();
                self.change.printed.inexact_paths.push(path.clone());
                self.change.printed.redacted_paths.push(path);
                [hidden_value(), hidden_value()]
            }
            PropertyValue::Json(json) => [*json; 2].map(str::to_owned),
            PropertyValue::String(text) | PropertyValue::Excerpt(text) => {
                if matches!(value, PropertyValue::Excerpt(_)) || is_redacted(text) {
                    self.change.printed.inexact_paths.push(self.path());
                    self.change.printed.is_redacted |= !marker.is_empty();
                }
                [text; 2].map(|text| quoted(&without_marker(text)))
            }
            PropertyValue::Container { is_list, encoding, children } => {
                self.nested(children, *is_list, *encoding, marker)
            }
        };
        [(marker != "+").then_some(old), (marker != "-").then_some(new)]
    }

    /// Returns the old and new JSON of a nested value, and records what its text may omit. `encoding` is set
    /// if Pulumi decoded the value from a string, as in `(json) {`.
    fn nested(
        &mut self,
        children: &[PrintedProperty],
        is_list: bool,
        encoding: Option<&str>,
        marker: &str,
    ) -> [String; 2] {
        if marker == "~" || encoding.is_some() {
            self.change.printed.inexact_paths.push(self.path());
        }
        if marker == "~" {
            let path = self.path();
            let gaps = &mut self.change.printed.gaps;
            let partial = if is_list { &mut gaps.partial_lists } else { &mut gaps.partial_objects };
            partial.insert(path);
        }

        // Values that look equivalent may still differ in two cases, so set `is_redacted`: decoding YAML
        // drops comments such as `#cloud-config`, and a removal with an addition in a list can hide a move.
        let has_lone =
            |marker| members(children).any(|entries| matches!(entries, [entry] if entry.marker == marker));
        let may_drop_comments = !marker.is_empty() && encoding.is_some_and(|encoding| encoding != "json");
        let may_hide_move = is_list && has_lone("-") && has_lone("+");
        self.change.printed.is_redacted |= may_drop_comments || may_hide_move;

        let inherited = if marker == "~" { "" } else { marker };
        if encoding.is_none() || self.decoded_depth.is_some() {
            return self.container(children, is_list, inherited);
        }

        // Encode the decoded value as a string again, because types and order matter inside an
        // embedded document.
        self.decoded_depth = Some(self.steps.len());
        let sides = self.container(children, is_list, inherited);
        self.decoded_depth = None;
        sides.map(|json| quoted(&json))
    }
}

fn is_lone_null(values: &JsonSides) -> bool {
    matches!(values, [Some(json), None] | [None, Some(json)] if json == "null")
}

/// An edited object lists either all of its unchanged members or none.
fn may_hide_members(element: &PrintedProperty) -> bool {
    let PropertyValue::Container { is_list: false, children, .. } = &element.value else { return false };
    element.marker == "~" && children.iter().all(|child| !child.marker.is_empty())
}

/// Pulumi quotes JSON and YAML strings twice when only their formatting differs.
fn requoted_document(value: &PropertyValue) -> Option<PropertyValue<'static>> {
    let PropertyValue::String(text) = value else { return None };
    let (inner, rest) = go_string(text)?;
    let is_document = inner.trim_start().starts_with(['{', '[']) || inner.contains('\n');
    (rest.is_empty() && is_document).then(|| PropertyValue::String(inner.into_owned()))
}
