//! The differences behind what happens to a resource of a plan, and what the rest of the plan says of them: that somebody else made them,
//! that another resource sets the same thing, that a value is new at each run.

use super::ReviewedPlan;
use super::fixpoint::PlanInputs;
use super::same_content::{is_same_content, is_same_file};
use super::twins::{ENOUGH, Values};
use crate::decide::limits;
use crate::equivalence::is_generated_value;
use crate::model::{ATTRIBUTES, ChangeValues, Dependency, ResourceChange, Section, SideSpans};
use crate::report::{CountedDifference, ReviewedResource};
use crate::schema::{Action, Cause, ChangeKind, Classification, Grade, ReallyChanges};
use json_diff::json::{Document, NodeKind};
use json_diff::path::{Path, PathSyntax};
use json_diff::path_set::PatternSet;
use json_diff::pulumi_value;
use std::rc::Rc;

/// Differences whose contents are read to see whether they are the same: one of more is a change all the same.
const READ: usize = 100;

/// Resources that use one, among which the one is looked for that made a change outside.
const USERS: usize = 20;

/// A difference behind what happens, with what the rest of the plan says of it.
pub struct ChangeCause {
    pub difference: CountedDifference,
    /// The program takes back what somebody changed outside.
    pub is_taken_back: bool,
    /// Another resource of the plan that did what is taken back.
    pub rival: Option<usize>,
    /// The property under which the service has what this one is set to.
    pub other_name: Option<String>,
    /// Only the state does not have it: the provider did not return what it was given.
    pub is_unreturned: bool,
    /// Whether the old value is nothing but a timestamp or a UUID.
    was_generated: bool,
}

impl ChangeCause {
    pub fn is_unknown(&self) -> bool {
        self.difference.class == Classification::Unknown
    }

    /// Whether the value is another one at each run, as that of `timestamp()` is: it is unknown, and no resource makes it so.
    pub fn is_made_anew(&self, change: &ResourceChange) -> bool {
        let name = self.difference.property();
        let is_of = |used: &Dependency| used.property.as_ref() == Some(&name);
        self.is_unknown()
            && self.difference.cause != Cause::Contract
            && change.configured.as_ref().is_some_and(|set| set.contains(&name))
            && !change.open_references.contains(&name)
            && !change.dependencies.iter().any(is_of)
    }

    pub fn really_changes(&self, change: &ResourceChange) -> ReallyChanges {
        match self.difference.class {
            _ if self.is_unreturned || self.other_name.is_some() => ReallyChanges::No,
            _ if self.rival.is_some() => ReallyChanges::ProbablyNot,
            Classification::Masked if change.has_elided_values() => ReallyChanges::Unknown,
            // The tool saw both values.
            Classification::Masked => ReallyChanges::Yes,
            _ if self.was_generated && self.is_made_anew(change) => ReallyChanges::ProbablyNot,
            // Both sides of a plan are configuration, so a missing key was removed on purpose.
            Classification::Different
                if self.difference.cause == Cause::BackendFilled
                    && self.difference.really_changes == ReallyChanges::Unknown =>
            {
                ReallyChanges::Yes
            }
            _ => self.difference.really_changes,
        }
    }
}

/// What somebody changed outside at a resource.
struct Drift {
    reviewed: Rc<ReviewedResource>,
    differences: Vec<CountedDifference>,
    recorded: Values,
}

impl Drift {
    /// Whether the program undoes it. Items of a list may stand in other places than before: then the whole property is what it was.
    fn is_taken_back(&self, difference: &CountedDifference, new: &Document, asked: &Values) -> bool {
        let name = difference.property();
        let is_as_before = || {
            let path = Path::parse(&difference.path, PathSyntax::Own).unwrap_or_default();
            let value = |document: &Document| path.find(document).map(|node| document.raw(node).to_owned());
            value(&self.reviewed.documents.old) == value(new)
        };
        let is_as_recorded = || asked.get(&name).is_some_and(|value| value.fits(self.recorded.get(&name)));
        self.differences.iter().any(|other| other.property() == name)
            && (self.differences.iter().any(|other| is_reverse(other, difference)) && is_as_before()
                || is_as_recorded())
    }
}

impl ReviewedPlan {
    /// The differences behind what happens: those that force the replacement, or all that are no consequence of another one. What weighs
    /// most comes first.
    pub fn causes(&self, id: u32) -> &[ChangeCause] {
        self.caches.get(id as usize).map_or(&[], |cache| cache.causes.get_or_init(|| self.found_causes(id)))
    }

