//! Lists the rules that a generated provider implements, parsed and in order of precedence.

use super::ReviewedPair;
use crate::providers::facts::AppliedFacts;
use crate::providers::server_fields::is_server_field;
use crate::schema::{Classification, SettledBy};
use crate::secrets::{Redact, Redaction};
use json_diff::diagnostic::Span;
use json_diff::json::{is_number, quoted};
use json_diff::path::{Literal, Path, PathSyntax, Step};
use json_diff::sort::Order;
use resource_diff::kinds::{EqualityKind, Family};
use resource_diff::rules::{EqualityWord, Rule, Rules, Scope, Term, Word};
use serde::Serialize;
use std::rc::Rc;

#[derive(Debug, Default, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub struct GeneratorRules {
    /// In each family of keywords, the first rule that ends at a path wins.
    pub rules: Vec<GeneratorRule>,
    /// The provider and version whose facts are among the rules.
    fact_source: Option<String>,
    ignore_changes: Vec<OptionPattern>,
    replace_on_changes: Vec<OptionPattern>,
    wrappers: Wrappers,
}

/// The path to the resource in each document. It is empty if that document is not wrapped.
#[derive(Debug, Default, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
struct Wrappers {
    /// In New.
    inputs: Vec<PatternStep>,
    /// In Old.
    response: Vec<PatternStep>,
    /// Whether all keys beside a wrapper belong to the resource, and not only those that both documents have.
    is_merged: bool,
}

#[derive(Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub struct GeneratorRule {
    path: String,
    /// The copy of a rule for an unwrapped document lacks the steps of the wrapper, which `path` has.
    steps: Vec<PatternStep>,
    terms: Vec<GeneratorTerm>,
    /// Whether it is not the user's, but comes from provider facts or ignores a field that Kubernetes sets.
    pub is_fallback: bool,
}

#[derive(Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
struct GeneratorTerm {
    name: &'static str,
    family: Family,
    kind: Option<EqualityKind>,
    /// Each is JSON text.
    arguments: Vec<String>,
    /// The keyword's source text.
    written: String,
}

#[derive(Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
struct OptionPattern {
    path: String,
    /// Null if the path is invalid.
    steps: Option<Vec<PatternStep>>,
}

#[derive(Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(untagged)]
enum PatternStep {
    /// It starts with a dot.
    Key(#[cfg_attr(test, ts(type = "`.${string}`"))] String),
    Index(u32),
    /// `[?]` and `?` stand for `[name="PORT"]` and `["aws:*"]`.
    Wildcard(#[cfg_attr(test, ts(type = r#""[*]" | "*" | "[?]" | "?""#))] &'static str),
}

impl GeneratorRules {
    /// The user's rules alone, for a resource without a wrapper.
    pub fn of_user(rules: &Rules) -> GeneratorRules {
        GeneratorRules { rules: ranked(rules.rules(), &[], &[]), ..GeneratorRules::default() }
    }
}

impl ReviewedPair {
    pub fn generator_rules(&self) -> GeneratorRules {
        let options = &self.resource.decision().options;
        let (old_root, new_root) = (&self.aligned.old_root, &self.aligned.new_root);

        let of_facts = self.fact_rules();
        let facts = self.facts.as_ref().filter(|_| !of_facts.is_empty());
        let fallbacks = [self.server_field_rules(), of_facts].concat();

        GeneratorRules {
            rules: ranked(self.rules.for_provider().rules(), &fallbacks, &[old_root, new_root]),
            fact_source: facts.map(|applied| applied.facts.source.to_string()),
            ignore_changes: option_patterns(&options.ignore_changes),
            replace_on_changes: option_patterns(&options.replace_on_changes),
            wrappers: Wrappers {
                inputs: steps_of(&new_root.0),
                response: steps_of(&old_root.0),
                is_merged: self.aligned.is_merged,
            },
        }
    }

    /// The rules that provider facts add to the user's.
    fn fact_rules(&self) -> Vec<Rc<Rule>> {
        // Those before the user's rules override them, for these values only.
        let rules = self.resource.decision().sites.differences.rules().rules();
        let overriding =
            rules.iter().position(|rule| rule.source.is_none()).filter(|_| self.rules.rules.have_equality());
        let rules = rules[overriding.unwrap_or(0)..].iter();

        // Omit conditional costs: they apply to these values only, so they cannot be reused as rules.
        let forced: Vec<&Path> = self.facts.iter().flat_map(AppliedFacts::forced_by_condition).collect();
        let is_conditional = |rule: &Rule| {
            let is_namespace = rule.pattern.keys().eq(["metadata", "namespace"]);
            rule.words.len() == 1
                && rule.words[0].word.cost().is_some()
                && (is_namespace || forced.contains(&&rule.pattern))
        };
        rules.filter(|rule| rule.source.is_some() && !is_conditional(rule)).cloned().collect()
    }

    /// An `ignore` for each field that Kubernetes sets, and in which the documents differ.
    fn server_field_rules(&self) -> Vec<Rc<Rule>> {
        let differences = self.resource.differences().iter();
        let ignored = differences.filter(|each| each.class == Classification::Ignored(SettledBy::Scope));

        let mut rules: Vec<Rc<Rule>> = Vec::new();
        for site in ignored.filter_map(|each| each.site) {
            let context = self.resource.decision().sites.context(site);
            if let Some((rule, _)) = &context.resolved().scope
                && is_server_field(context.resolved())
                && rules.iter().all(|known| known.pattern != rule.pattern)
            {
                let ignore = vec![Term::new(Word::Scope(Scope::Ignore), "")];
                rules.push(Rc::new(Rule::new(rule.pattern.clone(), ignore, Span::default())));
            }
        }
        rules
    }
}

/// Orders rules by their first more specific step. One that was written for a wrapped document also gets a copy, for the same
/// values without the wrapper.
fn ranked(own: &[Rc<Rule>], fallbacks: &[Rc<Rule>], wrappers: &[&Path]) -> Vec<GeneratorRule> {
    let own = own.iter().map(|rule| (rule, false));
    let mut given: Vec<_> = own.chain(fallbacks.iter().map(|rule| (rule, true))).collect();
    given.order_by_key(|(rule, _)| ranks(&rule.pattern.0));

    let mut all: Vec<_> = given.iter().map(|each| (&each.0.pattern.0[..], each)).collect();
    for wrapper in wrappers {
        all.extend(
            given.iter().filter_map(|each| Some((below_wrapper(&each.0.pattern.0, &wrapper.0)?, each))),
        );
    }
    all.order_by_key(|(steps, _)| ranks(steps));

    let listed = all.into_iter().map(|(steps, (rule, is_fallback))| GeneratorRule {
        path: rule.pattern.to_string(),
        steps: steps_of(steps),
        terms: rule.words.iter().map(generator_term).collect(),
        is_fallback: *is_fallback,
    });
    listed.collect()
}

/// The order in which `Patterns::next` tries the steps.
fn ranks(steps: &[Step]) -> Vec<u8> {
    let rank = |step: &Step| match step {
        Step::Key(_) | Step::Index(_) => 0,
        Step::KeyLike(_) => 1,
        Step::Match(_) => 2,
        Step::AnyElement => 3,
        Step::Any => 4,
    };
    steps.iter().map(rank).collect()
}

/// The rest of a pattern that enters a wrapper. A bare `*` has none, because it already matches every key inside.
fn below_wrapper<'p>(pattern: &'p [Step], wrapper: &[Step]) -> Option<&'p [Step]> {
    if wrapper.is_empty() || pattern == [Step::Any] {
        return None;
    }

