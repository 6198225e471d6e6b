//! Invariants of comparisons. Each accepts any documents and rules, and panics on a violation.

use json_diff::kinds::Severity;
use json_diff::pulumi_value::{OMITTED, signature};
use serde_json::{Map, Value, json};
use whyreplace::schema::{Action, Certainty, Grade, KeyReasonKind, OldIs, Options, Outcome, UnlistedKind};
use whyreplace::{Comparison, ExtraInputs};

use super::accept::{accept, accepted};

pub const SECRET: &str = "[secret]";
pub const UNKNOWN: &str = signature::UNKNOWNS[0];

/// Rules for all types: keywords by pattern.
pub type Rules = Map<String, Value>;

/// An old and a new document, and how they are compared.
#[derive(Clone, Debug)]
pub struct Pair {
    pub old: Value,
    pub new: Value,
    pub options: Options,
}

impl Pair {
    pub fn compare(&self, rules: &Rules) -> Comparison {
        let [old, new] = [&self.old, &self.new].map(|side| side.to_string().into_bytes());
        whyreplace::compare(old, new, Some(written(rules)), self.stated_options())
    }

    /// With these, the verdict is what the rules decide.
    fn stated_options(&self) -> Options {
        let old_is = self.options.old_is.or(Some(OldIs::Inputs));
        Options { old_is, rules_applied: true, ..self.options.clone() }
    }

    /// `None` if the generated rules conflict, so that the comparison is refused.
    pub fn compare_valid(&self, rules: &Rules) -> Option<Comparison> {
        Some(self.compare(rules)).filter(|comparison| !comparison.report().resources.is_empty())
    }

    fn verdict(&self, rules: &Rules) -> Strength {
        verdict(&self.compare(rules))
    }

    /// Scope keywords and normalizers never make a verdict more destructive, unless they conflict.
    pub fn settling_never_strengthens(&self, costs: &Rules, settling: &Rules) {
        let all = joined(costs, settling);
        if may_turn_round(&all) {
            return;
        }
        if whyreplace::check_rules(written(&all)).iter().any(|said| said.severity == Severity::Error) {
            return;
        }
        let [fewer, more] = [self.baseline_for(&all).compare(costs), self.compare(&all)];
        self.assert_weakened(verdict(&more), upper_bound(&fewer), &all);
        let [fewer, more] = [fewer, more].map(|comparison| both(&comparison.report().resources[0].plain));
        self.assert_weakened(more, fewer, &all);
    }

    /// The comparison that rules must not strengthen. `optional` declares a key to be an input, so its omission counts even
    /// against state. The result is then bounded by that against inputs, where every omission counts.
    fn baseline_for(&self, rules: &Rules) -> Pair {
        let mut baseline = self.clone();
        if self.options.old_is == Some(OldIs::State) && has(rules, "\"optional") {
            baseline.options.old_is = Some(OldIs::Inputs);
        }
        baseline
    }

    /// A masked value may be equal, until keyed matching pairs it with another element.
    fn assert_weakened(&self, weaker: Strength, stronger: Strength, rules: &Rules) {
        let is_paired_anew = (is_opaque(&self.old) || is_opaque(&self.new)) && is_matched_anew(rules);
        let least = if is_paired_anew { Action::NoOp } else { weaker.1 };
        assert_no_stronger((weaker.0, least), stronger);
    }

    /// With a misspelled keyword, there is no verdict.
    pub fn a_misspelled_keyword_is_refused(&self, rules: &Rules) {
        let misspelled = joined(rules, json!({"a": ["imutable"]}).as_object().unwrap());
        assert!(self.compare_valid(&misspelled).is_none());
    }

    /// The verdict is no stronger than a strict comparison.
    pub fn normalizers_only_weaken(&self, rules: &Rules) {
        let Some(comparison) = self.compare_valid(rules) else { return };
        self.assert_weakened(verdict(&comparison), both(&comparison.report().resources[0].plain), rules);
    }

    /// Accepted suggestions achieve the verdict after normalizing, and none of them makes the verdict stronger.
    pub fn suggestions_keep_their_promise(&self, rules: &Rules) {
        let Some(comparison) = self.compare_valid(rules) else { return };
        let findings = comparison.findings(0);
        let suggestions: Vec<_> = findings.iter().filter_map(|finding| finding.suggestion.as_ref()).collect();
        // A rule cannot be accepted for a key that contains a secret.
        if suggestions.iter().any(|suggestion| suggestion.path.contains("(secret)")) {
            return;
        }

        let (achieved, _) = self.verdict(&accepted(rules, &findings, Grade::Likely));
        let conclusion = comparison.conclusion(0);
        let promised = conclusion.normalized.action;
        // A provider skips Pulumi's own keys without a rule.
        let has_engine_key = conclusion.reasons.iter().any(|reason| reason.kind == KeyReasonKind::EngineKey);
        assert!(
            has_engine_key || achieved <= promised,
            "{achieved:?} instead of {promised:?}, with {rules:?}"
        );

        let mut rules = rules.clone();
        for suggestion in suggestions {
            let (before, rules_before) = (upper_bound(&self.compare(&rules)), rules.clone());
            accept(&mut rules, suggestion);
            if rules == rules_before {
                // Differences of one group have one suggestion.
                continue;
            }
            let after = self.verdict(&rules);
            // Keys meet that differ in letter case once it does not count, and with them values that had nothing to differ from.
            if !has(&rules, "\"keys-case-insensitive") {
                assert_no_stronger(after, before);
            }
        }
    }

