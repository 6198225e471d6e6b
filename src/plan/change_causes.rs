//! Attributes a resource's differences to causes such as drift, a conflicting resource or a value that
//! changes on every run.

use super::ReviewedPlan;
use super::diagnosis::Diagnoser;
use super::fixpoint::PlanInputs;
use super::rivals::Rival;
use super::same_content::{is_same_content, is_same_file};
use super::twins::{ENOUGH, Values};
use crate::decide::limits;
use crate::equivalence::is_generated_value;
use crate::knowledge::{AttributeFact, fold_name};
use crate::model::{ATTRIBUTES, ChangeValues, Dependency, ResourceChange, Section, SideSpans};
use crate::report::{CountedDifference, ReviewedResource};
use crate::schema::{Action, Cause, ChangeKind, Classification, Diagnosis, Grade, ReallyChanges};
use json_diff::json::{Document, NodeKind};
use json_diff::path::{Path, PathSyntax};
use json_diff::path_set::PatternSet;
use json_diff::pulumi_value;
use std::rc::Rc;

/// The maximum differences checked for equal content. With more, it is a change anyway.
const READ: usize = 100;

/// Bounds the differences of one resource that are diagnosed, and the properties for which a rival is searched.
const MAX_DIAGNOSED: usize = 200;
const MAX_RIVAL_SEARCHES: usize = 10;

/// The first causes look up only their own property. The limit keeps the work linear, because each lookup reads the whole property.
const MAX_LOOKUPS: usize = 4;

/// A difference that causes the action, with evidence from the plan.
#[expect(clippy::struct_excessive_bools, reason = "independent pieces of evidence")]
pub struct ChangeCause {
    pub difference: CountedDifference,
    /// The parsed path of the difference.
    pub path: Path,
    pub diagnosis: Diagnosis,
    /// The knowledge base entry behind the diagnosis.
    pub fact: Option<&'static AttributeFact>,
    pub is_security_setting: bool,
    /// The configuration reverts drift.
    pub is_taken_back: bool,
    /// Another resource in the plan that set the reverted value.
    pub rival: Option<Rival>,
    /// The property under which the cloud API returns this value.
    pub other_name: Option<String>,
    /// Missing only from state: the provider did not return the input.
    pub is_unreturned: bool,
    /// Whether the old value is nothing but a timestamp or a UUID.
    was_generated: bool,
}

impl ChangeCause {
    pub fn is_unknown(&self) -> bool {
        self.difference.class == Classification::Unknown
    }

    /// Whether the value changes on every run, like `timestamp()`: it is unknown but depends on no resource.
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
            // A replacement recreates the rival's value too, but an update really removes it.
            _ if self.rival.is_some_and(|rival| rival.explains_all)
                && change.stated_action() == Some(Action::Replace) =>
            {
                ReallyChanges::ProbablyNot
            }
            _ if self.rival.is_some() => ReallyChanges::Yes,
            _ if self.diagnosis == Diagnosis::NotReadBack => ReallyChanges::Unknown,
            // One plan cannot show whether the service or a person added the value.
            _ if matches!(self.diagnosis, Diagnosis::AddedOutside | Diagnosis::MaybeServiceAdded)
                && !self.is_security_setting =>
            {
                ReallyChanges::Unknown
            }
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

/// A resource's drift.
struct Drift {
    reviewed: Rc<ReviewedResource>,
    differences: Vec<CountedDifference>,
    recorded: Values,
}

impl Drift {
    /// Whether the configuration reverts the drift. List elements may move, so the whole property is compared too.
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
    /// The differences that cause the action, most significant first: those that force replacement, or else all that
    /// are not consequences of another.
    pub fn causes(&self, id: u32) -> &[ChangeCause] {
        self.caches.get(id as usize).map_or(&[], |cache| cache.causes.get_or_init(|| self.found_causes(id)))
    }