    fn found_causes(&self, id: u32) -> Vec<ChangeCause> {
        let Some(reviewed) = self.resource(id) else { return Vec::new() };
        let action = self.happens(id as usize);
        let mut differences = reviewed.counted_differences();
        // What the plan names forces it, whatever a rule calls the same.
        let replace_paths: PatternSet = self.changes()[id as usize].replace_paths.iter().cloned().collect();
        let forces = |difference: &CountedDifference| {
            difference.forces_replace || is_within(&difference.path, &replace_paths)
        };
        if action == Action::Replace {
            retain_if_any(&mut differences, forces);
        }
        // The tool applies a change that the user's rules ignore. In a three-way plan, the tool itself skips it.
        retain_if_any(&mut differences, |difference| {
            !matches!(difference.class, Classification::Ignored(_)) || !reviewed.has_three_sides()
        });
        differences.sort_by_key(|difference| match difference.class {
            Classification::Different if difference.suggested.is_none() => 0,
            Classification::Different | Classification::Masked => 1,
            Classification::Unknown => 2,
            _ => 3,
        });
        leave_out_repeated(&mut differences);
        let drift = self.drift(&self.inputs.plan.changes[id as usize]);
        let change = &self.changes()[id as usize];
        let [recorded, asked] =
            [&reviewed.documents.old, &reviewed.documents.new].map(|side| Values::of(side));
        let given = self.given_before(id as usize);
        let is_unreturned = |difference: &CountedDifference| {
            let path = Path::parse(&difference.path, PathSyntax::Own).unwrap_or_default();
            let value = |document: &Document| path.find(document).map(|node| document.raw(node).to_owned());
            difference.kind == ChangeKind::Add
                && given
                    .as_ref()
                    .and_then(&value)
                    .is_some_and(|given| value(&reviewed.documents.new) == Some(given))
        };
        let cause = |(number, mut difference): (usize, CountedDifference)| {
            let is_asked = difference.suggested.is_none()
                && difference.really_changes == ReallyChanges::Yes
                && number < READ;
            if is_asked && has_same_content(&reviewed, &difference) {
                difference.suggested = Some(Grade::Likely);
                difference.really_changes = ReallyChanges::Unknown;
            }
            let drift = drift
                .as_ref()
                .filter(|drift| drift.is_taken_back(&difference, &reviewed.documents.new, &asked));
            let rival = drift.and_then(|drift| self.rival(id as usize, &difference.property(), drift));
            let is_unreturned = is_unreturned(&difference);
            let other_name = other_name(change, &difference, &recorded, &asked);
            let was_generated = difference.class == Classification::Unknown
                && was_generated(&reviewed.documents.old, &difference.path);
            ChangeCause {
                difference,
                is_taken_back: drift.is_some(),
                rival,
                other_name,
                is_unreturned,
                was_generated,
            }
        };
        differences.into_iter().enumerate().map(cause).collect()
    }

    /// What the program set before, where that is not what is compared: some providers see only what they returned.
    fn given_before(&self, index: usize) -> Option<Document> {
        let PlanInputs { plan, options, .. } = &self.inputs;
        let ChangeValues::Pair(SideSpans { old, is_state: true, .. }) = &plan.changes[index].values else {
            return None;
        };
        pulumi_value::read_part(&plan.source, (*old)?, limits(options.limits)).ok()
    }

    fn drift(&self, change: &ResourceChange) -> Option<Drift> {
        let index = self.drift_of(change)?;
        let reviewed = self.resource(index)?;
        let (differences, recorded) = (reviewed.counted_differences(), Values::of(&reviewed.documents.old));
        Some(Drift { reviewed, differences, recorded })
    }

    /// The number of what the plan lists as changed outside at a planned resource.
    pub fn drift_of(&self, change: &ResourceChange) -> Option<u32> {
        let at_address = self.inputs.graph.drift_of(change).iter();
        let mut same = at_address.filter(|index| self.changes()[**index].deposed == change.deposed);
        same.next().filter(|_| change.section == Section::Planned).map(|index| *index as u32)
    }

    /// Another resource that made the change that is taken back, as an attachment does beside an inline block: it has all of an item that was
    /// added. A part of one is no proof: each group of a firewall lets something out to `0.0.0.0/0`.
    fn rival(&self, index: usize, property: &str, drift: &Drift) -> Option<usize> {
        let documents = &drift.reviewed.documents;
        let [before, mut added] =
            [&documents.old, &documents.new].map(|document| Values::items(document, property));
        added.retain(|item| item.texts.iter().any(|text| text.len() >= ENOUGH) && !before.contains(item));
        if added.is_empty() {
            return None;
        }
        let is_part = |user: &usize| self.changes()[*user].r#type != self.changes()[index].r#type;
        let has_added = |user: &usize| {
            let user = self.resource(*user as u32).map(|user| Values::of(&user.documents.old));
            let has =
                |values: &Values| added.iter().any(|item| item.texts.iter().all(|text| values.has(text)));
            user.as_ref().is_some_and(has)
        };
        self.inputs.graph.users(index).filter(is_part).take(USERS).find(has_added)
    }
}

