//! Behavior that provider and tool authors rely on: diff baselines, provider logs, references, custom resource lists and drift.

use json_diff::pulumi_value::signature;
use serde_json::{Value, json};
use whyreplace::schema::{
    Action, Cause, ChangeKind, ChangedBy, Classification, Format, Options, ReallyChanges, ShownValue,
};
use whyreplace::{Comparison, ExtraInputs, check_rules, read_rules};

fn bytes(value: &Value) -> Vec<u8> {
    value.as_str().map_or_else(|| value.to_string(), str::to_owned).into_bytes()
}

fn review(plan: &Value, rules: &Value) -> Comparison {
    Comparison::review(bytes(plan), Some(bytes(&json!({"*": rules}))), Options::default())
}

/// `sides` is `[old, new]` or `[old, new, remote]`.
fn compare(sides: &Value, rules: &Value) -> Comparison {
    let extra = ExtraInputs {
        rules: Some(bytes(&json!({"*": rules}))),
        remote: sides.get(2).map(bytes),
        ..ExtraInputs::default()
    };
    Comparison::new(bytes(&sides[0]), bytes(&sides[1]), extra, Options::default())
}

fn actions(comparison: &Comparison) -> Vec<Action> {
    comparison.report().resources.iter().map(|each| each.verdict.action).collect()
}

fn codes(comparison: &Comparison) -> Vec<&'static str> {
    comparison.diagnostics().iter().map(|each| each.code).collect()
}

fn text(value: Option<&ShownValue>) -> Option<&str> {
    value?.text.as_deref()
}

fn call(method: &str, mut request: Value, response: &Value) -> Value {
    request["urn"] = json!("urn:pulumi:a::b::c:d:E::f");
    json!({"method": format!("/pulumirpc.ResourceProvider/{method}"), "request": request, "response": response})
}

#[test]
fn each_detailed_diff_entry_has_its_own_baseline() {
    let inputs = json!({"a": "2", "b": 1, "c": {"n": 1}});
    let state = json!({"a": 5, "b": 7, "c": {"n": 8, "extra": 1}, "d": 9, "version": 3});
    let new = json!({"a": 2, "b": 2, "c": {"n": 1}, "d": 2});
    let detail = json!({"a": {"kind": "update-replace", "inputDiff": false}, "b": {"kind": "update", "inputDiff": true},
        "c.n": {"kind": "update"}, "d": {"kind": "update"}, "version": {"kind": "update"}});
    let preview = json!({"steps": [{"op": "replace", "urn": "u", "detailedDiff": detail,
        "oldState": {"inputs": inputs, "outputs": state}, "newState": {"inputs": new}}]});
    let response = json!({"changes": "DIFF_SOME", "hasDetailedDiff": true, "detailedDiff": detail});
    let log = call("Diff", json!({"oldInputs": inputs, "olds": state, "news": new}), &response);
    for plan in [preview, log].map(|plan| review(&plan, &json!({}))) {
        let findings = plan.findings(0);
        let old: Vec<_> =
            findings.iter().filter_map(|each| Some((&*each.path, text(each.old.as_ref())?))).collect();
        assert_eq!(old, [("a", "5"), ("b", "1"), ("c.n", "8"), ("d", "9")]);
        assert_eq!(plan.really_changes(0), ReallyChanges::Yes);
    }
}

/// A replacement as a preview and as a log. `sides` is `[old inputs, state, new inputs]`.
fn replacements(sides: &Value, replaces: &[&str], detail: &Value) -> [Comparison; 2] {
    let step = json!({"op": "replace", "urn": "u", "replaceReasons": replaces, "detailedDiff": detail,
        "oldState": {"inputs": sides[0], "outputs": sides[1]}, "newState": {"inputs": sides[2]}});
    let mut response = json!({"changes": "DIFF_SOME", "replaces": replaces});
    if !detail.is_null() {
        (response["hasDetailedDiff"], response["detailedDiff"]) = (json!(true), detail.clone());
    }
    let log = call("Diff", json!({"oldInputs": sides[0], "olds": sides[1], "news": sides[2]}), &response);
    [json!({"steps": [step]}), log].map(|plan| review(&plan, &json!({})))
}