    fn causal_differences(&self, id: u32, reviewed: &ReviewedResource) -> Vec<CountedDifference> {
        let action = self.happens(id as usize);
        let mut differences = reviewed.counted_differences();
        // The plan's replace paths apply even if a rule equates the values.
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
        drop_text_artifacts(&self.changes()[id as usize], &mut differences);
        // A computed attribute can be listed as forcing the very replacement that made it unknown.
        if let Some(written) = &self.changes()[id as usize].written {
            retain_if_any(&mut differences, |difference| {
                difference.cause != Cause::Unknown
                    || difference.path != difference.property()
                    || written.properties.contains(&difference.path)
            });
        }
        differences
    }

    fn found_causes(&self, id: u32) -> Vec<ChangeCause> {
        let Some(reviewed) = self.resource(id) else { return Vec::new() };
        let (index, documents) = (id as usize, &reviewed.documents);
        let change = &self.changes()[index];
        let drift = self.drift(change);
        let [recorded, asked] = [&documents.old, &documents.new].map(|side| Values::lazy(side));
        let prior_inputs = self.prior_inputs(index);
        let cause = |(number, mut difference): (usize, CountedDifference)| {
            let path = Path::parse(&difference.path, PathSyntax::Own).unwrap_or_default();
            let is_asked = difference.suggested.is_none()
                && difference.really_changes == ReallyChanges::Yes
                && number < READ;
            if is_asked && has_same_content(&reviewed, &difference) {
                difference.suggested = Some(Grade::Likely);
                difference.really_changes = ReallyChanges::Unknown;
            }
            let value = |document: &Document| path.find(document).map(|node| document.raw(node).to_owned());
            let is_same_input = prior_inputs
                .as_ref()
                .and_then(&value)
                .is_some_and(|prior| value(&documents.new) == Some(prior));
            let is_unreturned = is_same_input && difference.kind == ChangeKind::Add;
            let differs_from_state =
                is_same_input && !is_unreturned && difference.really_changes == ReallyChanges::Yes;
            let property = difference.property();
            let is_set = number < MAX_LOOKUPS && has_value(&documents.old, &property);
            ChangeCause {
                is_taken_back: differs_from_state
                    || drift
                        .as_ref()
                        .is_some_and(|drift| drift.is_taken_back(&difference, &documents.new, &asked)),
                other_name: if is_set { None } else { other_name(change, &property, &recorded, &asked) },
                was_generated: difference.class == Classification::Unknown
                    && was_generated(&documents.old, &difference.path),
                is_unreturned,
                difference,
                path,
                diagnosis: Diagnosis::Changed,
                fact: None,
                is_security_setting: false,
                rival: None,
            }
        };
        let mut causes: Vec<_> =
            self.causal_differences(id, &reviewed).into_iter().enumerate().map(cause).collect();
        if change.section == Section::Planned
            && !self.has_happened(change)
            && matches!(self.happens(index), Action::Update | Action::Replace)
        {
            self.diagnose(index, &reviewed, &mut causes);
        }
        causes
    }

    fn diagnose(&self, index: usize, reviewed: &ReviewedResource, causes: &mut [ChangeCause]) {
        let change = &self.changes()[index];
        let diagnoser = Diagnoser { change, reviewed, knowledge: reviewed.knowledge() };
        let mut rivals: Vec<(String, Option<Rival>)> = Vec::new();
        for cause in causes.iter_mut().take(MAX_DIAGNOSED) {
            (cause.diagnosis, cause.fact) = match cause {
                _ if cause.is_unreturned => (Diagnosis::NotReadBack, None),
                _ if cause.is_made_anew(change) => (Diagnosis::EachRun, None),
                _ => diagnoser.diagnose(&cause.difference, &cause.path, cause.is_taken_back),
            };
            cause.is_security_setting = diagnoser.is_security_setting(&cause.path, cause.diagnosis);
            let property = cause.difference.property();
            if let Some((_, rival)) = rivals.iter().find(|(name, _)| *name == property) {
                cause.rival = *rival;
            } else if rivals.len() < MAX_RIVAL_SEARCHES && !cause.difference.really_changes.is_spurious() {
                cause.rival = self.rival(index, reviewed, &property, cause.is_taken_back);
                rivals.push((property, cause.rival));
            }
        }
    }

