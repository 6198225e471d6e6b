//! Joins the old-to-new and remote-to-new differences by path.
//!
//! ```text
//! path   old   new   remote      is_local  is_drift
//! size   1     2     1           yes       yes
//! tier   "a"   "a"   "b"         no        yes
//! ports  [80]  [80]  [80, 443]   no        yes
//! ```
//!
//! Each row is a `JoinedDifference`, to which `policy` assigns an action. `is_drift` only means that remote differs from new, so
//! it also holds for an edit that is not applied yet, such as `size`. `is_recorded` says whether remote still equals old.
//!
//! 1. `differences` reduces each two-way comparison to one `PathDifference` per path. `path_difference` moves a difference up to
//!    the string or secret that contains it, and `up_to_list` to a list whose length differs: `ports[1]` becomes `ports`. If
//!    several arrive at one path, the strongest by `rank` wins.
//! 2. `join` pairs the two results by path: local changes first, then drift alone.
//! 3. `ThreeDocuments::joined` looks up the value that neither comparison supplied, and compares it with the new one. A path that
//!    is missing from one comparison may still differ there, because the difference can be recorded above or below it.
//!
//! `at_path` is the variant for a plan that lists its changes, where the documents hold one change whose path is already known.
//!
//! Invariants: both comparisons use the same rules and the same new values, and `join` returns each path once.

use crate::model::{node_at, node_at_steps};
use crate::resource::verdict::resource::fact_source;
use crate::schema::{Classification, SettledBy};
use json_diff::diff::{DocumentRefs, NodePair, PairId, PathId};
use json_diff::json::{Document, NodeId, NodeKind};
use json_diff::kinds::{ChangeKind, Dialect};
use json_diff::path::{Path, Step};
use json_diff::pulumi_value::{Equality, Scalar};
use json_diff::sort::Gather;
use resource_diff::compare::{Difference, Differences, canonical_text, compare, is_backend_default};
use resource_diff::normalize;
use resource_diff::rules::{EqualityWord, ResolvedRules, Rule, Rules, Scope, Term, Word};
use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

/// A path at which the three sides differ.
#[derive(Debug)]
pub struct JoinedDifference {
    pub path: Path,
    pub old: Rc<Document>,
    pub new: Rc<Document>,
    /// `None` if the remote resource is gone.
    pub remote: Option<Rc<Document>>,
    pub values: ThreeNodes,
    /// Old and new differ: a local change.
    pub is_local: bool,
    /// Remote and new differ: drift.
    pub is_drift: bool,
    /// The keywords that make remote and new equal, or their stated reason.
    pub same_by_words: Option<String>,
    /// The source of the provider facts by which the tool sees no change here.
    pub settled_by_facts: Option<Rc<str>>,
    /// Its path and classification in old versus new, and in remote versus new.
    pub found: [Option<(PathId, Classification)>; 2],
    /// An option resets new to old there.
    pub is_reset: bool,
    rules: Rc<Rules>,
    /// Those of the rules that cover the path, most specific first.
    covering: Vec<Rc<Rule>>,
}

/// The values of three sides.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct ThreeNodes {
    pub old: Option<NodeId>,
    pub new: Option<NodeId>,
    pub remote: Option<NodeId>,
}

impl JoinedDifference {
    /// The three documents with their values.
    pub fn sides(&self) -> [(&Document, Option<NodeId>); 3] {
        let remote = self.remote.as_deref().unwrap_or(&self.new);
        let remote_value = if self.remote.is_some() { self.values.remote } else { None };
        [(&self.old, self.values.old), (&self.new, self.values.new), (remote, remote_value)]
    }

    /// The same difference without normalizers.
    #[must_use]
    pub fn without_words(&self) -> JoinedDifference {
        JoinedDifference {
            path: self.path.clone(),
            old: Rc::clone(&self.old),
            new: Rc::clone(&self.new),
            remote: self.remote.clone(),
            same_by_words: None,
            settled_by_facts: None,
            rules: Rc::clone(&self.rules),
            covering: self.covering.clone(),
            ..*self
        }
    }

