//! Patterns in values that matter for any provider. None of them clears a difference.

use super::inference::is_timestamp;
use super::values::{is_absent, parsed_json, text_of};
use crate::providers::quirks::{AttributeFact, fold_name};
use json_diff::diff::{self, DocumentPairs, ListMode, PairId};
use json_diff::json::{Document, NodeId, NodeKind};
use json_diff::kinds::Dialect;
use json_diff::pulumi_value::Scalar;
use json_diff::sort::Order;
use resource_diff::normalize::{self, NormalValue};
use resource_diff::rules::{EqualityWord, Term, Word, has_equality};
use std::collections::BTreeSet;
use std::rc::Rc;

/// Folded keys that services add to the documents that they store.
const GENERATED_KEYS: [&str; 10] = [
    "id",
    "uid",
    "uuid",
    "etag",
    "createdat",
    "updatedat",
    "modifiedat",
    "createtime",
    "updatetime",
    "lastupdatetime",
];

const SQL_VERBS: [&str; 9] =
    ["select", "with", "copy", "insert", "merge", "update", "delete", "create", "call"];

/// Returns why a difference in whitespace is a real change.
pub fn significant_whitespace([old, new]: &[NormalValue; 2]) -> Option<&'static str> {
    let shebang = |value| {
        let line = text_of(value)?.split('\n').next()?;
        Some(line.starts_with("#!").then(|| line.ends_with('\r')))
    };
    (shebang(old)? != shebang(new)?)
        .then_some("A script runs only if it starts with `#!` and that line ends in LF.")
}

/// Returns the condition under which two JSON or YAML strings are equivalent, if their number notation differs.
pub fn respelled_number([old, new]: &[NormalValue; 2]) -> Option<&'static str> {
    let numbers = |value: &NormalValue| {
        text_of(value)?;
        let yaml = [Term::new(Word::Equality(EqualityWord::Yaml), "")];
        let Ok(NormalValue::Container(document, root)) = normalize::as_written(&yaml, value.clone()) else {
            return None;
        };
        let nodes = document.descendants(root).filter(|node| document.kind(*node) == NodeKind::Number);
        let mut texts: Vec<String> = nodes.map(|node| document.raw(node).to_owned()).collect();
        texts.order();
        Some(texts)
    };

    // Require equally many numbers on both sides. An extra one is a type mismatch or an edit, not
    // a change of notation.
    let (old, new) = (numbers(old)?, numbers(new)?);
    (old.len() == new.len() && old != new)
        .then_some("Number notation differs. Equivalent only if nothing compares it as text.")
}

/// Returns the condition under which an apparently real change is harmless.
pub fn possible_noise(
    values @ [old, new]: &[NormalValue; 2],
    facts: &dyn Fn() -> Vec<&'static AttributeFact>,
) -> Option<&'static str> {
    let (a, b) = (text_of(old)?, text_of(new)?);
    let is_domain = || facts().iter().any(|fact| has_equality(&fact.normalizers, EqualityWord::DnsName));
    if differ_in_sql_terminator(a, b) {
        Some("Equivalent only if the cloud API ignores the final semicolon.")
    } else if ["now", "immediately"].iter().any(|keyword| b.eq_ignore_ascii_case(keyword)) && is_timestamp(a)
    {
        Some("Equivalent only if the timestamp is what the keyword resolved to at creation.")
    } else if (is_relative_name(a, b) || is_relative_name(b, a)) && is_domain() {
        Some("Equivalent only if the shorter name is relative to the zone and both resolve to the same name.")
    } else if ssh_key(a).is_some() && ssh_key(a) == ssh_key(b) {
        Some("The SSH key is the same. Equivalent only if nothing uses its comment.")
    } else if looks_normalized(values) == Some(true) {
        Some("Equivalent only if the cloud API makes these changes itself.")
    } else {
        None
    }
}

/// Whether the new value is absent, or is the old list without some of its elements.
pub fn is_removal(old: &NormalValue, new: &NormalValue) -> bool {
    is_absent(new) || removed_strings(old, new).is_some()
}

/// Returns the strings that only the old list has, provided that there are some and that nothing is added.
pub fn removed_strings(old: &NormalValue, new: &NormalValue) -> Option<Vec<String>> {
    let strings = |value: &NormalValue| -> Option<BTreeSet<String>> {
        let NormalValue::Container(document, list) = value else { return None };
        if document.kind(*list) != NodeKind::List || !document.marks_within(*list).is_empty() {
            return None;
        }
        document.elements(*list).map(|node| Some(Scalar::text_at(document, node)?.into_owned())).collect()
    };
    let (old, new) = (strings(old)?, strings(new)?);
    let is_subset = new.len() < old.len() && new.iter().all(|text| old.contains(text));
    is_subset.then(|| old.into_iter().filter(|text| !new.contains(text)).collect())
}

fn differ_in_sql_terminator(old: &str, new: &str) -> bool {
    let [old, new] = [old, new].map(|text| text.trim().trim_end_matches(';').trim_end());
    let verb = old.split_whitespace().next().unwrap_or_default();
    old == new && SQL_VERBS.iter().any(|known| verb.eq_ignore_ascii_case(known))
}

/// Returns the algorithm and data of a single SSH public key, without its comment.
fn ssh_key(text: &str) -> Option<(&str, &str)> {
    let mut fields = text.split_whitespace();
    let (algorithm, data) = (fields.next()?, fields.next()?);
    let is_key = ["ssh-", "ecdsa-", "sk-"].iter().any(|prefix| algorithm.starts_with(prefix));
    (is_key && data.starts_with("AAAA") && !text.trim().contains('\n')).then_some((algorithm, data))
}

fn is_relative_name(short: &str, long: &str) -> bool {
    let zone = long.strip_prefix(short).and_then(|rest| rest.strip_prefix('.'));
    zone.is_some_and(|zone| zone.trim_end_matches('.').contains('.'))
}

/// Whether the old JSON text is the new one with trimmed strings or generated fields. Blank fields may accompany these.
/// `None` also means no: a side is not JSON, or something else differs.
fn looks_normalized([old, new]: &[NormalValue; 2]) -> Option<bool> {
    let (NormalValue::Container(old, _), NormalValue::Container(new, _)) =
        (parsed_json(old)?, parsed_json(new)?)
    else {
        return None;
    };
    let pairs = DocumentPairs::new(Rc::clone(&old), Rc::clone(&new), Dialect::Json);
    let (found, paths) = diff::find(pairs.documents(PairId::MAIN), Dialect::Json, ListMode::Positions);
    found.sites.iter().try_fold(false, |has_sign, site| {
        let values = paths.values(site.path);
        let stored = values.old?;
        if let Some(configured) = values.new {
            return (Scalar::text_at(&old, stored)? == Scalar::text_at(&new, configured)?.trim())
                .then_some(true);
        }
        let is_generated = GENERATED_KEYS.contains(&fold_name(&paths.last_key(&pairs, site.path)?).as_str());
        (is_generated || is_blank(&old, stored)).then_some(has_sign || is_generated)
    })
}

/// Whether a value is empty, or a map of empty values.
fn is_blank(document: &Document, node: NodeId) -> bool {
    let is_empty =
        |node| ["null", "\"\"", "[]", "{}"].contains(&normalize::one_layout(document, node).as_str());
    if is_empty(node) {
        return true;
    }

    document.kind(node) == NodeKind::Map && document.members(node).all(|member| is_empty(member.value))
}
