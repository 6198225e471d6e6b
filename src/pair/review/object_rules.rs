//! Adapts rules to an input with several objects. A rule applies inside each of them.

use crate::read::excerpt::InputObject;
use crate::read::objects::StreamPart;
use crate::resource::{Documents, hidden_pattern};
use json_diff::diagnostic::Span;
use json_diff::path::{Path, Step};
use resource_diff::compare::reach_into_strings;
use resource_diff::rules::{Rule, Rules, Scope, Term, Word};
use resource_diff::syntax::cursor::Cursor;
use std::rc::Rc;

const ITEMS: &str = "items";

/// Whether a rule selects the elements of a whole stream.
pub fn is_for_list(rule: &Rule) -> bool {
    !matches!(rule.pattern.0.first(), Some(Step::Key(key)) if key != ITEMS)
}

/// A rule that starts with the name of an object applies to it alone, in a line diff too. The page writes such rules.
pub fn with_object_rules(rules: &Rc<Rules>, documents: &Documents) -> Rc<Rules> {
    let Some(name) = &documents.object_name else { return Rc::clone(rules) };

    let own =
        rules.rules().iter().filter_map(|rule| Some((inside(&rule.pattern, name)?, rule.words.clone())));
    Rc::new(Rules::clone(rules).before(own))
}

/// The rest of a pattern that starts with an object's name.
fn inside(pattern: &Path, name: &str) -> Option<Path> {
    let (first, rest) = pattern.0.split_first()?;
    matches!(first, Step::Key(key) if key == name).then(|| Path(rest.to_vec()))
}

fn objects(documents: &Documents) -> impl Iterator<Item = &InputObject> {
    documents.objects.iter().flat_map(|objects| objects.iter())
}

/// A rule's pattern, without the name of any object.
fn pattern_in_objects(rule: &Rule, documents: &Documents) -> Path {
    objects(documents)
        .find_map(|object| inside(&rule.pattern, &object.name))
        .unwrap_or_else(|| rule.pattern.clone())
}

/// Extends the redaction rules of each object to a list of documents.
pub fn with_stream_secrets(rules: Rc<Rules>, documents: &Documents) -> Rc<Rules> {
    if matches!(documents.stream, None | Some(StreamPart::Object)) {
        return rules;
    }

    let own = rules.rules().iter().map(|rule| (pattern_in_objects(rule, documents), rule.words.clone()));
    let in_objects = Rules::default().before(own);
    let mut patterns: Vec<Path> =
        in_objects.rules().iter().filter_map(|rule| hidden_pattern(rule, &in_objects)).collect();

    // A paste that starts in the middle of a Secret has these keys in a document that is not a manifest (a
    // stray). Mask them there too.
    for key in ["data", "stringData"] {
        if documents.stream == Some(StreamPart::Strays) || is_in_stray(key, documents) {
            patterns.push(Path(vec![Step::Key(key.to_owned())]));
        }
    }

    let in_nested_list = [Step::AnyElement, Step::Key(ITEMS.to_owned()), Step::AnyElement];
    let mut copies = Vec::new();
    for pattern in patterns {
        for prefix in [&in_nested_list[..], &in_nested_list[1..], &[Step::AnyElement]] {
            copies
                .push((Path([prefix, &pattern.0].concat()), vec![Term::new(Word::Scope(Scope::Secret), "")]));
        }
    }
    Rc::new(Rules::clone(&rules).before(copies))
}

fn is_in_stray(key: &str, documents: &Documents) -> bool {
    if matches!(documents.stream, Some(StreamPart::Unpaired(_))) {
        let mut all =
            [&documents.old, &documents.new].into_iter().flat_map(|side| Cursor::root(side).elements());
        return all.any(|document| document.has(key) && !document.has("kind"));
    }

    let strays = objects(documents).filter(|object| object.stream_part() == Some(StreamPart::Strays));
    let mut sides = strays.flat_map(|object| &object.documents);
    sides.any(|side| Cursor::root(side).elements().any(|stray| stray.has(key)))
}

/// Whether a rule that matches nothing in these documents is used by another part of their streams, or is only a copy.
/// An object is judged alone, so that a mistaken rule stops the gate of its stream too.
pub fn is_used_in_stream(rule: &Rule, rules: &Rules, documents: &Documents) -> bool {
    let is_copy = rule.span == Span::default();
    match documents.stream {
        None | Some(StreamPart::Object) => false,
        Some(StreamPart::Strays) => true,
        Some(StreamPart::Unpaired(_)) => is_copy,
        Some(StreamPart::Paired) => is_copy || matches_in_objects(rule, rules, documents),
    }
}

/// Also looks inside strings, which the `rules` may decode.
fn matches_in_objects(rule: &Rule, rules: &Rules, documents: &Documents) -> bool {
    let index = rules.rules().len();
    let rules = rules.clone().before([(pattern_in_objects(rule, documents), rule.words.clone())]);

    objects(documents).flat_map(|object| &object.documents).any(|side| {
        let mut is_found = false;
        reach_into_strings(&rules, side, side.root(), rules.patterns().root(), &mut |_, _, level| {
            is_found |= rules.used_at(level).any(|each| each == index);
        });
        is_found
    })
}
