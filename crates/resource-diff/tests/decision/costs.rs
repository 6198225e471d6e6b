//! The keywords that choose between an update and a replacement.

#[test]
fn mutable_and_changes_id_update() {
    table! {
        rules {"a": "mutable", "b": "changes-id", "c.id": "changes-id"}
        {"a": 1}, {"a": 2}         => Update;
        {"b": 1}, {"b": 2}         => Update;
        {},       {"c": {"id": 1}} => Update;
    }
}

#[test]
fn immutable_replaces_for_any_change() {
    table! {
        rules {"a": "immutable"}
        {"a": 1},               {"a": 1}               => NoOp;
        {"a": 1},               {"a": 2}               => Replace;
        {},                     {"a": 1}               => Replace;
        {"a": 1},               {}                     => Replace;
        {"a": {"b": [1]}},      {"a": {"b": [2]}}      => Replace;
        {"a": 1, "other": 1},   {"a": 1, "other": 2}   => Update;
    }
}

#[test]
fn increase_only_replaces_for_a_decrease() {
    table! {
        rules {"size": "increase-only"}
        {"size": 9},   {"size": 10}   => Update;
        {"size": 10},  {"size": 9}    => Replace;
        {"size": -2},  {"size": -1.5} => Update;
        {"size": "9"}, {"size": "10"} => Update;
        {"size": "9"}, {"size": 9}    => Update;
        // Setting a value is an increase, and unsetting it is a decrease.
        {},            {"size": 1}    => Update;
        {"size": 1},   {}             => Replace;
    }
}

#[test]
fn decrease_only_replaces_for_an_increase() {
    table! {
        rules {"size": "decrease-only"}
        {"size": 10}, {"size": 9}  => Update;
        {"size": 9},  {"size": 10} => Replace;
        {},           {"size": 1}  => Replace;
        {"size": 1},  {}           => Update;
    }
}

#[test]
fn a_normalizer_of_sizes_times_or_versions_gives_the_order() {
    table! {
        rules {"a": ["quantity", "increase-only"]}
        {"a": "900Mi"}, {"a": "1Gi"}    => Update;
        {"a": "1Gi"},   {"a": "900Mi"}  => Replace;
        {"a": "1Gi"},   {"a": "1024Mi"} => NoOp;

        rules {"a": ["duration", "decrease-only"]}
        {"a": "1h"},  {"a": "59m"} => Update;
        {"a": "59m"}, {"a": "1h"}  => Replace;

        rules {"a": ["semver", "increase-only"]}
        {"a": "1.9"},  {"a": "1.10"} => Update;
        {"a": "1.10"}, {"a": "1.9"}  => Replace;
    }
}

#[test]
fn a_missing_value_counts_as_its_default() {
    table! {
        rules {"size": ["default(10)", "increase-only"]}
        {},             {"size": 20} => Update;
        {},             {"size": 5}  => Replace;
        {"size": 5},    {}           => Update;
        {"size": 20},   {}           => Replace;
        {"size": null}, {"size": 20} => Update;

        rules {"size": ["null-is-missing", "increase-only"]}
        {"size": null}, {"size": 1}    => Update;
        {"size": 1},    {"size": null} => Replace;

        rules {"size": ["empty-is-missing", "increase-only"]}
        {"size": ""}, {"size": 1}  => Update;
        {"size": []}, {"size": 1}  => Update;
        {"size": 1},  {"size": ""} => Replace;
    }
}

#[test]
fn a_direction_applies_to_each_nested_number() {
    table! {
        rules {"limits": "increase-only"}
        {"limits": {"a": 1, "b": 1}}, {"limits": {"a": 2, "b": 1}} => Update;
        {"limits": {"a": 1, "b": 1}}, {"limits": {"a": 2, "b": 0}} => Replace;
        {"limits": [1]},              {"limits": [1, 1]}           => Update;
        {"limits": [1, 1]},           {"limits": [1]}              => Replace;
    }
}

#[test]
fn a_block_that_changes_as_a_whole_has_the_strongest_cost_inside_it() {
    table! {
        rules {"disk.zone": "immutable", "disk.label": "mutable"}
        {},                      {"disk": {"zone": "a"}}  => Replace;
        {"disk": {"zone": "a"}}, {}                       => Replace;
        {"disk": {"zone": "a"}}, {"disk": null}           => Replace;
        {"disk": "none"},        {"disk": {"zone": "a"}}  => Replace;
        {},                      {"disk": {"label": "a"}} => Update;
        {},                      {"disk": {}}             => Update;

        rules {"disks[*].zone": "immutable"}
        {"disks": []},              {"disks": [{"zone": "a"}]}  => Replace;
        {"disks": [{"zone": "a"}]}, {"disks": []}               => Replace;
        {"disks": []},              {"disks": [{"label": "a"}]} => Update;

        rules {"disk": "immutable", "disk.label": "mutable"}
        {}, {"disk": {"label": "a"}} => Replace;
    }
}

