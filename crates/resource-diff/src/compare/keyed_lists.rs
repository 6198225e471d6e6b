//! Matches list elements by key, for the `keyed` rule.

use super::canonical::{element_state, key_of};
use super::differences::{Difference, Differences};
use super::key_rules::KeyRules;
use super::option_paths::SecretTests;
use super::pairing::{Pairing, Unpaired};
use crate::rules::{RuleState, Rules, Scope};
use json_diff::diagnostic::Code;
use json_diff::diff::{DiffSite, DocumentPair, NodePair, PathId, PathPart};
use json_diff::json::{Document, NodeId, NodeKind};
use json_diff::kinds::{ChangeKind, ValueType};
use json_diff::path::Literal;
use json_diff::path_set::ReachedStep;
use json_diff::pulumi_value;
use std::rc::Rc;

/// The most unmatched elements whose keys are compared pairwise, to bound the time. Above it, position decides.
const MAX_UNMATCHED_KEYS: usize = 200;

/// Two keyed lists at one path.
struct KeyedLists<'n> {
    base: PathId,
    /// The names of the key fields.
    names: &'n [String],
    pair: DocumentPair,
    rules: Rc<Rules>,
    state: RuleState,
    /// Whether the keys are marked as sensitive, or a name suggests that they are.
    has_secret_keys: bool,
    secret_tests: Option<SecretTests>,
    /// Whether the rule is a fallback, and not the user's.
    is_keyed_by_tool: bool,
}

impl Differences {
    /// Compares two lists by the key fields `names`, and returns whether any element moved. Returns `None` for a
    /// duplicate key: match by index then.
    pub(crate) fn compare_keyed_lists(
        &mut self,
        base: PathId,
        names: &[String],
        olds: &[NodeId],
        news: &[NodeId],
    ) -> Option<bool> {
        let lists = KeyedLists::new(self, base, names);
        let (old_keys, new_keys) = (lists.keys(&lists.pair.old, olds), lists.keys(&lists.pair.new, news));
        let Some(mut pairing) = Pairing::by_key(&old_keys, &new_keys) else {
            self.problems.push((Code::KeyNotUnique, base));
            return None;
        };

        let key_rules = KeyRules::new(self, base, names);
        if let Some(key_rules) = &key_rules {
            let is_matched = pairing.by_relation(MAX_UNMATCHED_KEYS, &mut |old, new| {
                key_rules.match_keys(self, olds[old as usize], news[new as usize])
            });
            if !is_matched {
                self.problems.push((Code::TooManyToMatch, base));
            }
        }

        for (old, new) in pairing.new_of_old.iter().enumerate() {
            let Some(new) = *new else { continue };
            let (old_node, new_node) = (olds[old], news[new as usize]);
            if lists.may_differ(old_node, new_node) {
                let path = lists.add_path(self, new, NodePair::both(old_node, new_node));
                self.compare_below(path);
            }
        }

        for unpaired in pairing.unpaired() {
            let (index, values) = unpaired.element(olds, news);
            match unpaired {
                Unpaired::Both(old, new) => {
                    let (old_node, new_node) = (olds[old as usize], news[new as usize]);
                    let has_unknown_key =
                        old_keys[old as usize].is_none() || new_keys[new as usize].is_none();
                    let may_be_one_element = has_unknown_key
                        || key_rules.as_ref().is_some_and(|rules| rules.match_keys(self, old_node, new_node));
                    if may_be_one_element {
                        let path = lists.add_path(self, index, values);
                        self.compare_below(path);
                    } else {
                        self.compare_exchanged(&lists, (old, old_node), (new, new_node));
                    }
                }
                Unpaired::Old(_) => {
                    let path = lists.add_path(self, index, values);
                    self.push_plain(DiffSite { path, kind: ChangeKind::Delete });
                }
                Unpaired::New(_) => {
                    let path = lists.add_path(self, index, values);
                    self.push_plain(DiffSite { path, kind: ChangeKind::Add });
                }
            }
        }

        Some(lists.has_moved(&pairing))
    }

    /// Compares a removed element with the one added in its place. They are shown as two differences, with the
    /// cost of editing one into the other.
    fn compare_exchanged(
        &mut self,
        lists: &KeyedLists,
        (old, old_node): (u32, NodeId),
        (new, new_node): (u32, NodeId),
    ) {
        let before = self.all.len();
        let path = lists.add_path(self, new, NodePair::both(old_node, new_node));
        self.compare_below(path);
        if !self.has_effect_since(before) && !self.differ_by_one_sided_rule(lists, path, new) {
            // The rules ignore everything that distinguishes the two, so report no removal and addition.
            return;
        }

        let first = self.exchanged.len();
        self.exchanged.extend(self.all.drain(before..));
        let replaced_by = Some(first..self.exchanged.len());

        let changes = [
            (ChangeKind::Delete, old, NodePair { old: Some(old_node), new: None }),
            (ChangeKind::Add, new, NodePair { old: None, new: Some(new_node) }),
        ];
        for (kind, index, values) in changes {
            let site = DiffSite { path: lists.add_path(self, index, values), kind };
            let classification = self.plain(site);
            self.all.push(Difference { site, classification, replaced_by: replaced_by.clone() });
        }
    }

