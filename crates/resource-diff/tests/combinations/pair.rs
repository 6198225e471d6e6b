//! Two values with their rules, and the decision on them.

use resource_diff::rules::{CatalogueEntry, find_word};
use resource_diff::{DiffAction, DiffOptions, OldIs, RuleSet, diff};
use serde_json::{Value, json};
use std::fmt;

/// An action, or the code of a refusal.
pub type Decision = Result<DiffAction, &'static str>;

/// The old and the new value of the property `p`. `None` is a missing key.
#[derive(Clone, PartialEq)]
pub struct Pair {
    pub old: Option<Value>,
    pub new: Option<Value>,
    /// Paths are relative to the value, as in `[*].name`. The empty path is the value itself.
    pub rules: Vec<(String, Vec<String>)>,
}

impl Pair {
    pub fn new(keywords: &[&str], old: Option<Value>, new: Option<Value>) -> Pair {
        Pair { old, new, rules: Vec::new() }.with("", keywords)
    }

    /// Appends keywords to the rule for a path.
    pub fn with(mut self, path: &str, keywords: &[&str]) -> Pair {
        let keywords = keywords.iter().map(|keyword| (*keyword).to_owned());
        match self.rules.iter_mut().find(|(own, _)| own == path) {
            Some((_, own)) => own.extend(keywords),
            None => self.rules.push((path.to_owned(), keywords.collect())),
        }
        self
    }

    /// Makes the value immutable, unless a rule has a cost already.
    pub fn immutable(self) -> Pair {
        if self.has_cost() { self } else { self.with("", &["immutable"]) }
    }

    pub fn has_cost(&self) -> bool {
        self.keywords().any(|entry| entry.word.cost().is_some())
    }

    pub fn keywords(&self) -> impl Iterator<Item = &'static CatalogueEntry> {
        let written = self.rules.iter().flat_map(|(_, keywords)| keywords);
        written.map(|keyword| find_word(keyword.split('(').next().unwrap()).unwrap())
    }

    pub fn uses(&self, names: &[&str]) -> bool {
        self.keywords().any(|entry| names.contains(&entry.name))
    }

    /// Whether both sides have a value that passes a test.
    pub fn both(&self, test: impl Fn(&Value) -> bool) -> bool {
        self.old.as_ref().is_some_and(&test) && self.new.as_ref().is_some_and(&test)
    }

    /// The members of the rule set for the type `*`, in order.
    pub fn rule_members(&self) -> Vec<String> {
        let rules = self.rules.iter().filter(|(_, keywords)| !keywords.is_empty());
        rules.map(|(path, keywords)| format!("{}: {}", json!(format!("p{path}")), json!(keywords))).collect()
    }

    pub fn documents(&self) -> [String; 2] {
        [&self.old, &self.new].map(|value| member("p", value.clone()).to_string())
    }

    pub fn decide(&self) -> Decision {
        decide(&self.rule_members(), self.documents(), OldIs::Inputs)
    }
}

impl fmt::Debug for Pair {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        let [old, new] = self.documents();
        write!(out, "rules {{{}}} {old}, {new}", self.rule_members().join(", "))
    }
}

pub fn rule_set(members: &[String]) -> Result<RuleSet, &'static str> {
    RuleSet::parse(format!(r#"{{"*": {{{}}}}}"#, members.join(", "))).map_err(|error| error.code)
}

pub fn decide(rules: &[String], documents: [String; 2], old_is: OldIs) -> Decision {
    decide_under(&rule_set(rules)?, documents, old_is)
}

pub fn decide_under(rules: &RuleSet, [old, new]: [String; 2], old_is: OldIs) -> Decision {
    let result = diff(old, new, rules, DiffOptions { resource_type: None, old_is });
    result.map(|result| result.action).map_err(|error| error.code)
}

/// An object with one member, or with none for a missing value.
pub fn member(key: &str, value: Option<Value>) -> Value {
    value.map_or_else(|| json!({}), |value| json!({ key: value }))
}

/// Whether a value is null, or an empty string, list or object.
pub fn is_empty(value: &Value) -> bool {
    [json!(null), json!(""), json!([]), json!({})].contains(value)
}

/// Fails with the first violations of a law.
#[track_caller]
pub fn assert_none(violations: &[String]) {
    let shown = &violations[..violations.len().min(20)];
    assert!(violations.is_empty(), "{} violations:\n{}", violations.len(), shown.join("\n"));
}
