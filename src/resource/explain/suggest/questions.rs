//! Suggestions that only the user can confirm.

use crate::resource::explain::cause;
use crate::resource::verdict::{NewIs, PlanMetadata};
use crate::schema::{Cause, Classification};
use json_diff::kinds::{ChangeKind, Dialect, ValueType};
use json_diff::path::{Path, Step};
use json_diff::pulumi_value;
use resource_diff::decide::SiteContext;
use resource_diff::rules::{EqualityWord, Scope, Term, Word};

/// A rule that only the user can confirm.
pub struct Question {
    pub term: Term,
    pub same_if: &'static str,
    /// Overrides the rule's path, so that the tool's internal metadata is ignored as a whole.
    pub record: Option<Path>,
}

impl Question {
    fn new(word: Word, arguments: &str, same_if: &'static str) -> Question {
        Question { term: Term::new(word, arguments), same_if, record: None }
    }

    fn ignore(same_if: &'static str) -> Question {
        Question::new(Word::Scope(Scope::Ignore), "", same_if)
    }

    /// For a value that differs.
    pub fn of_different(context: &SiteContext, plan_metadata: &PlanMetadata) -> Option<Question> {
        if let record @ Some(_) = cause::bookkeeping(context) {
            let same_if = "you did not change the underlying code";
            return Some(Question { record, ..Question::ignore(same_if) });
        }

        let is_gone = context.site.kind == ChangeKind::Delete && plan_metadata.new_is == NewIs::Inputs;
        if is_gone && matches!(context.path().0.last(), Some(Step::Match(_))) {
            // For a removed item of a keyed list, suggest this scope instead of `ignore`, so that the item is
            // still reported once the user sets it.
            return Some(Question::new(
                Word::Scope(Scope::BackendDefault),
                "",
                "the cloud API manages this item",
            ));
        }

        Question::alias(context)
    }

    /// For two strings that may name the same object.
    fn alias(context: &SiteContext) -> Option<Question> {
        let (old, new) = (context.documents.old, context.documents.new);
        let (a, b) = (context.old?, context.new?);
        let are_texts = pulumi_value::type_of(old, a) == ValueType::String
            && pulumi_value::type_of(new, b) == ValueType::String;
        let key = context.differences.paths.last_key(&context.differences.pairs, context.site.path);
        if !are_texts || !are_names_of_two_kinds(key.as_deref(), &old.content(a), &new.content(b)) {
            return None;
        }

        let names = format!("{}, {}", old.raw(a), new.raw(b));
        let same_if = "both identifiers refer to the same object, which requires a lookup to confirm";
        let question = Question::new(Word::Equality(EqualityWord::Alias), &names, same_if);
        // Skip names that are already in another `alias` group.
        let is_taken = context.resolved().equalities().iter().any(|term| {
            term.word == question.term.word
                && term.arguments.iter().any(|name| question.term.arguments.contains(name))
        });
        (!is_taken).then_some(question)
    }

    /// For a value known after apply.
    pub fn of_unknown(context: &SiteContext, plan_metadata: &PlanMetadata) -> Option<Question> {
        let is_pulumi = context.differences.pair_at(context.site.path).dialect == Dialect::Pulumi;
        let is_set =
            || plan_metadata.configured.as_ref().is_some_and(|set| set.contains(&context.property()));
        if is_pulumi || is_set() || plan_metadata.replace_paths.meet(&context.path()) {
            // Do not suggest ignoring a value that forces replacement, or that the configuration sets, as it
            // does all Pulumi inputs.
            return None;
        }
        let sides = [(context.documents.old, context.old), (context.documents.new, context.new)];
        if sides
            .iter()
            .any(|(document, node)| node.is_some_and(|node| document.is(node, pulumi_value::OMITTED)))
        {
            // The value is unknown only because the pasted text omits it, so suggest no
            // rule for the property.
            return None;
        }

        let is_unknown = cause::cause(context, Classification::Unknown, None) == Cause::Unknown;
        let same_if = "this property is computed and its changes are safe to ignore";
        (is_unknown && context.resolved().scope.is_none()).then(|| Question::ignore(same_if))
    }
}

/// Whether two strings may identify one object in different notations: ARNs of which one is an alias, or constants of
/// which only one contains the property name `key`.
fn are_names_of_two_kinds(key: Option<&str>, a: &[u8], b: &[u8]) -> bool {
    if let (Some((prefix_a, type_a)), Some((prefix_b, type_b))) = (split_arn(a), split_arn(b)) {
        return prefix_a == prefix_b && type_a != type_b && (type_a == b"alias" || type_b == b"alias");
    }

    let letters = |text: &[u8]| -> String {
        let letters = text.iter().filter(|byte| byte.is_ascii_alphanumeric());
        letters.map(|byte| char::from(byte.to_ascii_uppercase())).collect()
    };
    // Whether a constant contains `key`; `None` if the text is not a constant.
    let is_named = |text: &[u8]| {
        let is_constant = text.first().is_some_and(u8::is_ascii_uppercase)
            && text.iter().all(|byte| byte.is_ascii_uppercase() || byte.is_ascii_digit() || *byte == b'_');
        let name = key.map(|key| letters(key.as_bytes())).filter(|name| !name.is_empty());
        is_constant.then(|| name.is_some_and(|name| text.contains(&b'_') && letters(text).contains(&name)))
    };
    matches!((is_named(a), is_named(b)), (Some(a), Some(b)) if a != b)
}

/// Returns the prefix and the resource type of an ARN: `arn:aws:kms:REGION:ACCOUNT:` and `alias`.
fn split_arn(text: &[u8]) -> Option<(&[u8], &[u8])> {
    if !text.starts_with(b"arn:") {
        return None;
    }

    let resource = text.rsplit(|byte| *byte == b':').next()?;
    let end = resource.iter().position(|byte| *byte == b'/')?;
    Some((&text[..text.len() - resource.len()], &resource[..end]))
}