    /// Recompares two elements under each one's own rules, stopping at a difference: a selector such as `a[n=1]`
    /// applies to only one of them. `path` has the rules for both.
    fn differ_by_one_sided_rule(&mut self, lists: &KeyedLists, path: PathId, index: u32) -> bool {
        let values = self.paths.values(path);
        for (document, element) in [(&lists.pair.old, values.old), (&lists.pair.new, values.new)] {
            let Some(element) = element else { continue };
            let state = element_state(&lists.rules, &lists.state, None, document, element);
            if state.level() == self.rule_state(path).level() {
                continue;
            }
            let (mark, before) = (self.mark(), self.all.len());
            let path = lists.add_path(self, index, values);
            self.set_last_rule_state(state);
            self.compare_below(path);
            if self.has_effect_since(before) {
                return true;
            }
            self.rewind(mark);
        }
        false
    }

    fn has_effect_since(&self, before: usize) -> bool {
        self.all[before..].iter().any(|difference| difference.classification.has_effect())
    }
}

impl<'n> KeyedLists<'n> {
    fn new(differences: &Differences, base: PathId, names: &'n [String]) -> KeyedLists<'n> {
        let Differences { paths, pairs, .. } = differences;
        let secret_tests = differences.option_paths.secret_tests;
        let has_secret_name = secret_tests.is_none_or(|SecretTests { is_secret_name, .. }| {
            paths.any_key(pairs, base, &is_secret_name) || names.iter().any(|name| is_secret_name(name))
        });
        let list = paths.positional(pairs, base);
        let has_undisplayed_key = names.iter().any(|name| differences.option_paths.hide_member(&list, name));

        // `base` is the path of the normalized list. The rule is on its parent, the list as written.
        let rule = differences.rule_state(paths.parent(base)).resolved.equality.as_ref();

        KeyedLists {
            base,
            names,
            pair: differences.pair_at(base).clone(),
            rules: Rc::clone(differences.rules()),
            state: differences.rule_state(base).clone(),
            has_secret_keys: has_secret_name || has_undisplayed_key,
            secret_tests,
            is_keyed_by_tool: rule.is_some_and(|rule| rule.source.is_some()),
        }
    }

    /// The key of each element; `None` if a key field is unknown.
    fn keys(&self, document: &Rc<Document>, elements: &[NodeId]) -> Vec<Option<Vec<u8>>> {
        let key = |element: &NodeId| {
            let state = element_state(&self.rules, &self.state, None, document, *element);
            key_of(&self.rules, document, *element, self.names, &state)
        };
        elements.iter().map(key).collect()
    }

    /// A changed index explains why a comparison without the user's rule differs. A tool that merges by key sees only the order.
    fn has_moved(&self, pairing: &Pairing) -> bool {
        if self.is_keyed_by_tool {
            return !pairing.new_of_old.iter().flatten().is_sorted();
        }
        (0..).zip(&pairing.new_of_old).any(|(old, new)| new.is_some_and(|new| new != old))
    }

    fn may_differ(&self, old: NodeId, new: NodeId) -> bool {
        self.pair.old.raw(old) != self.pair.new.raw(new) || pulumi_value::has_opaque(&self.pair.old, old)
    }

    /// Adds an element's path, selecting it by key. Paths are displayed, so a key that may be secret is replaced
    /// by the index.
    fn add_path(&self, differences: &mut Differences, index: u32, values: NodePair) -> PathId {
        let sides = [(&self.pair.new, values.new), (&self.pair.old, values.old)];
        let mut sides = sides.into_iter().filter_map(|(document, node)| Some((document, node?)));
        let is_secret =
            self.has_secret_keys || sides.clone().any(|(document, node)| self.is_key_secret(document, node));
        let members = match sides.next() {
            // A caller without tests gets no key in any path. The element still counts as keyed, so that a
            // rule with an index does not match it.
            _ if self.secret_tests.is_none() => Some(Vec::new()),
            Some((document, node)) if !is_secret => key_members(document, node, self.names),
            _ => None,
        };
        let path = match members {
            Some(members) => differences.paths.keyed(self.base, index, members, values),
            None => differences.paths.below(self.base, PathPart::Index(index), values),
        };
        differences.resolve_new_paths();
        path
    }

    /// Whether the rules or the document declare the key of an element secret, or it contains a credential.
    fn is_key_secret(&self, document: &Document, element: NodeId) -> bool {
        let state = element_state(&self.rules, &self.state, None, document, element);
        let is_secret = |name: &String| {
            let member = self.rules.below(&state, &ReachedStep::Key(name)).resolved;
            member.is_secret || member.scope(Scope::Hashed).is_some()
        };
        let has_credential = |name: &String| {
            self.secret_tests.is_some_and(|tests| (tests.has_credential)(document, element, name))
        };
        let is_wrapped = |name: &String| {
            document.member(element, name).is_some_and(|key| pulumi_value::is_special(document, key))
        };
        pulumi_value::is_special(document, element)
            || self.names.iter().any(|name| is_secret(name) || is_wrapped(name) || has_credential(name))
    }
}

/// An element's key as a path selector. `None` if a field is not scalar.
fn key_members(document: &Document, element: NodeId, names: &[String]) -> Option<Vec<(String, Literal)>> {
    if document.kind(element) != NodeKind::Map {
        return None;
    }
    let there = names.iter().filter_map(|name| Some((name, document.member(element, name)?)));
    let member = |(name, node): (&String, NodeId)| {
        let value = match document.kind(node) {
            NodeKind::String if pulumi_value::type_of(document, node) == ValueType::String => {
                Literal::Text(document.text(node))
            }
            NodeKind::String | NodeKind::List | NodeKind::Map => return None,
            _ => Literal::Bare(document.raw(node).to_owned()),
        };
        Some((name.clone(), value))
    };
    there.map(member).collect::<Option<Vec<_>>>().filter(|members| !members.is_empty())
}
