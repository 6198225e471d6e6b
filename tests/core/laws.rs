//! Invariants for all documents and rule sets.

use json_diff::kinds::Dialect;
use proptest::prelude::*;
use serde_json::{Map, Value};
use whyreplace::schema::{Action, OldIs, Options};

use crate::core_tests::support::laws::{Pair, Rules, SECRET, UNKNOWN, joined};

fn scalar() -> impl Strategy<Value = Value> {
    prop_oneof![
        4 => (0..4_i32).prop_map(Value::from),
        4 => (0..4_i32).prop_map(|number| Value::from(number.to_string())),
        2 => prop_oneof![Just("delete"), Just("DELETE"), Just("")].prop_map(Value::from),
        1 => Just(Value::Null),
        1 => any::<bool>().prop_map(Value::from),
        1 => prop_oneof![Just("[1,2]"), Just("[2, 1]"), Just("{\"a\":1}"), Just("{\"a\":\"1\"}")].prop_map(Value::from),
        1 => prop_oneof![Just(SECRET), Just(UNKNOWN)].prop_map(Value::from),
    ]
}

/// Lists that are long enough for move detection.
fn list() -> impl Strategy<Value = Value> {
    let item = (0..5_i32, 0..3_i32).prop_map(|(a, b)| serde_json::json!({ "a": a, "b": b }));
    prop_oneof![
        proptest::collection::vec((0..4_i32).prop_map(Value::from), 2..6).prop_map(Value::from),
        proptest::collection::vec(item, 2..6).prop_map(Value::from),
    ]
}

fn value() -> impl Strategy<Value = Value> {
    prop_oneof![4 => nested(), 1 => list(), 1 => list().prop_map(|list| Value::from(list.to_string()))]
}

fn nested() -> impl Strategy<Value = Value> {
    scalar().prop_recursive(2, 12, 3, |inner| {
        prop_oneof![
            proptest::collection::vec(inner.clone(), 0..3).prop_map(Value::from),
            proptest::collection::vec(("[a-c]", inner), 0..3)
                .prop_map(|members| Value::from(members.into_iter().collect::<Map<_, _>>())),
        ]
    })
}

fn resource() -> impl Strategy<Value = Value> {
    proptest::collection::vec(("[a-e]", value()), 0..5)
        .prop_map(|members| Value::from(members.into_iter().collect::<Map<_, _>>()))
}

/// A rule set for all types over the paths that documents have.
fn rules(words: &'static [&'static str]) -> impl Strategy<Value = Map<String, Value>> {
    let pattern = prop_oneof![
        4 => "[a-e]",
        2 => "[a-e]\\.[a-c]",
        2 => "[a-e]\\[\\*\\]",
        2 => "[a-e]\\[\\*\\]\\.[a-c]",
        1 => Just("*".to_owned()),
        1 => Just("*.*".to_owned()),
    ];
    let list = proptest::collection::vec(proptest::sample::select(words).prop_map(Value::from), 1..3);
    proptest::collection::vec((pattern, list.prop_map(Value::from)), 0..4)
        .prop_map(|rules| rules.into_iter().collect())
}

const COSTS: &[&str] =
    &["mutable", "immutable", "increase-only", "decrease-only", "changes-id", "unique", "stable"];

/// Scope keywords and one normalizer of each kind.
const SETTLING: &[&str] = &[
    "computed",
    "write-only",
    "ignore",
    "allow-extra",
    "optional",
    "optional(0)",
    "integer",
    "string",
    "case-insensitive",
    "keys-case-insensitive",
    "default(1)",
    "null-is-missing",
    "empty-is-missing",
    "default-block",
    "set",
    "keyed(a)",
    "float32",
    "alias(1, 2)",
];

/// A keyword of each family.
const ALL_WORDS: &[&str] =
    &["immutable", "changes-id", "computed", "ignore", "integer", "case-insensitive", "set", "unique"];

/// Keywords that decode a value, so that patterns can match inside it.
const OPENING: &[&str] = &["one-or-many", "json", "set", "keyed(a)", "integer"];

fn options() -> impl Strategy<Value = Options> {
    (any::<bool>(), any::<bool>()).prop_map(|(state, pulumi)| Options {
        old_is: Some(if state { OldIs::State } else { OldIs::Inputs }),
        dialect: if pulumi { Dialect::Pulumi } else { Dialect::Json },
        ..Options::default()
    })
}

/// Two resources with a list in which items are inserted, and one may be edited or removed.
fn shifted() -> impl Strategy<Value = (Value, Value)> {
    let item = || {
        prop_oneof![(0..4_i32).prop_map(Value::from), (0..99_i32).prop_map(|a| serde_json::json!({ "a": a }))]
    };
    let lists = (prop::collection::vec(item(), 4..12), prop::collection::vec(nested(), 1..3), 0..4_usize);
    (lists, [resource(), resource()], 0..3, prop::bool::weighted(0.7), 0..3).prop_map(
        |((short, extra, start), [mut old, mut new], place, grows, edit)| {
            let mut long = [&short[..start], &extra, &short[start..]].concat();
            match edit {
                0 => long[4] = serde_json::json!({ "a": 100 }),
                1 => long.truncate(short.len()),
                _ => {}
            }
            [old["a"], new["a"]] = [short, long].map(|list| match place {
                0 => serde_json::json!(list),
                1 => serde_json::json!({ "b": list }),
                _ => serde_json::json!([{ "a": 1, "b": list }, 1]),
            });
            if grows { (old, new) } else { (new, old) }
        },
    )
}

