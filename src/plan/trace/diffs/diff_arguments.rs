//! Writes the two arguments of a dynamic provider's `diff` as documents, for the editors of the live page.
//!
//! ```text
//! outputs   {"__provider": "…", "size": "3", "token": "t-1"}   old        {"size": "3", "token": "[secret]"}
//! inputs    {"__provider": "…", "size": 3, "token": <secret>}  new        {"size": 3, "token": "[secret]"}
//! replaces  ["size", "token"]                                  immutable  ["size"]
//! ```
//!
//! A value that a report redacts, even in part or on one side only, becomes Pulumi's mask. Two masks are not
//! comparable, whereas two partly redacted strings would pass for equal.

use crate::model::{ChangeValues, ResourceChange, SideSpans};
use crate::plan::trace::ReviewedPlan;
use crate::plan::trace::id::ChangeId;
use crate::plan::trace::values::attribute_values::{MAX_DEPTH, values_of_side};
use crate::providers::quirks::fold_name;
use crate::resource::{Documents, ReviewedResource};
use crate::schema::Classification;
use crate::secrets::{Redact, redact_fields};
use indexmap::IndexMap;
use json_diff::json::{self, Document, NodeId};
use json_diff::path::{Path, PathSyntax, Step};
use json_diff::pulumi_value::MASK;
use json_diff::sort::Gather;
use resource_diff::engine_keys::is_engine_key_in_state;
use resource_diff::mismatch::is_lossless_mismatch;
use resource_diff::syntax::cursor::Cursor;
use resource_diff::syntax::embedded::read_container;
use serde::Serialize;
use std::collections::BTreeSet;

/// Generated code records the names of the inputs under this key of the state.
const INPUT_KEYS: &str = "_inputKeys";

/// Under this key, it records the values that the service has displaced.
const EARLIER_VALUES: &str = "_earlierValues";

#[derive(Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct DiffArguments {
    /// The state, as indented JSON.
    old: String,
    /// The new inputs, likewise.
    new: String,
    /// The paths of the inputs that force replacement, and for which the state holds another value.
    immutable: Vec<String>,
}

redact_fields! {
    DiffArguments: old new immutable;
}

impl ReviewedPlan {
    /// `None` unless the resource is dynamic, and the input has its whole state and new inputs.
    pub fn diff_arguments(&self, id: ChangeId) -> Option<DiffArguments> {
        let change = self.change(id)?;
        let ChangeValues::Pair(sides) = &change.values else { return None };
        if !change.is_dynamic() || !sides.is_state || change.has_elided_values() {
            return None;
        }

        // A report adds the removed inputs to the state, but `diff` does not get them. So review the resource
        // again without them, and apply the masks of both reviews.
        let reported = self.resource(id)?;
        let values = ChangeValues::Pair(SideSpans { removed_inputs: Vec::new(), ..sides.clone() });
        let stored = ResourceChange { values, ..change.clone() };
        let reviewed = self.inputs.review_change(&stored, &self.resources[id].effects).ok()?;
        let reviewed = reviewed.with_secrets(self.secret_texts(), 0);

        let mut masks = Masks::default();
        masks.add_values(change, &reported);
        masks.add_values(change, &reviewed);
        masks.add_differences(&reviewed);
        masks.add_echoes(&reviewed.documents);

        let forcing = change.replace_paths.iter().filter(|path| holds_other_value(&reviewed, path));
        Some(DiffArguments {
            old: masks.document(&reviewed.documents.old)?,
            new: masks.document(&reviewed.documents.new)?,
            immutable: forcing.map(Path::to_string).collect(),
        })
    }
}

fn is_bookkeeping(key: &str) -> bool {
    is_engine_key_in_state(key) || key == INPUT_KEYS || key == EARLIER_VALUES
}

/// Whether both sides have a value for an input, and the two are known to differ.
fn holds_other_value(reviewed: &ReviewedResource, path: &Path) -> bool {
    let is_set = |side: &Document| path.find(side).is_some_and(|node| side.raw(node) != "null");
    if path.keys().any(is_bookkeeping) || !is_set(&reviewed.documents.old) || !is_set(&reviewed.documents.new)
    {
        return false;
    }

    reviewed.differences().iter().any(|each| {
        let is_opaque = matches!(each.class, Classification::Masked | Classification::Unknown);
        each.site.is_some() && !is_opaque && path.contains(&each.path)
    })
}

/// The values to replace with a mask.
#[derive(Default)]
struct Masks {
    /// These apply to both sides.
    paths: BTreeSet<String>,
    /// The offsets of values in the input. In a shifted list, the two values of a difference have no common
    /// path.
    starts: BTreeSet<u32>,
}

