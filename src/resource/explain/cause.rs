//! Classifies the cause of a difference from its values and the normalizers that resolve it.

use super::explanation::RuleSuggestion;
use crate::resource::equivalence::{is_arm_expression, is_service_mask};
use crate::resource::verdict::{NewIs, PlanMetadata};
use crate::schema::{Cause, Classification, Grade, OldIs};
use json_diff::json::{Document, NodeId, NodeKind};
use json_diff::kinds::{ChangeKind, Dialect, ValueType};
use json_diff::path::{Path, Step};
use json_diff::pulumi_value::{self, Scalar};
use resource_diff::decide::SiteContext;
use resource_diff::engine_keys::is_pulumi_metadata;
use resource_diff::rules::{Scope, Word};
use resource_diff::syntax::cursor::Cursor;
use resource_diff::syntax::yaml::is_alias;
use resource_diff::{compare, normalize};

pub fn cause(context: &SiteContext, class: Classification, suggested: Option<&RuleSuggestion>) -> Cause {
    match class {
        Classification::Masked => Cause::Masked,
        Classification::Unknown if is_content(context) => Cause::Asset,
        Classification::Unknown if are_one_double(context) => Cause::Precision,
        Classification::Unknown if is_undecidable(context) => Cause::Layout,
        Classification::Unknown => Cause::Unknown,
        Classification::Different => match (of_place(context), suggested) {
            (Cause::Real | Cause::Undeclared, Some(suggested)) if tells_cause(suggested) => suggested.cause,
            (cause, _) => cause,
        },
        _ => match of_values(context) {
            Cause::Real => of_words(context, class),
            cause => cause,
        },
    }
}

/// Whether a side is a YAML alias whose anchor a line diff does not show.
pub fn has_alias(context: &SiteContext) -> bool {
    let sides = [(context.documents.old, context.old), (context.documents.new, context.new)];
    sides
        .into_iter()
        .filter_map(|(document, node)| Scalar::text_at(document, node?))
        .any(|text| is_alias(&text))
}

/// Whether the old of two documents has a service's mask, such as `********`, where the new one has a string.
pub fn replaces_mask(context: &SiteContext, plan_metadata: &PlanMetadata) -> bool {
    let text = |document, node: Option<NodeId>| Cursor::at(document, node?).str();
    plan_metadata.stated.is_none()
        && text(context.documents.old, context.old).is_some_and(|old| is_service_mask(&old))
        && text(context.documents.new, context.new).is_some()
}

/// Whether a value of two documents is an ARM template expression or a YAML alias, which may evaluate to the other value. In a plan
/// or an embedded document, the expression is text that is stored as written.
pub fn is_unevaluated(context: &SiteContext, plan_metadata: &PlanMetadata) -> bool {
    let SiteContext { differences, site, documents, old, new, .. } = *context;
    let is_expression = |document: &Document, node: Option<NodeId>| {
        node.and_then(|node| Scalar::text_at(document, node))
            .is_some_and(|text| is_arm_expression(&text) || is_alias(&text))
    };
    let has_expression = || match site.kind {
        ChangeKind::Update | ChangeKind::Move => {
            is_expression(documents.old, old) || is_expression(documents.new, new)
        }
        // An added property may evaluate to null and so change nothing. An added list element does not count,
        // because it always makes its list longer.
        ChangeKind::Add => is_expression(documents.new, new) && differences.paths.ends_with_key(site.path),
        ChangeKind::Delete => false,
    };
    plan_metadata.stated.is_none()
        && plan_metadata.new_is == NewIs::Inputs
        && has_expression()
        && differences.pair_at(site.path).dialect == Dialect::Json
        && !differences.is_in_text(site.path)
}

/// Whether a suggestion determines the cause. A rule that only the user can confirm may be unrelated to it.
fn tells_cause(suggested: &RuleSuggestion) -> bool {
    suggested.grade < Grade::Ask
        || matches!(suggested.cause, Cause::Identity | Cause::Unicode | Cause::RealInNoise)
}

/// The cause of an unresolved difference.
pub fn of_place(context: &SiteContext) -> Cause {
    if bookkeeping(context).is_some() {
        return Cause::Bookkeeping;
    }
    match of_values(context) {
        Cause::Real if are_one_double(context) => Cause::Precision,
        Cause::Real if context.old_is == OldIs::State && context.is_set_only() => Cause::SchemaAdded,
        Cause::Real if context.is_undeclared() => Cause::Undeclared,
        cause => cause,
    }
}

