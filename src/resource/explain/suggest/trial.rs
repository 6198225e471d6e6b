//! Tries normalizers on one difference, least permissive first.
//!
//! Remaining differences in a matched list or decoded document are explained recursively. A normalizer is not
//! suggested if it exposes nested rules that make the action stronger.

use super::accepted::{are_single_scalars, rule_pattern};
use super::candidates::CandidateSite;
use super::conversion::{Conversion, conversion};
use super::questions::Question;
use super::reference::{ReferenceWords, reference_words};
use crate::resource::explain::cause;
use crate::resource::explain::explainer::Explainer;
use crate::resource::explain::explanation::{Explanation, NestedDiff, RuleSuggestion, SuggestedRule};
use crate::resource::explain::layout::layout;
use crate::resource::verdict::NewIs;
use crate::schema::{Cause, Classification, Grade};
use json_diff::diff::PathId;
use json_diff::json::{Document, NodeId, NodeKind};
use json_diff::path::{Path, Step};
use resource_diff::compare::Differences;
use resource_diff::decide::SiteContext;
use resource_diff::rules::{EqualityWord, Rule, STEPS, Term, Word, equalities, has_equality};
use resource_diff::syntax::cursor::Cursor;
use std::borrow::Cow;
use std::cell::LazyCell;

#[derive(Default)]
pub struct FoundSuggestion {
    pub suggestion: Option<RuleSuggestion>,
    pub nested: Option<NestedDiff>,
}

/// A difference to try keywords on.
pub struct TrialSite<'c> {
    context: &'c SiteContext<'c>,
    /// Its rule pattern.
    pattern: Path,
    /// The pattern's index in `AcceptedWords`.
    number: usize,
    /// The rule whose normalizers a rule for that pattern would override.
    in_force: Option<&'c Rule>,
}

#[derive(Clone, Copy)]
pub struct TriedWords<'t> {
    pub terms: &'t [Term],
    pub grade: Grade,
    pub same_if: Option<&'static str>,
}

/// The result of comparing with extra keywords.
struct Trial<'t> {
    /// The active and the extra keywords.
    words: Cow<'t, [Term]>,
    /// The remaining nested differences; `None` if fully resolved.
    opened: Option<Differences>,
}

