//! Finds the policies in the old and the new value of an attribute, and pairs them.

use super::read::with_decoded;
use crate::providers::quirks::fold_name;
use json_diff::json::NodeKind;
use json_diff::path::{Path, Step};
use json_diff::pulumi_value::has_opaque;
use resource_diff::syntax::cursor::Cursor;

/// No provider nests a policy deeper in its attribute.
const MAX_DEPTH: usize = 6;

#[derive(Clone)]
pub struct FoundPolicy<'d> {
    pub path: Path,
    pub value: Cursor<'d>,
    /// The name beside an inline policy.
    name: Option<String>,
}

/// At least one side is present.
pub struct PolicyPair<'d> {
    pub old: Option<FoundPolicy<'d>>,
    pub new: Option<FoundPolicy<'d>>,
}

impl<'d> PolicyPair<'d> {
    pub fn sides(&self) -> impl DoubleEndedIterator<Item = &FoundPolicy<'d>> {
        self.old.iter().chain(&self.new)
    }

    /// Where the new policy is, or else where the old one was.
    pub fn path(&self) -> Path {
        self.sides().next_back().map_or_default(|policy| policy.path.clone())
    }
}

/// Whether a value is an object with a `Statement`, or a string with the JSON of one.
pub fn is_policy(value: Cursor) -> bool {
    if value.kind() == NodeKind::String && !value.json().contains("Statement") {
        return false;
    }
    with_decoded(value, &mut |decoded| decoded.has("Statement"))
}

/// Pairs the policies of an attribute by name, or else in order. One whose successor cannot be seen is left out.
pub fn policy_pairs<'d>(path: &Path, [old, new]: [Option<Cursor<'d>>; 2]) -> Vec<PolicyPair<'d>> {
    let [olds, mut news] = [old, new].map(|value| policies_in(path, value));

    let mut pairs = Vec::new();
    let mut unpaired = Vec::new();
    for policy in olds {
        match news.iter().position(|other| other.name == policy.name) {
            Some(index) => pairs.push(PolicyPair { old: Some(policy), new: Some(news.remove(index)) }),
            None => unpaired.push(policy),
        }
    }

    let mut news = news.into_iter();
    if !new.is_some_and(may_hide_policy) {
        pairs.extend(unpaired.into_iter().map(|policy| PolicyPair { old: Some(policy), new: news.next() }));
    }
    pairs.extend(news.map(|policy| PolicyPair { old: None, new: Some(policy) }));
    pairs
}

/// Whether a value is unknown in part, or is text other than a policy, such as a reference.
fn may_hide_policy(value: Cursor) -> bool {
    let (document, node) = value.location();
    let is_other_text =
        |each: Cursor| each.str().is_some_and(|text| !text.is_empty() && text != "{}") && !is_policy(each);
    has_opaque(document, node) || is_other_text(value) || value.elements().any(is_other_text)
}

fn policies_in<'d>(path: &Path, value: Option<Cursor<'d>>) -> Vec<FoundPolicy<'d>> {
    let mut found = Vec::new();
    if let Some(value) = value {
        collect(FoundPolicy { path: path.clone(), value, name: None }, &mut found);
    }
    found
}

fn collect<'d>(candidate: FoundPolicy<'d>, found: &mut Vec<FoundPolicy<'d>>) {
    if is_policy(candidate.value) {
        found.push(candidate);
        return;
    }
    if candidate.path.0.len() >= MAX_DEPTH || !candidate.value.is_container() {
        return;
    }

    let is_name = |key: &str| matches!(fold_name(key).as_str(), "name" | "policyname");
    let name = candidate.value.members().find(|(key, _)| is_name(key)).and_then(|(_, name)| name.text());
    let members = candidate.value.members().map(|(key, value)| (Step::Key(key), value));
    let elements = (0..).map(Step::Index).zip(candidate.value.elements());

    for (step, value) in members.chain(elements) {
        let path = candidate.path.join(step);
        collect(FoundPolicy { path, value, name: name.clone() }, found);
    }
}