#[test]
fn adding_a_block_increases_its_numbers_and_removing_it_decreases_them() {
    table! {
        rules {"disk.size": "increase-only"}
        {},                    {"disk": {"size": 1}} => Update;
        {"disk": {"size": 1}}, {}                    => Replace;
        {"disk": {"size": 1}}, {"disk": "none"}      => Replace;
        {},                    {"disk": {"size": UNKNOWN}} => Update;

        rules {"disk.size": "decrease-only"}
        {},                    {"disk": {"size": 1}} => Replace;
        {"disk": {"size": 1}}, {}                    => Update;
        {"disk": {"size": {ENCRYPTED: "x"}}}, {}     => Update;

        rules {"disk.size": ["default(10)", "increase-only"]}
        {},                     {"disk": {"size": 20}} => Update;
        {},                     {"disk": {"size": 5}}  => Replace;
        {"disk": {"size": 5}},  {}                     => Update;
        {"disk": {"size": 20}}, {}                     => Replace;
    }
}

#[test]
fn an_unset_value_in_an_added_or_removed_block_forces_nothing() {
    table! {
        rules {"disk.kind": ["default(\"ssd\")", "immutable"]}
        {},                        {"disk": {"kind": "ssd"}} => Update;
        {"disk": {"kind": "ssd"}}, {}                        => Update;
        {"disk": {"kind": "ssd"}}, {"disk": null}            => Update;
        {},                        {"disk": {"kind": "hdd"}} => Replace;
        {},                        {"disk": {"kind": []}}    => Replace;

        rules {"disk.kind": ["default(\"ssd\")", "case-insensitive", "immutable"]}
        {}, {"disk": {"kind": "SSD"}} => Update;

        rules {"disk.kind": ["empty-is-missing", "immutable"]}
        {}, {"disk": {"kind": ""}}    => Update;
        {}, {"disk": {"kind": null}}  => Update;
        {}, {"disk": {"kind": []}}    => Update;
        {}, {"disk": {"kind": {}}}    => Update;
        {}, {"disk": {"kind": ["a"]}} => Replace;
        {}, {"disk": {"kind": "a"}}   => Replace;

        rules {"disk.kind": ["optional(\"ssd\")", "immutable"]}
        {"disk": {"kind": "ssd"}}, {} => Update;
        {"disk": {"kind": "hdd"}}, {} => Replace;

        // An element is never missing.
        rules {"zones[*]": ["empty-is-missing", "immutable"]}
        {}, {"zones": [""]} => Replace;
    }
}

#[test]
fn version_prefix_orders_versions_by_their_numbers() {
    table! {
        rules {"a": ["version-prefix", "increase-only"]}
        {"a": "14.9"},    {"a": "14.10"}    => Update;
        {"a": "14.10"},   {"a": "14.9"}     => Replace;
        {"a": "22.04"},   {"a": "22.10"}    => Update;
        {"a": "8.0.35"},  {"a": "8.1"}      => Update;
        {"a": "1.2.3"},   {"a": "1.2.3.4"}  => Update;
        {"a": "8.0.35"},  {"a": 8.0}        => Update;
        {"a": "8.1.5"},   {"a": "8.0"}      => Replace;
        {"a": "8.0.r9"},  {"a": "8.0.r10"}  => Refused("not-a-number");

        rules {"a": ["version-prefix", "increase-only"]} for State
        {"a": "8.0.36"}, {"a": "8.0"} => NoOp;
        {"a": "5.7"},    {"a": 8}     => Update;

        rules {"a": ["version-prefix", "decrease-only"]}
        {"a": "14"}, {"a": "14.0"} => Update;

        rules {"a": ["version-prefix", "semver", "increase-only"]}
        {"a": "1.10.0-rc.1"}, {"a": "1.10.0"} => Update;
    }
}

#[test]
fn a_version_that_is_a_number_may_have_lost_a_zero() {
    table! {
        rules {"a": ["version-prefix", "increase-only"]}
        {"a": "1.30"},   {"a": 1.3}    => Update;
        {"a": "1.29"},   {"a": 1.3}    => Update;
        {"a": "1.29.4"}, {"a": 1.3}    => Update;
        {"a": 1.9},      {"a": "1.10"} => Update;
        {"a": "1.31"},   {"a": 1.3}    => Replace;
        {"a": "1.30"},   {"a": "1.3"}  => Replace;

        rules {"a": ["version-prefix", "string", "increase-only"]}
        {"a": "1.29"}, {"a": 1.3} => Update;
    }
}
