//! Suggests rules that equate remote and new values, and verifies each with a three-way comparison.

use super::rules_of;
use crate::diff::decide::{FieldDecision, ResourceDecision, ThreeSides, ThreeWay, combined_outcome};
use crate::explain::{Explanation, RuleSuggestion};
use crate::report::differences::AssessedDifference;
use crate::report::explained_decision::{DisplayContext, ExplainedDecision};
use crate::report::findings::described_suggestion;
use crate::schema::{FieldAction, Finding, Grade, Outcome, ReallyChanges};
use json_diff::diff::PathId;
use json_diff::path::Path;
use std::rc::Rc;

/// The limit on predicted outcomes. Each reevaluates the whole resource.
const OUTCOMES: usize = 50;

/// A suggestion that resolves a finding.
pub struct ThreeWaySuggestion {
    /// The finding's index.
    finding: usize,
    suggestion: RuleSuggestion,
    /// The outcome with this one and all before it accepted.
    outcome: Option<Outcome>,
}

/// A three-way comparison, its accepted suggestions and its outcome.
struct SidesTrial<'s> {
    sides: &'s ThreeSides<'s>,
    accepted: Vec<&'s RuleSuggestion>,
    outcome: Outcome,
}

impl<'s> SidesTrial<'s> {
    fn new(sides: &'s ThreeSides<'s>) -> SidesTrial<'s> {
        SidesTrial { sides, accepted: Vec::new(), outcome: outcome_with(sides, &[]) }
    }

    /// Accepts a suggestion if it applies to these sides. `alone` is its outcome in isolation, if known.
    fn accept(&mut self, suggestion: &'s RuleSuggestion, alone: Option<&Outcome>) {
        if !self.sides.three_way.is_reached_by(suggestion.patterns()) {
            return;
        }
        self.accepted.push(suggestion);
        self.outcome = match alone {
            Some(alone) if self.accepted.len() == 1 => alone.clone(),
            _ => outcome_with(self.sides, &self.accepted),
        };
    }
}

/// A suggestion that fully resolves its path, with its own comparison's outcome.
struct UsefulSuggestion {
    part: usize,
    finding: usize,
    suggestion: RuleSuggestion,
    alone: Outcome,
}

fn useful_suggestions(all: &[ThreeSides], display: &DisplayContext) -> Vec<UsefulSuggestion> {
    let mut useful = Vec::new();
    let mut first = 0;
    for (part, sides) in all.iter().enumerate() {
        for (index, suggestion) in candidates(sides.three_way, display) {
            let three_way = accepting(sides, std::iter::once(&suggestion));
            let value = ruled_value(&sides.three_way.fields[index].difference.path, &suggestion);
            if three_way.leaves_alone(&value) {
                let alone = three_way.outcome(sides.documents);
                useful.push(UsefulSuggestion { part, finding: first + index, suggestion, alone });
            }
        }
        first += sides.three_way.finding_count() as usize;
    }
    useful
}

/// The field, or the list or map around it that the rule is for. Such a rule gives the remaining edits other
/// paths, as from `env[0].value` to `env[name="A"].value`.
fn ruled_value(field: &Path, suggestion: &RuleSuggestion) -> Path {
    let mut value = field.clone();
    if let Some(pattern) = suggestion.patterns().next() {
        value.0.truncate(pattern.0.len());
    }
    value
}

/// Suggestions for the fields that are not skipped, each with its field index.
fn candidates(three_way: &ThreeWay, display: &DisplayContext) -> Vec<(usize, RuleSuggestion)> {
    let wanted = || {
        let fields = three_way.fields.iter().enumerate();
        fields.filter(|(_, field)| field.decision.action != FieldAction::Skip)
    };
    let Some(drift) = &three_way.drift else { return Vec::new() };
    if wanted().next().is_none() {
        return Vec::new();
    }

    let drift = ExplainedDecision::new(Rc::clone(drift), display.clone());
    let Explanation { sites, suggestions, .. } = drift.explanation();
    let differences = &drift.decision.differences;
    let is_below = |path: PathId, container: PathId| {
        let mut is_below = false;
        differences.paths.up(path, |above| {
            is_below |= above == container;
            !is_below
        });
        is_below
    };

    let suggestion = |(index, field): (usize, &FieldDecision)| {
        let [_, found_in_drift] = field.difference.found;
        let (container, _) = found_in_drift?;
        let mut explained = differences.all.iter().zip(sites);
        let suggestion = explained.find_map(|(difference, site)| {
            let suggestion = site.suggestion?;
            is_below(difference.site.path, container).then_some(suggestion)
        })?;
        Some((index, suggestions[suggestion].clone()))
    };
    wanted().filter_map(suggestion).collect()
}

