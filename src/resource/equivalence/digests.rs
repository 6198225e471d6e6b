//! Recognizes an old value that is only the digest of the content. A fix that copied it would deploy the digest.

use crate::model::is_encoded_digest;
use json_diff::diff::Side;
use json_diff::path::{Path, Step};
use resource_diff::decide::SiteContext;
use resource_diff::normalize::{NormalValue, is_any_hash_of};
use resource_diff::rules::{EqualityWord, ResolvedRules, Rules, Scope, has_equality};
use resource_diff::syntax::cursor::Cursor;

/// The length of the shortest digest that a rule accepts: SHA-1 in Base64.
const MIN_DIGEST_LENGTH: usize = 27;

/// Whether the old side of a value is or contains a digest, judging by the rules or by the new value.
pub fn has_old_digest(context: &SiteContext) -> bool {
    let Some(old) = context.sides()[0] else { return false };
    is_old_digest(context) || has_declared_digest(context.differences.rules(), context.path(), old)
}

/// Unlike [`has_declared_digest`], this looks inside a Pulumi secret.
fn is_old_digest(context: &SiteContext) -> bool {
    let text = |side| match context.differences.normal_value(context.site, side)? {
        (NormalValue::Scalar(scalar), _) => scalar.as_text().map(str::to_owned),
        _ => None,
    };
    let Some(old) = text(Side::Old).filter(|old| is_digest(old)) else { return false };

    declares_digest(context.resolved()) || text(Side::New).is_some_and(|new| is_any_hash_of(&old, &new))
}

fn declares_digest(rules: &ResolvedRules) -> bool {
    rules.scope(Scope::Hashed).is_some() || has_equality(rules.equalities(), EqualityWord::HashOf)
}

/// Whether a value has a digest at a path that is `hashed` or `hash-of`.
pub fn has_declared_digest(rules: &Rules, path: Path, value: Cursor) -> bool {
    let mut pending = vec![(path, value)];
    while let Some((path, value)) = pending.pop() {
        let state = rules.at(&path);
        let is_declared = declares_digest(&state.resolved);
        if is_declared && value.str().is_some_and(|text| is_digest(&text)) {
            return true;
        }

        if is_declared || state.leads_on() {
            pending.extend((0..).zip(value.elements()).map(|(at, each)| (path.join(Step::Index(at)), each)));
            pending.extend(value.members().map(|(key, each)| (path.join(Step::Key(key)), each)));
        }
    }
    false
}

fn is_digest(text: &str) -> bool {
    text.len() >= MIN_DIGEST_LENGTH && is_encoded_digest(text)
}
