//! Selects a resource's rules by type and, in a plan, by address.

use super::rule_names::{address_names, names_of, relative_names, type_names};
use super::rule_subject::{RuleSubject, SelectedRules, listed_rules, rules_under};
use crate::read::parsing;
use crate::schema::diagnostics::{diagnostics, first_of};
use crate::schema::{Diagnostic, Input};
use json_diff::diagnostic::{Code, Problem, Span};
use json_diff::json::{Limits, ParseFailure, Source};
use resource_diff::name_list::listed;
use resource_diff::rules::{
    Cost, Flag, Rule, RuleTable, Rules, Scope, Term, Word, check, check_set, is_refused, names, type_warnings,
};

use indexmap::IndexMap;
use json_diff::path::Path;
use json_diff::sort::Gather;
use std::cell::{OnceCell, RefCell};
use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

const SECRET: Word = Word::Scope(Scope::Secret);

/// The rules for a pair of documents, and their problems.
#[derive(Default)]
pub struct PairRules {
    pub rules: Rc<Rules>,
    /// Warns of the types that no manifest has. Only a whole input can show that.
    pub unused_types: Option<Problem>,
    /// Whether a rule that can force replacement is under the type's own name, instead of `*`.
    pub has_types_forcing_rule: bool,
    borrowed: Vec<Rc<Rule>>,
    problems: Vec<Problem>,
    read: Rc<ReadRules>,
    subject: RuleSubject,
}

impl PairRules {
    /// Returns the rules for a subject. A provider passes the same few texts again and again, so they are compiled once.
    pub fn new(text: Option<Vec<u8>>, subject: impl FnOnce() -> RuleSubject) -> Rc<PairRules> {
        let Some(text) = text else { return Rc::default() };
        CACHE.with_borrow_mut(|cache| {
            if cache.size > MAX_CACHED_BYTES + text.len() {
                *cache = RuleCache::default();
            }
            let RuleCache { by_text, size } = cache;
            let (read, compiled) = by_text.entry(text).or_insert_with_key(|text| {
                *size += text.len();
                (Rc::new(ReadRules::new(text.clone())), BTreeMap::new())
            });
            Rc::clone(compiled.entry(subject()).or_insert_with_key(|subject| {
                let of_type = PairRules::compile(read, subject);
                *size += COMPILED_TYPE_BYTES + COMPILED_RULE_BYTES * of_type.rules.rules().len();
                Rc::new(of_type)
            }))
        })
    }

    fn compile(read: &Rc<ReadRules>, subject: &RuleSubject) -> PairRules {
        let ReadRules { set, problems, .. } = &**read;
        let SelectedRules { mut rules, problems: own, borrowed, unused_types } = subject.select(set);
        let problems: Vec<Problem> = problems.iter().cloned().chain(own).collect();
        rules.record_errors(problems.iter().chain(&check(&rules)));
        PairRules {
            rules: Rc::new(rules),
            unused_types,
            has_types_forcing_rule: subject.has_forcing_rule(set),
            borrowed,
            problems,
            read: Rc::clone(read),
            subject: subject.clone(),
        }
    }

    /// See [`RuleSubject::for_provider`].
    pub fn for_provider(&self) -> Rules {
        self.subject.for_provider(&self.read.set)
    }

    /// Whether a rule was written under another name, or may be a copy of one that was.
    pub fn is_borrowed(&self, rule: &Rule) -> bool {
        self.borrowed.iter().any(|borrowed| rule.span == borrowed.span || rule.span == Span::default())
    }

    /// Diagnoses the rules. The problems in `unused` and `mistakes` were found by applying them.
    pub fn diagnostics(
        &self,
        rules: &Rules,
        unused: Vec<Problem>,
        mistakes: Vec<Problem>,
    ) -> Vec<Diagnostic> {
        let mut problems = self.problems.clone();
        problems.extend(check(rules));
        add_new(&mut problems, self.read.refused());
        problems.extend(first_of(mistakes.into_iter(), "rules look mistaken."));
        problems.extend(first_of(unused.into_iter(), "patterns match nothing."));
        diagnostics(problems, Input::Rules, &self.read.source)
    }
}

fn add_new(problems: &mut Vec<Problem>, others: &[Problem]) {
    let mut known: BTreeSet<_> = problems.iter().map(Problem::identity).gather();
    problems.extend(others.iter().filter(|other| known.insert(other.identity())).cloned());
}

/// Rules by address (if it selects any), type, and the paths that a plan adds.
type LookedUp = IndexMap<(Option<String>, String, Vec<Path>), Rc<Rules>>;

/// The rules for the resources of a plan.
pub struct PlanRules {
    read: ReadRules,
    looked_up: RefCell<LookedUp>,
}

impl PlanRules {
    pub fn new(text: Option<Vec<u8>>) -> PlanRules {
        PlanRules { read: text.map_or_default(ReadRules::new), looked_up: RefCell::default() }
    }