    /// Equal documents have no differences, except for unknown or masked values.
    pub fn equals_do_not_differ(&self, rules: &Rules) {
        let Some(comparison) = self.compare_valid(rules) else { return };
        // A tagged NaN equals nothing, not even itself.
        if self.old.to_string().contains(signature::SPECIAL_NUMBER) {
            return;
        }
        let is_opaque = is_opaque(&self.old);
        assert!(is_opaque || comparison.findings(0).is_empty());
        assert!(is_opaque || verdict(&comparison).0 == Action::NoOp);
        assert_eq!(verdict(&comparison).1, Action::NoOp);
    }

    /// Counts and certainty agree with the findings.
    pub fn counts_agree(&self, rules: &Rules) {
        let Some(comparison) = self.compare_valid(rules) else { return };
        let resource = &comparison.report().resources[0];
        let (counts, verdict) = (resource.counts, &resource.verdict);
        let findings = comparison.findings(0);
        let found = |class| findings.iter().filter(|finding| finding.class.as_str() == class).count() as u32;
        let groups = comparison.groups(0);
        let unlisted: u32 = groups.iter().map(|group| group.total - group.findings.len() as u32).sum();
        assert_eq!(
            ["real", "spurious", "unknown", "masked"].map(found),
            [counts.real - unlisted, counts.spurious, counts.unknown, counts.masked]
        );
        assert!(found("ignored") <= counts.ignored);
        assert!(verdict.certainty == Certainty::Possible || verdict.action == verdict.at_least);
        assert_eq!(verdict.changes, verdict.action != Action::NoOp);
        let listed = |which| comparison.keys(0, which, 0).total;
        assert_eq!(listed(UnlistedKind::Unchanged), counts.unchanged + counts.spelling);
        assert_eq!(listed(UnlistedKind::Unmanaged), counts.unmanaged);
        assert_eq!(listed(UnlistedKind::Ignored), counts.ignored - found("ignored"));
    }

    /// Deciding again with other rules is comparing again.
    pub fn deciding_again_is_comparing_again(&self, first: &Rules, second: &Rules) {
        let pair = Pair { options: Options::default(), ..self.clone() };
        let again = ExtraInputs { rules: Some(written(second)), ..ExtraInputs::default() };
        let decided = pair.compare(first).decide(again, self.stated_options());
        let compared = self.compare(second);
        assert_eq!(decided.report(), compared.report());
        assert_eq!(decided.findings(0), compared.findings(0));
        assert_eq!(decided.diagnostics(), compared.diagnostics());
    }
}

/// Appends the keywords of other rules.
pub fn joined(rules: &Rules, others: &Rules) -> Rules {
    let mut all = rules.clone();
    for (pattern, words) in others {
        let own = all.entry(pattern.clone()).or_insert_with(|| json!([]));
        own.as_array_mut().unwrap().extend(words.as_array().unwrap().iter().cloned());
    }
    all
}

fn written(rules: &Rules) -> Vec<u8> {
    json!({ "*": rules }).to_string().into_bytes()
}

/// The strongest action that an outcome allows, and the weakest.
type Strength = (Action, Action);

fn verdict(comparison: &Comparison) -> Strength {
    both(&Outcome::from(&comparison.report().resources[0].verdict))
}

fn both(outcome: &Outcome) -> Strength {
    (outcome.action, outcome.at_least)
}

/// Keys that only Old has lower the weakest action. A rule that compares their object whole ends that doubt.
fn upper_bound(comparison: &Comparison) -> Strength {
    let (action, at_least) = verdict(comparison);
    (action, if comparison.conclusion(0).open.is_some() { action } else { at_least })
}

/// Whether a missing number has a default and may change in only one direction, so that the default determines the direction.
fn may_turn_round(rules: &Rules) -> bool {
    has(rules, "\"default(") && ["\"increase-only", "\"decrease-only"].iter().any(|word| has(rules, word))
}

/// Whether elements of a list belong together in another way than by position.
fn is_matched_anew(rules: &Rules) -> bool {
    has(rules, "\"set") || has(rules, "\"keyed")
}

/// Whether a keyword appears anywhere in the rules.
fn has(rules: &Rules, word: &str) -> bool {
    rules.values().any(|words| words.to_string().contains(word))
}

/// Whether something in a document cannot be seen, or has a meaning that JSON does not have.
fn is_opaque(document: &Value) -> bool {
    let text = document.to_string();
    [SECRET, OMITTED, signature::KEY].iter().chain(&signature::UNKNOWNS).any(|mark| text.contains(mark))
}

fn assert_no_stronger(weaker: Strength, stronger: Strength) {
    assert!(weaker.0 <= stronger.0 && weaker.1 <= stronger.1, "{weaker:?} is stronger than {stronger:?}");
}
