//! If `a` equals `a'`, then each has the same action against any `b`.

use crate::examples::normalizers;
use crate::pair::{Decision, Pair, assert_none, decide_under, is_empty, member, rule_set};
use resource_diff::{DiffAction, OldIs};
use serde_json::{Value, json};
use std::collections::BTreeSet;

/// Two equal values, and the one that tells them apart.
struct Trio<'t> {
    /// The normalizers and scopes of the rule, in order.
    keywords: [&'t str; 2],
    values: [&'t Option<Value>; 3],
}

impl Trio<'_> {
    fn uses(&self, names: &[&str]) -> bool {
        self.keywords.iter().any(|keyword| names.contains(&name_of(keyword)))
    }

    fn has(&self, test: impl Fn(&Value) -> bool) -> bool {
        self.values.iter().copied().flatten().any(test)
    }

    fn has_unset_value(&self) -> bool {
        self.values.iter().any(|value| value.as_ref().is_none_or(is_empty))
    }
}

fn name_of(keyword: &str) -> &str {
    keyword.split('(').next().unwrap()
}

const SCOPES: [&str; 3] = ["computed", "backend-default", "write-only"];
const SHORT_FORMS: [&str; 4] = ["arn-id", "path-suffix", "gcp-link", "version-prefix"];
const OTHER_RELATIONS: [&str; 5] = ["float32", "autoname", "base64-or-plain", "hash-of", "iam-policy"];

type Exception = (&'static str, fn(&Trio) -> bool);

/// Where the law is too strong, by design.
const EXCEPTIONS: [Exception; 5] = [
    ("Empty values equal a missing one, but not each other.", |trio| {
        trio.uses(&["empty-is-missing"]) && trio.values.iter().copied().flatten().all(is_empty)
    }),
    ("An empty list or map is set, even beside a scope. Otherwise, clearing it would be lost.", |trio| {
        trio.uses(&["empty-is-missing"])
            && trio.uses(&SCOPES)
            && trio.has(|value| *value == json!([]) || *value == json!({}))
    }),
    ("To write out the default is to set the property, so a scope no longer applies.", |trio| {
        trio.uses(&["default"]) && trio.uses(&SCOPES)
    }),
    ("A short form can stand for two long ones.", |trio| {
        trio.uses(&SHORT_FORMS) && (trio.uses(&["default"]) || !trio.has_unset_value())
    }),
    ("A relation sees only a default that precedes it.", |trio| {
        OTHER_RELATIONS.contains(&name_of(trio.keywords[0]))
            && trio.uses(&["default"])
            && trio.has_unset_value()
    }),
];

/// Rare faults, each of which replaces needlessly. Delete an entry when its fault is fixed.
const KNOWN_FAULTS: [Exception; 2] = [
    ("`default-block` is not transitive, and a scope overlooks it.", |trio| trio.uses(&["default-block"])),
    ("A default does not equal its list of one.", |trio| {
        trio.uses(&["one-or-many"]) && trio.uses(&["default"]) && trio.has(Value::is_array)
    }),
];

/// The decision for each old and each new value.
fn decisions(rules: &Pair, values: &[Option<Value>]) -> Vec<Vec<Decision>> {
    let rules = rule_set(&rules.rule_members()).unwrap();
    let documents: Vec<String> = values.iter().map(|value| member("p", value.clone()).to_string()).collect();
    let row = |old: &String| {
        documents.iter().map(|new| decide_under(&rules, [old.clone(), new.clone()], OldIs::Inputs)).collect()
    };
    documents.iter().map(row).collect()
}

/// The indexes of each two values that are equal in both directions, and of a third that tells them apart.
fn told_apart(table: &[Vec<Decision>]) -> Vec<[usize; 3]> {
    let mut trios = Vec::new();
    for a in 0..table.len() {
        let is_equal = |twin: &usize| [table[a][*twin], table[*twin][a]] == [Ok(DiffAction::NoOp); 2];
        for twin in (0..a).filter(is_equal) {
            let tells_apart = |b: &usize| table[a][*b] != table[twin][*b] || table[*b][a] != table[*b][twin];
            trios.extend((0..table.len()).filter(tells_apart).map(|b| [a, twin, b]));
        }
    }
    trios
}

/// A normalizer's examples, and the unset values.
fn values_of(pairs: &[Pair]) -> Vec<Option<Value>> {
    let mut values = vec![None, Some(json!(null)), Some(json!("")), Some(json!([]))];
    for value in pairs.iter().flat_map(|pair| [&pair.old, &pair.new]) {
        if !values.contains(value) {
            values.push(value.clone());
        }
    }
    values
}

#[test]
fn equal_values_stand_for_each_other_beside_a_second_keyword() {
    let exceptions = EXCEPTIONS.iter().chain(&KNOWN_FAULTS);
    let mut needed = BTreeSet::new();
    let mut violations = Vec::new();
    for normalizer in normalizers() {
        let (keyword, values) = (normalizer.keyword, values_of(&normalizer.pairs));
        let first = normalizer.pairs[0].old.as_ref().filter(|old| !old.is_array() && !old.is_object());
        let default = format!("default({})", first.unwrap_or(&json!(30)));

        let mut rules = vec![[keyword, &default], [&default, keyword], [keyword, "empty-is-missing"]];
        if ["default", "null-is-missing", "empty-is-missing"].contains(&name_of(keyword)) {
            rules.extend(SCOPES.map(|scope| [keyword, scope]));
        }

        for keywords in rules.into_iter().filter(|[first, second]| name_of(first) != name_of(second)) {
            let table = decisions(&Pair::new(&keywords, None, None).immutable(), &values);
            for indexes in told_apart(&table) {
                let trio = Trio { keywords, values: indexes.map(|index| &values[index]) };
                let mut reasons = exceptions.clone().filter(|(_, applies)| applies(&trio)).peekable();
                if reasons.peek().is_none() {
                    violations.push(format!("{keywords:?}: {}", json!(trio.values)));
                }
                needed.extend(reasons.map(|(reason, _)| *reason));
            }
        }
    }

    let unneeded = exceptions.filter(|(reason, _)| !needed.contains(reason));
    violations.extend(unneeded.map(|(reason, _)| format!("delete the exception: {reason}")));
    assert_none(&violations);
}

#[test]
fn a_single_value_stands_for_its_list_of_one() {
    let element_rules = [
        &["immutable"][..],
        &["integer", "increase-only"],
        &["computed", "immutable"],
        &["write-only", "immutable"],
        &["default(1)", "immutable"],
        &["ignore"],
    ];
    let scalars = [json!(1), json!("1"), json!(2)];
    let objects = [json!({"k": 1}), json!({"k": "1"}), json!({"k": 2}), json!({"other": 1})];

    let mut violations = Vec::new();
    for (path, singles) in [("[*]", &scalars[..]), ("[*].k", &objects)] {
        let lists = singles.iter().map(|single| json!([single]));
        let mut values: Vec<_> = singles.iter().cloned().chain(lists).map(Some).collect();
        values.extend([None, Some(json!(null)), Some(json!([])), Some(json!(singles))]);

        for keywords in element_rules {
            let rules = Pair::new(&["one-or-many"], None, None).with(path, keywords);
            let trios = told_apart(&decisions(&rules, &values));
            let is_own_list = |[list, single, _]: &&[usize; 3]| *list == single + singles.len();
            for indexes in trios.iter().filter(is_own_list) {
                violations.push(format!("{path}: {keywords:?}: {}", json!(indexes.map(|at| &values[at]))));
            }
        }
    }
    assert_none(&violations);
}
