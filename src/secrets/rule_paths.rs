//! Finds the values that a `secret` rule means, although its path does not spell them as a report does. Other keywords
//! stay with the path as written, because they could change an action.
//!
//! ```text
//! rule                            also hides
//! environment.variables.LICENSE   environment[*].variables.LICENSE
//! license, **.license             tags.license
//! $.tags.license                  tags.license
//! disks.0.key                     disks[0].key, but not disks[1].key
//! config.sasl                     config["sasl.login"]
//! env.LICENSE                     env[name="LICENSE"].value
//! ```
//!
//! A path is first matched from the top of the resource. Only if that finds nothing is it matched loosely: at any depth,
//! and across the list indexes that it omits. Each match becomes a `secret` rule with the span of the user's.

use crate::model::NamedElement;
use json_diff::json::{self, Document, NodeKind};
use json_diff::path::{Path, Step, unquoted_steps};
use json_diff::path_set::has_member;
use resource_diff::normalize::document_in;
use resource_diff::rules::{Rule, Rules, Scope, Term, Word};
use resource_diff::syntax::cursor::Cursor;
use std::collections::BTreeSet;
use std::rc::Rc;

const SECRET: Word = Word::Scope(Scope::Secret);

/// Starts a path such as `$.tags.license`.
const ROOT: &str = "$";

/// Stands for any number of steps.
const ANY_DEPTH: &str = "**";

/// Bounds the recursion. A value at this depth is hidden whole if it may hold a match.
const MAX_DEPTH: usize = 200;

/// Adds a rule for each value in the sides of a resource that a `secret` rule of the user means, but does not match.
/// An output's `name` precedes the paths in its value.
pub fn with_meant_secrets(rules: Rc<Rules>, sides: [&Document; 2], name: Option<&str>) -> Rc<Rules> {
    let mut added = Vec::new();
    let mut spans = BTreeSet::new();
    for rule in rules.rules().iter().filter(|rule| rule.source.is_none() && rule.has(SECRET)) {
        // A later rule with the same span was added by an earlier call.
        if rule.span.end > 0 && !spans.insert(rule.span.start) {
            continue;
        }

        for path in meant_paths(&rule.pattern, sides, name) {
            if !rules.at(&path).resolved.is_secret {
                added.push(Rc::new(Rule::new(path, vec![Term::new(SECRET, "")], rule.span)));
            }
        }
    }

    if added.is_empty() { rules } else { Rc::new(rules.with_fallbacks(&added)) }
}

fn meant_paths(pattern: &Path, sides: [&Document; 2], name: Option<&str>) -> BTreeSet<Path> {
    let steps = match &pattern.0[..] {
        [Step::Key(first), rest @ ..] if first == ROOT => rest,
        all => all,
    };
    if !steps.iter().any(|step| matches!(step, Step::Key(_) | Step::KeyLike(_))) {
        return BTreeSet::new();
    }

    let clue = steps.iter().rev().find_map(clue_of).unwrap_or_default();
    let mut search = PathSearch { steps, clue, is_loose: false, found: BTreeSet::new() };
    let texts = sides.iter().map(|side| side.raw(side.root()));
    if texts.chain(name).any(|text| has_clue(text, clue)) {
        search.search(sides, name);
        if search.found.is_empty() {
            search.is_loose = true;
            search.search(sides, name);
        }
    }
    search.found
}

/// A word that any text with a key for this step has, however it escapes the key.
fn clue_of(step: &Step) -> Option<&str> {
    let key = match step {
        Step::Key(key) if key != ANY_DEPTH && index_of(step).is_none() => key,
        Step::KeyLike(parts) => parts.iter().max_by_key(|part| part.len())?,
        _ => return None,
    };
    let words = key.split(|each: char| !each.is_ascii_alphanumeric() && each != '_');
    words.max_by_key(|word| word.len())
}

fn has_clue(text: &str, clue: &str) -> bool {
    clue.is_empty() || json::contains(text, clue)
}

/// Reads `[0]` and `.0`.
fn index_of(step: &Step) -> Option<i64> {
    match step {
        Step::Index(index) => Some(*index),
        Step::Key(key) => key.parse().ok(),
        _ => None,
    }
}

fn is_any_depth(step: &Step) -> bool {
    matches!(step, Step::Key(key) if key == ANY_DEPTH)
}

/// The numbers of the pattern's steps that a path may have matched so far.
type Progress = BTreeSet<usize>;

struct PathSearch<'p> {
    steps: &'p [Step],
    /// Part of the pattern's last key. A string without it is not opened as a document.
    clue: &'p str,
    is_loose: bool,
    found: BTreeSet<Path>,
}

