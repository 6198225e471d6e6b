//! Checks the comparison on examples, and against an evaluation of every request.

use super::{Access, PolicyComparison, compare_policies};
use crate::model::HIDDEN;
use json_diff::json::{self, Limits};
use proptest::prelude::*;
use proptest::sample::{select, subsequence};
use proptest::test_runner::RngSeed;
use resource_diff::syntax::cursor::Cursor;
use serde_json::{Value, json};

fn compare(old: &Value, new: &Value) -> PolicyComparison {
    let [old, new] = [old, new].map(|statements| {
        let text = json!({ "Version": "2012-10-17", "Statement": statements }).to_string();
        json::read(text.as_str().into(), Limits::default()).unwrap()
    });
    compare_policies(Some(Cursor::root(&old)), Some(Cursor::root(&new)))
}

/// The access, and the grants if the change warns.
fn outcome(old: &Value, new: &Value) -> (Access, Option<Vec<String>>) {
    let PolicyComparison { access, warnings, .. } = compare(old, new);
    let warns = !warnings.is_empty();
    (access, warns.then(|| warnings.into_iter().flat_map(|warning| warning.grants).collect()))
}

fn warns(grants: &[&str]) -> (Access, Option<Vec<String>>) {
    (Access::Wider, Some(grants.iter().map(ToString::to_string).collect()))
}

fn allow_if(resource: &str, condition: &Value) -> Value {
    json!({ "Effect": "Allow", "Action": "s3:GetObject", "Resource": resource, "Condition": condition })
}

#[test]
fn a_covering_pattern_warns_even_beside_a_new_key() {
    let branch = allow_if("a", &json!({ "StringLike": { "sub": "repo:acme/shop:main" } }));
    let any = allow_if("a", &json!({ "StringLike": { "sub": "repo:acme/*" } }));
    let any_in_team = allow_if("a", &json!({ "StringLike": { "sub": "repo:acme/*", "team": "web" } }));

    assert_eq!(outcome(&branch, &any), warns(&["repo:acme/*"]));
    assert_eq!(outcome(&branch, &any_in_team), warns(&["repo:acme/*"]));
    assert_eq!(outcome(&any, &branch), (Access::Stricter, None));
}

#[test]
fn only_a_real_limit_excuses_a_lost_condition() {
    let old = allow_if("a/*", &json!({ "StringEquals": { "team": "web" } }));
    let traded = |condition| outcome(&old, &allow_if("a/*", &condition));

    assert_eq!(traded(json!({ "StringEquals": { "project": "shop" } })), (Access::Wider, None));
    assert_eq!(outcome(&old, &allow_if("a/index", &json!({}))), (Access::Wider, None));
    assert_eq!(traded(json!({ "Bool": { "aws:SecureTransport": "true" } })), warns(&[]));
    assert_eq!(traded(json!({ "StringEquals": { "issuer:aud": "sts" } })), warns(&[]));
}

#[test]
fn an_arn_operator_matches_each_part_separately() {
    let policy = |operator: &str, arn: &str| allow_if("*", &json!({operator: {"aws:SourceArn": arn}}));
    let (anywhere, in_region) = ("arn:aws:sns:*:111122223333:a*", "arn:aws:sns:eu-west-1:111122223333:a*");
    let cases = [
        (("ArnLike", anywhere), ("StringLike", anywhere), Access::Wider),
        (("StringLike", anywhere), ("ArnLike", anywhere), Access::Stricter),
        (("StringNotLike", anywhere), ("ArnNotLike", anywhere), Access::Wider),
        (("ArnLike", anywhere), ("ArnEquals", anywhere), Access::Same),
        (("ArnLike", in_region), ("StringLike", in_region), Access::Same),
        (("ArnLike", anywhere), ("ArnLike", in_region), Access::Stricter),
        (("StringLike", "arn:*-guest"), ("ArnLike", "arn:*-guest"), Access::NotComparable),
        (("ArnNotLike", "arn:aws:sns:a:*"), ("StringNotLike", "arn:aws:sns:a:*"), Access::NotComparable),
        (("ArnLike", in_region), ("ArnLike", "*"), Access::Wider),
        (("ArnLike", "${Topic}"), ("ArnEquals", "${Topic}"), Access::Same),
    ];
    for (old, new, access) in cases {
        assert_eq!(
            compare(&policy(old.0, old.1), &policy(new.0, new.1)).access,
            access,
            "{old:?} to {new:?}"
        );
    }
}