/// A substring of every provider URN.
const PROVIDER: &str = "::pulumi:providers:";

/// Whether `__inputs` is a list, as in a Grafana dashboard. Pulumi's providers record an object there.
fn is_list_of_inputs(context: &SiteContext, path: &Path) -> bool {
    let is_list = |side: &Document| path.find(side).is_some_and(|node| side.kind(node) == NodeKind::List);
    path.keys().last() == Some("__inputs")
        && (is_list(context.documents.old) || is_list(context.documents.new))
}

/// The path of the internal metadata that contains a difference: one of Pulumi's own keys, or a provider URN.
pub fn bookkeeping(context: &SiteContext) -> Option<Path> {
    if context.has_key(&is_pulumi_metadata) {
        let Path(mut steps) = context.path();
        let record =
            steps.iter().position(|step| matches!(step, Step::Key(key) if is_pulumi_metadata(key)))?;
        steps.truncate(record + 1);
        let path = Path(steps);
        return if is_list_of_inputs(context, &path) { None } else { Some(path) };
    }
    let is_provider = |document: &Document, node: Option<NodeId>| {
        node.and_then(|node| Scalar::text_at(document, node)).is_some_and(|text| text.contains(PROVIDER))
    };
    let are_providers =
        is_provider(context.documents.old, context.old) && is_provider(context.documents.new, context.new);
    are_providers.then(|| context.path())
}

/// The cause implied by the keyword that resolves the difference.
fn of_words(context: &SiteContext, class: Classification) -> Cause {
    let resolved = context.resolved();
    let rule = match class {
        Classification::Ignored(_) => resolved.scope.as_ref().map(|(rule, _)| rule),
        _ => resolved.equality.as_ref(),
    };
    let mut causes = rule.iter().flat_map(|rule| &rule.words).filter_map(|term| of_word(term.word));
    causes.next_back().unwrap_or(Cause::Real)
}

pub fn of_word(word: Word) -> Option<Cause> {
    Some(match word {
        Word::Scope(Scope::WriteOnly) => Cause::WriteOnly,
        Word::Scope(
            Scope::Computed | Scope::BackendDefault | Scope::Optional | Scope::AllowExtra | Scope::IgnoreKeys,
        ) => Cause::BackendFilled,
        Word::Scope(Scope::Asset) => Cause::Asset,
        Word::Equality(_) => word.entry().settles?,
        Word::Scope(_) | Word::Cost(_) | Word::Flag(_) => return None,
    })
}

/// Whether both sides are numbers that round to the same double.
fn are_one_double(context: &SiteContext) -> bool {
    let scalar = |document, node: Option<NodeId>| {
        let number = Scalar::at(document, node?)?;
        Some(number).filter(|number| matches!(number, Scalar::Number(_)))
    };
    let sides = scalar(context.documents.old, context.old).zip(scalar(context.documents.new, context.new));
    sides.is_some_and(|(old, new)| compare::is_one_double(&old, &new))
}

/// Whether both values are fully known, so that it was the rules that could not compare them.
fn is_undecidable(context: &SiteContext) -> bool {
    let is_plain = |document: &Document, node: Option<NodeId>| {
        node.is_none_or(|node| !pulumi_value::has_opaque(document, node))
    };
    is_plain(context.documents.old, context.old) && is_plain(context.documents.new, context.new)
}

/// Whether both sides are assets or archives, so that the difference is in their content.
fn is_content(context: &SiteContext) -> bool {
    let is_file = |document: &Document, node: Option<NodeId>| {
        node.is_some_and(|node| {
            matches!(pulumi_value::type_of(document, node), ValueType::Asset | ValueType::Archive)
        })
    };
    is_file(context.documents.old, context.old) && is_file(context.documents.new, context.new)
}

fn of_values(context: &SiteContext) -> Cause {
    let (old, new) = (context.documents.old, context.documents.new);
    match (context.site.kind, context.old, context.new) {
        (ChangeKind::Update | ChangeKind::Move, Some(a), Some(b)) => of_two(context, a, b),
        _ if switches_block(context) => Cause::Real,
        (ChangeKind::Add, _, Some(added)) => of_one(new, added),
        (ChangeKind::Delete, Some(deleted), _) => of_one(old, deleted),
        _ => Cause::Real,
    }
}