impl Explainer<'_> {
    /// The suggestion for a real difference: a keyword that resolves, opens or converts it, or else a question for the user.
    pub fn suggest_for_different(&mut self, context: &SiteContext) -> FoundSuggestion {
        let site = self.trial_site(context);
        if site.pattern.0.len() > STEPS {
            // The pattern is too long for a rule.
            return FoundSuggestion::default();
        }

        self.try_candidates(&site)
            .or_else(|| self.try_reference(&site))
            .or_else(|| self.try_conversion(&site))
            .unwrap_or_else(|| FoundSuggestion { suggestion: self.ask_about(&site), nested: None })
    }

    /// The first candidate that resolves the difference, or else the first that opens the value.
    fn try_candidates(&mut self, site: &TrialSite) -> Option<FoundSuggestion> {
        let is_secret = LazyCell::new(|| self.masking.is_of_secret(site.context));
        let mut values = CandidateSite::new(site.context, self.plan_metadata);
        // If earlier suggestions resolve it, try only their keywords.
        let is_settled = self.is_settled(site);

        let mut partial = None;
        for (candidate, terms) in values.candidates() {
            if is_settled && !self.accepted.has(site.number, terms) {
                continue;
            }
            if candidate.grade == Grade::Ask && partial.is_some() {
                break;
            }
            if !values.fits(candidate.fits) || !values.is_about(candidate, self.resource_type) {
                continue;
            }

            let words = TriedWords { terms, grade: candidate.grade, same_if: candidate.same_if };
            let Some(trial) = self.compare_with(site, words) else { continue };
            // Open a value in only one way: trying every nested combination takes exponential time.
            let opens_again = partial.is_some() && trial.opened.is_some();
            // Likely equivalences, such as case folding, do not hold for secrets.
            let needs_plain_value = candidate.grade > Grade::Certain && !candidate.is_safe_for_secrets();
            // Two durations under a secret-like name, such as `token_period`, are a
            // setting, so still try them.
            let is_setting = || candidate.is_duration() && !self.masking.withholds(site.context);
            if opens_again || (needs_plain_value && *is_secret && !is_setting()) {
                continue;
            }

            let Some(found) = self.explain_trial(site, words, trial) else { continue };
            if found.suggestion.as_ref().is_some_and(|suggestion| suggestion.settles_all) {
                return Some(found);
            }
            if partial.is_none() && found.nested.is_some() {
                partial = Some(found);
            }
        }
        partial
    }

    /// The `ref` keyword for an object and a scalar that may refer to it.
    fn try_reference(&mut self, site: &TrialSite) -> Option<FoundSuggestion> {
        let ReferenceWords { terms, same_if } = reference_words(site.context)?;
        if self.masking.is_of_secret(site.context) {
            return None;
        }

        let words = TriedWords { terms: &terms, grade: Grade::Likely, same_if: Some(same_if) };
        let mut found = self.try_words(site, words)?;
        found.suggestion.as_mut()?.cause = Cause::Reference;
        Some(found)
    }

    /// The keyword that gives an edited scalar one type. The edit remains.
    fn try_conversion(&mut self, site: &TrialSite) -> Option<FoundSuggestion> {
        let context = site.context;
        if !self.suggests_conversions(context) {
            return None;
        }

        let Conversion { word, same_if } = conversion(context)?;
        if same_if.is_some() && self.masking.is_of_secret(context) {
            return None;
        }

        let grade = if same_if.is_some() { Grade::Likely } else { Grade::Certain };
        let terms = [Term::new(Word::Equality(word), "")];
        let words = self.words_with(site, &terms, grade)?.into_owned();
        let converted = context.differences.retry(context.site, &equalities(&words));
        if converted.classification != Classification::Different {
            return None;
        }
        self.accepted.add(site.number, &terms, grade);

        let rule =
            SuggestedRule { pattern: site.pattern.clone(), words, same_if: same_if.map(str::to_owned) };
        let suggestion =
            RuleSuggestion { grade, rules: vec![rule], cause: cause::of_place(context), settles_all: false };
        let edit = NestedDiff { remaining: 1, effect: context.effect(), ..NestedDiff::default() };
        Some(FoundSuggestion { suggestion: Some(suggestion), nested: Some(edit) })
    }

    /// Whether an edited value gets a rule for its type. That helps only where the rules decide the next action too,
    /// and types matter inside an embedded document.
    fn suggests_conversions(&self, context: &SiteContext) -> bool {
        let is_decided_by_rules =
            self.plan_metadata.stated.is_none() && self.plan_metadata.new_is == NewIs::Inputs;
        is_decided_by_rules && self.is_outermost() && !context.differences.is_in_text(context.site.path)
    }

    /// A rule that only the user can confirm.
    fn ask_about(&mut self, site: &TrialSite) -> Option<RuleSuggestion> {
        let question = Question::of_different(site.context, self.plan_metadata)?;

        // A keyword's arguments quote the values, so suggest none with arguments if the values are masked.
        let quotes_values = !question.term.arguments.is_empty();
        let would_reveal = quotes_values && self.masking.reason(site.context).is_some();
        if would_reveal || self.masking.is_of_secret(site.context) {
            return None;
        }
        self.accept_question(site, question)
    }

    /// Records a question's keyword as accepted, and returns its suggestion.
    fn accept_question(&mut self, site: &TrialSite, question: Question) -> Option<RuleSuggestion> {
        let number = question.record.as_ref().map_or(site.number, |record| self.accepted.number(record));
        let cause = match cause::of_place(site.context) {
            Cause::Real => cause::of_word(question.term.word).unwrap_or(Cause::Real),
            cause => cause,
        };

        let suggestion = self.question_suggestion(site, &question, cause)?;
        self.accepted.add(number, &[question.term], Grade::Ask);
        Some(suggestion)
    }

    /// The suggestion for a value known after apply.
    pub fn suggest_for_unknown(&mut self, context: &SiteContext) -> FoundSuggestion {
        let question = Question::of_unknown(context, self.plan_metadata)
            .map(|question| (self.trial_site(context), question));
        let suggestion =
            question.and_then(|(site, question)| self.question_suggestion(&site, &question, Cause::Unknown));
        FoundSuggestion { suggestion, nested: None }
    }

    fn question_suggestion(
        &self,
        site: &TrialSite,
        question: &Question,
        cause: Cause,
    ) -> Option<RuleSuggestion> {
        let term = std::slice::from_ref(&question.term);
        let rule = SuggestedRule {
            pattern: question.record.as_ref().unwrap_or(&site.pattern).clone(),
            words: match question.record {
                Some(_) => term.to_vec(),
                None => self.words_with(site, term, Grade::Ask)?.into_owned(),
            },
            same_if: Some(question.same_if.to_owned()),
        };
        Some(RuleSuggestion { grade: Grade::Ask, rules: vec![rule], cause, settles_all: true })
    }

    /// The pattern of the rule that would be suggested for a difference.
    fn pattern_for(&self, context: &SiteContext) -> Path {
        let is_element = are_single_scalars(context);
        let for_value = |mut pattern: Path| {
            if is_element && pattern.0.len() == context.path().0.len() {
                pattern.0.push(Step::AnyElement);
            }
            pattern
        };
        let pattern = for_value(rule_pattern(context));
        if self.narrowed.contains(&pattern) { for_value(context.path()) } else { pattern }
    }

    pub fn trial_site<'c>(&mut self, context: &'c SiteContext<'c>) -> TrialSite<'c> {
        let pattern = self.pattern_for(context);
        let number = self.accepted.number(&pattern);

        let in_force = if are_single_scalars(context) {
            context
                .resolved()
                .equality
                .as_deref()
                .filter(|rule| !has_equality(&rule.words, EqualityWord::OneOrMany))
        } else {
            context.differences.equality_rule_of(context.site.path)
        };
        TrialSite { context, pattern, number, in_force }
    }

    /// Whether earlier suggestions for the same pattern resolve this difference.
    fn is_settled(&self, site: &TrialSite) -> bool {
        if self.accepted.words(site.number, Grade::Likely).next().is_none() {
            return false;
        }
        let Some(words) = self.words_with(site, &[], Grade::Likely) else { return false };
        let retried = site.context.differences.retry(site.context.site, &equalities(&words));
        matches!(retried.classification, Classification::Same(_))
    }

    /// The wildcard pattern whose suggestions resolve it.
    pub fn hiding_pattern(&mut self, context: &SiteContext) -> Option<Path> {
        if !self.pattern_for(context).0.contains(&Step::AnyElement) {
            return None;
        }

        let site = self.trial_site(context);
        self.is_settled(&site).then_some(site.pattern)
    }

    /// The container keyword suggested for another difference with the same pattern.
    pub fn suggested_container_word(&self, site: &TrialSite) -> Option<Term> {
        self.accepted.words(site.number, Grade::Ask).find(|term| term.is_of_containers()).cloned()
    }

    /// Compares with extra keywords and explains the remainder. Returns `None` if they have no effect.
    pub fn try_words(&mut self, site: &TrialSite, words: TriedWords) -> Option<FoundSuggestion> {
        let trial = self.compare_with(site, words)?;
        self.explain_trial(site, words, trial)
    }

    /// Combines a list's keywords with the rules for its `paired` elements, if those resolve all differences.
    pub fn try_on_pairs(
        &mut self,
        site: &TrialSite,
        words: TriedWords,
        paired: Differences,
    ) -> Option<RuleSuggestion> {
        let checkpoint = self.accepted.count();
        let trial = Trial { words: self.words_with(site, words.terms, words.grade)?, opened: Some(paired) };
        let suggestion = self.explain_trial(site, words, trial)?.suggestion?;
        if !suggestion.settles_all || suggestion.rules.len() < 2 {
            self.accepted.rewind(checkpoint);
            return None;
        }
        Some(suggestion)
    }

    /// The active keywords, then earlier suggestions up to `grade`, then `terms`. `None` if that is no valid rule,
    /// because it has keywords for both lists and scalars.
    fn words_with<'t>(&self, site: &TrialSite, terms: &'t [Term], grade: Grade) -> Option<Cow<'t, [Term]>> {
        let in_force = site.in_force.map_or(&[][..], |rule| &rule.equalities);
        let mut suggested = self.accepted.words(site.number, grade).peekable();
        if in_force.is_empty() && suggested.peek().is_none() {
            return Some(Cow::Borrowed(terms));
        }
        let mut words = in_force.to_vec();
        for term in suggested.chain(terms) {
            if !words.contains(term) {
                words.push(term.clone());
            }
        }
        if !words.iter().any(Term::is_of_lists) {
            return Some(Cow::Owned(words));
        }

        // Drop the scalar keywords of a wildcard or a fallback. The user's rule for this very pattern keeps its
        // own, because a suggestion is merged into it.
        let is_merged =
            site.in_force.is_some_and(|rule| rule.pattern == site.pattern && rule.source.is_none());
        if !is_merged {
            words.retain(|term| !(term.is_of_scalars() && in_force.contains(term)));
        }
        (!words.iter().any(Term::is_of_scalars)).then_some(Cow::Owned(words))
    }

    /// Compares a site again with extra keywords. `None` if they neither resolve the difference nor narrow it down
    /// to nested values.
    fn compare_with<'t>(
        &self,
        site: &TrialSite,
        TriedWords { terms, grade, .. }: TriedWords<'t>,
    ) -> Option<Trial<'t>> {
        let words = self.words_with(site, terms, grade)?;
        if terms.iter().any(|term| matches!(term.word, Word::Scope(_))) {
            // A scope keyword covers values that the cloud API adds or never returns, so it needs no new
            // comparison. It does not apply if New itself comes from the service.
            return (self.plan_metadata.new_is != NewIs::Service).then_some(Trial { words, opened: None });
        }

        let trial = site.context.differences.retry(site.context.site, &equalities(&words));
        if let Classification::Same(_) = trial.classification {
            return Some(Trial { words, opened: None });
        }

        let opened = trial.nested?;
        if !terms.iter().any(Term::opens) || self.plan_metadata.undisplayed.cover(&site.context.path()) {
            // Give up if the keywords open no nested values, or if the tool does not display their keys.
            return None;
        }

        // The root path is the value itself, not a child.
        let is_part = |path: PathId| path.index() > 0;
        let differs_only_inside = opened
            .all
            .iter()
            .all(|difference| !difference.classification.has_effect() || is_part(difference.site.path));
        differs_only_inside.then_some(Trial { words, opened: Some(opened) })
    }

    /// Explains a trial's remainder. Keywords that help stay accepted.
    fn explain_trial(
        &mut self,
        site: &TrialSite,
        words: TriedWords,
        trial: Trial,
    ) -> Option<FoundSuggestion> {
        let TriedWords { terms, grade, same_if } = words;
        let rule = SuggestedRule {
            pattern: site.pattern.clone(),
            words: trial.words.into_owned(),
            same_if: same_if.map(str::to_owned),
        };
        if self.depth == 0 && trial.opened.is_some() {
            return None;
        }

        let checkpoint = self.accepted.count();
        self.accepted.add(site.number, terms, grade);
        let Some(opened) = trial.opened else {
            let suggestion =
                RuleSuggestion { grade, rules: vec![rule], cause: cause_of(terms), settles_all: true };
            return Some(FoundSuggestion { suggestion: Some(suggestion), nested: None });
        };

        self.depth -= 1;
        let explanation = self.explain_inside(&opened, &equalities(&rule.words));
        self.depth += 1;

        let found = self.suggestion_with_inner(site.context, rule, grade, &opened, &explanation);
        if found.suggestion.is_none() {
            self.accepted.rewind(checkpoint);
        }
        Some(found)
    }

    /// Combines a rule with the rules for nested values.
    fn suggestion_with_inner(
        &self,
        context: &SiteContext,
        rule: SuggestedRule,
        grade: Grade,
        opened: &Differences,
        explanation: &Explanation,
    ) -> FoundSuggestion {
        let inner_up_to =
            |most: Grade| explanation.suggestions.iter().filter(move |inner| inner.grade <= most);
        let mut nested = self.remaining(opened, explanation, Grade::Likely);
        let has_questions = || explanation.suggestions.iter().any(|inner| inner.grade == Grade::Ask);
        let is_settled_by_questions = nested.remaining > 0
            && has_questions()
            && self.remaining(opened, explanation, Grade::Ask).remaining == 0;
        let settles_all = nested.remaining == 0 || is_settled_by_questions;
        let most = if is_settled_by_questions { Grade::Ask } else { Grade::Likely };

        if let (Some(old), Some(new)) = (context.old, context.new)
            && [context.documents.old.kind(old), context.documents.new.kind(new)] == [NodeKind::String; 2]
        {
            nested.layout = layout(opened);
        }
        if is_other_than_first(context, &rule, &nested) || wraps_unrelated_object(context, &rule) {
            return FoundSuggestion::default();
        }
        nested.spurious += nested.layout.count();
        nested.words.clone_from(&rule.words);

        let grade = inner_up_to(most).map(|inner| inner.grade).fold(grade, Ord::max);
        // A rule that matches list elements counts as useful even if it resolves nothing here. The caller
        // judges it against a comparison by position.
        let matches_elements = rule.words.iter().any(Term::is_of_containers);
        let cause = match (nested.remaining, nested.spurious) {
            (0, _) => cause_of(&rule.words),
            (_, 0) if !matches_elements => Cause::Real,
            _ => Cause::RealInNoise,
        };
        let rules =
            [rule].into_iter().chain(inner_up_to(most).flat_map(|inner| inner.rules.clone())).collect();
        let suggestion = RuleSuggestion { grade, rules, cause, settles_all };

        // Opening the value lets rules match inside it. Withhold the suggestion if they would strengthen the
        // action, as from an update to a replacement.
        let current = context.effect();
        let is_stronger = nested.effect.most > current.most || nested.effect.least > current.least;
        let converts = self.suggests_conversions(context) && decodes_one_side(context, &suggestion.rules[0]);
        let is_useful = nested.spurious > 0 || settles_all || matches_elements || converts;
        FoundSuggestion {
            suggestion: (is_useful && !is_stronger).then_some(suggestion),
            nested: Some(nested),
        }
    }
}

