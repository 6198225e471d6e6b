//! Finds the type mismatches inside strings that hold JSON.

use super::difference::PairDifference;
use super::differences::PairDifferences;
use crate::schema::{Classification, KeyReason, KeyReasonKind, ReasonDetail};
use json_diff::json::{NodeKind, quoted};
use json_diff::pulumi_value;
use resource_diff::decide::SiteContext;
use resource_diff::rules::{EqualityWord, Term, Word};

pub fn embedded_mismatches(differences: &PairDifferences, difference: &PairDifference) -> Vec<KeyReason> {
    let Some(context) = difference.context else { return Vec::new() };
    let is_string = context.new.is_some_and(|new| context.documents.new.kind(new) == NodeKind::String);
    if !is_string || difference.assessed.class != Classification::Different {
        return Vec::new();
    }
    let as_json = [Term::new(Word::Equality(EqualityWord::Json), "")];
    let Some(inner) = context.differences.retry(context.site, &as_json).nested else { return Vec::new() };

    let parts = inner.all.iter().map(|each| SiteContext::new(&inner, context.old_is, each.site));
    let mismatches: Vec<KeyReason> = parts.filter_map(|part| mismatch(&part)).collect();

    // Redacting a long string is slow, so that test comes last.
    if mismatches.is_empty() || differences.reviewed.explained.masking.redacts_whole(&context) {
        return Vec::new();
    }
    mismatches
}

fn mismatch(context: &SiteContext) -> Option<KeyReason> {
    let sides = [(context.documents.old, context.old?), (context.documents.new, context.new?)];
    let [old, new] = sides.map(|(document, node)| document.raw(node));
    if old != quoted(new) && new != quoted(old) {
        return None;
    }
    let [old, new] = sides.map(|(document, node)| pulumi_value::type_of(document, node));
    Some(
        KeyReason::at(&context.path(), KeyReasonKind::EmbeddedMismatch)
            .with(ReasonDetail::Mismatch { old, new }),
    )
}
