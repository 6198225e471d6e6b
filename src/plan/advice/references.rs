//! Lists the possible sources of a retyped value, for its fix.
//!
//! In `{ port = local.port, proto = "tcp" }`, the plan does not show which member the reference supplies. So
//! `local.port` is no cause, and the fix only lists it.

use super::attributes::{Selection, push_new};
use crate::model::{ATTRIBUTES, AttributeTrace, TracedOrigin};
use crate::plan::trace::CausalAttribute;
use crate::resource::Documents;
use crate::schema::{EditSource, ValueType};
use json_diff::json::Document;
use json_diff::path::{Path, Step};
use json_diff::pulumi_value::type_of;
use resource_diff::syntax::cursor::Cursor;

const MAX_REFERENCES: usize = 3;

impl Selection<'_> {
    /// The values that the expressions depend on. Empty if they are many, or if the list would point away from
    /// the one at fault.
    pub fn references(&self) -> Vec<EditSource> {
        let Some(written) = &self.changed.change.written else { return Vec::new() };

        let mut references = Vec::new();
        for attribute in &self.attributes {
            let Some(trace) = written.trace(&attribute.path().0) else { continue };
            if may_come_from_unlisted(trace, self.new_json(attribute)) {
                return Vec::new();
            }

            for source in trace.ends().filter_map(listed) {
                push_new(&mut references, source.clone());
            }
        }
        if references.len() > MAX_REFERENCES { Vec::new() } else { references }
    }

    /// Whether a retyped value may have been in a list, set or map. Converting its elements does not restore that type.
    pub fn may_be_collection(&self) -> bool {
        let (change, Documents { old, new, .. }) = (self.changed.change, &self.changed.reviewed.documents);
        self.attributes.iter().any(|attribute| {
            let (path, name) = (attribute.path(), attribute.path().first_name());
            let may_be_supplied = match &change.written {
                Some(written) => written
                    .trace(&path.0)
                    .is_some_and(|trace| may_come_from_collection(trace, self.new_json(attribute))),
                None => is_whole_list_retyped(new, path),
            };
            let mut values = old.member(old.root(), &name).into_iter().flat_map(|node| old.descendants(node));

            ATTRIBUTES.is_untyped(&change.r#type, &name)
                && may_be_supplied
                && values.any(|node| has_one_element_type(Cursor::at(old, node)))
        })
    }

    fn new_json(&self, attribute: &CausalAttribute) -> &str {
        let new = &self.changed.reviewed.documents.new;
        attribute.path().find(new).map_or("", |node| new.raw(node))
    }
}

/// A module's input may be the one place that must not change, and a scalar variable says nothing about another value.
fn listed(origin: &TracedOrigin) -> Option<&EditSource> {
    origin.value.as_ref().filter(|_| !origin.is_scalar())
}

/// Whether a reference that is not listed may supply a value, which is given as JSON.
fn may_come_from_unlisted(trace: &AttributeTrace, value: &str) -> bool {
    let may_supply = |origin: &TracedOrigin| match origin.constant {
        Some(_) if value.starts_with(['[', '{']) => !origin.is_scalar(),
        Some(_) => holds(origin, value),
        // The input has an expression. If that reads an output, the output is listed.
        None => trace.outputs.iter().all(|output| output.argument != origin.argument),
    };
    let mut unlisted = trace.origins.iter().filter(|origin| listed(origin).is_none());

    !trace.other_references.is_empty() || !trace.unset.is_empty() || unlisted.any(may_supply)
}

/// Whether a reference may be a collection, and no scalar variable has the value.
fn may_come_from_collection(trace: &AttributeTrace, value: &str) -> bool {
    let (scalars, others): (Vec<_>, Vec<_>) = trace.ends().partition(|origin| origin.is_scalar());
    let may_be_collection = !others.is_empty() || trace.has_other_value() || !trace.unset.is_empty();
    may_be_collection && !scalars.iter().any(|origin| holds(origin, value))
}

/// Plan text has no references. There, the sign is a list at or around the path whose elements all have the new type.
fn is_whole_list_retyped(new: &Document, Path(steps): &Path) -> bool {
    let list = match &steps[..] {
        [list @ .., Step::Index(_)] => list,
        whole => whole,
    };
    let list = Path(list.to_vec()).find(new).map(|node| Cursor::at(new, node));
    list.is_some_and(|list| list.has_elements() && has_one_element_type(list))
}

fn holds(origin: &TracedOrigin, scalar: &str) -> bool {
    origin.recorded_scalars().is_some_and(|scalars| scalars.contains(scalar.trim_matches('"')))
}

/// Only a tuple or an object can hold values of several types.
fn has_one_element_type(value: Cursor) -> bool {
    let elements = value.elements().chain(value.members().map(|(_, member)| member));
    let types = elements.map(Cursor::location).map(|(document, node)| type_of(document, node));
    let types: Vec<ValueType> = types.filter(|each| *each != ValueType::Null).collect();

    value.is_container() && types.iter().all(|each| *each == types[0])
}