/// Whether a rule parses a JSON string, and the other side is already a list or an object.
fn decodes_one_side(context: &SiteContext, rule: &SuggestedRule) -> bool {
    let is_string = |document: &Document, node: Option<NodeId>| {
        node.is_some_and(|node| document.kind(node) == NodeKind::String)
    };
    has_equality(&rule.words, EqualityWord::Json)
        && is_string(context.documents.old, context.old) != is_string(context.documents.new, context.new)
}

/// Whether a single value differs from the list's first element, so that wrapping it in a list explains nothing.
fn is_other_than_first(context: &SiteContext, rule: &SuggestedRule, nested: &NestedDiff) -> bool {
    let first = || {
        let Path(mut steps) = context.path();
        steps.push(Step::Index(0));
        Path(steps)
    };
    let is_list = |document: &Document, node: Option<NodeId>| {
        node.is_some_and(|node| document.kind(node) == NodeKind::List)
    };
    has_equality(&rule.words, EqualityWord::OneOrMany)
        && is_list(context.documents.old, context.old) != is_list(context.documents.new, context.new)
        && nested.examples.first().is_some_and(|left| left.path == first())
}

/// Whether `one-or-many` would compare an object with a list's first element, although they have no key in common.
fn wraps_unrelated_object(context: &SiteContext, rule: &SuggestedRule) -> bool {
    let (Some(old), Some(new)) = (context.old, context.new) else { return false };
    let (old, new) = (Cursor::at(context.documents.old, old), Cursor::at(context.documents.new, new));
    let (object, list) = if old.is_map() { (old, new) } else { (new, old) };
    let Some(first) = list.elements().next() else { return false };

    // A key counts only if both of its values are containers, or neither is. In a map by name, a key such as
    // `name` may hold a whole entry, and match the element's `name` by chance.
    let is_shared = |(key, value): (String, Cursor)| {
        first.get(&key).is_some_and(|other| other.is_container() == value.is_container())
    };
    has_equality(&rule.words, EqualityWord::OneOrMany) && object.is_map() && !object.members().any(is_shared)
}

/// The cause implied by the last keyword.
fn cause_of(terms: &[Term]) -> Cause {
    terms.last().and_then(|term| cause::of_word(term.word)).unwrap_or(Cause::Real)
}