/// Whether an empty block is exchanged with another as an attribute's only member, as from `{"Block": {}}` to `{"Allow": {}}`. Its key
/// is then the setting, so it is not the same as a missing block.
pub(super) fn switches_block(context: &SiteContext) -> bool {
    let SiteContext { differences, site, documents, old, new, .. } = *context;
    let paths = &differences.paths;
    let is_empty_on_one_side = match site.kind {
        ChangeKind::Add => new.is_some_and(|node| normalize::is_empty(documents.new, node)),
        ChangeKind::Delete => old.is_some_and(|node| normalize::is_empty(documents.old, node)),
        ChangeKind::Update | ChangeKind::Move => false,
    };
    let is_nested_key = || paths.ends_with_key(site.path) && paths.depth(site.path) > 1;
    if !is_empty_on_one_side || !is_nested_key() {
        return false;
    }

    let parent = paths.values(paths.parent(site.path));
    parent.old.is_some_and(|node| has_single_block(documents.old, node))
        && parent.new.is_some_and(|node| has_single_block(documents.new, node))
}

fn has_single_block(document: &Document, node: NodeId) -> bool {
    document.kind(node) == NodeKind::Map
        && document.len(node) == 1
        && document.members(node).all(|member| document.kind(member.value) == NodeKind::Map)
}

fn of_one(document: &Document, node: NodeId) -> Cause {
    match document.kind(node) {
        NodeKind::Null => Cause::NullMissing,
        _ if normalize::is_empty(document, node) => Cause::Empty,
        _ => Cause::Real,
    }
}

fn of_two(context: &SiteContext, a: NodeId, b: NodeId) -> Cause {
    let (old, new) = (context.documents.old, context.documents.new);
    match (pulumi_value::type_of(old, a), pulumi_value::type_of(new, b)) {
        (ValueType::Secret, _) | (_, ValueType::Secret) if context.is_same() => return Cause::SecretMark,
        (ValueType::Asset | ValueType::Archive, ValueType::Asset | ValueType::Archive) => {
            return Cause::Asset;
        }
        _ => {}
    }
    let known = |document: &Document, node| match pulumi_value::type_of(document, node) {
        ValueType::Output => document.member(node, "value").unwrap_or(node),
        _ => node,
    };
    let (a, b) = (known(old, a), known(new, b));
    match (Scalar::at(old, a), Scalar::at(new, b)) {
        (Some(old), Some(new)) if old == new => Cause::Real,
        (Some(old), Some(new)) if is_one_scalar_in_two_types(&old, &new) => Cause::Type,
        (Some(old @ Scalar::Text(_)), Some(new @ Scalar::Text(_))) if is_one_folded(&old, &new) => {
            Cause::Case
        }
        _ if normalize::is_empty(old, a) && normalize::is_empty(new, b) => Cause::Empty,
        _ => Cause::Real,
    }
}

/// A pure type mismatch, such as `"3"` and `3`, or `true` and `"true"`.
fn is_one_scalar_in_two_types(old: &Scalar, new: &Scalar) -> bool {
    let scalars = |text: &Scalar, other: &Scalar| match (text.as_text(), other) {
        (Some(text), Scalar::Number(written)) => pulumi_value::same_number(text, written),
        (Some(text), Scalar::Boolean(value)) => text == if *value { "true" } else { "false" },
        _ => false,
    };
    scalars(old, new) || scalars(new, old)
}

/// Whether two strings differ only in case.
fn is_one_folded(old: &Scalar, new: &Scalar) -> bool {
    let texts = old.as_text().zip(new.as_text());
    texts.is_some_and(|(old, new)| normalize::are_one_folded(old, new))
}

/// The name of a type in a message.
pub fn type_name(shown: ValueType) -> &'static str {
    match shown {
        ValueType::Null => "null",
        ValueType::Boolean => "boolean",
        ValueType::Number => "number",
        ValueType::String => "string",
        ValueType::List => "list",
        ValueType::Map => "map",
        ValueType::Asset => "asset",
        ValueType::Archive => "archive",
        ValueType::Secret => "secret",
        ValueType::Unknown => "(known after apply)",
        ValueType::Output => "output",
        ValueType::Reference => "resource reference",
    }
}
