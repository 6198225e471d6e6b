//! Reduces the state to the differences that a provider lists.
//!
//! The state has generated keys and normalized values that the provider's diff ignores. Unless the diff lists such a value or the
//! program edits it, the input takes its place. With inputs `{d: {n: 2}}` and a diff of `d.n`, the state `{d: {n: "2", id: "v"}}`
//! becomes `{d: {n: "2"}}`.

use crate::schema::DiffKind;
use indexmap::IndexMap;
use json_diff::json::{self, Document, Limits, NodeId, NodeKind, Source};
use json_diff::path::{Path, Step};
use json_diff::pulumi_value;
use std::borrow::Cow;
use std::collections::BTreeMap;

/// Deeper values are compared whole.
const MAX_DEPTH: u32 = 32;

/// A listed difference, relative to a value.
type Listed<'p> = (&'p [Step], DiffKind);

/// Takes the state, the old inputs and the new inputs. Returns `None` if nothing changes. The result has no source positions.
pub fn listed_state(
    documents: [&Document; 3],
    diff: &[(Path, DiffKind)],
    limits: Limits,
) -> Option<Document> {
    let listed: Vec<Listed> = diff.iter().map(|(path, kind)| (&path.0[..], *kind)).collect();
    let roots = documents.map(|document| Some(SideValue { document, node: document.root() }));
    let Cow::Owned(text) = baseline(roots, &listed, 0)? else { return None };
    let (source, span) = Source::with_tail(String::new(), &[&text]);
    pulumi_value::read_part(&source, span, limits).ok()
}

#[derive(Clone, Copy)]
struct SideValue<'d> {
    document: &'d Document,
    node: NodeId,
}

impl<'d> SideValue<'d> {
    fn raw(self) -> &'d str {
        self.document.raw(self.node)
    }

    fn is(self, kind: NodeKind) -> bool {
        self.document.kind(self.node) == kind && !pulumi_value::is_special(self.document, self.node)
    }

    fn members(self) -> IndexMap<String, SideValue<'d>> {
        let members = self.is(NodeKind::Map).then(|| self.document.members(self.node)).into_iter().flatten();
        members
            .map(|member| (self.document.text(member.key), SideValue { node: member.value, ..self }))
            .collect()
    }

    fn elements(self) -> Vec<SideValue<'d>> {
        let elements =
            self.is(NodeKind::List).then(|| self.document.elements(self.node)).into_iter().flatten();
        elements.map(|node| SideValue { node, ..self }).collect()
    }
}

/// The JSON to compare the new input with; `None` if it is absent.
fn baseline<'d>(values: [Option<SideValue<'d>>; 3], listed: &[Listed], depth: u32) -> Option<Cow<'d, str>> {
    let [state, old, new] = values;
    let [stored, before, after] = values.map(|value| value.map(SideValue::raw));
    let are = |kind| [state, new].iter().all(|value| value.is_some_and(|value| value.is(kind)));
    if listed.is_empty() && depth > 0 {
        // Where the provider lists no difference, use the old input if it is unedited, or if the state lacks
        // the value. Also use it for an edited list, whose indexes may not match those of the state.
        let is_other_list = are(NodeKind::List) && stored != after;
        if before == after || stored.is_none() || is_other_list {
            return before.map(Cow::Borrowed);
        }
    }
    let can_descend = depth < MAX_DEPTH && listed.iter().all(|(steps, _)| !steps.is_empty());
    let can_descend_old = old.is_none_or(|old| old.is(NodeKind::Map) || old.is(NodeKind::List));
    if can_descend && can_descend_old && are(NodeKind::Map) {
        return of_maps(values, listed, depth);
    }
    let is_by_element = can_descend && can_descend_old && are(NodeKind::List) && !listed.is_empty();
    // The state may hold a secret input in plain text, so for an edited secret use the marked old input.
    let was_marked =
        before != after && old.is_some_and(|old| !old.document.marks_within(old.node).is_empty());
    let whole = if was_marked { before } else { stored };
    is_by_element.then(|| of_lists(values, listed, depth)).flatten().or(whole.map(Cow::Borrowed))
}

fn of_maps<'d>(values: [Option<SideValue<'d>>; 3], listed: &[Listed], depth: u32) -> Option<Cow<'d, str>> {
    let sides @ [state, old, new] = &values.map(|value| value.map_or_default(SideValue::members));
    let below = by_first_step(listed);
    let (mut members, mut is_changed) = (Vec::new(), false);
    for key in state.keys().chain(old.keys().filter(|key| !state.contains_key(*key))) {
        let values = sides.each_ref().map(|side| side.get(key).copied());
        let stored = values[0].map(|value| Cow::Borrowed(value.raw()));
        // Keep a top-level output as the state has it: it is never compared, and later stages need it.
        let is_output = depth == 0 && !old.contains_key(key) && !new.contains_key(key);
        let listed = below.get(&Step::Key(key.clone())).map_or(&[][..], Vec::as_slice);
        let value = if is_output { stored.clone() } else { baseline(values, listed, depth + 1) };
        is_changed |= value != stored;
        members.extend(value.map(|value| format!("{}:{value}", json::quoted(key))));
    }
    Some(if is_changed { format!("{{{}}}", members.join(",")).into() } else { values[0]?.raw().into() })
}

/// A removed element has its index in the state, and an added one in the inputs. The elements that the diff does not list are matched
/// in order. Returns `None` if their numbers differ.
fn of_lists<'d>(values: [Option<SideValue<'d>>; 3], listed: &[Listed], depth: u32) -> Option<Cow<'d, str>> {
    let [state, old, new] = values.map(|value| value.map_or_default(SideValue::elements));
    let below = by_first_step(listed);
    let listed_at = |index: usize, of_other_side: [DiffKind; 2]| {
        let listed = below.get(&Step::Index(index.try_into().ok()?))?;
        let is_other = |(steps, kind): &Listed| steps.is_empty() && of_other_side.contains(kind);
        (!listed.iter().all(is_other)).then_some(listed)
    };
    let mut unlisted = (0..new.len())
        .filter(|index| listed_at(*index, [DiffKind::Delete, DiffKind::DeleteReplace]).is_none());
    let mut elements = Vec::new();
    for (index, stored) in state.iter().enumerate() {
        if let Some(listed) = listed_at(index, [DiffKind::Add, DiffKind::AddReplace]) {
            let values = [Some(*stored), old.get(index).copied(), new.get(index).copied()];
            elements.push(baseline(values, listed, depth + 1)?);
        } else {
            elements.push(old.get(unlisted.next()?).unwrap_or(stored).raw().into());
        }
    }
    unlisted.next().is_none().then(|| format!("[{}]", elements.join(",")).into())
}

fn by_first_step<'p>(listed: &[Listed<'p>]) -> BTreeMap<&'p Step, Vec<Listed<'p>>> {
    let mut below: BTreeMap<_, Vec<_>> = BTreeMap::new();
    for (steps, kind) in listed {
        if let Some((first, rest)) = steps.split_first() {
            below.entry(first).or_default().push((rest, *kind));
        }
    }
    below
}
