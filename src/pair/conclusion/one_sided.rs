//! Finds the keys that only one document has, and about which nothing else is known.
//!
//! Old is often what an API returned. The service may then have set a key that only Old has, and may never return one that only New has.
//! The values cannot show that: a live object looks the same after the user has removed its name.

use crate::pair::review::{ReviewedPair, live_origin};
use crate::providers::facts::kubernetes::{LiveOrigin, is_live_object};
use crate::providers::facts::{AppliedFacts, of_wrapper, values_at};
use crate::providers::kubernetes::is_object;
use crate::providers::server_fields::SERVER_FIELD;
use crate::schema::OldIs;
use json_diff::diagnostic::{Code, Span};
use json_diff::json::{Document, NodeKind};
use json_diff::kinds::ChangeKind;
use json_diff::path::{Path, Step};
use resource_diff::decide::SiteContext;
use resource_diff::rules::{Rule, STEPS, Scope, Word};
use resource_diff::syntax::cursor::Cursor;
use std::collections::BTreeMap;

/// An unsettled key of one document.
#[derive(Clone)]
pub struct OneSidedKey {
    pub path: Path,
    /// The path for a rule. It has `[*]` for each list element, except in a live Kubernetes object.
    pub pattern: Path,
    /// `Delete` if only Old has it, and `Add` if only New has it.
    pub kind: ChangeKind,
    /// Whether the user could later set an object there.
    pub may_be_object: bool,
    /// Whether a live Kubernetes object has a last-applied annotation without it.
    pub is_never_applied: bool,
}

pub struct OneSidedKeys<'p> {
    /// Absent for an inferred type, which settles no key.
    facts: Option<&'p AppliedFacts>,
    /// Whether one side lacks a pattern in every element. A long list would otherwise take quadratic time.
    absent_from_old: BTreeMap<Path, bool>,
    absent_from_new: BTreeMap<Path, bool>,
}