    /// All uses of a keyword whose pattern covers the path: handwritten before generated, then most specific
    /// first.
    pub fn rules(&self, word: Word) -> impl Iterator<Item = &Term> {
        let covering = self.covering.iter().flat_map(|rule| &rule.words);
        let of_person = covering.clone().filter(|term| !term.has("generated"));
        of_person.chain(covering.filter(|term| term.has("generated"))).filter(move |term| term.word == word)
    }

    /// The first of them.
    pub fn rule(&self, word: Word) -> Option<&Term> {
        self.rules(word).next()
    }

    /// The first of them for which `is_wanted` holds.
    pub fn rule_that(&self, word: Word, is_wanted: fn(&Term) -> bool) -> Option<&Term> {
        self.rules(word).find(|term| is_wanted(term))
    }

    pub fn has_provider_facts(&self) -> bool {
        fact_source(&self.rules).is_some()
    }

    /// The API never returns it.
    pub fn is_write_only(&self) -> bool {
        self.rule(Word::Scope(Scope::WriteOnly)).is_some()
    }

    /// Whether the remote value equals the state under the rules, or is never returned.
    pub fn is_recorded(&self) -> bool {
        // A service returns nothing, or a placeholder, for an input-only field. So with `ignore-remote`, a
        // remote value that is missing, or is ignored as `input_only`, counts as equal to the state.
        let is_input_only = |term: &Term| {
            self.values.remote.is_none() || term.reason().is_some_and(|reason| reason.ends_with("input_only"))
        };
        if self.remote.is_some() && self.rules(Word::Scope(Scope::IgnoreRemote)).any(is_input_only) {
            return true;
        }
        let (Some(remote), Some(old)) = (&self.remote, self.values.old) else {
            return self.values.old.is_none() && self.values.remote.is_none();
        };
        let Some(at_remote) = self.values.remote else { return self.is_write_only() };
        let state = self.rules.at(&self.path);
        let canonical = |document: &Rc<Document>, node| {
            canonical_text(&self.rules, Dialect::Json, document, node, &state)
        };
        is_same_value(&state.resolved, DocumentRefs { old: &self.old, new: remote }, old, at_remote)
            || canonical(&self.old, old).is_some_and(|text| canonical(remote, at_remote) == Some(text))
    }

    /// Absent from state and configuration.
    pub fn is_unset(&self) -> bool {
        let is_there = |document: &Document, node: Option<NodeId>| {
            node.is_some_and(|node| document.kind(node) != NodeKind::Null)
        };
        !is_there(&self.old, self.values.old) && !is_there(&self.new, self.values.new)
    }

    /// Whether a `backend-default` rule that covers a path accepts the remote value there.
    pub fn has_backend_default(&self, path: &Path, node: NodeId) -> bool {
        let Some(remote) = &self.remote else { return false };
        self.rules.covering(path).into_iter().any(|rule| {
            let own_words = if rule.pattern.0.len() == path.0.len() { rule.words.as_slice() } else { &[] };
            let mut terms = rule.words.iter().filter(|term| term.word == Word::Scope(Scope::BackendDefault));
            terms.any(|term| is_backend_default(own_words, term, remote, node))
        })
    }
}

/// Every path where old or remote differs from new: local changes first, then drift alone. `local` and `drift`
/// compare old and remote with new under the same rules. Without `drift`, the resource is gone.
pub fn join(local: &Differences, drift: Option<&Differences>) -> Vec<JoinedDifference> {
    let main = local.pairs.pair(PairId::MAIN);
    let sides = ThreeDocuments {
        old: &main.old,
        new: &main.new,
        remote: drift.map(|drift| &drift.pairs.pair(PairId::MAIN).old),
        rules: local.rules(),
    };
    let by_program = differences(local);
    let by_service = drift.map_or_default(differences_and_orders);
    let drift_by_path: BTreeMap<&Path, &PathDifference> =
        by_service.iter().map(|found| (&found.path, found)).gather();
    let local_paths: BTreeSet<&Path> = by_program.iter().map(|found| &found.path).gather();
    let local =
        by_program.iter().map(|found| sides.joined(Some(found), drift_by_path.get(&found.path).copied()));
    let is_new = |found: &&PathDifference| !local_paths.contains(&found.path);
    local.chain(by_service.iter().filter(is_new).map(|found| sides.joined(None, Some(found)))).collect()
}

