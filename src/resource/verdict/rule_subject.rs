//! Chooses the rules for two documents by what is known of their type.
//!
//! A manifest gets the rules of its own kind. If the rule set has only one type, every other object borrows some of them.
//! So does an object whose kind a name nearly matches:
//!
//! ```text
//! rule set              objects               the StatefulSet gets
//! Deployment            Deployment too        the `secret` rules
//! shop                  no such object        the `secret` rules, and those that force replacement
//! Deployment, Service   any                   nothing
//! StatefulSets, Service any                   the `secret` rules of the first, and those that force replacement
//! ```

use super::rule_names::{names_of, nearly_names, spells_kind, type_names};
use json_diff::diagnostic::{Code, Problem};
use json_diff::path::Path;
use resource_diff::name_list::listed;
use resource_diff::rules::{ANY_TYPE, Cost, Rule, RuleTable, Rules, Scope, Term, Word, compile, names};
use std::rc::Rc;
use std::slice;

const SECRET: Word = Word::Scope(Scope::Secret);

/// Types such as `kubernetes:apps/v1:Deployment`.
pub type TypeTokens = Rc<[String]>;

#[derive(Clone, Default, PartialEq, Eq, PartialOrd, Ord)]
pub enum RuleSubject {
    /// The `type` option names it.
    Given(String),
    #[default]
    Unstated,
    /// One manifest, with the types of all objects in its input.
    Manifest { own: TypeTokens, all: TypeTokens },
    /// A whole input whose manifests are compared one by one.
    Manifests(TypeTokens),
}

#[derive(Default)]
pub struct SelectedRules {
    pub rules: Rules,
    pub problems: Vec<Problem>,
    /// Those that were written under another name.
    pub borrowed: Vec<Rc<Rule>>,
    /// Warns of the types that no manifest has.
    pub unused_types: Option<Problem>,
}

impl RuleSubject {
    pub fn select(&self, set: &RuleTable) -> SelectedRules {
        let (rules, problems) = self.own_rules(set);

        let unused = self.unused_names(set);
        let borrowed = self.borrowed_rules(set, &unused);
        let rules = if borrowed.is_empty() { rules } else { rules.overridden_by(borrowed.clone()) };
        SelectedRules { rules, problems, borrowed, unused_types: self.unused_warning(set, &unused) }
    }

    /// The rules that a generated provider implements. It serves one type, so it takes whole the rules that a report would
    /// only borrow: those of a rule set's only type, or of a misspelled kind.
    pub fn for_provider(&self, set: &RuleTable) -> Rules {
        match (self, only_type(set)) {
            (Self::Manifest { .. } | Self::Manifests(_), Some(only)) => rules_under(set, &[only]).0,
            (Self::Manifest { own, .. }, None) => {
                let misspelled = likely_misspellings(set, &self.unused_names(set), own);
                rules_under(set, &[names_of(set, None, own), misspelled].concat()).0
            }
            (Self::Manifests(all), None) => {
                let mut common = names_of(set, None, all);
                common.retain(|name| all.iter().all(|r#type| type_names(set, r#type).contains(name)));
                rules_under(set, &common).0
            }
            _ => self.own_rules(set).0,
        }
    }

    /// Whether a rule under the subject's own name can force replacement.
    pub fn has_forcing_rule(&self, set: &RuleTable) -> bool {
        let own = match self {
            Self::Given(name) => vec![name.as_str()],
            Self::Unstated => Vec::from_iter(only_type(set)),
            Self::Manifest { own, .. } => names_of(set, None, own),
            Self::Manifests(_) => Vec::new(),
        };
        !forcing_rules(set, &own).is_empty()
    }

    fn own_rules(&self, set: &RuleTable) -> (Rules, Vec<Problem>) {
        match self {
            Self::Given(name) => compile(set, Some(name)),
            Self::Unstated => compile(set, None),
            Self::Manifest { own, .. } => rules_under(set, &names_of(set, None, own)),
            Self::Manifests(_) => rules_under(set, &[]),
        }
    }

    fn borrowed_rules(&self, set: &RuleTable, unused: &[&str]) -> Vec<Rc<Rule>> {
        match (self, only_type(set)) {
            // As in `diff`, only the exact name decides.
            (Self::Given(name), _) => {
                let mut spellings = type_names(set, name);
                spellings.retain(|spelling| spelling != name);
                hiding_rules(set, &spellings)
            }
            // The documents may be of any of the types.
            (Self::Unstated, None) => hiding_rules(set, &Vec::from_iter(names(set))),
            (Self::Manifest { own, .. }, Some(only)) if names_of(set, None, own).is_empty() => {
                [hiding_rules(set, &[only]), forcing_rules(set, unused)].concat()
            }
            (Self::Manifest { own, .. }, _) => {
                // A cost for the same path under the right name takes precedence.
                let stated = listed_rules(set, &names_of(set, None, own));
                let mut forcing = forcing_rules(set, &likely_misspellings(set, unused, own));
                forcing.retain(|rule| {
                    !stated
                        .iter()
                        .any(|each| each.pattern == rule.pattern && each.is_users_cost_from(Cost::Mutable))
                });
                [hiding_rules(set, &misspellings(unused, own)), forcing].concat()
            }
            // The whole input decides nothing. It hides what its objects hide, and finds the paths that match in none.
            (Self::Manifests(all), only) => {
                let used = only.map_or_else(
                    || [names_of(set, None, all), misspellings(unused, all)].concat(),
                    |only| vec![only],
                );
                let mut rules = hiding_rules(set, &used);
                let others = listed_rules(set, &used).into_iter().filter(|rule| !rule.has(SECRET));
                rules.extend(others.map(|rule| rule.keeping(&|_| false)));
                rules
            }
            (Self::Unstated, Some(_)) => Vec::new(),
        }
    }

    /// The names that select no manifest of the input.
    fn unused_names<'s>(&self, set: &'s RuleTable) -> Vec<&'s str> {
        let (Self::Manifest { all, .. } | Self::Manifests(all)) = self else { return Vec::new() };

        let used = names_of(set, None, all);
        names(set).filter(|name| !used.contains(name)).collect()
    }

