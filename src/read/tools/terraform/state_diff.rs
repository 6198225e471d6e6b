//! Compares two states by resource address.

use super::profile::PROFILE;
use super::state_file::{StateObject, StateObjects, is_state, objects, outputs};
use crate::model::address::without_instances;
use crate::model::{ChangeValues, ComparedSides, Plan, ResourceChange, Section, SideSpans};
use crate::read::tools::common::builder::{DEFAULT_STACK, PlanBuilder};
use crate::read::tools::common::extract::with_marks;
use crate::schema::{Action, Format, Stated};
use crate::secrets::plain_attribute;
use indexmap::IndexMap;
use json_diff::diagnostic::{Code, Problem, Span};
use json_diff::json::{self, Decimal, Limits, NO_MARKS, NodeKind, Source};
use json_diff::path::{Path, Step};
use resource_diff::syntax::cursor::Cursor;

/// The number of leading bytes searched for a state's top-level keys.
const HEAD_LENGTH: usize = 4_000;

type ObjectPair<'s, 'd> = [Option<&'s StateObject<'d>>; 2];

/// A fast pre-check.
pub fn may_be_state(text: &[u8]) -> bool {
    let head = &text[..text.len().min(HEAD_LENGTH)];
    let has = |key: &str| json::find(head, key.as_bytes()).is_some();
    has("\"lineage\"") || (has("\"format_version\"") && !has("\"planned_values\""))
}