    /// The rules for a resource, in order of precedence: by address, by type, then for all types. The plan's
    /// replace paths are `immutable`, at a lower precedence than any user rule.
    pub fn rules(&self, address: &str, r#type: &str, replace_paths: &[Path]) -> Rc<Rules> {
        let set = &self.read.set;
        let relative = relative_names(set, address);
        let has_address_rules = !relative.is_empty() || !address_names(set, address).is_empty();
        let key = (has_address_rules.then(|| address.to_owned()), r#type.to_owned(), replace_paths.to_vec());
        if let Some(rules) = self.looked_up.borrow().get(&key) {
            return Rc::clone(rules);
        }

        let (mut rules, conflicts) = rules_under(set, &names_of(set, Some(address), &[r#type]));
        rules.record_errors(self.read.problems.iter().chain(&conflicts).chain(&check(&rules)));

        for name in relative {
            rules = rules.with_fallbacks(&secret_rules(set, name));
        }

        let immutable = vec![Term::new(Word::Cost(Cost::Immutable), "")];
        let rules = Rc::new(rules.before(replace_paths.iter().map(|path| (path.clone(), immutable.clone()))));
        self.looked_up.borrow_mut().insert(key, Rc::clone(&rules));
        rules
    }

    /// Whether the set has no rule at all.
    pub fn is_empty(&self) -> bool {
        let set = &self.read.set;
        set.types.iter().all(|each| listed_rules(set, &[each.name.as_str()]).is_empty())
    }

    /// Whether a resource's rules also affect unchanged values, by marking them secret or stable.
    pub fn apply_to_unchanged(&self, address: &str, r#type: &str) -> bool {
        let speaks = |rule: &Rc<Rule>| rule.has(SECRET) || rule.has(Word::Flag(Flag::Stable));
        !self.read.set.types.is_empty() && self.rules(address, r#type, &[]).rules().iter().any(speaks)
    }

    /// Diagnoses the rules. With the address and type of all `resources`, rules for any others get a warning. `by_rules` has
    /// those whose action depends on rules alone.
    pub fn diagnostics(
        &self,
        resources: Option<&[(&str, &str)]>,
        by_rules: &[(&str, &str)],
        mistakes: Vec<Problem>,
    ) -> Vec<Diagnostic> {
        let set = &self.read.set;
        let mut problems = self.read.problems.clone();
        problems.extend(first_of(mistakes.into_iter(), "rules look mistaken."));
        for type_rules in &set.types {
            let (rules, conflicts) = Rules::new([type_rules]);
            problems.extend(conflicts);
            problems.extend(check(&rules));
        }
        add_new(&mut problems, self.read.refused());

        let used = resources.map(|resources| used_names(set, resources));
        let mut unused =
            names(set).filter(|name| used.as_ref().is_some_and(|used| !used.contains(name))).peekable();
        if unused.peek().is_some() {
            let message = format!(
                "the rules for {} match no resource type or address in the plan",
                listed(unused, ", ")
            );
            problems.push(Problem::new(Code::TypeUnused, message, None));
        }

        let types = by_rules.iter().filter(|(address, _)| address_names(set, address).is_empty());
        let types: BTreeSet<&str> = types.map(|(_, r#type)| *r#type).gather();
        let without_rules = types.into_iter().filter(|r#type| type_names(set, r#type).is_empty());
        problems.extend(without_rules.flat_map(|r#type| type_warnings(set, r#type)));

        diagnostics(problems, Input::Rules, &self.read.source)
    }
}

fn used_names<'s>(set: &'s RuleTable, resources: &[(&str, &str)]) -> BTreeSet<&'s str> {
    let types: BTreeSet<&str> = resources.iter().map(|(_, r#type)| *r#type).gather();
    let by_address = resources.iter().flat_map(|(address, _)| address_names(set, address));

    // An address without its outer modules keeps its warning if it has a keyword that does not apply.
    let relative: BTreeSet<&str> =
        resources.iter().flat_map(|(address, _)| relative_names(set, address)).gather();
    let has_only_secrets = |name: &&str| {
        listed_rules(set, &[name]).iter().flat_map(|rule| &rule.words).all(|term| term.word == SECRET)
    };

    let by_type = types.into_iter().flat_map(|r#type| type_names(set, r#type));
    by_address.chain(relative.into_iter().filter(has_only_secrets)).chain(by_type).gather()
}

/// The `secret` rules under a name, without their other keywords.
fn secret_rules(set: &RuleTable, name: &str) -> Vec<Rc<Rule>> {
    let secrets = listed_rules(set, &[name]).into_iter().filter(|rule| rule.has(SECRET));
    secrets.map(|rule| rule.keeping(&|term| term.word == SECRET)).collect()
}

/// A rule set with its source and its problems.
#[derive(Default)]
pub struct ReadRules {
    pub set: RuleTable,
    pub source: Source,
    pub problems: Vec<Problem>,
    refused: OnceCell<Vec<Problem>>,
}

impl ReadRules {
    pub fn new(text: Vec<u8>) -> ReadRules {
        match parsing::read(text, Limits::default()) {
            Ok(document) => {
                let (set, problems) = RuleTable::read(&document);
                ReadRules { set, source: document.source().clone(), problems, ..ReadRules::default() }
            }
            Err(ParseFailure { source, problem, .. }) => {
                ReadRules { source, problems: vec![problem], ..ReadRules::default() }
            }
        }
    }

    /// The rules for which `diff` refuses the whole set, although each can be read.
    fn refused(&self) -> &[Problem] {
        self.refused.get_or_init(|| {
            let mut problems = check_set(&self.set);
            problems.retain(|problem| is_refused(problem.code));
            problems
        })
    }
}

/// The cache is emptied when its texts, and a fixed charge for each compiled type and rule, exceed this.
const MAX_CACHED_BYTES: usize = 4 << 20;
const COMPILED_TYPE_BYTES: usize = 2048;
const COMPILED_RULE_BYTES: usize = 32;

type CompiledTypes = BTreeMap<RuleSubject, Rc<PairRules>>;

/// Recent rule sets, each compiled for the types that it was used with.
#[derive(Default)]
struct RuleCache {
    by_text: BTreeMap<Vec<u8>, (Rc<ReadRules>, CompiledTypes)>,
    size: usize,
}

thread_local! {
    static CACHE: RefCell<RuleCache> = RefCell::default();
}