    let enters = pattern.iter().zip(wrapper).all(|(step, level)| step.covers(level));
    enters.then(|| pattern.get(wrapper.len()..).unwrap_or_default())
}

fn option_patterns(paths: &[String]) -> Vec<OptionPattern> {
    let steps = |text: &str| Path::parse(text, PathSyntax::Engine).ok().map(|path| steps_of(&path.0));
    paths.iter().map(|text| OptionPattern { path: text.clone(), steps: steps(text) }).collect()
}

fn steps_of(steps: &[Step]) -> Vec<PatternStep> {
    const SOME_ELEMENTS: PatternStep = PatternStep::Wildcard("[?]");

    let converted = steps.iter().map(|step| match step {
        Step::Key(key) => PatternStep::Key(format!(".{key}")),
        Step::Index(index) => u32::try_from(*index).map_or(SOME_ELEMENTS, PatternStep::Index),
        Step::Match(_) => SOME_ELEMENTS,
        Step::KeyLike(_) => PatternStep::Wildcard("?"),
        Step::AnyElement => PatternStep::Wildcard("[*]"),
        Step::Any => PatternStep::Wildcard("*"),
    });
    converted.collect()
}

fn generator_term(term: &Term) -> GeneratorTerm {
    GeneratorTerm {
        name: term.word.entry().name,
        family: term.word.family(),
        kind: term.word.equality().map(EqualityWord::kind),
        arguments: term.arguments.iter().map(argument_json).collect(),
        written: term.to_string(),
    }
}

/// A bare word becomes a string, and `unit=s` its value.
fn argument_json(argument: &Literal) -> String {
    match argument {
        Literal::Text(text) => quoted(text),
        Literal::Bare(word)
            if is_number(word) || ["true", "false", "null", "{}"].contains(&word.as_str()) =>
        {
            word.clone()
        }
        Literal::Bare(word) => quoted(word.split_once('=').map_or(word, |(_, value)| value)),
    }
}

/// Only what comes from the documents is redacted. The user's own rules and options must work as they are written.
impl Redact for GeneratorRules {
    fn redact(&mut self, redaction: &Redaction) {
        self.wrappers.response.redact(redaction);
        self.wrappers.inputs.redact(redaction);
        for rule in self.rules.iter_mut().filter(|rule| rule.is_fallback) {
            rule.path.redact(redaction);
            rule.steps.redact(redaction);
        }
    }
}

impl Redact for PatternStep {
    fn redact(&mut self, redaction: &Redaction) {
        if let PatternStep::Key(key) = self {
            key.redact(redaction);
        }
    }
}
