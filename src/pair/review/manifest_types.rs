//! Reads the Kubernetes types that select the rules for two documents.

use crate::providers::facts::manifest_token;
use crate::read::excerpt::{Excerpt, InputObject};
use crate::read::objects::StreamPart;
use crate::resource::{Documents, RuleSubject, TypeTokens};
use json_diff::json::Document;
use json_diff::sort::Order;
use resource_diff::syntax::cursor::Cursor;
use std::rc::Rc;

pub fn rule_subject(documents: &Documents, given: Option<&str>) -> RuleSubject {
    let stated = if given.is_none_or(str::is_empty) { stated_subject(documents) } else { None };
    stated.unwrap_or_else(|| given.map_or(RuleSubject::Unstated, |name| RuleSubject::Given(name.to_owned())))
}

/// `None` unless every object states its kind, and is compared by itself.
fn stated_subject(documents: &Documents) -> Option<RuleSubject> {
    let Some(objects) = &documents.objects else {
        let own = TypeTokens::from(types_of([&documents.old, &documents.new], documents.excerpt.as_deref()));
        let all = documents.input_types.clone().unwrap_or_else(|| Rc::clone(&own));
        return (!own.is_empty()).then_some(RuleSubject::Manifest { own, all });
    };

    let is_unpaired = matches!(documents.stream, Some(StreamPart::Unpaired(_)));
    let has_kindless_hunk =
        documents.stream.is_none() && objects.iter().any(|object| types_of_object(object).is_empty());
    (!is_unpaired && !has_kindless_hunk).then(|| RuleSubject::Manifests(input_types(objects)))
}

pub fn input_types(objects: &[InputObject]) -> TypeTokens {
    let mut all: Vec<String> = objects.iter().flat_map(types_of_object).collect();
    all.order();
    all.dedup();
    all.into()
}

fn types_of_object(InputObject { documents: [old, new], excerpt, .. }: &InputObject) -> Vec<String> {
    types_of([old, new], excerpt.as_deref())
}

/// Empty if a whole document has keys, but no kind. A provider adds one to its state, although its inputs lack it.
fn types_of(sides: [&Document; 2], excerpt: Option<&Excerpt>) -> Vec<String> {
    if let Some(name) = excerpt.and_then(Excerpt::kubernetes_name) {
        return vec![name.stated_type().name];
    }

    let objects = sides.map(Cursor::root).into_iter().filter(|root| root.entries().len() > 0);
    if excerpt.is_some() {
        return objects
            .filter_map(|root| manifest_token(root).or_else(|| token_without_group(root)))
            .collect();
    }
    objects.map(manifest_token).collect::<Option<_>>().unwrap_or_default()
}

/// A hunk may start below `apiVersion`.
fn token_without_group(root: Cursor) -> Option<String> {
    let kind = root.text_of("kind")?;
    root.has("metadata").then(|| format!("kubernetes::{kind}"))
}