/// The most nulls that pad a list in a change's documents. Larger indexes are clamped.
pub const FILLED: i64 = 1_000;

/// Where a change's documents store the value of `path`.
fn stored_path(path: &Path) -> Path {
    let stored = |step: &Step| match step {
        Step::Index(position) => Step::Index((*position).clamp(0, FILLED)),
        other => other.clone(),
    };
    Path(path.0.iter().map(stored).collect())
}

/// Joins one planned change, in documents that hold nothing else.
pub fn at_path(local: &Differences, drift: Option<&Differences>, path: Path) -> JoinedDifference {
    let main = local.pairs.pair(PairId::MAIN);
    let remote = drift.map(|drift| &drift.pairs.pair(PairId::MAIN).old);

    let by_program = differences(local);
    let by_service = match drift {
        // The caller passes `local` as `drift` if remote matches state. Reuse its differences then.
        Some(drift) if std::ptr::eq(drift, local) => &by_program,
        Some(drift) => &differences(drift),
        None => &Vec::new(),
    };

    let words: Option<Vec<String>> = by_service.iter().map(|found| found.words.clone()).collect();
    let strongest = |all: &[PathDifference]| {
        let found = all.iter().max_by_key(|found| rank(found.classification));
        found.map(|found| (found.id, found.classification))
    };
    let stored = stored_path(&path);

    JoinedDifference {
        values: ThreeNodes {
            old: node_at(&main.old, &stored),
            new: node_at(&main.new, &stored),
            remote: remote.and_then(|remote| node_at(remote, &stored)),
        },
        old: Rc::clone(&main.old),
        new: Rc::clone(&main.new),
        remote: remote.map(Rc::clone),
        is_local: !by_program.is_empty(),
        is_drift: !by_service.is_empty(),
        same_by_words: words.filter(|words| !words.is_empty()).map(|words| words.join(", ")),
        settled_by_facts: None,
        found: [strongest(&by_program), strongest(by_service)],
        is_reset: false,
        rules: Rc::clone(local.rules()),
        covering: covering_rules(local.rules(), &path),
        path,
    }
}

/// A differing path in the input documents. A difference inside a string or a secret is attributed to the
/// whole value.
struct PathDifference {
    path: Path,
    id: PathId,
    values: NodePair,
    /// Keywords that make them equal.
    words: Option<String>,
    /// The source of the provider facts that equate or exclude all that differs there.
    settled_by_facts: Option<Rc<str>>,
    classification: Classification,
}

struct ThreeDocuments<'s> {
    old: &'s Rc<Document>,
    new: &'s Rc<Document>,
    remote: Option<&'s Rc<Document>>,
    rules: &'s Rc<Rules>,
}