#[test]
fn a_list_that_loses_an_unknown_element_is_predicted_to_change() {
    let old = serde_json::json!({ "a": [UNKNOWN, 0, 0, 0, 0], "b": "1" });
    let new = serde_json::json!({ "a": [0, 0, 0, 0], "b": 1 });
    let pair = Pair { old, new, options: Options::default() };
    assert_eq!(pair.compare(&Rules::new()).conclusion(0).normalized.at_least, Action::Update);
    pair.suggestions_keep_their_promise(&Rules::new());
}

#[test]
fn an_optional_key_that_state_has_is_at_most_as_changed_as_an_input() {
    let options = Options { old_is: Some(OldIs::State), ..Options::default() };
    let pair = Pair { old: serde_json::json!({ "a": 1 }), new: serde_json::json!({}), options };
    let optional = Rules::from_iter([("a".to_owned(), serde_json::json!(["optional"]))]);

    let action = |rules| pair.compare(rules).report().resources[0].verdict.action;
    let none = Rules::new();
    assert_eq!([action(&none), action(&optional)], [Action::NoOp, Action::Update]);
    pair.settling_never_strengthens(&none, &optional);
}

proptest! {
    #[test]
    fn a_shifted_list_has_the_positional_verdict(
        (old, new) in shifted(), costs in rules(COSTS), settling in rules(SETTLING), options in options()
    ) {
        let (pair, rules) = (Pair { old, new, options }, joined(&costs, &settling));
        // An option with a path has all lists compared by position.
        let mut by_position = pair.clone();
        by_position.options.excluded_from_update.push("nothing".to_owned());
        let [found, expected] = [&pair, &by_position].map(|pair| {
            let comparison = pair.compare_valid(&rules)?;
            let resource = comparison.report().resources[0].clone();
            Some((resource.verdict, resource.plain, comparison.update_body(), comparison.detailed_diff(0)))
        });
        prop_assert_eq!(found, expected);
        pair.suggestions_keep_their_promise(&rules);
    }

    #[test]
    fn a_normalizer_never_escalates_a_verdict(
        old in resource(), new in resource(), costs in rules(COSTS), more in rules(SETTLING), options in options()
    ) {
        Pair { old, new, options }.settling_never_strengthens(&costs, &more);
    }

    #[test]
    fn a_misspelled_keyword_gives_no_verdict(
        old in resource(), new in resource(), more in rules(ALL_WORDS), options in options()
    ) {
        Pair { old, new, options }.a_misspelled_keyword_is_refused(&more);
    }

    #[test]
    fn outcomes_are_ordered_by_severity(
        old in resource(), new in resource(), costs in rules(COSTS), settling in rules(SETTLING), opening in rules(OPENING), options in options()
    ) {
        Pair { old, new, options }.normalizers_only_weaken(&costs.into_iter().chain(settling).chain(opening).collect());
    }

    #[test]
    fn accepted_suggestions_keep_their_promise(
        old in resource(), new in resource(), costs in rules(COSTS), settling in rules(SETTLING), options in options()
    ) {
        Pair { old, new, options }.suggestions_keep_their_promise(&joined(&costs, &settling));
    }

    #[test]
    fn a_value_does_not_differ_from_itself(
        value in resource(), rules in rules(COSTS), options in options()
    ) {
        Pair { old: value.clone(), new: value, options }.equals_do_not_differ(&rules);
    }

    #[test]
    fn counts_and_certainty_agree_with_the_findings(
        old in resource(), new in resource(), costs in rules(COSTS), settling in rules(SETTLING), options in options()
    ) {
        Pair { old, new, options }.counts_agree(&costs.into_iter().chain(settling).collect());
    }

    #[test]
    fn deciding_again_is_comparing_again(
        old in resource(), new in resource(), first in rules(COSTS), second in rules(SETTLING), options in options()
    ) {
        Pair { old, new, options }.deciding_again_is_comparing_again(&first, &second);
    }

    #[test]
    #[ignore = "slow"]
    fn no_secret_reaches_a_message(secret in "hunter[0-9]{4}", other in "hunter[0-9]{4}") {
        let key = "4dabf18193072939515e22adb298388d";
        let signed = |field: &str, value: &Value| serde_json::json!({ key: "1b47061264138c4ac30d75fd1eb44270", field: value });
        let embedded = |secret: &str| serde_json::json!(format!(" {{\"a\": [{{\"token\": \"{secret}\"}}]}}"));
        let pairs = [
            (serde_json::json!({ "password": secret }), serde_json::json!({ "password": other })),
            (serde_json::json!([{ "api_key": secret }]), serde_json::json!(1)),
            (embedded(&secret), embedded(&other)),
            (serde_json::json!({ "text": embedded(&secret) }), Value::Null),
            (signed("value", &secret.clone().into()), Value::from(other.clone())),
            (signed("value", &secret.clone().into()), signed("value", &other.clone().into())),
            (signed("plaintext", &format!("\"{secret}\"").into()), Value::from(secret.clone())),
            (serde_json::json!([1, [signed("value", &secret.clone().into())]]), serde_json::json!({ "other": 1 })),
        ];
        for (old, new) in pairs {
            for (old, new) in [(&old, &new), (&new, &old), (&old, &Value::Null)] {
                let (old, new) = (serde_json::json!({ "x": old }), serde_json::json!({ "x": new }));
                let comparison = Pair { old: old.clone(), new: new.clone(), options: Options::default() }.compare(&Rules::new());
                let said =
                    format!("{:?} {:?} {:?}", comparison.report(), comparison.findings(0), comparison.diagnostics());
                prop_assert!(!said.contains("hunter"), "{} {} {}", old, new, said);
            }
        }
    }
}
