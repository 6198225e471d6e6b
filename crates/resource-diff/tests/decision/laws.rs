//! Properties that hold for every pair of short lists. Each test tries all of them.

use resource_diff::{DiffAction, DiffOptions, OldIs, RuleSet, diff};

type List = Vec<&'static str>;

/// The lists of exactly `length` of the JSON values, with repetition.
fn lists(values: &[&'static str], length: usize) -> Vec<List> {
    let mut lists = vec![Vec::new()];
    for _ in 0..length {
        let longer =
            |list: &List| values.iter().map(|value| [list, &[*value][..]].concat()).collect::<Vec<_>>();
        lists = lists.iter().flat_map(longer).collect();
    }
    lists
}

fn rule_set(rules: &str) -> RuleSet {
    RuleSet::parse(format!(r#"{{"*": {rules}}}"#)).unwrap()
}

/// The action for two lists under the key `a`. A refused pairing counts as the replacement that it would give.
fn action(rules: &RuleSet, old: &[&str], new: &[&str]) -> DiffAction {
    let [old, new] = [old, new].map(|list| format!(r#"{{"a": [{}]}}"#, list.join(",")));
    match diff(old, new, rules, DiffOptions { resource_type: None, old_is: OldIs::Inputs }) {
        Err(error) if error.code == "pairing-ambiguous" => DiffAction::Replace,
        result => result.unwrap().action,
    }
}

/// Whether each old element can have a new one of its own that it equals, by trying every assignment.
fn can_pair(old: &[&str], new: &[&str], are_equal: &dyn Fn(&str, &str) -> bool) -> bool {
    let Some((first, rest)) = old.split_first() else { return new.is_empty() };
    (0..new.len()).any(|at| {
        let others = [&new[..at], &new[at + 1..]].concat();
        are_equal(first, new[at]) && can_pair(rest, &others, are_equal)
    })
}

#[test]
fn two_sets_are_equal_exactly_if_their_elements_pair_one_to_one() {
    // A version equals those that it starts with, so an element can have several partners.
    let rules = rule_set(r#"{"a": "set", "a[*]": "version-prefix"}"#);
    let are_equal = |old: &str, new: &str| old.starts_with(new.trim_end_matches('"'));

    for old in lists(&[r#""1.1.1""#, r#""1.1.2""#, r#""1.2.1""#], 3) {
        for new in lists(&[r#""1""#, r#""1.1""#, r#""1.2""#], 3) {
            let is_equal = action(&rules, &old, &new) == DiffAction::NoOp;
            assert_eq!(is_equal, can_pair(&old, &new, &are_equal), "{old:?} {new:?}");
        }
    }
}

#[test]
fn ignoring_the_order_never_gives_a_stronger_action() {
    let by_position = rule_set(r#"{"a[*].v": "immutable"}"#);
    let as_set = rule_set(r#"{"a": "set", "a[*].v": "immutable"}"#);
    let elements = [r#"{"k": 1, "v": 1}"#, r#"{"k": 2, "v": 1}"#, r#"{"k": 3, "v": 2}"#, r#"{"k": 4}"#];
    let lists = [lists(&elements, 1), lists(&elements, 2)].concat();

    for old in &lists {
        for new in &lists {
            assert!(action(&as_set, old, new) <= action(&by_position, old, new), "{old:?} {new:?}");
        }
    }
}
