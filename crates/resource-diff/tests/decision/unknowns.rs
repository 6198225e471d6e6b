//! Values that are known only after apply, or encrypted. Every field but `at_least` assumes that they change.

#[test]
fn an_unknown_value_may_change() {
    table! {
        rules {"zone": "immutable", "size": ["integer", "increase-only"]}
        {"tag": 1},            {"tag": UNKNOWN}            => NoOpOrUpdate, {"changedKeys": ["tag"]};
        {"zone": 1},           {"zone": UNKNOWN}           => NoOpOrReplace, {"replaces": ["zone"]};
        {"zone": UNKNOWN},     {"zone": UNKNOWN}           => NoOpOrReplace;
        {"zone": UNKNOWN},     {"zone": 1}                 => NoOpOrReplace;
        {"zone": [1]},         {"zone": UNKNOWN}           => NoOpOrReplace;
        {"size": 1},           {"size": UNKNOWN}           => NoOpOrReplace;
        {"zone": 1, "tag": 1}, {"zone": UNKNOWN, "tag": 2} => UpdateOrReplace;
        {"zone": 1, "tag": 1}, {"zone": 2, "tag": UNKNOWN} => Replace;
    }
}

#[test]
fn an_unknown_value_may_turn_out_to_be_absent() {
    table! {
        rules {}
        {},             {"a": UNKNOWN}           => NoOpOrUpdate;
        {},             {"a": {SECRET: UNKNOWN}} => NoOpOrUpdate;
        {"a": UNKNOWN}, {}                       => NoOpOrUpdate;
        {},             {"a": [UNKNOWN]}         => Update;
    }
}

#[test]
fn an_unknown_block_may_change_anything_in_it() {
    table! {
        rules {"disk.zone": "immutable"}
        {"disk": {"zone": 1}}, {"disk": UNKNOWN}           => NoOpOrReplace;
        {},                    {"disk": {"zone": UNKNOWN}} => UpdateOrReplace;

        rules {"disk.kind": ["default(\"ssd\")", "immutable"]}
        {"disk": {"kind": "ssd"}}, {"disk": UNKNOWN}                         => NoOpOrReplace;
        {},                        {"disk": {"kind": "ssd", "tag": UNKNOWN}} => Update;
    }
}

#[test]
fn a_scope_keyword_settles_an_unknown_value() {
    table! {
        rules {"a": "ignore", "b": "write-only", "c": "computed"} for State
        {"a": 1},       {"a": UNKNOWN} => NoOp;
        {},             {"b": UNKNOWN} => NoOp;
        {"c": UNKNOWN}, {}             => NoOp;
    }
}

#[test]
fn an_encrypted_secret_may_change() {
    table! {
        rules {"a": "immutable", "b": "trim"}
        {"a": {ENCRYPTED: "x"}}, {"a": {ENCRYPTED: "x"}} => NoOp;
        {"a": {ENCRYPTED: "x"}}, {"a": {ENCRYPTED: "y"}} => NoOpOrReplace;
        {"a": {ENCRYPTED: "x"}}, {"a": "x"}              => NoOpOrReplace;
        {"a": "x"},              {"a": {ENCRYPTED: "x"}} => NoOpOrReplace;
        {"a": {ENCRYPTED: "x"}}, {"a": UNKNOWN}          => NoOpOrReplace;
        {},                      {"a": {ENCRYPTED: "x"}} => Replace;
        {"b": {ENCRYPTED: "x"}}, {"b": "x"}              => NoOpOrUpdate;
    }
}

#[test]
fn a_reference_without_an_id_may_be_the_same_resource() {
    table! {
        rules {}
        {"a": {REFERENCE, "urn": "u", "id": "1"}}, {"a": {REFERENCE, "urn": "u", "id": "1"}} => NoOp;
        {"a": {REFERENCE, "urn": "u", "id": "1"}}, {"a": {REFERENCE, "urn": "u", "id": "2"}} => Update;
        {"a": {REFERENCE, "urn": "u", "id": "1"}}, {"a": {REFERENCE, "urn": "u", "id": ""}}  => NoOpOrUpdate;
        {"a": {REFERENCE, "urn": "u", "id": "1"}}, {"a": {REFERENCE, "urn": "v", "id": ""}}  => Update;
        {"a": "1"},                                {"a": {REFERENCE, "urn": "u", "id": ""}}  => NoOpOrUpdate;
    }
}

#[test]
fn an_output_is_unknown_until_it_has_a_value() {
    table! {
        rules {}
        {"a": 1},                    {"a": {OUTPUT}}             => NoOpOrUpdate;
        {"a": {OUTPUT, "value": 1}}, {"a": {OUTPUT, "value": 1}} => NoOp;
        {"a": {OUTPUT, "value": 1}}, {"a": {OUTPUT, "value": 2}} => Update;
    }
}

#[test]
fn an_unknown_block_changes_only_what_the_old_one_holds() {
    // Pulumi makes a whole input unknown to decide whether to delete a dependent, even during `up`.
    table! {
        rules {"disks[*].zone": "immutable", "zones[*]": "immutable", "encryption.key": "immutable"}
        {"disks": []},              {"disks": UNKNOWN}               => NoOpOrUpdate;
        {"zones": []},              {"zones": UNKNOWN}               => NoOpOrUpdate;
        {"encryption": {"tag": 1}}, {"encryption": UNKNOWN}          => NoOpOrUpdate;
        {},                         {"encryption": {"key": UNKNOWN}} => UpdateOrReplace;

        rules {"net.subnet": "immutable", "auth.token": "write-only", "auth.realm": "immutable"} for State
        {"name": "a"}, {"name": "a", "net": UNKNOWN} => NoOpOrUpdate;
        {"auth": {}},  {"auth": UNKNOWN}             => NoOpOrUpdate;

        rules {"*.name": "immutable"}
        {}, {"description": UNKNOWN} => NoOpOrUpdate;
    }
}