#[test]
fn address_ranges_are_prefixes() {
    let from = |ranges| allow_if("a", &json!({ "IpAddress": { "aws:SourceIp": ranges } }));

    assert_eq!(
        outcome(&from(json!(["10.0.0.0/9", "10.128.0.0/9"])), &from(json!("10.0.0.0/8"))).0,
        Access::Same
    );
    assert_eq!(
        outcome(&from(json!("2001:db8::/48")), &from(json!("2001:db8::/32"))),
        warns(&["2001:db8::/32"])
    );
}

#[test]
fn a_reference_equals_itself_and_an_unknown_value_nothing() {
    let on = |resource: &str, actions| json!({ "Effect": "Allow", "Action": actions, "Resource": resource });
    let split = |resource| {
        let parts = json!([on(resource, json!("S3:getobject")), on(resource, json!("s3:PutObject"))]);
        outcome(&on(resource, json!(["s3:GetObject", "s3:PutObject"])), &parts).0
    };

    assert_eq!(split("${Bucket.Arn}/*"), Access::Same);
    assert_eq!(split("(known after apply)"), Access::NotComparable);
}

#[test]
fn a_hidden_effect_warns_as_an_allow_and_proves_nothing() {
    let partial = |actions| json!([{ "Action": actions, HIDDEN: format!("{HIDDEN}0") }]);
    let (few, many) = (partial(json!([HIDDEN])), partial(json!([HIDDEN, "s3:*"])));

    assert_eq!(outcome(&few, &many), warns(&["s3:*"]));
    assert_eq!(outcome(&many, &few), (Access::NotComparable, None));
}

#[test]
fn both_branches_of_a_condition_count() {
    let admin = json!({ "Effect": "Allow", "Action": "*", "Resource": "*" });
    let conditional = json!([json!({ "${If(IsDev)}": [admin, null] }).to_string()]);

    assert_eq!(outcome(&json!([]), &conditional), warns(&["*"]));
    assert_eq!(outcome(&admin, &conditional), (Access::Stricter, None));
}

#[test]
fn the_step_limit_proves_nothing() {
    let statements = |offset: usize| -> Value {
        let action = |index: usize| format!("s3:{}*{}", "a".repeat(60), index + offset);
        (0..2000)
            .map(|index| json!({ "Effect": "Allow", "Action": action(index), "Resource": "*" }))
            .collect()
    };
    let mut covered = statements(0);
    covered.as_array_mut().unwrap().push(json!({ "Effect": "Allow", "Action": "s3:a*", "Resource": "*" }));

    assert_eq!(compare(&covered, &statements(5000)).access, Access::NotComparable);
}

/// For each dimension, its patterns and a value for every combination of them.
const ACTIONS: [&str; 5] = ["s3:Get", "s3:GetAcl", "s3:Get*", "s3:*", "s3:*Acl"];
const ACTION_VALUES: [&str; 7] =
    ["s3:Get", "s3:GetAcl", "s3:GetTag", "s3:GetTagAcl", "s3:PutAcl", "s3:Put", "sqs:Send"];
const RESOURCES: [&str; 4] = ["a/*", "a/b/*", "c", "*"];
const RESOURCE_VALUES: [&str; 4] = ["a/x", "a/b/x", "c", "d"];
const TEAMS: [&str; 3] = ["web", "w*", "data"];
const TEAM_VALUES: [Option<&str>; 6] = [Some("web"), Some("work"), Some("w*"), Some("data"), Some("x"), None];
const OPERATORS: [&str; 6] =
    ["", "StringLike", "StringNotLike", "StringEquals", "StringNotEquals", "StringLikeIfExists"];

