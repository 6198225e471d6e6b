//! Builds a resource's findings and groups.

pub mod detail;
pub mod plan_only;
pub mod three_way;

use super::explained_decision::ExplainedDecision;
use crate::compare::{Differences, ListAlignment};
use crate::decide::{Documents, NewIs, SiteContext, SiteDecision};
use crate::diagnostics::range;
use crate::explain::{
    self, Alignment, Assessment, Assessor, Consequence, Explanation, Observation, RuleSuggestion,
    SiteExplanation, SuggestedRule,
};
use crate::rules::{ResolvedRules, Rule, Scope};
use crate::schema::{
    Action, Cause, ChangedBy, Classification, Family, Finding, Group, InnerRule, MovedElement, OldIs,
    Outcome, ReallyChanges, SettledBy, Settlement, ShownValue, Suggestion, steps,
};
use json_diff::diff::{self, DiffSite, DocumentRefs};
use json_diff::json::{Document, LineIndex};
use json_diff::kinds::{ChangeKind, Range};
use json_diff::path::{Path, PathSyntax, Step};
use json_diff::path_set::PatternSet;
use std::cell::OnceCell;

/// The maximum number of findings listed per group. One insertion into a long list causes thousands of differences.
const LISTED: usize = 100;

/// The size limit for showing a group's values.
const MAX_GROUP_BYTES: usize = 2_000;

/// Builds findings from decisions.
pub struct FindingReader<'d> {
    explained: &'d ExplainedDecision,
    /// The differences of the resource, or those inside one of its values.
    differences: &'d Differences,
    explanation: &'d Explanation,
    update_outputs: Option<&'d Document>,
    ranges: ValueRanges<'d>,
    /// One for each suggestion; none inside a value.
    outcomes: &'d [Option<Outcome>],
    /// The plan's replace paths that have a real difference. Computed on first use.
    explained_replace_paths: OnceCell<PatternSet>,
    /// The plan's replace paths that gain or lose an element. Computed on first use.
    resized_replace_paths: OnceCell<PatternSet>,
    assessor: Assessor,
    /// The assessment of the enclosing value, if it is likely equivalent as a whole.
    inherited: Option<Assessment>,
}

/// The source positions of values.
enum ValueRanges<'d> {
    Own(DocumentRefs<'d>, [OnceCell<LineIndex<'d>>; 2]),
    /// The findings are inside one value, and have its range.
    Host([Option<Range>; 2]),
}

impl ExplainedDecision {
    /// The findings, with IDs starting at `first`.
    pub fn findings(&self, documents: &Documents, first: u32) -> Vec<Finding> {
        if !self.decision.has_findings() {
            // Skip the line index.
            return Vec::new();
        }
        self.reader(documents).findings(self.decision.decisions(), first)
    }

    pub fn finding_count(&self) -> u32 {
        self.decision.decisions().iter().filter(|decision| decision.is_finding()).count() as u32
    }

    /// Groups of findings that share a cause in a list or object.
    pub fn groups(&self, documents: &Documents) -> Vec<Group> {
        let explanation = self.explanation();
        if explanation.groups.is_empty() {
            return Vec::new();
        }
        let reading = self.reader(documents);
        // Finding IDs, indexed by decision.
        let mut ids = Vec::new();
        let mut next = 0;
        for (decision, _) in self.decision.site_decisions() {
            ids.push(next);
            next += u32::from(decision.is_finding());
        }
        (0..).zip(&explanation.groups).map(|(id, group)| reading.group(id, group, &ids)).collect()
    }

    /// The source ranges of both values.
    pub fn ranges(&self, documents: &Documents, context: &SiteContext) -> [Option<Range>; 2] {
        let reading = self.reader(documents);
        [diff::Side::Old, diff::Side::New].map(|side| reading.range(context, side))
    }