/// The property under which the service has what another one is set to for the first time, again and again: `security_groups` of an
/// instance in a network are its `vpc_security_group_ids`.
fn other_name(
    change: &ResourceChange,
    difference: &CountedDifference,
    recorded: &Values,
    asked: &Values,
) -> Option<String> {
    let name = difference.property();
    let value = asked.get(&name).filter(|value| !value.is_open)?;
    let is_telling = value.texts.iter().any(|text| text.len() >= ENOUGH);
    let was_empty = recorded.get(&name).is_none_or(|value| value.texts.is_empty());
    let written = &change.written.as_ref()?.properties;
    // The same text alone tells nothing: a bucket's tag `Name` is mostly its id.
    let is_part = |other: &str| {
        let has = |word: &str| other.split('_').any(|same| same.trim_end_matches('s') == word);
        name.split('_').all(|word| has(word.trim_end_matches('s')))
    };
    let mut others = recorded.iter().filter(|(other, same)| {
        let is_free = *other != name && !written.contains(*other) && !is_derived(other);
        is_free && is_part(other) && same.texts == value.texts
    });
    let found = others.next().filter(|_| is_telling && was_empty && others.next().is_none());
    found.map(|(other, _)| other.to_owned())
}

fn was_generated(old: &Document, path: &str) -> bool {
    let node = Path::parse(path, PathSyntax::Own).ok().and_then(|path| path.find(old));
    node.is_some_and(|node| {
        let mut scalars =
            old.descendants(node).filter_map(|node| pulumi_value::Scalar::at(old, node)).peekable();
        scalars.peek().is_some() && scalars.all(|scalar| scalar.as_text().is_some_and(is_generated_value))
    })
}

/// Whether the values resemble each other enough to leave the question open: similar decoded content, or one file in two checkouts.
fn has_same_content(reviewed: &ReviewedResource, difference: &CountedDifference) -> bool {
    let Ok(path) = Path::parse(&difference.path, PathSyntax::Own) else { return false };
    let text = |document: &Document| {
        let value = path.find(document)?;
        (document.kind(value) == NodeKind::String).then(|| document.text(value))
    };
    let [old, new] = [&reviewed.documents.old, &reviewed.documents.new].map(|document| text(document));
    let is_trigger = path.first_name().starts_with("triggers");
    old.zip(new).is_some_and(|(old, new)| {
        path.0.len() == 1 && is_same_content(&old, &new) || is_trigger && is_same_file(&old, &new)
    })
}

/// Leaves out what does not hold, unless that is all there is.
fn retain_if_any(differences: &mut Vec<CountedDifference>, holds: impl Fn(&CountedDifference) -> bool) {
    if differences.iter().any(&holds) {
        differences.retain(&holds);
    }
}

/// Whether a difference is at one of some paths, below it, or around it.
fn is_within(path: &str, paths: &PatternSet) -> bool {
    Path::parse(path, PathSyntax::Own).is_ok_and(|path| paths.meet(&path))
}

pub fn is_derived(property: &str) -> bool {
    ATTRIBUTES.derived.contains_key(property)
}

/// Drops differences that a derived attribute only repeats.
fn leave_out_repeated(differences: &mut Vec<CountedDifference>) {
    let repeated = differences.iter().filter_map(|all| {
        let (rest, name) = ATTRIBUTES
            .derived
            .iter()
            .find_map(|(derived, name)| Some((all.path.strip_prefix(derived)?, name)))?;
        let own = differences.iter().find(|other| other.path.strip_prefix(name) == Some(rest))?;
        // Where the two change otherwise, the provider's own tags do: the others only moved from one to the other.
        Some(if own.kind == all.kind { all.path.clone() } else { own.path.clone() })
    });
    let repeated: Vec<String> = repeated.collect();
    differences.retain(|difference| !repeated.contains(&difference.path));
}

fn is_reverse(one: &CountedDifference, other: &CountedDifference) -> bool {
    use ChangeKind::{Add, Delete, Update};
    one.path == other.path
        && matches!((one.kind, other.kind), (Add, Delete) | (Delete, Add) | (Update, Update))
}