    fn unused_warning(&self, set: &RuleTable, unused: &[&str]) -> Option<Problem> {
        let (Self::Manifest { all, .. } | Self::Manifests(all)) = self else { return None };
        if unused.is_empty() {
            return None;
        }

        let message =
            format!("the rules for {} match no object's kind", listed(unused.iter().copied(), ", "));
        let warning = Problem::new(Code::TypeUnused, message, None);
        if only_type(set).is_some() {
            let note =
                "Only those that hide a value or force replacement apply. To apply all, name the type `*`.";
            return Some(warning.with_note(note));
        }

        let meant = all.iter().find_map(|token| {
            Some((
                *likely_misspellings(set, unused, slice::from_ref(token)).first()?,
                token.rsplit_once(':')?.1,
            ))
        });
        let Some((name, kind)) = meant else { return Some(warning) };
        Some(warning.with_note(format!(
            "Did you mean `{kind}` for `{name}`? Only its rules that hide a value or force replacement apply."
        )))
    }
}

/// The `unused` names that nearly match one of these types.
fn misspellings<'s>(unused: &[&'s str], tokens: &[String]) -> Vec<&'s str> {
    unused.iter().copied().filter(|name| tokens.iter().any(|token| nearly_names(name, token))).collect()
}

/// The same, without a typo of a kind that also has rules under its right name: `ComputeRoute` is no `ComputeRouter`.
fn likely_misspellings<'s>(set: &RuleTable, unused: &[&'s str], tokens: &[String]) -> Vec<&'s str> {
    let mut found = misspellings(unused, tokens);
    if !names_of(set, None, tokens).is_empty() {
        found.retain(|name| tokens.iter().any(|token| spells_kind(name, token)));
    }
    found
}

/// The rules under some names, and then those for all types.
pub fn rules_under(set: &RuleTable, names: &[&str]) -> (Rules, Vec<Problem>) {
    Rules::new(names.iter().chain(&[ANY_TYPE]).flat_map(|name| set.named(name)))
}

fn only_type(set: &RuleTable) -> Option<&str> {
    names(set).next().filter(|first| names(set).all(|name| name == *first))
}

pub fn listed_rules(set: &RuleTable, names: &[&str]) -> Vec<Rc<Rule>> {
    Rules::new(names.iter().flat_map(|name| set.named(name))).0.rules().to_vec()
}

/// The rules under some names that force replacement, and the normalizers that their paths lead through, such as `yaml`.
fn forcing_rules(set: &RuleTable, names: &[&str]) -> Vec<Rc<Rule>> {
    let mut others = listed_rules(set, names);
    let mut forcing = others.clone();
    forcing.retain(|rule| rule.is_users_cost_from(Cost::LOWEST_FORCING));

    others.retain(|rule| {
        let is_on_the_way = forcing.iter().any(|inner| inner.pattern.0.starts_with(&rule.pattern.0));
        is_on_the_way
            && rule.words.iter().any(Term::exposes_paths)
            && !rule.is_users_cost_from(Cost::LOWEST_FORCING)
    });
    forcing.extend(others.iter().map(|rule| rule.keeping(&|term| term.word.equality().is_some())));
    forcing
}

/// Rules that hide the same values as those under some names, and change no comparison.
fn hiding_rules(set: &RuleTable, names: &[&str]) -> Vec<Rc<Rule>> {
    let mut hiding = Vec::new();
    for name in names {
        let (rules, _) = Rules::new(set.named(name));
        for rule in rules.rules() {
            let secret = |pattern| Rc::new(Rule::new(pattern, vec![Term::new(SECRET, "")], rule.span));
            hiding.extend(hidden_pattern(rule, &rules).map(secret));
        }
    }
    hiding
}

/// The path to hide if this rule applies without the rules that decode strings. For a secret inside such a string, it is the string's path.
pub fn hidden_pattern(rule: &Rule, rules: &Rules) -> Option<Path> {
    let hides = |word| matches!(word, Word::Scope(Scope::Secret | Scope::Hashed));
    let decodes = |term: &Term| term.exposes_paths() && !term.is_of_containers();

    if rule.words.iter().any(|term| hides(term.word)) {
        let mut outer = (1..rule.pattern.0.len()).map(|length| Path(rule.pattern.0[..length].to_vec()));
        let string = outer.find(|path| rules.at(path).resolved.equalities().iter().any(decodes));
        return Some(string.unwrap_or_else(|| rule.pattern.clone()));
    }

    let holds_secret =
        rule.words.iter().any(decodes) && rules.have_below(rules.at(&rule.pattern).level(), hides);
    holds_secret.then(|| rule.pattern.clone())
}
