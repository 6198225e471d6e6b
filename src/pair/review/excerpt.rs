//! Adapts the rules and the redaction of two documents to an excerpt.

use crate::providers::kubernetes::with_server_fields;
use crate::read::align::AlignedPair;
use crate::read::excerpt::{DiffSource, Excerpt};
use crate::resource::{Documents, PlanMetadata};
use crate::schema::Diagnostic;
use crate::schema::diagnostics::diagnostic;
use crate::secrets::{NameKind, SecretEvidence, SecretTexts};
use json_diff::json::LineIndex;
use json_diff::path::{Path, Step};
use resource_diff::rules::{Rules, Scope, Word};
use resource_diff::syntax::cursor::Cursor;
use std::rc::Rc;

/// Whether all top-level keys of the documents are those of one resource.
pub fn is_at_top_level(documents: &Documents) -> bool {
    documents
        .excerpt
        .as_ref()
        .is_none_or(|excerpt| excerpt.hidden_parents.is_empty() && excerpt.files.is_empty())
}

/// Whether `helm diff` shows `metadata.name` on one side only. Its heading pairs the two sides by name, so the
/// other line has moved out of the excerpt.
pub fn has_moved_name(documents: &Documents) -> bool {
    let header = documents.excerpt.as_ref().and_then(|excerpt| excerpt.header.as_ref());
    if !header.is_some_and(|header| header.source == DiffSource::Helm) {
        return false;
    }

    let [old, new] = [&documents.old, &documents.new].map(|document| Cursor::root(document));
    let has_name = |object: Cursor| object.get("metadata").is_some_and(|metadata| metadata.has("name"));
    old.is_map() && new.is_map() && has_name(old) != has_name(new)
}

/// Applies each rule in every file of a diff, and none below a hidden parent.
pub fn with_excerpt_rules(rules: Rc<Rules>, excerpt: Option<&Excerpt>) -> Rc<Rules> {
    let Some(excerpt) = excerpt else { return rules };

    let in_files = excerpt.files.iter().flat_map(|file| {
        let in_file = |pattern: &Path| Path([&[Step::Key(file.clone())], &pattern.0[..]].concat());
        rules.rules().iter().map(move |rule| (in_file(&rule.pattern), rule.words.clone()))
    });

    let rules = Rules::clone(&rules).before(in_files);
    Rc::new(with_server_fields(rules, Vec::from_iter(excerpt.generation.clone())).skipping_hidden_parents())
}

pub fn with_excerpt_metadata(
    metadata: PlanMetadata,
    excerpt: Option<&Excerpt>,
    aligned: &AlignedPair,
    rules: &Rules,
) -> PlanMetadata {
    let Some(excerpt) = excerpt else { return metadata };

    let mut secrets = excerpt.secrets.clone();
    for (path, evidence) in &excerpt.secrets {
        secrets.extend(aligned.moved(path).into_iter().map(|moved| (moved, *evidence)));
    }

    // A parent key that the excerpt hides may be one that a `secret` or `hashed` rule names. If there is such
    // a rule, mask the values under every hidden parent.
    let is_masking = |word| matches!(word, Word::Scope(Scope::Secret | Scope::Hashed));
    if rules.rules().iter().flat_map(|rule| &rule.words).any(|term| is_masking(term.word)) {
        secrets.extend(excerpt.hidden_parents.iter().map(|path| (path.clone(), SecretEvidence::Suspect)));
    }

    let has_hidden_parents = !excerpt.hidden_parents.is_empty();
    let wrapper_kind = metadata.wrapper_kind.max(kind_of_file(excerpt));
    PlanMetadata { secrets: secrets.into(), has_hidden_parents, wrapper_kind, ..metadata }
}

/// In the whole documents, a file's values are below its name, such as `secrets.yaml`.
fn kind_of_file(excerpt: &Excerpt) -> NameKind {
    excerpt.object_key.as_deref().map_or(excerpt.file_kind, NameKind::of)
}

/// The secrets in the hunks that were not read.
pub fn unread_secrets(excerpt: &Excerpt, rules: &Rules) -> SecretTexts {
    let mut texts = SecretTexts::default();
    for secret in &excerpt.unread_secrets {
        texts.add_credential(secret);
    }

    for part in &excerpt.unread_parts {
        texts.add_listed(&part.document, &part.secrets, None);
        texts.add_of(&part.document, rules);
        texts.add_state(&part.document);
        texts.add_credentials(&part.document, part.document.root(), part.file_kind);
    }
    texts
}

pub fn excerpt_diagnostics(excerpt: &Excerpt) -> Vec<Diagnostic> {
    let lines = LineIndex::new(&excerpt.source);
    excerpt.notes.iter().map(|(input, note)| diagnostic(note.clone(), *input, &lines)).collect()
}