/// Returns the changes between two Terraform states as a plan. Returns `None` unless both inputs are states.
pub fn compare_states(old: Vec<u8>, new: Vec<u8>, limits: Limits) -> Option<Plan> {
    let [old, new] = [old, new]
        .map(|text| if text.len() <= limits.bytes as usize { Source::read(text).ok() } else { None });
    let (source, old_span, mark) = with_marks(new?, old?.trim_start_matches('\u{feff}'));
    let [old, new] =
        [old_span, source.whole()].map(|span| json::read_part(&source, span, limits, NO_MARKS).ok());
    let documents = [old?, new?];
    let states = documents.each_ref().map(Cursor::root);
    if !states.into_iter().all(is_state) {
        return None;
    }

    let mut builder = PlanBuilder::new(&source, mark, limits);
    builder.is_past = true;
    describe_stack(&mut builder, states);

    let [old, new] = states.map(|state| objects(&mut builder, state));
    for object in old.values().chain(new.values()) {
        let plain = plain_attribute(&object.r#type, object.attributes);
        let names = object.sensitive.iter().filter(|name| Some(name.as_str()) != plain);
        builder.secrets.extend(names.filter_map(|name| object.attributes.span_of(name)));
    }

    let pairs = match_objects(&old, &new);
    builder.problems.extend(pairs.iter().copied().filter_map(status_change));
    builder.changes.extend(pairs.into_iter().filter_map(resource_change));
    push_outputs(&mut builder, states);
    builder.problems.iter_mut().for_each(|problem| attribute_to_side(problem, old_span));
    Some(Plan { sides: ComparedSides::States, ..builder.finish(Format::TerraformState, &PROFILE) })
}

/// Positions in a report refer to the new state.
fn attribute_to_side(problem: &mut Problem, old: Span) {
    if problem.span.take_if(|span| span.start >= old.start).is_some() {
        problem.message.insert_str(0, "in the old state: ");
    }
}

/// Adds the stack, and reports the limits of comparing these `[old, new]` states.
fn describe_stack(builder: &mut PlanBuilder, states: [Cursor; 2]) {
    let stack = builder.stack(DEFAULT_STACK.to_owned(), &PROFILE);
    builder.stacks[stack].version = states[1].text_of("terraform_version");
    if json::contains(builder.source.text(), "\"registry.opentofu.org/") {
        builder.stacks[stack].tool.cli = Some("tofu");
    }

    let versions = states.iter().filter_map(|state| state.get("version"));
    for version in versions.filter(|version| version.json() != "4") {
        builder.report(Code::PlanVersion, "unknown state version; read as version 4", version.span());
    }

    let lineages = states.map(|state| state.text_of("lineage"));
    let serials = states.map(|state| state.get("serial")?.json().parse::<u64>().ok());
    if matches!(lineages, [Some(old), Some(new)] if old != new) {
        let message = "the states have different lineages, so they are not two versions of one state";
        builder.report(Code::StateHistory, message, None);
    } else if matches!(serials, [Some(old), Some(new)] if old > new) {
        let message = "the old state has the higher serial; the files may be swapped";
        builder.report(Code::StateHistory, message, None);
    }

    let message = "actions are inferred: a replacement that keeps its `id` looks like an update or no change, and `state rm` looks like a deletion";
    builder.report(Code::StateInferred, message, None);
}

/// Matches by address, then finds moves: objects with the same ID and attributes under another address.
fn match_objects<'s, 'd>(old: &'s StateObjects<'d>, new: &'s StateObjects<'d>) -> Vec<ObjectPair<'s, 'd>> {
    let identity = |object: &'s StateObject| (object.r#type.as_str(), object.is_data_source, id(object));
    let mut removed: IndexMap<_, Vec<&StateObject>> = IndexMap::new();
    for (_, object) in old.iter().filter(|(key, _)| !new.contains_key(*key)) {
        removed.entry(identity(object)).or_default().push(object);
    }

    let mut take_moved = |object: &'s StateObject<'d>| {
        id(object)?;
        removed.get_mut(&identity(object))?.pop_if(|old| are_equal(old.attributes, object.attributes))
    };
    let mut pairs: Vec<_> =
        new.iter().map(|(key, object)| [old.get(key).or_else(|| take_moved(object)), Some(object)]).collect();
    pairs.extend(removed.into_values().flatten().map(|object| [Some(object), None]));
    pairs
}

fn id(object: &StateObject) -> Option<String> {
    object.attributes.get("id")?.written()
}

fn status_change([old, new]: ObjectPair) -> Option<Problem> {
    let new = new?;
    let old = old.filter(|old| id(old) == id(new));
    let deposed = [old.is_some_and(|old| old.deposed.is_some()), new.deposed.is_some()];
    let tainted = [old.is_some_and(|old| old.is_tainted), new.is_tainted];
    let change = match (deposed, tainted) {
        ([false, true], _) => "has a newly deposed object, which the next apply destroys",
        (_, [false, true]) => "is now tainted, so the next apply replaces it",
        ([true, false], _) => "is no longer deposed",
        (_, [true, false]) => "is no longer tainted",
        _ => return None,
    };
    Some(Problem::new(Code::StateStatus, format!("`{}` {change}", new.address), None))
}

fn resource_change(pair: ObjectPair) -> Option<ResourceChange> {
    let [old, new] = pair;
    let object = new.or(old)?;
    let action = match pair {
        [Some(old), Some(new)] if are_equal(old.attributes, new.attributes) => Action::NoOp,
        _ if object.is_data_source => Action::Read,
        [None, _] => Action::Create,
        [_, None] => Action::Delete,
        [Some(old), Some(new)] if id(old) != id(new) => Action::Replace,
        _ => Action::Update,
    };

    let sensitive = pair.into_iter().flatten().flat_map(|side| &side.sensitive);
    Some(ResourceChange {
        name: without_instances(&object.address),
        previous_address: old.map(|old| old.address.clone()).filter(|address| *address != object.address),
        deposed: object.deposed.clone(),
        stated: Some(Stated::of(action)),
        delete_event: None,
        secrets: sensitive.map(|name| Path(vec![Step::Key(name.clone())])).collect(),
        values: values(pair.map(|side| Some(side?.attributes))),
        ..ResourceChange::new(&PROFILE, Section::Planned, object.address.clone(), object.r#type.clone())
    })
}

fn push_outputs(builder: &mut PlanBuilder, states: [Cursor; 2]) {
    let [old, new] = states.map(outputs);
    for name in old.keys().chain(new.keys().filter(|name| !old.contains_key(*name))) {
        let sides = [old.get(name), new.get(name)];
        let contents = sides.map(|output| output?.get("value"));
        let mut change = ResourceChange::new(&PROFILE, Section::Output, name.clone(), "output".to_owned());
        if sides.into_iter().flatten().any(|output| output.flag("sensitive")) {
            change.secrets.push(Path::default());
            builder.secrets.extend(contents.into_iter().flatten().map(Cursor::span));
        }
        builder.changes.push(ResourceChange { values: values(contents), ..change });
    }
}

fn values(sides: [Option<Cursor>; 2]) -> ChangeValues {
    let [old, new] = sides.map(|side| side.map(Cursor::span));
    ChangeValues::Pair(SideSpans { old, new, ..SideSpans::default() })
}

/// JSON equality. Terraform indents states and `OpenTofu` does not, so comparing bytes is not enough.
fn are_equal(old: Cursor, new: Cursor) -> bool {
    if old.json() == new.json() {
        return true;
    }

    let mut pending = vec![(old, new)];
    while let Some((old, new)) = pending.pop() {
        let is_equal = match old.kind() {
            kind if kind != new.kind() => false,
            NodeKind::Map => {
                let (old, new): (IndexMap<_, _>, IndexMap<_, _>) =
                    (old.members().collect(), new.members().collect());
                pending.extend(old.iter().filter_map(|(key, value)| Some((*value, *new.get(key)?))));
                old.len() == new.len() && old.keys().all(|key| new.contains_key(key))
            }
            NodeKind::List => {
                pending.extend(old.elements().zip(new.elements()));
                old.elements().len() == new.elements().len()
            }
            NodeKind::Number => Decimal::parse(old.json()) == Decimal::parse(new.json()),
            _ => old.text() == new.text(),
        };
        if !is_equal {
            return false;
        }
    }
    true
}