impl ThreeDocuments<'_> {
    /// Whether another side's value equals the new one. If the resource is gone, only unset values do.
    fn is_new(
        &self,
        path: &Path,
        side: Option<&Rc<Document>>,
        value: Option<NodeId>,
        new: Option<NodeId>,
    ) -> bool {
        match (side, value, new) {
            (Some(side), Some(value), Some(new)) => {
                let pair = DocumentRefs { old: side, new: self.new };
                is_same_value(&self.rules.at(path).resolved, pair, value, new)
            }
            (_, None, None) => true,
            _ => false,
        }
    }

    /// Combines the differences at one path: old versus new (`local`) and remote versus new (`drift`).
    fn joined(&self, local: Option<&PathDifference>, drift: Option<&PathDifference>) -> JoinedDifference {
        let path = local.or(drift).map_or_default(|found| found.path.clone());

        // If only one comparison differs here, look up the missing old or remote value in its document.
        let local_values = local.map(|found| found.values);
        let drift_values = drift.map(|found| found.values);
        let values = ThreeNodes {
            old: local_values.map_or_else(|| node_at(self.old, &path), |values| values.old),
            new: local_values.or(drift_values).and_then(|values| values.new),
            remote: match drift_values {
                Some(values) => values.old,
                None => self.remote.and_then(|remote| node_at(remote, &path)),
            },
        };

        // A comparison with no difference at this exact path may have one above or below it, so compare its
        // values here directly.
        let is_drift = drift.is_some() || !self.is_new(&path, self.remote, values.remote, values.new);
        let is_local = local.is_some() || !self.is_new(&path, Some(self.old), values.old, values.new);

        JoinedDifference {
            old: Rc::clone(self.old),
            new: Rc::clone(self.new),
            remote: self.remote.map(Rc::clone),
            values,
            is_local,
            is_drift,
            same_by_words: drift.and_then(|found| found.words.clone()),
            settled_by_facts: settling_facts(local, drift),
            found: [local, drift].map(|found| found.map(|found| (found.id, found.classification))),
            is_reset: local
                .or(drift)
                .is_some_and(|found| found.classification == Classification::Ignored(SettledBy::Option)),
            rules: Rc::clone(self.rules),
            covering: covering_rules(self.rules, &path),
            path,
        }
    }
}

/// If the service never returns a value, only Old shows whether it was edited.
fn settling_facts(local: Option<&PathDifference>, drift: Option<&PathDifference>) -> Option<Rc<str>> {
    let compared = drift.filter(|found| !matches!(found.classification, Classification::Ignored(_)));
    compared.or(local).or(drift)?.settled_by_facts.clone()
}

/// Among provider facts, only the most specific cost counts: a `StatefulSet` has an immutable `spec`, and mutable `spec.replicas`.
fn covering_rules(rules: &Rules, path: &Path) -> Vec<Rc<Rule>> {
    let is_outranked_fact = |rule: &Rc<Rule>| {
        rule.source.is_some() && rules.at(path).resolved.cost.is_none_or(|(_, own)| !Rc::ptr_eq(&own, rule))
    };
    let applicable = |rule: &Rc<Rule>| {
        if is_outranked_fact(rule) {
            rule.keeping(&|term| term.word.cost().is_none())
        } else {
            Rc::clone(rule)
        }
    };
    rules.covering(path).into_iter().map(applicable).collect()
}

/// Whether two values are equal. One may be stored as a hash.
fn is_same_value(rules: &ResolvedRules, pair: DocumentRefs, old: NodeId, new: NodeId) -> bool {
    let is_hashed = rules.scope(Scope::Hashed).is_some();
    let same = |a: &Scalar, b: &Scalar| a == b || (is_hashed && normalize::is_same_hash(a, b));
    compare(pair, old, new, Dialect::Json, &same) == Equality::Same
}

/// The distinct paths at which two documents differ. A positional list whose length changes differs as a whole.
fn differences(differences: &Differences) -> Vec<PathDifference> {
    let listed = differences.all.iter().filter(|each| !is_rematched_container(differences, each));
    merged(listed.filter_map(|each| path_difference(differences, each)).collect())
}

/// Also lists each container that a rule rematches, if nothing in it changes. A tool without that rule sees a change there.
fn differences_and_orders(compared: &Differences) -> Vec<PathDifference> {
    let mut all = differences(compared);
    let changes = all.iter().filter(|found| found.classification.has_effect());
    let changed: BTreeSet<Path> = changes.map(|found| found.path.clone()).gather();
    let is_unchanged = |found: &PathDifference| {
        changed.range(&found.path..).next().is_none_or(|inner| !inner.0.starts_with(&found.path.0))
    };

    let containers = compared.all.iter().filter(|each| is_rematched_container(compared, each));
    all.extend(containers.filter_map(|each| path_difference(compared, each)).filter(is_unchanged));
    merged(all)
}

/// Whether a rule finds two lists or maps the same, as when a keyed list is only reordered.
fn is_rematched_container(
    differences: &Differences,
    Difference { site, classification, .. }: &Difference,
) -> bool {
    *classification == Classification::Same(SettledBy::Rule)
        && site.kind == ChangeKind::Update
        && differences.paths.pair_of(site.path) == PairId::MAIN
        && differences.rule_state(site.path).resolved.equality.is_some()
        && differences.are_containers(site.path)
}