    fn reader<'d>(&'d self, documents: &'d Documents) -> FindingReader<'d> {
        FindingReader {
            explained: self,
            differences: &self.decision.differences,
            explanation: self.explanation(),
            update_outputs: documents.update_outputs.as_deref(),
            ranges: ValueRanges::Own(documents.pair(), Default::default()),
            outcomes: self.suggested_outcomes(documents),
            assessor: Assessor::new(&self.decision),
            inherited: None,
            resized_replace_paths: OnceCell::new(),
            explained_replace_paths: OnceCell::new(),
        }
    }
}

impl<'d> FindingReader<'d> {
    /// A reader for the inside of the value at `host`.
    pub fn inside(
        explained: &'d ExplainedDecision,
        differences: &'d Differences,
        explanation: &'d Explanation,
        host: [Option<Range>; 2],
        parent: Assessment,
    ) -> FindingReader<'d> {
        let ranges = ValueRanges::Host(host);
        FindingReader {
            explained,
            differences,
            explanation,
            update_outputs: None,
            ranges,
            outcomes: &[],
            assessor: Assessor::new(&explained.decision),
            inherited: (parent.really_changes == ReallyChanges::ProbablyNot).then_some(parent),
            resized_replace_paths: OnceCell::new(),
            explained_replace_paths: OnceCell::new(),
        }
    }

    pub fn findings(&self, decisions: &[SiteDecision], first: u32) -> Vec<Finding> {
        // Once per group: this walks the whole list, and every element may be a finding.
        let of_group = |group| (explain::group_reason(group, &self.path_of(group)), self.assess_group(group));
        let groups: Vec<(String, Assessment)> = self.explanation.groups.iter().map(of_group).collect();
        let found = (first..).zip(decisions.iter().enumerate().filter(|(_, decision)| decision.is_finding()));
        let listed = found.filter(|(_, (index, _))| self.is_listed(*index));
        listed.map(|(id, (index, decision))| self.finding(id, index, *decision, &groups)).collect()
    }

    fn is_listed(&self, index: usize) -> bool {
        let group = self.explanation.sites[index].group.map(|group| &self.explanation.groups[group]);
        group.and_then(|group| group.members.get(LISTED)).is_none_or(|first_unlisted| index < *first_unlisted)
    }

    fn finding(
        &self,
        id: u32,
        index: usize,
        decision: SiteDecision,
        groups: &[(String, Assessment)],
    ) -> Finding {
        let class = decision.classification;
        let FindingReader { explained, differences, explanation, .. } = *self;
        let resource_decision = &explained.decision;
        let context = &resource_decision.context_in(differences, differences.all[index].site);
        let SiteExplanation { suggestion, group, nested } = &explanation.sites[index];
        let suggested = suggestion.map(|index| &explanation.suggestions[index]);
        let explained_by = group.map(|index| &explanation.groups[index]);
        let [old, new] = self.shown(context);
        let cause = match explained_by {
            Some(group) => group.cause,
            None if class == Classification::Different && self.is_never_returned(context) => Cause::Contract,
            None if class == Classification::Different
                && explain::is_unevaluated(context, &resource_decision.plan_facts) =>
            {
                Cause::Unknown
            }
            None => explain::cause(context, class, suggested),
        };
        let is_masked = &|| [&old, &new].into_iter().flatten().any(|value| value.masked.is_some());
        let assessment = match group {
            Some(group) => groups[*group].1.clone(),
            None => self.assess(&Observation { context, class, cause, suggestion: suggested, is_masked }),
        };
        let path_steps = context.path();
        let is_incidental = decision.forces_replace() && self.is_incidental(&path_steps, class, cause);
        let consequence = explained.consequence(context, decision).or_else(|| {
            (is_incidental && class == Classification::Unknown).then_some(Consequence::OfReplacement)
        });
        let path = path_steps.to_string();
        let facts = explain::MessageFacts {
            context: *context,
            path: &path,
            class,
            cause,
            assessment: &assessment,
            shown: [old.as_ref(), new.as_ref()],
            worst_action: if is_incidental { Action::NoOp } else { self.told_action(&path_steps, decision) },
            consequence,
            labels: explained.display.labels,
            is_in_place: resource_decision.plan_facts.is_in_place(),
            is_named: resource_decision.plan_facts.has_changed(&path_steps),
            is_stated: resource_decision.plan_facts.replace_paths.meet(&path_steps),
            suggestion: suggested,
            nested: nested.as_ref(),
            group_reason: group.map(|index| groups[index].0.as_str()),
        };
        let message = explain::message(&facts);
        let assessment = self.unless_redacted(assessment, &path);
        Finding {
            id,
            path,
            steps: steps(&path_steps),
            kind: context.site.kind,
            side: ChangedBy::Local,
            class,
            cause,
            really_changes: assessment.really_changes,
            evidence: assessment.evidence,
            action: None,
            reason: None,
            forces_replace: decision.forces_replace() && !is_incidental,
            consequence: consequence.is_some(),
            settled_by: class.settled_by().map(|kind| settlement(kind, context.resolved())),
            embedded: differences.pairs.pair(differences.paths.pair_of(context.site.path)).embedded,
            message,
            group: group.map(|index| index as u32),
            suggestion: suggestion
                .filter(|_| !decision.is_consequence)
                .map(|index| self.suggestion(index, nested.as_ref().map_or(0, |nested| nested.remaining))),
            old,
            new,
            remote: None,
        }
    }

    /// Whether a value is computed or empty, in a surviving element of a set that forces replacement by gaining or losing another.
    fn is_incidental(&self, path: &Path, class: Classification, cause: Cause) -> bool {
        let resource = &self.explained.decision;
        let plan_facts = &resource.plan_facts;
        let is_noise = match class {
            Classification::Unknown => plan_facts.consequences.cover(path),
            _ => matches!(cause, Cause::Empty | Cause::NullMissing),
        };
        let resized = || {
            let elements = resource.contexts(SiteDecision::is_real).filter_map(|(_, context)| {
                let Path(mut steps) = context.path();
                let is_whole = matches!(context.site.kind, ChangeKind::Add | ChangeKind::Delete);
                (is_whole && matches!(steps.pop(), Some(Step::Index(_)))).then_some(Path(steps))
            });
            elements.filter(|list| plan_facts.replace_paths.cover(list)).collect()
        };
        is_noise
            && plan_facts.new_is == NewIs::Planned
            && matches!(path.0.last(), Some(Step::Key(_)))
            && self.resized_replace_paths.get_or_init(resized).cover(path)
    }

    /// The action to report. No-op for an unknown value if a real difference explains the planned replacement.
    fn told_action(&self, path: &Path, decision: SiteDecision) -> Action {
        let resource = &self.explained.decision;
        if resource.plan_facts.is_fixed() {
            return Action::NoOp;
        }
        let is_explained = || {
            let explained = self.explained_replace_paths.get_or_init(|| {
                let real: PatternSet =
                    resource.contexts(SiteDecision::is_real).map(|(_, context)| context.path()).collect();
                let stated = resource.plan_facts.replace_paths.list().iter();
                stated.filter(|path| real.meet(path)).cloned().collect()
            });
            explained.meet(path)
        };
        if decision.classification == Classification::Unknown && is_explained() {
            Action::NoOp
        } else {
            decision.effect.most
        }
    }

    fn group(&self, id: u32, group: &explain::GroupExplanation, ids: &[u32]) -> Group {
        let path = self.path_of(group);
        let replace_reason = self.replace_reason(group);
        let (keys, moved) = match &group.alignment {
            Alignment::Elements(alignment) => (alignment.keys.clone(), moved_element(alignment, &path)),
            Alignment::Keys => (Vec::new(), None),
        };
        let context = self.group_context(group);
        let is_small = [(context.documents.old, context.old), (context.documents.new, context.new)]
            .iter()
            .all(|(document, node)| node.is_some_and(|node| document.bytes(node).len() <= MAX_GROUP_BYTES));
        let sample = if is_small {
            context
        } else {
            self.explained.decision.context(self.differences.all[group.members[0]].site)
        };
        let [old, new] = self.shown(&sample);
        let assessment = self.unless_redacted(self.assess_group(group), &path);
        let message = explain::group_message(&explain::GroupFacts {
            group,
            path: &path,
            sample: (&sample.path().to_string(), [old.as_ref(), new.as_ref()]),
            assessment: &assessment,
            suggestion: group.suggestion.map(|index| &self.explanation.suggestions[index]),
            replace_reason: replace_reason.as_deref().unwrap_or_default(),
        });
        Group {
            id,
            cause: group.cause,
            really_changes: assessment.really_changes,
            evidence: assessment.evidence,
            old: old.filter(|_| is_small),
            new: new.filter(|_| is_small),
            forces_replace: replace_reason.is_some(),
            message,
            findings: group.members.iter().take(LISTED).map(|index| ids[*index]).collect(),
            total: group.members.len() as u32,
            moved,
            keys,
            suggestion: group.suggestion.map(|index| self.suggestion(index, group.nested.remaining)),
            path,
        }
    }

    fn group_context(&self, group: &explain::GroupExplanation) -> SiteContext<'d> {
        self.explained
            .decision
            .context_in(self.differences, DiffSite { path: group.path, kind: ChangeKind::Update })
    }

    /// Equal placeholders may stand for different values.
    fn unless_redacted(&self, assessment: Assessment, path: &str) -> Assessment {
        let redacted = &self.explained.decision.plan_facts.redacted;
        let is_redacted = !redacted.is_empty()
            && Path::parse(path, PathSyntax::Own).ok().is_none_or(|path| redacted.meet(&path));
        if is_redacted && assessment.really_changes != ReallyChanges::Yes {
            ReallyChanges::Unknown.into()
        } else {
            assessment
        }
    }

    fn assess(&self, observation: &Observation) -> Assessment {
        let inherited = self.inherited.clone().filter(|_| observation.class == Classification::Different);
        inherited.unwrap_or_else(|| self.assessor.assess(observation))
    }

    /// Assesses one of the resource's differences, or its group.
    fn assess_site(&self, index: usize) -> Assessment {
        if let Some(group) = self.explanation.sites[index].group {
            return self.assess_group(&self.explanation.groups[group]);
        }
        let finding = self.finding(0, index, self.explained.decision.decisions()[index], &[]);
        Assessment { really_changes: finding.really_changes, evidence: finding.evidence }
    }

    fn assess_group(&self, group: &explain::GroupExplanation) -> Assessment {
        let context = &self.group_context(group);
        self.assess(&Observation {
            context,
            class: Classification::Different,
            cause: group.cause,
            suggestion: group.suggestion.map(|index| &self.explanation.suggestions[index]),
            is_masked: &|| self.explained.masking.reason(context).is_some(),
        })
    }

    /// Why a group forces replacement, if the rules say that a member does. Empty if the plan updates in place.
    fn replace_reason(&self, group: &explain::GroupExplanation) -> Option<String> {
        let decision = &self.explained.decision;
        let forcing = group.members.iter().find(|index| decision.decisions()[**index].forces_replace())?;
        let context = decision.context(decision.differences.all[*forcing].site);
        let is_stated = decision.plan_facts.replace_paths.meet(&context.path());
        let is_in_place = decision.plan_facts.is_in_place();
        Some(if is_in_place { String::new() } else { explain::replace_reason(&context, is_stated) })
    }

    fn path_of(&self, group: &explain::GroupExplanation) -> String {
        self.differences.paths.path(&self.differences.pairs, group.path).to_string()
    }

    /// Both values for display, with their ranges.
    fn shown(&self, context: &SiteContext) -> [Option<ShownValue>; 2] {
        let [old, new] = explain::shown_values(context, self.explained.masking.unrevealed_reason(context));
        let placed = |shown: Option<ShownValue>, side: diff::Side| {
            shown.map(|shown| ShownValue { range: self.range(context, side), ..shown })
        };
        [placed(old, diff::Side::Old), placed(new, diff::Side::New)]
    }

    fn range(&self, context: &SiteContext, side: diff::Side) -> Option<Range> {
        let index = usize::from(side == diff::Side::New);
        match &self.ranges {
            ValueRanges::Own(documents, lines) => {
                let document = documents.side(side);
                let lines = lines[index].get_or_init(|| document.line_index());
                let span = document.span(self.differences.main_node(context.site, side));
                document.source().has(span).then(|| range(lines, span))
            }
            ValueRanges::Host(host) => host[index],
        }
    }

    /// Whether a configured value is missing from both state and the update outputs.
    fn is_never_returned(&self, context: &SiteContext) -> bool {
        let lacks = |update_outputs: &Document| {
            update_outputs.member(update_outputs.root(), &context.property()).is_none()
        };
        context.old_is == OldIs::State && context.is_set_only() && self.update_outputs.is_some_and(lacks)
    }

    /// Builds a reported suggestion. `left` counts the findings that it leaves.
    fn suggestion(&self, index: usize, left: usize) -> Suggestion {
        let outcome = self.outcomes.get(index).cloned().flatten();
        described_suggestion(&self.explanation.suggestions[index], left, outcome)
    }
}