impl Masks {
    /// Adds the values that are secret by themselves.
    fn add_values(&mut self, change: &ResourceChange, reviewed: &ReviewedResource) {
        for is_new in [false, true] {
            let values = values_of_side(change, reviewed, is_new).into_iter();
            self.paths.extend(values.filter(|each| each.value.masked.is_some()).map(|each| each.path));
        }
    }

    /// Adds those that are secret because of the other side, such as a value whose hash the state holds.
    fn add_differences(&mut self, reviewed: &ReviewedResource) {
        for (_, context) in reviewed.decision().sites.contexts(|_| true) {
            if reviewed.explained.masking.reason(&context).is_none() {
                continue;
            }

            let sides: [(&Document, &Document, Option<NodeId>); 2] = [
                (&reviewed.documents.old, context.documents.old, context.old),
                (&reviewed.documents.new, context.documents.new, context.new),
            ];
            for (whole, document, node) in sides {
                let Some(value) = node.map(|node| Cursor::at(document, node)) else { continue };
                if value.is_in(whole) {
                    self.starts.insert(value.span().start);
                } else {
                    // The value is inside a string that a rule decoded, so it has no position in the
                    // document. Mask the whole property.
                    self.paths.insert(Path(vec![Step::Key(context.property())]).to_string());
                }
            }
        }
    }

    /// Adds the outputs that have a secret's name, at any depth and in any spelling. A provider may store the
    /// service's response, and Pulumi masks only the output of exactly that name.
    fn add_echoes(&mut self, Documents { old, new, .. }: &Documents) {
        let names = self.secret_names();

        let mut pending = vec![(old.root(), Some(new.root()))];
        while let Some((stored, input)) = pending.pop() {
            let inputs = input.map_or_default(|input| children(Cursor::at(new, input)));
            for (step, child) in children(Cursor::at(old, stored)) {
                let (value, input) = (Cursor::at(old, child), inputs.get(&step).copied());
                // Do not mask an output that only repeats its input. An input with another value does not
                // exempt it: that may be a placeholder, such as `""`, for the response.
                let is_input = input
                    .map(|input| new.raw(input))
                    .is_some_and(|json| json == value.json() || is_lossless_mismatch(value.json(), json));
                let has_name = matches!(&step, Step::Key(key) if names.contains(&fold_name(key)));

                if !is_input && (has_name || embeds_key(value, &names)) {
                    self.starts.insert(value.span().start);
                }
                pending.push((child, input));
            }
        }
    }

    /// The last key of each masked path, folded.
    fn secret_names(&self) -> BTreeSet<String> {
        let paths = self.paths.iter().filter_map(|path| Path::parse(path, PathSyntax::Own).ok());
        let secrets = paths.filter(|path| !path.keys().any(is_bookkeeping));
        secrets.filter_map(|path| path.keys().last().map(fold_name)).gather()
    }

    /// `None` if the document is absent, or masked whole.
    fn document(&self, document: &Document) -> Option<String> {
        let text = self.json(Cursor::root(document), &mut Path::default());
        text.starts_with('{').then_some(text)
    }

    fn json(&self, value: Cursor, path: &mut Path) -> String {
        let span = value.span();
        let is_whole = !value.is_container() || path.0.len() >= MAX_DEPTH;
        let end = if is_whole { span.end } else { span.start + 1 };
        if self.paths.contains(&path.to_string()) || self.starts.range(span.start..end).next().is_some() {
            return json::quoted(MASK);
        }
        if is_whole {
            return value.json().to_owned();
        }

        let indent = "  ".repeat(path.0.len());
        let mut lines = Vec::new();
        for (step, child) in children(value) {
            let label = if let Step::Key(key) = &step { json::quoted(key) + ": " } else { String::new() };
            path.0.push(step);
            lines
                .push(format!("{indent}  {label}{}", self.json(Cursor::at(value.location().0, child), path)));
            path.0.pop();
        }

        let (open, close) = if value.is_map() { ('{', '}') } else { ('[', ']') };
        if lines.is_empty() {
            return format!("{open}{close}");
        }
        format!("{open}\n{}\n{indent}{close}", lines.join(",\n"))
    }
}

/// Whether a string holds JSON with one of these folded keys.
fn embeds_key(value: Cursor, names: &BTreeSet<String>) -> bool {
    let Some(inner) = value.text().and_then(read_container) else { return false };
    let mut members = inner.descendants(inner.root()).flat_map(|node| Cursor::at(&inner, node).members());
    members.any(|(key, _)| names.contains(&fold_name(&key)))
}

/// The members or elements of a value. The last duplicate key wins.
fn children(value: Cursor) -> IndexMap<Step, NodeId> {
    let members = value.members().filter(|(key, _)| !is_bookkeeping(key));
    let members = members.map(|(key, member)| (Step::Key(key), member));
    let elements = (0..).map(Step::Index).zip(value.elements());
    members.chain(elements).map(|(step, child)| (step, child.location().1)).collect()
}
