//! Finds the forcing rules that cannot match, because a step of their path does not fit a changed value.
//!
//! ```text
//! disks.0.type    {"disks": [{"type": "ssd"}]}       a key on a list
//! boot[0].type    {"boot": {"type": "ssd"}}          an index on an object
//! config.engine   {"config": "{\"engine\": \"a\"}"}  a step into a scalar
//! ```
//!
//! A value that may have either shape is exempt if it has its own cost. So is one that a wildcard key reaches,
//! since `*.zone` meets scalars on purpose.

use crate::compare::{Differences, looked_into, reach};
use crate::decide::{DecidedSites, SiteDecision};
use crate::normalize::is_empty;
use crate::rules::{Cost, EqualityWord, Rule, Rules, Term, has_equality};
use json_diff::diagnostic::{Code, Problem};
use json_diff::diff::{DiffSite, PathId, PathPart};
use json_diff::json::{Document, NodeId};
use json_diff::kinds::ValueType;
use json_diff::path::{Path, Step};
use json_diff::path_set::NestedValue;
use json_diff::pulumi_value::type_of;
use std::rc::Rc;

/// The shape of the value that a step of a pattern enters.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Shape {
    /// Null or `""`, which is no evidence.
    Blank,
    /// Unknown, or converted by a keyword, so any step may fit.
    Open,
    Scalar,
    List,
    Map,
}

struct DeadRuleSearch<'s> {
    rules: &'s Rules,
    /// The rules that are not yet reported.
    suspects: Vec<Rc<Rule>>,
    found: Vec<Problem>,
}

/// Warns of each of the `suspects` that cannot enter a value at, around or inside a searched difference.
pub fn dead_rules(
    sites: &DecidedSites,
    is_searched: fn(SiteDecision) -> bool,
    suspects: Vec<Rc<Rule>>,
) -> Vec<Problem> {
    let changed: Vec<DiffSite> = sites.contexts(is_searched).map(|(_, context)| context.site).collect();
    let mut search = DeadRuleSearch { rules: sites.differences.rules(), suspects, found: Vec::new() };
    search.check_sites(&sites.differences, &changed);
    search.found
}

impl DeadRuleSearch<'_> {
    fn check_sites(&mut self, differences: &Differences, sites: &[DiffSite]) {
        let mut is_checked = vec![false; differences.paths.count()];
        for &site in sites {
            let mut path = site.path;
            while !std::mem::replace(&mut is_checked[path.index()], true) {
                self.check_path(differences, path);
                path = differences.paths.parent(path);
            }
            self.check_members(differences, site);
        }
    }

    fn check_path(&mut self, differences: &Differences, path: PathId) {
        let state = differences.rule_state(path);
        let is_normalized =
            path != PathId::ROOT && matches!(differences.paths.part(path), PathPart::Inside { .. });
        // Under `one-or-many`, the level of a single object also has the patterns of its list.
        let list_terms = differences.equalities_of(differences.paths.parent(path));
        let may_be_single =
            !differences.paths.ends_with_key(path) && has_equality(list_terms, EqualityWord::OneOrMany);
        if is_normalized || may_be_single || !self.rules.patterns().lead_inside(state.level()) {
            return;
        }

        let (pair, values) = (differences.pair_at(path), differences.paths.values(path));
        let shapes = [(&pair.old, values.old), (&pair.new, values.new)].map(|(document, node)| {
            node.map_or(Shape::Blank, |node| shape(document, node, state.resolved.equalities()))
        });
        self.check_value(state.level(), shapes);
    }

    /// A secret, or a block that is added or removed, is one difference, so its members have no paths.
    fn check_members(&mut self, differences: &Differences, site: DiffSite) {
        let level = differences.rule_state(site.path).level();
        if !self.rules.patterns().lead_inside(level) {
            return;
        }
        if let Some(content) = differences.inside_secret(site) {
            let changed = content.all.iter().filter(|part| part.classification.has_effect());
            return self.check_sites(&content, &changed.map(|part| part.site).collect::<Vec<_>>());
        }

        let (rules, pair, values) =
            (self.rules, differences.pair_at(site.path), differences.paths.values(site.path));
        for (document, node) in [(&pair.old, values.old), (&pair.new, values.new)] {
            let Some(node) = node else { continue };
            reach(rules, document, node, level.into(), &mut |document, member, level| {
                self.check_value(level, [Shape::Blank, shape(document, member, rules.equalities_at(level))]);
            });
        }
    }

    fn check_value(&mut self, level: &[u32], shapes: [Shape; 2]) {
        let Some(&shape) = shapes.iter().rfind(|shape| **shape != Shape::Blank) else { return };
        if shapes.contains(&Shape::Open) || has_own_cost(self.rules, level) {
            return;
        }

        let (has_keys, has_elements) = (shapes.contains(&Shape::Map), shapes.contains(&Shape::List));
        for (index, depth) in self.rules.patterns().blocked(level, has_keys, has_elements) {
            let rule = &self.rules.rules()[index];
            if !rule.pattern.0[..depth].iter().any(is_wildcard_key)
                && let Some(position) = self.suspects.iter().position(|suspect| Rc::ptr_eq(suspect, rule))
            {
                self.suspects.swap_remove(position);
                self.found.push(warning(rule, depth, shape));
            }
        }
    }
}

fn shape(document: &Rc<Document>, node: NodeId, terms: &[Term]) -> Shape {
    let NestedValue { document, node, is_one } = looked_into(document, node, terms)
        .unwrap_or_else(|| NestedValue { document: Rc::clone(document), node, is_one: false });
    match type_of(&document, node) {
        _ if is_one => Shape::Open,
        ValueType::List if document.len(node) > 0 => Shape::List,
        ValueType::Map if document.len(node) > 0 => Shape::Map,
        _ if is_empty(&document, node) => Shape::Blank,
        ValueType::String | ValueType::Number | ValueType::Boolean if !terms.iter().any(Term::opens) => {
            Shape::Scalar
        }
        _ => Shape::Open,
    }
}

fn has_own_cost(rules: &Rules, level: &[u32]) -> bool {
    let mut own = rules.patterns().ending_at(level).map(|index| &rules.rules()[index]);
    own.any(|rule| {
        rule.is_users_cost_from(Cost::Mutable) && !rule.pattern.0.last().is_some_and(is_wildcard_key)
    })
}

fn is_wildcard_key(step: &Step) -> bool {
    matches!(step, Step::Any | Step::KeyLike(_))
}

/// Names the value by the rule's own path, because the document's may hold a key of a secret.
fn warning(Rule { pattern, span, .. }: &Rule, depth: usize, shape: Shape) -> Problem {
    let value = if depth == 0 {
        "the document".to_owned()
    } else {
        format!("`{}`", Path(pattern.0[..depth].to_vec()))
    };
    let reason = match shape {
        Shape::List => "is a list; select its elements with `[*]` or `[0]`",
        Shape::Map => "is an object; omit the index, or select its keys with `.*`",
        _ => "is a scalar; if it holds a document, give it the keyword `json` or `yaml`",
    };

    let message = format!("`{pattern}` forces replacement but cannot match, because {value} {reason}");
    let note = "If that value can have either shape, give it a cost such as `mutable`.";
    Problem::new(Code::RuleMisspelled, message, *span).with_note(note)
}
