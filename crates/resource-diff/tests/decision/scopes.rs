//! The keywords that exclude a difference.

#[test]
fn computed_is_ignored_unless_the_configuration_sets_it() {
    table! {
        rules {"a": ["computed", "immutable"]}
        {"a": 1},                {}                => NoOp;
        {"a": 1},                {"a": 2}          => Replace;
        {},                      {"a": 1}          => Replace;
        // In an object that is set, omitted keys are still ignored. A list that is set is compared whole.
        {"a": {"x": 1, "y": 1}}, {"a": {"x": 1}}   => NoOp;
        {"a": [1, 2]},           {"a": [1]}        => Replace;
        {"a": [{"x": 1}]},       {"a": [{}]}       => Replace;

        rules {"a": ["computed", "set"]}
        {"a": [1, 2]}, {}         => NoOp;
        {"a": [1, 2]}, {"a": [2]} => Update;

        rules {"a[*].id": "computed"}
        {"a": [{"id": 1}]},        {"a": [{}]}         => NoOp;
        {"a": [{"id": {"x": 1}}]}, {"a": [{"id": {}}]} => NoOp;
    }
}

#[test]
fn write_only_is_ignored_if_a_state_lacks_it() {
    table! {
        rules {"a": "write-only"} for State
        {},          {"a": 1}          => NoOp;
        {"a": {}},   {"a": {"x": 1}}   => NoOp;
        {"a": 1},    {"a": 2}          => Update;
        {"a": [1]},  {"a": [1, 2]}     => Update;
        {"a": [{}]}, {"a": [{"x": 1}]} => Update;
    }
}

#[test]
fn backend_default_is_ignored_if_the_configuration_omits_it() {
    table! {
        rules {"a": "backend-default"}
        {"a": 1},      {}         => NoOp;
        {"a": [1]},    {}         => NoOp;
        {"a": 1},      {"a": 2}   => Update;
        {},            {"a": 1}   => Update;
        {"a": [1, 2]}, {"a": [1]} => Update;

        rules {"a": "backend-default(\"gp2\", 3)"}
        {"a": "gp2"}, {} => NoOp;
        {"a": 3},     {} => NoOp;
        {"a": "io1"}, {} => Update;
        {"a": "3"},   {} => Update;
        {"a": [3]},   {} => Update;
    }
}

#[test]
fn optional_is_ignored_if_it_stays_unset() {
    table! {
        rules {"a": "optional"}
        {"a": null}, {}          => NoOp;
        {},          {"a": null} => NoOp;
        {"a": []},   {}          => NoOp;
        {"a": []},   {"a": null} => NoOp;
        {"a": [1]},  {}          => Update;
        {"a": {}},   {}          => Update;
        {"a": 0},    {}          => Update;
        {"a": null}, {"a": 0}    => Update;

        rules {"a": "optional(0, \"none\")"}
        {"a": 0},      {}          => NoOp;
        {"a": "none"}, {"a": null} => NoOp;
        {"a": 1},      {}          => Update;
        {},            {"a": 0}    => Update;

        rules {"a": ["optional", "computed"]}
        {"a": 1}, {}          => NoOp;
        {"a": 1}, {"a": null} => NoOp;
        {"a": 1}, {"a": 2}    => Update;

        rules {"a[*]": "optional"}
        {"a": [null]}, {"a": []} => Update;
    }
}

#[test]
fn an_optional_object_is_unset_if_all_its_members_are() {
    table! {
        rules {"a": "optional({})", "a.size": "optional(0)", "a.id": "computed"}
        {"a": {}},                     {} => NoOp;
        {"a": {"size": 0, "id": "x"}}, {} => NoOp;
        {"a": {"size": 1, "id": "x"}}, {} => Update;
        {"a": {"other": 0}},           {} => Update;
        {"a": "{}"},                   {} => Update;
    }
}

#[test]
fn omitting_an_optional_value_is_a_change_even_against_a_state() {
    table! {
        rules {"a": "optional(0)"} for State
        {"a": 1}, {} => Update;
        {"a": 0}, {} => NoOp;
    }
}

#[test]
fn nested_paths_do_not_inherit_optional() {
    table! {
        rules {"a": "optional"}
        {"a": {"x": null}}, {"a": {}} => Update;
    }
}

