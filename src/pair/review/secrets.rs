//! Collects the secrets of a pair of documents.

use super::excerpt::unread_secrets;
use crate::providers::quirks::sensitive_attributes;
use crate::read::align::AlignedPair;
use crate::resource::{DisplayContext, Documents, EarlierSecrets, ResourceDecision, ReviewedResource};
use crate::schema::Options;
use crate::secrets::{
    GuessedSecrets, NameKind, ReportSecrets, SecretTexts, StateSecret, is_value_of_secret,
    may_have_state_secrets, state_secrets,
};
use json_diff::json::Document;
use json_diff::path::{Path, Step};
use json_diff::path_set::PatternSet;
use resource_diff::rules::{Scope, Word};
use std::rc::Rc;

/// The documents to search for sensitivity marks.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum StateSearch {
    Skip,
    /// The old and new documents are already known to have none.
    OtherDocuments,
    All,
}

/// The secrets that the inputs mark as sensitive, and which documents must still be searched before display.
pub fn marked_secrets(
    inputs: &Documents,
    aligned: &AlignedPair,
    has_remote: bool,
) -> (Vec<StateSecret>, StateSearch) {
    if inputs.identical && !has_remote {
        return (Vec::new(), StateSearch::Skip);
    }

    let mut marked = state_secrets(&inputs.old);
    marked.extend(state_secrets(&inputs.new));
    let search = if marked.is_empty() && !aligned.is_changed() {
        StateSearch::OtherDocuments
    } else {
        StateSearch::All
    };
    (marked, search)
}

/// The secrets whose keys are sensitive too, at both their original and their aligned paths.
pub fn undisplayed_keys(marked: &[StateSecret], aligned: &AlignedPair) -> PatternSet {
    let patterns = marked.iter().filter(|secret| secret.redacts_keys).map(|secret| &secret.pattern);
    patterns.flat_map(|pattern| aligned.moved(pattern).into_iter().chain([pattern.clone()])).collect()
}

/// The sensitive paths that no rule in force names: those of the type, if there are no provider facts, and those that an earlier
/// comparison hid.
pub fn secrets_without_rules(
    documents: &Documents,
    remote: Option<&Document>,
    aligned: &AlignedPair,
    options: &Options,
) -> Vec<Path> {
    let mut paths = Vec::new();
    if let (Some(r#type), None) = (&options.r#type, &options.facts) {
        let sides: Vec<&Document> = [&*documents.old, &*documents.new].into_iter().chain(remote).collect();
        paths = sensitive_attributes(r#type, &sides);
    }
    for path in documents.earlier_secrets.iter().flat_map(|earlier| &earlier.paths) {
        paths.extend(aligned.moved(path).into_iter().chain([path.clone()]));
    }
    paths
}

/// The secrets that a comparison hides because of its type and its provider facts.
pub fn secrets_of_type(reviewed: &ReviewedResource, aligned: &AlignedPair) -> EarlierSecrets {
    let (Documents { old, new, .. }, decision) = (&reviewed.documents, reviewed.decision());
    let rules = decision.sites.differences.rules().rules().iter();
    let of_facts = rules.filter(|rule| rule.source.is_some() && rule.has(Word::Scope(Scope::Secret)));
    let mut paths: Vec<Path> = of_facts.map(|rule| rule.pattern.clone()).collect();

    let r#type = decision.options.r#type.as_deref().unwrap_or_default();
    paths.extend(sensitive_attributes(r#type, &[old, new]));
    let names = old.property_names().into_iter().chain(new.property_names());
    paths.extend(
        names.filter(|name| is_value_of_secret(r#type, name)).map(|name| Path(vec![Step::Key(name)])),
    );

    let unaligned: Vec<Path> = paths.iter().map(|path| aligned.path_in_new(path)).collect();
    EarlierSecrets { documents: [Rc::clone(old), Rc::clone(new)], paths: [paths, unaligned].concat() }
}

/// Collects the declared secrets of all documents, and defers the search for the others. `others` are the documents besides the
/// compared ones.
pub fn display_context(
    documents: &Documents,
    others: Vec<Rc<Document>>,
    state_search: StateSearch,
    decision: &ResourceDecision,
) -> DisplayContext {
    let (declared, lacks_state_secrets) = declared_secrets(documents, &others, state_search, decision);

    let sides = [Rc::clone(&documents.old), Rc::clone(&documents.new)];
    let (kind, r#type) = (decision.plan_metadata.wrapper_kind, decision.options.r#type.clone());
    let search = move |secrets: &mut SecretTexts| {
        let r#type = r#type.as_deref().unwrap_or_default();
        let mut guessed = GuessedSecrets::default();
        guessed.add_sides([&sides[0], &sides[1]], kind, r#type);
        for other in &others {
            guessed.add_document(other, NameKind::Plain, r#type);
        }

        // Below a wrapper such as `credentials`, an `id` is part of the secret.
        if !kind.is_secret() {
            sides.iter().chain(&others).for_each(|document| guessed.add_names(document, r#type));
        }
        guessed.add_to(secrets);
    };

    let secrets = ReportSecrets::deferred(declared, Box::new(search));
    DisplayContext { secrets, lacks_state_secrets, ..DisplayContext::default() }
}

/// Also returns whether the documents were searched for sensitivity marks, and have none.
fn declared_secrets(
    documents: &Documents,
    others: &[Rc<Document>],
    state_search: StateSearch,
    decision: &ResourceDecision,
) -> (SecretTexts, bool) {
    let searches_state = state_search != StateSearch::Skip;
    let mut lacks_state_secrets = searches_state;
    let rules = decision.sites.differences.rules();
    let unread = documents.excerpt.as_ref().map(|excerpt| unread_secrets(excerpt, rules));
    let mut texts = unread.unwrap_or_default();

    for earlier in &documents.earlier_secrets {
        let paths = earlier.paths.iter().cloned().collect();
        earlier.documents.iter().for_each(|document| texts.add(document, &paths));
    }

    let compared =
        [&documents.old, &documents.new].map(|document| (document, state_search == StateSearch::All));
    let all = compared.into_iter().chain(others.iter().map(|document| (document, searches_state)));
    for (document, needs_search) in all.clone() {
        texts.add_listed(document, &decision.plan_metadata.secrets, None);
        if !needs_search || !may_have_state_secrets(document) {
            texts.add_of(document, rules);
            continue;
        }

        lacks_state_secrets = false;
        if documents.excerpt.is_none() {
            texts.add_except_settings(document, rules);
        } else {
            // In an excerpt, mask even the secret values that look like plain settings: the omitted lines may
            // use one as a credential.
            texts.add_of(document, rules);
            texts.add_state(document);
        }
    }
    for (document, _) in all {
        texts.add_reused_settings(document);
    }
    (texts, lacks_state_secrets)
}