/// The moved list element, if exactly one moved.
fn moved_element(alignment: &ListAlignment, path: &str) -> Option<MovedElement> {
    let [(old, new)] = alignment.moved()[..] else { return None };
    let element = |position| format!("{path}[{position}]");
    let matched_by = alignment.keys.first().cloned().unwrap_or_default();
    Some(MovedElement { from: element(old), to: element(new), matched_by })
}

/// Converts a suggestion for the report.
pub fn described_suggestion(
    suggestion: &RuleSuggestion,
    left: usize,
    outcome: Option<Outcome>,
) -> Suggestion {
    let RuleSuggestion { grade, rules: lines, settles_all: is_whole, .. } = suggestion;
    let words = |line: &SuggestedRule| line.words.iter().map(ToString::to_string).collect();
    let (own, nested) = lines.split_first().map_or((None, &[][..]), |(own, nested)| (Some(own), nested));
    Suggestion {
        grade: *grade,
        path: own.map_or_else(String::new, |line| line.pattern.to_string()),
        rule: own.map_or_else(Vec::new, words),
        same_if: own.and_then(|line| line.same_if.clone()),
        inside: nested
            .iter()
            .map(|line| InnerRule {
                path: line.pattern.to_string(),
                rule: words(line),
                same_if: line.same_if.clone(),
            })
            .collect(),
        left: if *is_whole { 0 } else { left as u32 },
        outcome,
    }
}

