//! Rules for actions whose reason the tool states, such as a taint or a removal from the configuration.

use crate::advice::situation::{Advice, Situation};
use crate::advice::subject::{Subject, properties_at};
use crate::diff::decide::SiteDecision;
use crate::model::ResourceChange;
use crate::schema::{Action, Event};
use json_diff::path::Path;

/// A version is deleted, and the stack creates one whose logical ID differs only in its hash.
pub fn new_version(subject: &Subject) -> Option<Advice> {
    let Subject { plan, change, action, .. } = *subject;
    let is_successor = |(index, other): (usize, &ResourceChange)| {
        (other.stack, &other.r#type) == (change.stack, &change.r#type)
            && without_hash(&other.address) == without_hash(&change.address)
            && plan.happens(index) == Action::Create
    };
    let is_version = action == Action::Delete && (change.tool.is_version)(&change.r#type);
    (is_version && plan.changes().iter().enumerate().any(is_successor))
        .then(|| subject.advice(Situation::NewVersion {}))
}

fn without_hash(id: &str) -> &str {
    id.trim_end_matches(|each: char| each.is_ascii_hexdigit())
}

/// The block, or one of its instances, is no longer in the configuration.
pub fn removed(subject: &Subject) -> Option<Advice> {
    let is_instance = subject.has_event(&[Event::Repetition, Event::CountIndex, Event::EachKey]);
    (is_instance || subject.has_event(&[Event::Removed])).then(|| retain(subject, is_instance))
}

/// The object is deleted, and the input gives no reason.
pub fn deleted(subject: &Subject) -> Option<Advice> {
    (subject.action == Action::Delete).then(|| retain(subject, false))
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

/// The state marks the object as tainted or incomplete.
pub fn tainted(subject: &Subject) -> Option<Advice> {
    let is_tainted = subject.has_event(&[Event::Taint, Event::Incomplete]);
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
        subject
            .advice(Situation::EqualInputs { properties, is_provider: subject.change.is_provider() })
            .recurring()
    })
}

/// Only the unknown outputs of one updated resource force the replacement.
pub fn awaits_update(subject: &Subject) -> Option<Advice> {
    let source = subject.plan.changes()[subject.plan.awaited_update(subject.index)?].address.clone();
    Some(subject.advice(Situation::AwaitsUpdate { source }))
}

/// A forced replacement hides whether the changed attributes would force one too.
fn forced(subject: &Subject, situation: Situation) -> Advice {
    let changed = subject.reviewed().map(|reviewed| reviewed.decision().properties(SiteDecision::is_real));
    Advice { remaining: changed.unwrap_or_default(), ..subject.advice(situation) }
}

/// Keeps an object that the plan deletes. A grant or rule that only left the state would stay in force unmanaged.
fn retain(subject: &Subject, is_instance: bool) -> Advice {
    let is_access = subject
        .reviewed()
        .is_some_and(|reviewed| reviewed.knowledge().security_sensitive(&Path::default()).is_some());
    let (state_address, may_be_renamed) = (state_address(subject), subject.plan.is_partial(subject.change));
    subject.advice(if is_access {
        Situation::AccessRemoved {}
    // A module without instances still declares its resources.
    } else if is_instance || subject.change.written.is_some() {
        Situation::InstanceRemoved { state_address, may_be_renamed }
    } else {
        Situation::Removed { state_address, may_be_renamed }
    })
}

/// State commands need the address from before any move that is not applied yet.
fn state_address(Subject { change, .. }: &Subject) -> String {
    change.previous_address.as_ref().unwrap_or(&change.address).clone()
}
