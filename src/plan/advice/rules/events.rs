//! Rules for actions whose reason the tool states, such as a taint or a removal from the configuration.

use crate::model::Truth;
use crate::plan::advice::situation::{Advice, Situation};
use crate::plan::advice::subject::{Subject, properties_at};
use crate::plan::trace::is_regenerated_name;
use crate::schema::{Action, Event, FixedProperty, OldIs};
use json_diff::path::{Path, Step};
use resource_diff::decide::SiteDecision;
use resource_diff::engine_keys::is_pulumi_metadata;
use resource_diff::syntax::cursor::Cursor;

/// A version is deleted, and the stack creates its successor.
pub fn new_version(subject: &Subject) -> Option<Advice> {
    let is_version = subject.action == Action::Delete && subject.change.next_version.is_some();
    is_version.then(|| subject.advice(Situation::NewVersion {}))
}

/// The block, or one of its instances, is no longer in the configuration. A revoked grant or rule gets no advice: restoring it, or
/// only removing it from the state, would leave it in force.
pub fn removed(subject: &Subject) -> Option<Advice> {
    let is_instance = subject.has_event(&[Event::Repetition, Event::CountIndex, Event::EachKey]);
    if !is_instance && !subject.has_event(&[Event::Removed]) {
        return None;
    }
    if subject.reviewed().is_some_and(|each| each.knowledge().security_sensitive(&Path::default()).is_some())
    {
        return None;
    }
    let (state_address, may_be_renamed) = (state_address(subject), subject.plan.is_partial(subject.change));
    // If the resource is still in the configuration, as in a module without instances, only
    // an instance is gone.
    Some(subject.advice(if is_instance || subject.change.written.is_some() {
        Situation::InstanceRemoved { state_address, may_be_renamed }
    } else {
        Situation::Removed { state_address, may_be_renamed }
    }))
}

/// `lifecycle.enabled` is false.
pub fn disabled(subject: &Subject) -> Option<Advice> {
    subject.has_event(&[Event::Disabled]).then(|| subject.advice(Situation::Disabled {}))
}

/// The object is left over from an earlier replacement.
pub fn deposed(subject: &Subject) -> Option<Advice> {
    subject.has_event(&[Event::Deposed]).then(|| subject.advice(Situation::Deposed {}))
}

/// A command-line option asks for the action.
pub fn requested(subject: &Subject) -> Option<Advice> {
    if subject.has_event(&[Event::Destroy]) {
        return Some(subject.advice(Situation::Requested {}));
    }
    subject.has_event(&[Event::Request]).then(|| forced(subject, Situation::Requested {}))
}

/// The state marks the object as tainted.
pub fn tainted(subject: &Subject) -> Option<Advice> {
    let is_tainted = subject.has_event(&[Event::Taint]);
    is_tainted.then(|| forced(subject, Situation::Tainted { state_address: state_address(subject) }))
}

/// A replacement trigger changed.
pub fn triggered(subject: &Subject) -> Option<Advice> {
    subject.has_event(&[Event::Trigger]).then(|| forced(subject, Situation::Triggered {}))
}

/// The provider reports a change, although all inputs are visible and equal.
pub fn equal_inputs(subject: &Subject) -> Option<Advice> {
    subject.has_event(&[Event::NoInputChange]).then(|| {
        let properties = properties_at(subject.plan.cause_paths(subject.index));
        let is_provider = subject.change.is_provider();
        let state_keys = keys_only_in_state(subject);
        subject.advice(Situation::EqualInputs { properties, is_provider, state_keys }).recurring()
    })
}

/// The top-level keys that would cause a dynamic resource's update if its `diff` compares whole objects.
fn keys_only_in_state(subject: &Subject) -> Vec<FixedProperty> {
    let is_dynamic_update = subject.change.is_dynamic() && subject.action == Action::Update;
    if !is_dynamic_update || subject.change.old_is() != OldIs::State {
        return Vec::new();
    }

    let Some(reviewed) = subject.reviewed() else { return Vec::new() };
    let (state, inputs) = (Cursor::root(&reviewed.documents.old), Cursor::root(&reviewed.documents.new));
    // If a side is secret or unknown as a whole, its members are not the resource's keys.
    if state.is_special() || inputs.is_special() {
        return Vec::new();
    }

    let members = state.members().filter(|(key, _)| !inputs.has(key) && !is_pulumi_metadata(key));
    let paths: Vec<Path> = members.map(|(key, _)| Path(vec![Step::Key(key)])).collect();
    properties_at(paths.iter())
}

/// Only the unknown outputs of one updated resource force the replacement.
pub fn awaits_update(subject: &Subject) -> Option<Advice> {
    let source = subject.plan.changes()[subject.plan.awaited_update(subject.index)?].address.clone();
    subject.can_target().then(|| subject.advice(Situation::AwaitsUpdate { source }))
}

/// A forced replacement hides whether the changed attributes would force one too.
fn forced(subject: &Subject, situation: Situation) -> Advice {
    let mut advice = subject.advice(situation);
    let Some(reviewed) = subject.reviewed() else { return advice };
    advice.remaining = reviewed.decision().sites.properties(SiteDecision::is_real);
    advice.remaining.retain(|name| {
        let path = Path(vec![Step::Key(name.clone())]);
        let is_empty = reviewed.documents.sides().iter().all(|side| side.is_zero(&path) == Truth::Yes);
        let can_force = reviewed.type_facts.as_ref().and_then(|facts| facts.can_force(&path));
        let differences = subject.plan.analysis(subject.index).differences.iter();
        let is_result = differences
            .filter(|each| path.contains(&each.path))
            .all(|each| is_regenerated_name(subject.change, &reviewed.documents, &each.path));
        !is_empty && !is_result && can_force != Some(false)
    });
    advice
}

/// State commands need the address from before any move that is not applied yet.
fn state_address(Subject { change, .. }: &Subject) -> String {
    change.previous_address.as_ref().unwrap_or(&change.address).clone()
}