    /// Returns the previous inputs, if the provider compared with the state instead.
    fn prior_inputs(&self, index: usize) -> Option<Document> {
        let PlanInputs { plan, options, .. } = &self.inputs;
        let ChangeValues::Pair(SideSpans { old, is_state, state_paths, .. }) = &plan.changes[index].values
        else {
            return None;
        };
        let old = old.filter(|_| *is_state || !state_paths.is_empty())?;
        pulumi_value::read_part(&plan.source, old, limits(options.limits)).ok()
    }

    fn drift(&self, change: &ResourceChange) -> Option<Drift> {
        let index = self.drift_of(change)?;
        let reviewed = self.resource(index)?;
        let (differences, recorded) = (reviewed.counted_differences(), Values::of(&reviewed.documents.old));
        Some(Drift { reviewed, differences, recorded })
    }

    /// The index of a planned resource's drift entry.
    pub fn drift_of(&self, change: &ResourceChange) -> Option<u32> {
        let at_address = self.inputs.graph.drift_of(change).iter();
        let mut same = at_address.filter(|index| self.changes()[**index].deposed == change.deposed);
        same.next().filter(|_| change.section == Section::Planned).map(|index| *index as u32)
    }
}

/// Whether a property has a value that is neither empty nor a provider default.
fn has_value(document: &Document, property: &str) -> bool {
    Values::of_property(document, property).is_some_and(|value| !value.texts.is_empty())
}

/// The property under which the cloud API returns a value that shows as added in every plan. For example, a VPC
/// instance's `security_groups` come back as `vpc_security_group_ids`.
fn other_name(change: &ResourceChange, name: &str, recorded: &Values, asked: &Values) -> Option<String> {
    let value = asked.get(name).filter(|value| !value.is_open)?;
    let is_telling = value.texts.iter().any(|text| text.len() >= ENOUGH);
    let was_empty = recorded.get(name).is_none_or(|value| value.texts.is_empty());
    if !is_telling || !was_empty {
        return None;
    }
    let is_configured = |other: &str| match &change.written {
        Some(written) => written.properties.contains(other),
        None => asked.get(other).is_some_and(|value| !value.is_open),
    };
    // Equal values alone are no evidence: a bucket's `Name` tag is often its ID.
    let is_part = |other: &str| fold_name(other).contains(fold_name(name).trim_end_matches('s'));
    let mut others = recorded.iter().filter(|(other, same)| {
        same.texts == value.texts
            && *other != name
            && is_part(other)
            && !is_configured(other)
            && !is_derived(other)
    });
    let found = others.next().filter(|_| others.next().is_none());
    found.map(|(other, _)| other.to_owned())
}

/// Drops differences that a hidden change describes better, and computed attributes that only look like the cause of a replacement.
fn drop_text_artifacts(change: &ResourceChange, differences: &mut Vec<CountedDifference>) {
    let hidden: PatternSet = change.hidden_causes().map(|(path, _)| path.clone()).collect();
    let configured = change.configured.as_ref().filter(|_| change.has_unmarked_cause());
    differences.retain(|difference| match (difference.class, difference.cause) {
        (Classification::Unknown, Cause::Contract | Cause::WriteOnly)
            if is_within(&difference.path, &hidden) =>
        {
            false
        }
        (Classification::Unknown, _) => configured.is_none_or(|names| names.contains(&difference.property())),
        _ => true,
    });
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

/// Filters, unless that would remove every difference.
fn retain_if_any(differences: &mut Vec<CountedDifference>, holds: impl Fn(&CountedDifference) -> bool) {
    if differences.iter().any(&holds) {
        differences.retain(&holds);
    }
}

/// Whether a path is at, below or above one of `paths`.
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
        // If the kinds differ, the tag only moved to or from the provider's default tags, so keep the derived change.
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