impl<'p> OneSidedKeys<'p> {
    /// Returns `None` if Old is known to hold inputs, or if the documents cannot be compared key by key.
    pub fn new(pair: &'p ReviewedPair) -> Option<OneSidedKeys<'p>> {
        let reviewed = pair.resource();
        if old_holds_inputs(pair) || reviewed.has_three_sides() || pair.aligned().has_note(Code::ShapesDiffer)
        {
            return None;
        }

        Some(OneSidedKeys {
            facts: if pair.is_type_inferred() { None } else { pair.facts() },
            absent_from_old: BTreeMap::new(),
            absent_from_new: BTreeMap::new(),
        })
    }

    /// The key at a difference, unless a rule, a provider fact or another list element accounts for it.
    pub fn at(&mut self, context: &SiteContext) -> Option<OneSidedKey> {
        let SiteContext { differences, site, documents, .. } = *context;
        let is_one_sided = matches!(site.kind, ChangeKind::Add | ChangeKind::Delete);
        if !is_one_sided || differences.is_in_text(site.path) {
            return None;
        }

        let origin = self.facts.and_then(|facts| live_origin(facts, context));
        if origin.is_none() && !differences.paths.ends_with_key(site.path) {
            return None;
        }

        let path = context.path();
        if !can_take_rule(context, &path) {
            return None;
        }

        let pattern = match origin {
            Some(LiveOrigin::Applied) => return None,
            // Use the exact path, without wildcards: each element of a Kubernetes list can
            // have another owner.
            Some(LiveOrigin::NeverApplied | LiveOrigin::Unrecorded) => path.clone(),
            None => self.unsettled_pattern(context, &path)?,
        };
        let may_be_object =
            context.old.is_some_and(|old| matches!(documents.old.kind(old), NodeKind::Map | NodeKind::Null));
        let is_never_applied = origin == Some(LiveOrigin::NeverApplied);
        Some(OneSidedKey { path, pattern, kind: site.kind, may_be_object, is_never_applied })
    }

    /// Whether New has null for a key that has a value in Old, and neither a rule nor a provider fact says what that means.
    /// Such a key is not open, because null may clear the value.
    pub fn is_nulled(&self, context: &SiteContext) -> bool {
        let SiteContext { differences, site, documents, .. } = *context;
        let is_null = site.kind == ChangeKind::Update
            && context.new.is_some_and(|new| documents.new.kind(new) == NodeKind::Null);
        let is_key = differences.paths.ends_with_key(site.path) && !differences.is_in_text(site.path);
        is_null && is_key && self.facts.is_none() && can_take_rule(context, &context.path())
    }

    /// The pattern for a key in all list elements, unless a provider fact or one of those elements accounts for it.
    fn unsettled_pattern(&mut self, context: &SiteContext, path: &Path) -> Option<Path> {
        if self.is_settled(context, path) {
            return None;
        }

        let pattern = path.with_any_element();
        let (known, other) = match context.site.kind {
            ChangeKind::Add => (&mut self.absent_from_old, context.documents.old),
            _ => (&mut self.absent_from_new, context.documents.new),
        };
        let is_absent = *known.entry(pattern.clone()).or_insert_with(|| lacks_key(other, &pattern));
        is_absent.then_some(pattern)
    }

    /// Whether provider facts say what omitting the key means. `CloudFormation`'s schemas do not.
    fn is_settled(&self, context: &SiteContext, path: &Path) -> bool {
        let Some(applied @ AppliedFacts { facts, .. }) = self.facts else { return false };
        applied.is_managed(path) || (!facts.is_partial && context.has_fallback_scope())
    }
}

/// Whether a new rule could name the key, and none does yet.
fn can_take_rule(context: &SiteContext, path: &Path) -> bool {
    path.0.len() <= STEPS && !path.has_hidden_parent() && !is_named_by_user(context, path)
}

/// Whether the user or the document says that Old is a configuration, and no response.
pub fn old_holds_inputs(pair: &ReviewedPair) -> bool {
    pair.resource().decision().options.old_is == Some(OldIs::Inputs)
        || is_template_entry(&pair.documents().old)
        || is_assumed_applied(pair)
}

/// Whether Old is taken for what was applied, because it is a whole manifest without any field that a cluster sets.
pub fn is_assumed_applied(pair: &ReviewedPair) -> bool {
    let (reviewed, documents) = (pair.resource(), pair.documents());
    if reviewed.decision().options.old_is.is_some()
        || reviewed.has_three_sides()
        || documents.excerpt.is_some()
    {
        return false;
    }

    let [old, new] = [&documents.old, &documents.new].map(|document| Cursor::root(document));
    is_object(old) && is_object(new) && !is_live_object(old)
}

fn is_template_entry(document: &Document) -> bool {
    of_wrapper(Cursor::root(document)).is_some_and(|stated| stated.name.contains("::"))
}

/// Whether an option or a rule of the user names the key or a value inside it. A rule for its parent, or for `*`, does not.
fn is_named_by_user(context: &SiteContext, path: &Path) -> bool {
    let names_key = |Path(pattern): &Path| {
        let is_literal =
            pattern.get(path.0.len() - 1).is_some_and(|step| !matches!(step, Step::Any | Step::AnyElement));
        is_literal && pattern.iter().zip(&path.0).all(|(step, reached)| step.covers(reached))
    };
    // For a key that only New has, disregard a rule with only costs and flags, such as `immutable`. It shows
    // that the key is an input, but not whether the service returns it.
    let is_silent = |rule: &Rule| {
        context.site.kind == ChangeKind::Add
            && rule.words.iter().all(|term| matches!(term.word, Word::Cost(_) | Word::Flag(_)))
    };
    let mut rules = context.differences.rules().rules().iter();

    rules.any(|rule| is_users_rule(rule) && !is_silent(rule) && names_key(&rule.pattern))
        || context.differences.is_in_replace_on_changes(context.site)
}

/// Provider facts, the sensitivity marks of the input and the fields that Kubernetes sets become rules too.
fn is_users_rule(rule: &Rule) -> bool {
    let only_masks = rule.words.iter().all(|term| term.word == Word::Scope(Scope::Secret));
    let is_mark = only_masks && rule.span == Span::default();
    let is_server_field = rule.words.iter().any(|term| term.reason() == Some(SERVER_FIELD));
    rule.source.is_none() && !is_mark && !is_server_field
}

/// Whether a document has objects in which the pattern's last key could be, and none of them has it.
fn lacks_key(document: &Document, pattern: &Path) -> bool {
    let Some((Step::Key(key), outer)) = pattern.0.split_last() else { return false };
    let parents = values_at(&[document], &Path(outer.to_vec()));

    parents.iter().any(|parent| parent.is_map()) && !parents.iter().any(|parent| parent.has(key))
}