/// `PATH OLD NEW` for each finding, with `-` for a value that is absent or redacted.
fn differences(plan: &Comparison) -> Vec<String> {
    let shown = |value: &Option<ShownValue>| text(value.as_ref()).unwrap_or("-").to_owned();
    plan.findings(0)
        .iter()
        .map(|each| format!("{} {} {}", each.path, shown(&each.old), shown(&each.new)))
        .collect()
}

#[test]
fn a_named_property_is_compared_with_the_state() {
    use ReallyChanges::{No, Yes};
    for (sides, expected, answer) in [
        (json!([{"n": 3}, {"n": 5, "id": "v"}, {"n": 3}]), &["n 5 3"][..], Yes),
        (
            json!([{"n": 3, "m": "a", "w": 1}, {"n": "3", "m": "A"}, {"n": 3, "m": "a", "w": 1}]),
            &[r#"n "3" 3"#],
            No,
        ),
        (json!([{"n": "2"}, {"n": 5}, {"n": 2}]), &["n 5 2"], Yes),
        (json!([{"n": "a"}, {"n": ""}, {"n": "b"}]), &[r#"n "a" "b""#], Yes),
        (json!([{"n": {"a": 1}}, {"n": {"a": 1, "id": "v"}}, {"n": {"a": 2}}]), &["n.a 1 2"], Yes),
        (json!([{"n": 3, "w": 1}, {"n": 5}, {"n": 3, "w": 2}]), &["n 5 3", "w 1 2"], Yes),
        (json!([{"n": 3, "w": 1}, {"n": 5, "w": 1}, {"n": 3}]), &["n 5 3", "w 1 -"], Yes),
        (
            json!([{"n": 3, "w": "[secret]"}, {"n": 5, "w": "a"}, {"n": 3, "w": "b"}]),
            &["n 5 3", "w - -"],
            Yes,
        ),
    ] {
        for plan in replacements(&sides, &["n"], &Value::Null) {
            assert_eq!(differences(&plan), expected, "{sides}");
            assert_eq!(plan.really_changes(0), answer, "{sides}");
            assert!(plan.conversation(0).iter().all(|call| call.disagreements.is_empty()), "{sides}");
        }
    }
}

#[test]
fn a_logged_answer_without_names_is_checked_against_the_state() {
    for (changes, state, new, disagreements) in [
        ("DIFF_SOME", 5, 3, 0),
        ("DIFF_SOME", 3, 3, 1),
        ("DIFF_NONE", 5, 5, 0),
        ("DIFF_NONE", 3, 5, 1),
        ("DIFF_NONE", 5, 3, 0),
    ] {
        let request = json!({"oldInputs": {"n": 3}, "olds": {"n": state, "id": "v"}, "news": {"n": new}});
        let diff = call("Diff", request, &json!({"changes": changes}));
        // An update repeats the call of its preview.
        let calls = review(&json!([diff, diff]), &json!({})).conversation(0);
        let counts: Vec<_> = calls.iter().map(|call| call.disagreements.len()).collect();
        assert_eq!(counts, [disagreements; 2], "{changes} {state} {new}");
    }
}

#[test]
fn state_values_that_a_detailed_diff_omits_are_not_differences() {
    for (inputs, state, entries, expected) in [
        (
            json!({"n": 2, "w": 1, "c": "a"}),
            json!({"n": "2", "id": "v", "c": "A"}),
            &[("d.n", "update")][..],
            &[r#"d.n "2" 2"#][..],
        ),
        (
            json!([{"n": 1}, {"n": 2}]),
            json!([{"n": 1, "id": "a"}, {"n": 5, "id": "b"}]),
            &[("d[1].n", "update")],
            &["d[1].n 5 2"],
        ),
        (json!({"n": 2}), json!({"n": 2, "id": "v", "x": 1}), &[("d.x", "delete")], &["d.x 1 -"]),
        (json!({"n": 2}), json!({"id": "v"}), &[("d.n", "add")], &["d.n - 2"]),
        (json!({"n": 2}), json!({"n": 2, "id": "v"}), &[("d", "update")], &[r#"d.id "v" -"#]),
        (
            json!([{"n": 1}]),
            json!([{"n": 1, "id": "a"}, {"n": 2}]),
            &[("d[1]", "delete")],
            &[r#"d[1] {"n":2} -"#],
        ),
        // The state orders the rest of the set differently. Findings are positional.
        (json!([1, 2]), json!([9, 2, 1]), &[("d[0]", "delete")], &["d[0] 9 1", "d[1] 1 2", "d[2] 2 -"]),
        (json!(["a", "b"]), json!(["A"]), &[("d[1]", "add")], &[r#"d[1] - "b""#]),
        (json!({"n": 2}), json!("[secret]"), &[("d.n", "update")], &["d - -"]),
    ] {
        let detail =
            entries.iter().map(|(path, kind)| (*path, json!({"kind": format!("{kind}-replace")}))).collect();
        for plan in replacements(&json!([{"d": inputs}, {"d": state}, {"d": inputs}]), &["d"], &detail) {
            assert_eq!(differences(&plan), expected, "{state}");
        }
    }
}

#[test]
fn a_fix_does_not_copy_generated_keys_from_the_state() {
    let inputs = json!({"d": {"n": "2001:db8::1"}});
    let sides = json!([inputs, {"d": {"n": "2001:db8:0:0:0:0:0:1", "id": "v"}}, inputs]);
    for plan in replacements(&sides, &[], &json!({"d.n": {"kind": "update-replace"}})) {
        let fix = &plan.fixes(0)[0];
        let recorded = &json!(fix.situation)["edit"]["properties"][0]["recorded"];
        assert_eq!((recorded.as_str(), fix.remaining.len()), (Some(r#"{"n":"2001:db8:0:0:0:0:0:1"}"#), 0));
    }
}

#[test]
fn a_secret_stays_masked_when_the_baseline_is_the_state() {
    for (input, declared) in [("[secret]", json!([])), ("a", json!(["n"]))] {
        let old =
            json!({"inputs": {"n": input}, "outputs": {"n": "abc"}, "additionalSecretOutputs": declared});
        let step = json!({"op": "update", "urn": "u", "detailedDiff": {"n": {"kind": "update"}},
            "oldState": old, "newState": {"inputs": {"n": "b"}}});
        assert_eq!(text(review(&json!({"steps": [step]}), &json!({})).findings(0)[0].old.as_ref()), None);
    }
}

#[test]
fn none_in_a_diff_log_is_a_missing_value() {
    let line = "DIFF url: old='x' (str) new=None (NoneType)";
    assert_eq!(actions(&review(&json!(line), &json!({"url": "computed"}))), [Action::NoOp]);
    assert_eq!(actions(&review(&json!(line), &json!({}))), [Action::Update]);
    let log = json!(format!("{line}\nDIFF policy: old=None (NoneType) new='delete' (str)"));
    let findings = review(&log, &json!({})).findings(0);
    let at = |path| findings.iter().find(|each| each.path == path).unwrap();
    assert_eq!((at("url").kind, at("policy").cause), (ChangeKind::Delete, Cause::SchemaAdded));
}

#[test]
fn a_custom_list_traces_unknown_values_to_their_root() {
    let unknown = signature::UNKNOWNS[2];
    let list = json!([
        {"address": "other", "old": {"id": "o-1", "n": 1}, "new": {"id": "o-1", "n": 2}},
        {"address": "v", "old": {"id": "v-1", "n": "1"}, "new": {"id": "v-1", "n": 1}},
        {"address": "s", "dependsOn": ["other", "v"], "old": {"vpc": "v-1"}, "new": {"vpc": unknown}},
        {"address": "i", "dependsOn": ["s"], "old": {"subnet": "s-1"}, "new": {"subnet": unknown}},
        {"address": "own", "dependsOn": ["v"], "old": {"n": 1}, "new": {"n": 2}},
    ]);
    let plan = review(&list, &json!({"n": "immutable", "vpc": "immutable"}));
    let roots: Vec<_> =
        plan.report().resources.iter().map(|each| Some(&*each.caused_by.as_ref()?.address)).collect();
    assert_eq!(roots, [None, None, Some("v"), Some("v"), None]);
    assert_eq!(plan.because(2)[0].of.as_deref(), Some("v"));
    assert_eq!(plan.fixes(2)[0].resource.address, "v");
    assert_eq!(plan.really_changes(2), ReallyChanges::Unknown);
}

#[test]
fn a_custom_list_may_be_empty_or_omit_a_side() {
    let plan =
        review(&json!([{"address": "a", "new": {"x": 1}}, {"address": "b", "old": {"x": 1}}]), &json!({}));
    assert_eq!((actions(&plan), codes(&plan)), (vec![Action::Create, Action::Delete], vec![]));
    let empty = review(&json!([]), &json!({}));
    assert_eq!((empty.report().format, codes(&empty)), (Format::Pairs, vec![]));
    let misspelled = review(&json!([{"address": "a", "olds": {}, "new": {}}]), &json!({}));
    assert_eq!(misspelled.report().format, Format::Refused);
}

#[test]
fn a_logged_update_is_checked_against_the_state() {
    let log = |returned: Value, preview: bool| {
        let request = json!({"olds": {"arn": "a", "url": "u", "n": 1, "removed": 1},
            "oldInputs": {"n": 1, "removed": 1}, "news": {"n": 2}, "preview": preview});
        let diff = call("Diff", request.clone(), &json!({"changes": "DIFF_SOME", "stables": ["arn"]}));
        review(
            &json!([diff, call("Update", request, &json!({"properties": returned}))]),
            &json!({"arn": "computed"}),
        )
    };
    let broken = log(json!({"arn": "b", "n": 2}), false);
    assert_eq!(codes(&broken), ["stable-changed", "output-lost"]);
    let update = &broken.conversation(0)[1];
    let changes: Vec<_> = update.changes.iter().map(|each| (&*each.path, each.kind)).collect();
    assert_eq!(changes, [("arn", ChangeKind::Update), ("url", ChangeKind::Delete)]);
    assert_eq!(update.disagreements.len(), 2);
    assert_eq!(codes(&log(json!({"arn": "a", "url": "v", "n": 2}), false)), [""; 0]);
    assert_eq!(codes(&log(json!({"n": 2}), true)), ["plan-deletions"]);
}

#[test]
fn a_logged_diff_without_old_inputs_uses_the_state_and_ignore_changes() {
    for (ignored, warnings) in [(json!(["n"]), 0), (json!([]), 1)] {
        let request = json!({"olds": {"n": 5, "arn": "a"}, "news": {"n": 1}, "ignoreChanges": ignored});
        let calls =
            review(&call("Diff", request, &json!({"changes": "DIFF_NONE"})), &json!({})).conversation(0);
        let old: Vec<_> = calls[0].changes.iter().map(|each| text(each.old.as_ref())).collect();
        assert_eq!((old, calls[0].disagreements.len()), (vec![Some("5")], warnings));
    }
}

#[test]
fn an_empty_reference_id_is_unknown() {
    let side = |urn, id| json!({"r": [{signature::KEY: signature::REFERENCE, "urn": urn, "id": id}]});
    for rules in [json!({}), json!({"r[*]": "ref"})] {
        for (old, new, class) in [
            (side("u", "1"), side("u", ""), Some(Classification::Unknown)),
            (side("u", ""), side("u", ""), Some(Classification::Unknown)),
            (side("u", "1"), side("v", ""), Some(Classification::Different)),
            (side("u", "1"), side("u", "1"), None),
        ] {
            let findings = compare(&json!([old, new]), &rules).findings(0);
            assert_eq!(findings.first().map(|each| each.class), class, "{old} {new} {rules}");
        }
    }
}

#[test]
fn changed_properties_reduce_references_and_flag_masked_values() {
    let object = json!({"id": "w", "cidr": "x"});
    let new = json!({"a": object, "b": [object, object], "c": {"id": "w"}, "d": [u64::MAX, u64::MAX], "password": "b"});
    let changed =
        compare(&json!([{"a": "v"}, new]), &json!({"a": "ref", "b[*]": "ref"})).changed_properties(0);
    let value = |json: Option<&str>| json.map(|json| serde_json::from_str::<Value>(json).unwrap());
    let values: Vec<_> = changed.iter().map(|each| (value(each.new_value.as_deref()), each.masked)).collect();
    let large = u64::MAX.to_string();
    assert_eq!(
        json!(values),
        json!([["w", false], [["w", "w"], false], [{"id": "w"}, false], [[large, large], false], ["(secret)", true]])
    );
}

#[test]
fn dependents_include_unchanged_resources_and_survive_cycles() {
    let step = |n: usize| {
        let state = json!({"dependencies": [format!("r{}", (n + 1199) % 1200)]});
        json!({"op": "same", "urn": format!("r{n}"), "oldState": state, "newState": state})
    };
    let plan = review(&json!({"steps": (0..1200).map(step).collect::<Vec<_>>()}), &json!({}));
    let dependents = plan.dependents(0);
    assert_eq!((dependents.total, dependents.listed.len(), dependents.has_more), (1199, 1199, false));
    let second = &dependents.listed[1];
    let via: Vec<_> = second.via.iter().map(|link| &*link.from).collect();
    assert_eq!((&*second.address, second.action, via), ("r2", Action::NoOp, vec!["r0", "r1"]));
    assert_eq!(dependents.listed[100].via.len(), 8);
    assert_eq!((plan.affects(0).total, plan.dependents(1200).total), (0, 0));
}

#[test]
fn nested_costs_apply_with_a_remote_side() {
    let (none, disk) = (json!({}), json!({"disk": {"kind": "ssd"}}));
    let lists =
        [json!({"l": [{"k": 1}]}), json!({"l": [{"k": 1}, {"k": 2}]}), json!({"l": [{"k": 1}, {"x": 2}]})];
    for (sides, rules, action) in [
        (json!([none, disk, none]), json!({"disk.kind": "immutable"}), Action::Replace),
        (json!([disk, none, disk]), json!({"disk.kind": "immutable(local)"}), Action::Replace),
        (json!([disk, disk, none]), json!({"disk.kind": "immutable"}), Action::Replace),
        (json!([none, disk, disk]), json!({"disk.kind": "immutable"}), Action::NoOp),
        (json!([none, disk, none]), json!({"disk.size": "immutable"}), Action::Update),
        (json!([disk, disk, none]), json!({"disk.kind": "immutable(local)"}), Action::Update),
        (json!([disk, disk, none]), json!({"disk.kind": ["immutable", "ignore-remote"]}), Action::Update),
        (json!([lists[0], lists[1], lists[0]]), json!({"l[*].k": "immutable"}), Action::Replace),
        (json!([lists[0], lists[2], lists[0]]), json!({"l[*].k": "immutable"}), Action::Update),
    ] {
        assert_eq!(actions(&compare(&sides, &rules)), [action], "{sides} {rules}");
    }
    let renamed = compare(&json!([none, disk, none]), &json!({"disk.kind": "changes-id"}));
    assert!(renamed.report().resources[0].verdict.changes_id);
}

#[test]
fn an_input_only_field_is_not_changed_by_the_service() {
    for (remote, rule, side) in [
        (json!({}), "ignore-remote(\"input_only\")", ChangedBy::Local),
        (json!({"f": 0}), "ignore-remote(\"input_only\")", ChangedBy::Local),
        (json!({"f": 3}), "ignore-remote(\"managed\")", ChangedBy::Both),
        (json!({}), "mutable", ChangedBy::Both),
    ] {
        assert_eq!(
            compare(&json!([{"f": 1}, {"f": 2}, remote]), &json!({"f": rule})).findings(0)[0].side,
            side
        );
    }
}

#[test]
fn ignoring_local_changes_needs_a_reason_or_comment() {
    for (items, warnings) in [
        ("- field: a", 1),
        ("- field: a\n  reason: no update API", 0),
        ("# no update API\n- field: a\n- field: b", 0),
        ("# no update API\n- field: a\n\n- field: b", 1),
        ("- field: a # no update API\n- field: b", 1),
    ] {
        let file = format!(
            "# header\nresources:\n  jobs:\n    ignore_local_changes:\n    {}",
            items.replace('\n', "\n    ")
        );
        let read = read_rules(vec![file.into()], None);
        for diagnostics in [read.diagnostics, check_rules(read.rules.into())] {
            let codes: Vec<_> = diagnostics.iter().map(|each| each.code).collect();
            assert_eq!(codes, vec!["rule-reason"; warnings], "{items}");
        }
    }
}