#[test]
fn ignore_and_ignore_local_exclude_every_edit() {
    table! {
        rules {"a": "ignore(\"set by the autoscaler\")", "b": "ignore-local"}
        {"a": 1},          {"a": 2}             => NoOp;
        {},                {"a": 1}             => NoOp;
        {"a": 1},          {}                   => NoOp;
        {"a": [{"x": 1}]}, {"a": [{"x": 2}, 3]} => NoOp;
        {"b": 1},          {"b": 2}             => NoOp;
        {"c": 1},          {"c": 2}             => Update;

        rules {"a": ["ignore", "set"]}
        {"a": [1, 2]}, {"a": [3]} => NoOp;

        rules {"a": "ignore-remote"}
        {"a": 1}, {"a": 2} => Update;
    }
}

#[test]
fn allow_extra_ignores_keys_that_only_the_old_value_has() {
    table! {
        rules {"tags": "allow-extra"}
        {"tags": {"a": 1, "b": 1}}, {"tags": {"a": 1}}  => NoOp;
        {"tags": {"a": {"b": 1}}},  {"tags": {"a": {}}} => NoOp;
        {"tags": {"a": 1}},         {"tags": {"a": 2}}  => Update;
        {"tags": {}},               {"tags": {"a": 1}}  => Update;
        {"tags": {"a": 1}},         {}                  => Update;
        {"tags": [1, 2]},           {"tags": [1]}       => Update;
    }
}

#[test]
fn ignore_keys_ignores_only_those_that_match() {
    table! {
        rules {"tags": "ignore-keys(\"aws:*\", \"owner\", \"*.io/*-id\")"}
        {"tags": {"aws:stack": 1}},      {"tags": {}}               => NoOp;
        {"tags": {"owner": 1}},          {"tags": {}}               => NoOp;
        {"tags": {"k8s.io/pod-id": 1}},  {"tags": {}}               => NoOp;
        {"tags": {"owners": 1}},         {"tags": {}}               => Update;
        {"tags": {"my-aws:stack": 1}},   {"tags": {}}               => Update;
        {"tags": {"k8s.io/pod": 1}},     {"tags": {}}               => Update;
        {"tags": {"k8s.com/pod-id": 1}}, {"tags": {}}               => Update;
        {"tags": {"aws:stack": 1}},      {"tags": {"aws:stack": 2}} => Update;
        {"tags": {}},                    {"tags": {"aws:stack": 1}} => Update;
    }
}

#[test]
fn hashed_compares_a_string_with_its_sha_256() {
    table! {
        rules {"a": "hashed"}
        {"a": "sha256:ba7816bf8f01cfea414140de5dae2223b00361a396177a9cb410ff61f20015ad"}, {"a": "abc"}
            => NoOp;
        {"a": "sha256:ba7816bf8f01cfea414140de5dae2223b00361a396177a9cb410ff61f20015ad"}, {"a": "abd"}
            => Update;

        rules {"a": ["hashed", "trim"]}
        {"a": "sha256:ba7816bf8f01cfea414140de5dae2223b00361a396177a9cb410ff61f20015ad"}, {"a": "abc"}
            => NoOp;

        rules {}
        {"a": "sha256:ba7816bf8f01cfea414140de5dae2223b00361a396177a9cb410ff61f20015ad"}, {"a": "abc"}
            => Update;
        {"a": {SECRET: "sha256:ba7816bf8f01cfea414140de5dae2223b00361a396177a9cb410ff61f20015ad"}},
        {"a": "abc"} => Update;
    }
}

#[test]
fn asset_compares_an_object_by_its_hash() {
    table! {
        rules {"code": "asset"}
        {"code": {"hash": "h", "path": "a"}}, {"code": {"hash": "h", "path": "b"}} => NoOp;
        {"code": {"hash": "h", "path": "a"}}, {"code": {"hash": "g", "path": "a"}} => Update;
        {"code": {"path": "a"}},              {"code": {"path": "b"}}              => Update;
        {"code": "a", "hash": "h"},           {"code": "b", "hash": "h"}           => Update;

        // One hash says nothing about the other side.
        rules {"code": "asset", "code.hash": "ignore"}
        {"code": {"hash": "h", "path": "a"}}, {"code": {"path": "b"}}              => Update;
        {"code": {"path": "a"}},              {"code": {"hash": "h", "path": "b"}} => Update;
    }
}