/// Keeps the strongest difference at each path.
fn merged(differences: Vec<PathDifference>) -> Vec<PathDifference> {
    let mut all: Vec<PathDifference> = Vec::new();
    let mut seen: BTreeMap<Path, usize> = BTreeMap::new();
    for found in differences {
        let index = *seen.entry(found.path.clone()).or_insert(all.len());
        let Some(first) = all.get_mut(index) else {
            all.push(found);
            continue;
        };

        if found.settled_by_facts.is_none() {
            first.settled_by_facts = None;
        }
        if rank(found.classification) > rank(first.classification) {
            (first.classification, first.words) = (found.classification, found.words);
        }
    }
    all
}

/// A normalizer's stated reason, if the report shows it instead of the name.
fn stated_reason(term: &Term) -> Option<String> {
    let shows_reason =
        matches!(term.word, Word::Equality(EqualityWord::TrailingSlash | EqualityWord::CaseInsensitive));
    if shows_reason { term.reason().map(str::to_owned) } else { None }
}

/// Describes normalizers by a stated reason, or else by their names.
fn describe_normalizers(terms: &[Term]) -> String {
    let names = || terms.iter().map(ToString::to_string).collect::<Vec<_>>().join(", ");
    terms.iter().find_map(stated_reason).unwrap_or_else(names)
}

fn rank(classification: Classification) -> u8 {
    match classification {
        Classification::Same(_) => 0,
        Classification::Masked | Classification::Unknown => 2,
        Classification::Different => 3,
        _ => 1,
    }
}

/// Moves a two-way difference up to the path at which it is joined, such as the string that holds its embedded
/// document. `None` if the values are the same without a rule.
fn path_difference(differences: &Differences, difference: &Difference) -> Option<PathDifference> {
    let site = difference.site;
    let pair = differences.paths.pair_of(site.path);
    let is_inside = pair != PairId::MAIN;
    let mut id = if is_inside { differences.pairs.pair(pair).container } else { site.path };

    let words = match difference.classification {
        Classification::Same(SettledBy::Rule) => {
            let rule = differences.rule_state(id).resolved.equality.as_ref();
            rule.map(|rule| describe_normalizers(&rule.equalities))
        }
        Classification::Same(_) => return None,
        _ => None,
    };

    let main = differences.pairs.pair(PairId::MAIN);
    let path = up_to_list(differences.paths.path(&differences.pairs, id), &main.old, &main.new);
    // If `one-or-many` wraps a single value, no document has that list, so climb on to the value as written.
    while differences.paths.depth(id) > path.0.len() || differences.paths.values(id) == NodePair::default() {
        id = differences.paths.parent(id);
    }
    Some(PathDifference {
        path,
        id,
        values: differences.paths.values(id),
        words,
        settled_by_facts: settling_rule(differences, difference).and_then(|rule| rule.source.clone()),
        classification: difference.classification,
    })
}

fn settling_rule<'d>(differences: &'d Differences, difference: &Difference) -> Option<&'d Rc<Rule>> {
    let resolved = &differences.rule_state(difference.site.path).resolved;
    match difference.classification {
        Classification::Same(SettledBy::Rule) => resolved.equality.as_ref(),
        Classification::Computed | Classification::Ignored(SettledBy::Scope) => {
            Some(&resolved.scope.as_ref()?.0)
        }
        _ => None,
    }
}

/// The path, or that of the outermost list on it whose length differs.
fn up_to_list(path: Path, from: &Document, new: &Document) -> Path {
    let positions = path.0.iter().enumerate().filter(|(_, step)| matches!(step, Step::Index(_)));
    for (index, _) in positions {
        let above = &path.0[..index];
        let length = |document: &Document| {
            let list = node_at_steps(document, above).filter(|list| document.kind(*list) == NodeKind::List);
            list.map(|list| document.len(list))
        };
        if length(from) != length(new) {
            return Path(above.to_vec());
        }
    }
    path
}
