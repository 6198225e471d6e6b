//! Looks for a sign that a created resource takes a destroyed one's place: a word in their names, a role or a policy statement.

use crate::plan::trace::ReviewedPlan;
use crate::plan::trace::id::ChangeId;
use crate::resource::is_placeholder;
use crate::schema::{AttributeValue, ValueType};
use serde_json::Value;
use std::collections::{BTreeMap, BTreeSet};

/// Words that unrelated resources often share, and those that tell a successor from its predecessor.
const COMMON_WORDS: &str = "app central default dev east legacy main new next north old prod production resource service south \
    stage staging test the this west";

const MIN_WORD_LENGTH: usize = 3;

/// The identifying values that match a resource to another of its type. Only displayed values count.
pub struct Identity {
    /// The distinctive words of its address, and of its name attribute.
    names: [Vec<String>; 2],
    object_name: Option<String>,
    role: Option<String>,
    statements: BTreeSet<String>,
}

impl Identity {
    pub fn of(plan: &ReviewedPlan, id: ChangeId, values: &[AttributeValue]) -> Identity {
        let change = &plan.changes()[id];
        let place = (change.tool.parse_address)(&change.address);
        let shared: Vec<String> =
            [&change.r#type, &place.module].into_iter().flat_map(|text| words(text)).collect();
        let distinctive = |name: &str| -> Vec<String> {
            let is_common =
                |word: &String| COMMON_WORDS.split(' ').any(|common| common == word) || shared.contains(word);
            words(name).into_iter().filter(|word| !is_common(word)).collect()
        };

        let address = change
            .cloudformation
            .construct_name
            .clone()
            .unwrap_or_else(|| format!("{} {}", place.name, place.key));
        let is_role = |each: &&AttributeValue| each.path == "role" && each.value.r#type == ValueType::String;
        let role = values.iter().find(is_role).and_then(|each| each.value.text.clone());
        let object_name = plan.object_name(id).filter(|name| !is_placeholder(name));
        Identity {
            names: [distinctive(&address), distinctive(object_name.as_deref().unwrap_or_default())],
            object_name,
            role: role.filter(|json| !is_placeholder(json.trim_matches('"'))),
            statements: statements_in(values),
        }
    }

    /// The number of signs that two resources are related.
    pub fn evidence(&self, other: &Identity) -> usize {
        let in_names: usize =
            self.names.iter().zip(&other.names).map(|(own, theirs)| shared_words(own, theirs)).sum();
        let signs = [
            self.object_name.is_some() && self.object_name == other.object_name,
            self.role.is_some() && self.role == other.role,
            !self.statements.is_disjoint(&other.statements),
        ];
        in_names + signs.into_iter().filter(|is_present| *is_present).count()
    }
}

/// A common start is a project's prefix, unless it is all of one name.
fn shared_words(one: &[String], other: &[String]) -> usize {
    let prefix = one.iter().zip(other).take_while(|(own, theirs)| own == theirs).count();
    if prefix == one.len().min(other.len()) {
        return prefix;
    }
    one[prefix..].iter().filter(|word| other[prefix..].contains(word)).count()
}

/// The lowercase words of `cpu_high`, `cpu-high` or `CpuHigh`. Numbers, versions and hashes are none.
fn words(name: &str) -> Vec<String> {
    let mut spaced = String::new();
    for character in name.chars() {
        if character.is_uppercase() && spaced.ends_with(char::is_lowercase) {
            spaced.push(' ');
        }
        spaced.push(character);
    }

    let parts = spaced
        .split(|each: char| !each.is_alphanumeric())
        .map(|part| part.trim_end_matches(char::is_numeric));
    parts
        .filter(|part| part.len() >= MIN_WORD_LENGTH && part.chars().all(char::is_alphabetic))
        .map(str::to_lowercase)
        .collect()
}

/// The statements of the policies that are written as JSON strings or as objects. Every role of one service has the same trust policy.
fn statements_in(values: &[AttributeValue]) -> BTreeSet<String> {
    let mut statements = BTreeSet::new();
    let mut by_place: BTreeMap<&str, Option<String>> = BTreeMap::new();
    for AttributeValue { path, value, .. } in values {
        if path.to_ascii_lowercase().starts_with("assume") {
            continue;
        }

        let json = value.text.as_deref().filter(|_| value.r#type != ValueType::Unknown);
        if let Some((place, member)) = path.split_once("].").filter(|(place, _)| place.contains("Statement["))
        {
            let statement = by_place.entry(place).or_insert(Some(String::new()));
            *statement = statement.take().zip(json).map(|(text, json)| format!("{text}{member}={json};"));
        } else if let Some(policy) = json.and_then(embedded_policy) {
            statements.extend(policy["Statement"].as_array().into_iter().flatten().map(Value::to_string));
        }
    }
    statements.extend(by_place.into_values().flatten());
    statements
}

fn embedded_policy(json: &str) -> Option<Value> {
    if !json.contains("Statement") {
        return None;
    }
    serde_json::from_str(&serde_json::from_str::<String>(json).ok()?).ok()
}

#[cfg(test)]
mod tests {
    use super::{shared_words, words};

    #[test]
    fn a_project_prefix_is_no_evidence() {
        let cases = [
            ("shop-payroll", "shop-assets", 0),
            ("shop-cpu-high", "shop-cpu-high-v2", 3),
            ("ShopOrdersQueue", "ShopFastOrdersQueue", 2),
            ("a1", "a2", 0),
        ];
        for (one, other, expected) in cases {
            assert_eq!(shared_words(&words(one), &words(other)), expected, "{one} {other}");
        }
    }
}