impl PathSearch<'_> {
    fn search(&mut self, sides: [&Document; 2], name: Option<&str>) {
        let start = Progress::from([0]);
        let progress = name.map_or_else(|| start.clone(), |name| self.after_key(&start, name));
        let mut path = Vec::from_iter(name.map(|name| Step::Key(name.to_owned())));

        for side in sides {
            self.visit(Cursor::root(side), &progress, &mut path);
        }
    }

    fn visit(&mut self, value: Cursor, progress: &Progress, path: &mut Vec<Step>) {
        let is_last = path.len() >= MAX_DEPTH;
        if self.is_complete(progress) || (is_last && has_clue(value.json(), self.clue)) {
            self.found.insert(Path(path.clone()));
            return;
        }
        if progress.is_empty() || value.is_special() || is_last {
            return;
        }

        match value.kind() {
            NodeKind::Map => {
                for (key, member) in value.members() {
                    let progress = self.after_key(progress, &key);
                    self.visit_child(Step::Key(key), member, &progress, path);
                }
            }
            NodeKind::List => {
                for (index, element) in (0..).zip(value.elements()) {
                    if let Some(named) = NamedElement::of(element).filter(|_| self.is_loose) {
                        let progress = self.after_key(progress, &named.name);
                        self.visit(named.value, &progress, &mut [&path[..], &named.steps].concat());
                    }
                    let (step, progress) = self.after_element(progress, index, element);
                    self.visit_child(step, element, &progress, path);
                }
            }
            NodeKind::String if has_clue(value.json(), self.clue) => {
                let inner = value.str().and_then(|text| document_in(&text));
                if let Some((inner, _)) = inner.filter(|(inner, _)| Cursor::root(inner).is_container()) {
                    self.visit(Cursor::root(&inner), progress, path);
                }
            }
            _ => {}
        }
    }

    fn visit_child(&mut self, step: Step, child: Cursor, progress: &Progress, path: &mut Vec<Step>) {
        path.push(step);
        self.visit(child, progress, path);
        path.pop();
    }

    fn is_complete(&self, progress: &Progress) -> bool {
        progress.iter().any(|matched| self.steps[*matched..].iter().all(is_any_depth))
    }

    /// A key with dots also counts as its parts. A loose path may end at any of them.
    fn after_key(&self, progress: &Progress, key: &str) -> Progress {
        let mut after = self.after_step(progress, &Step::Key(key.to_owned()));

        let Some(parts) = unquoted_steps(key) else { return after };
        let mut inside = progress.clone();
        for part in &parts {
            inside = self.after_step(&inside, part);
            if self.is_loose && self.is_complete(&inside) {
                break;
            }
        }
        after.extend(inside);
        after
    }

    fn after_step(&self, progress: &Progress, actual: &Step) -> Progress {
        // A loose path may give an index to a block that the tool has as one object.
        let is_optional = |step: &Step| self.is_loose && matches!(step, Step::Index(0) | Step::AnyElement);
        self.advanced(progress, &is_optional, &mut |step| step.covers(actual))
    }

    /// Also returns the step for the added rule: the index or selector that chose the element, or else `[*]`.
    fn after_element(&self, progress: &Progress, index: i64, element: Cursor) -> (Step, Progress) {
        let (document, node) = element.location();
        let mut chosen = Step::AnyElement;
        let mut after = self.advanced(progress, &|_| false, &mut |step| {
            chosen = match step {
                Step::Any | Step::AnyElement => return true,
                Step::Match(members)
                    if members.iter().all(|(key, value)| has_member(document, node, key, value)) =>
                {
                    step.clone()
                }
                _ if index_of(step) == Some(index) => Step::Index(index),
                _ => return false,
            };
            true
        });

        if self.is_loose {
            let omits_index = |matched: &usize| match &self.steps[*matched] {
                step @ Step::Key(_) => index_of(step).is_none(),
                step => matches!(step, Step::KeyLike(_) | Step::Any),
            };
            after.extend(progress.iter().copied().filter(omits_index));
        }
        (chosen, after)
    }

    /// The progress after one step of a path, which `accepts` compares with a step of the pattern.
    fn advanced(
        &self,
        progress: &Progress,
        is_optional: &dyn Fn(&Step) -> bool,
        accepts: &mut dyn FnMut(&Step) -> bool,
    ) -> Progress {
        let mut after = Progress::from_iter(self.is_loose.then_some(0));
        for matched in progress {
            for (position, step) in self.steps.iter().enumerate().skip(*matched) {
                if is_any_depth(step) {
                    after.insert(position);
                    continue;
                }
                if accepts(step) {
                    after.insert(position + 1);
                }
                if !is_optional(step) {
                    break;
                }
            }
        }
        after
    }
}