/// Suggestions for these sides' findings. `at_least_minimum` adds the effects that apply regardless of the values.
pub fn suggestions(
    all: &[ThreeSides],
    display: &DisplayContext,
    at_least_minimum: &dyn Fn(Outcome) -> Outcome,
) -> Vec<ThreeWaySuggestion> {
    let useful = useful_suggestions(all, display);
    let mut trials: Vec<SidesTrial> = all.iter().map(SidesTrial::new).collect();
    let mut outcomes = Vec::new();
    for found in useful.iter().take(OUTCOMES) {
        for (part, trial) in trials.iter_mut().enumerate() {
            trial.accept(&found.suggestion, (part == found.part).then_some(&found.alone));
        }
        let combined = combined_outcome(trials.iter().map(|trial| trial.outcome.clone()));
        outcomes.push(at_least_minimum(combined));
    }
    drop(trials);
    let outcomes = outcomes.into_iter().map(Some).chain(std::iter::repeat(None));
    let with_outcome = |(UsefulSuggestion { finding, suggestion, .. }, outcome)| ThreeWaySuggestion {
        finding,
        suggestion,
        outcome,
    };
    useful.into_iter().zip(outcomes).map(with_outcome).collect()
}

/// The outcome with the suggestions up to a grade accepted.
pub fn outcome_up_to(all: &[ThreeSides], suggestions: &[ThreeWaySuggestion], most: Grade) -> Outcome {
    // The last outcome includes all suggestions.
    if let Some(ThreeWaySuggestion { outcome: Some(with_all), .. }) = suggestions.last()
        && suggestions.iter().all(|found| found.suggestion.grade <= most)
    {
        return with_all.clone();
    }
    let accepted =
        suggestions.iter().map(|found| &found.suggestion).filter(|suggestion| suggestion.grade <= most);
    let of_sides = |sides: &ThreeSides| {
        let reaching =
            accepted.clone().filter(|suggestion| sides.three_way.is_reached_by(suggestion.patterns()));
        outcome_with(sides, &reaching.collect::<Vec<_>>())
    };
    combined_outcome(all.iter().map(of_sides))
}

/// The outcome of sides with suggestions accepted.
fn outcome_with(sides: &ThreeSides, accepted: &[&RuleSuggestion]) -> Outcome {
    if accepted.is_empty() {
        return sides.three_way.outcome(sides.documents);
    }
    accepting(sides, accepted.iter().copied()).outcome(sides.documents)
}

/// Reevaluates with suggestions accepted.
fn accepting<'s>(sides: &ThreeSides, accepted: impl Iterator<Item = &'s RuleSuggestion>) -> ThreeWay {
    let rules = Rc::new(sides.local.differences.rules().behind(rules_of(accepted)));
    let ResourceDecision { options, plan_metadata, .. } = &**sides.local;
    let local = ResourceDecision::new(sides.documents, rules, options.clone(), Rc::clone(plan_metadata));
    sides.three_way.decide_again(sides.documents, &Rc::new(local))
}

impl ThreeWaySuggestion {
    /// A rule that would resolve a difference leaves its assessment open.
    pub fn revise(&self, differences: &mut [AssessedDifference]) {
        let (difference, grade) = (&mut differences[self.finding], self.suggestion.grade);
        difference.suggested = Some(grade);
        let assessment = &mut difference.assessment;
        if assessment.really_changes == ReallyChanges::Yes
            && assessment.evidence.is_none()
            && grade != Grade::Ask
        {
            assessment.really_changes = ReallyChanges::Unknown;
        }
    }

    pub fn attach(&self, findings: &mut [Finding]) {
        findings[self.finding].suggestion =
            Some(described_suggestion(&self.suggestion, 0, self.outcome.clone()));
    }
}