fn statement() -> impl Strategy<Value = Value> {
    let member = |name: &'static str, patterns: &'static [&'static str]| {
        (prop::bool::weighted(0.15), subsequence(patterns, 1..=2)).prop_map(move |(is_negated, list)| {
            (format!("{}{name}", if is_negated { "Not" } else { "" }), list)
        })
    };
    let effect = select(&["Allow", "Allow", "Deny"][..]);
    let condition = (select(&OPERATORS[..]), subsequence(&TEAMS[..], 1..=2));

    (effect, member("Action", &ACTIONS), member("Resource", &RESOURCES), condition).prop_map(
        |(effect, action, resource, (operator, teams))| {
            let condition =
                if operator.is_empty() { json!({}) } else { json!({ operator: { "team": teams } }) };
            json!({ "Effect": effect, action.0: action.1, resource.0: resource.1, "Condition": condition })
        },
    )
}

fn lists(patterns: &Value, value: &str, has_wildcards: bool) -> bool {
    patterns.as_array().unwrap().iter().filter_map(Value::as_str).any(|pattern| {
        match pattern.split_once('*') {
            Some((start, end)) if has_wildcards => {
                value.strip_prefix(start).is_some_and(|rest| rest.ends_with(end))
            }
            _ => pattern == value,
        }
    })
}

fn matches(statement: &Value, action: &str, resource: &str, team: Option<&str>) -> bool {
    let passes = |name: &str, value| match statement.get(name) {
        Some(patterns) => lists(patterns, value, true),
        None => !lists(&statement[format!("Not{name}")], value, true),
    };
    let holds = |(operator, keys): (&String, &Value)| match team {
        Some(team) => lists(&keys["team"], team, operator.contains("Like")) != operator.contains("Not"),
        None => operator.contains("Not") || operator.ends_with("IfExists"),
    };
    passes("Action", action)
        && passes("Resource", resource)
        && statement["Condition"].as_object().unwrap().iter().all(holds)
}

/// For each request, 0 if it is denied, 2 if it is allowed, and otherwise 1.
fn decisions(statements: &[Value]) -> Vec<u8> {
    let mut all = Vec::new();
    for action in ACTION_VALUES {
        for resource in RESOURCE_VALUES {
            all.extend(TEAM_VALUES.map(|team| {
                let has = |effect: &str| {
                    statements
                        .iter()
                        .any(|each| each["Effect"] == effect && matches(each, action, resource, team))
                };
                if has("Deny") { 0 } else { 1 + u8::from(has("Allow")) }
            }));
        }
    }
    all
}

proptest! {
    #![proptest_config(ProptestConfig { cases: 1500, rng_seed: RngSeed::Fixed(134), ..ProptestConfig::default() })]

    #[test]
    fn same_and_stricter_agree_with_every_request(
        shared in prop::collection::vec(statement(), 0..3),
        removed in prop::collection::vec(statement(), 0..2),
        added in prop::collection::vec(statement(), 0..2),
    ) {
        let (old, new) = ([&shared[..], &removed].concat(), [&added[..], &shared].concat());
        let (before, after) = (decisions(&old), decisions(&new));
        let allows_more = before.iter().zip(&after).any(|(before, after)| after > before);

        let PolicyComparison { access, warnings, .. } = compare(&json!(old), &json!(new));
        match access {
            Access::Same => prop_assert_eq!(before, after),
            Access::Stricter => prop_assert!(!allows_more),
            Access::Wider => prop_assert!(allows_more),
            Access::NotComparable => {}
        }
        prop_assert!(warnings.is_empty() || !matches!(access, Access::Same | Access::Stricter));
    }
}