impl ExplainedDecision {
    /// Why a value is unknown, if that is only a consequence: it is computed and something else forces replacement, or
    /// the plan says so.
    fn consequence(&self, context: &SiteContext, decision: SiteDecision) -> Option<Consequence> {
        if decision.is_consequence {
            return Some(if self.decision.is_replaced() && !self.decision.plan_facts.is_in_place() {
                Consequence::OfReplacement
            } else {
                Consequence::OfChange
            });
        }
        let is_computed = context.resolved().scope(Scope::Computed).is_some();
        let is_open = decision.classification == Classification::Unknown;
        let is_one = is_computed && is_open && !decision.forces_replace() && self.decision.is_replaced();
        is_one.then_some(Consequence::OfReplacement)
    }
}

fn settlement(kind: SettledBy, resolved: &ResolvedRules) -> Settlement {
    let described = |text: &str| (text.to_owned(), None);
    let (text, source) = match (kind, &resolved.equality, &resolved.scope) {
        (SettledBy::Rule, Some(rule), _) => (rule_text(rule, Family::Equality), rule.source.as_deref()),
        (SettledBy::Scope, _, Some((rule, _))) => (rule_text(rule, Family::Scope), rule.source.as_deref()),
        (SettledBy::Option, ..) => described("ignoreChanges"),
        (SettledBy::BuiltIn, ..) => described("equal without any rule"),
        _ => described("rules for nested properties"),
    };
    Settlement { kind, text, source: source.map(str::to_owned) }
}

/// Formats one family as `PATTERN: KEYWORDS`.
fn rule_text(rule: &Rule, family: Family) -> String {
    let mut text = rule.pattern.to_string();
    for (index, term) in rule.of(family).enumerate() {
        text.push_str(if index == 0 { ": " } else { ", " });
        text.push_str(&term.to_string());
    }
    text
}