#[test]
fn secret_has_no_effect() {
    table! {
        rules {"a": "secret"}
        {"a": "x"}, {"a": "x"} => NoOp;
        {"a": "x"}, {"a": "y"} => Update;
    }
}

#[test]
fn a_scope_applies_to_a_value_that_the_rules_count_as_omitted() {
    table! {
        rules {"a": ["computed", "null-is-missing", "immutable"]}
        {"a": "x"},  {"a": null}           => NoOp;
        {"a": "x"},  {"a": {SECRET: null}} => NoOp;
        {"a": "x"},  {"a": ""}             => Replace;
        {"a": null}, {"a": "x"}            => Replace;

        rules {"a": ["backend-default(\"x\")", "empty-is-missing"]}
        {"a": "x"}, {"a": ""} => NoOp;
        {"a": "y"}, {"a": ""} => Update;

        rules {"a": ["write-only", "null-is-missing"]} for State
        {"a": null}, {"a": "x"}  => NoOp;
        {"a": "x"},  {"a": null} => Update;

        // An empty list, a null element and a written default are set.
        rules {"a": ["computed", "empty-is-missing", "set"]}
        {"a": [1]}, {"a": []} => Update;

        rules {"a[*]": ["computed", "null-is-missing"]}
        {"a": [1]}, {"a": [null]} => Update;

        rules {"a": ["computed", "default(30)"]}
        {"a": 60}, {"a": 30} => Update;
    }
}

#[test]
fn a_blank_is_set_if_the_scope_and_the_normalizer_are_in_different_rules() {
    table! {
        rules {"*": "allow-extra", "settings.banner": "empty-is-missing"} for State
        {"settings": {"banner": "Closed", "etag": "1"}}, {"settings": {"banner": ""}} => Update;

        rules {"token": "computed", "token.*": "null-is-missing"} for State
        {"token": {"expires": "2030-01-01", "id": 1}}, {"token": {"expires": null}} => Update;

        rules {"*": "empty-is-missing", "password": "write-only"}
        {"password": ""}, {"password": "p"} => Update;
    }
}

#[test]
fn the_scope_of_another_rule_excuses_no_member_against_a_default_document() {
    table! {
        rules {"*": "allow-extra", "a": ["json", "default(\"{}\")", "immutable"]}
        {"a": "{\"k\": 1}"}, {}          => Replace;
        {"a": "{\"k\": 1}"}, {"a": null} => Replace;
        {"a": "{\"k\": 1}"}, {"a": "{}"} => NoOp;
        {"a": "{ }"},        {}          => NoOp;

        rules {"a": ["default(\"{}\")", "json", "allow-extra", "immutable"]}
        {"a": "{\"k\": 1}"}, {} => NoOp;
    }
}

#[test]
fn arguments_pass_through_the_normalizers_before_them() {
    table! {
        rules {"a": ["integer", "optional(7)"], "b": ["duration", "backend-default(\"1h\")"], "c": ["optional(7)", "integer"]}
        {"a": "7"},           {} => NoOp;
        {"a": {SECRET: "7"}}, {} => NoOp;
        {"a": "8"},           {} => Update;
        {"b": "60m"},         {} => NoOp;
        {"b": "61m"},         {} => Update;
        {"c": "7"},           {} => Update;
    }
}

#[test]
fn an_omitted_map_of_ignored_keys_is_no_change() {
    table! {
        rules {"tags": ["ignore-keys(\"aws:*\")", "immutable"], "a.tags": ["ignore-keys(\"aws:*\")", "immutable"]}
        {"tags": {"aws:stack": 1}},            {} => NoOp;
        {"tags": {"aws:stack": 1, "team": 1}}, {} => Replace;
        {"a": {"tags": {"aws:stack": 1}}},     {} => Update;

        rules {"a": "allow-extra", "b": "ignore-keys(\"*\")"}
        {"a": {"team": 1}}, {} => Update;
        {"b": {"team": 1}}, {} => Update;
    }
}
