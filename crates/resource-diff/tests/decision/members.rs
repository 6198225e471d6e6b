//! The cost of a block that is set or removed as a whole.

#[test]
fn a_member_of_an_added_or_removed_block_costs_what_it_would_cost_alone() {
    table! {
        rules {"users[*].id": ["computed", "immutable"]}
        {"users": [{"name": "a", "id": 1}]}, {"users": []}                       => Update;
        {"users": []},                       {"users": [{"name": "a", "id": 1}]} => Replace;

        rules {"a.*": "immutable", "a.note": "ignore", "a.pin": "write-only", "a.tier": "backend-default(1)"}
        {},                 {"a": {"note": 1}} => Update;
        {},                 {"a": {"pin": 1}}  => Refused("write-only-added");
        {"a": {"pin": 1}},  {}                 => Replace;
        {"a": {"tier": 1}}, {}                 => Update;
        {"a": {"tier": 2}}, {}                 => Replace;

        rules {"a.b": "computed", "a.b.c": "immutable", "tags": "ignore-keys(\"sys*\")", "tags.*": "immutable"}
        {"a": {"b": {"c": 1}}}, {} => Update;
        {"tags": {"sys": 1}},   {} => NoOp;
        {"tags": {"own": 1}},   {} => Replace;

        // In JSON, a null member is a value, and so is a key with two underscores.
        rules {"a.*": "immutable"}
        {},                   {"a": {"k": null}} => Replace;
        {"a": {"k": null}},   {}                 => Replace;
        {"a": {"__meta": 1}}, {}                 => Replace;

        rules {"disk.size": "increase-only"}
        {"disk": null},        {"disk": {"size": 1}} => Update;
        {"disk": {"size": 1}}, {"disk": null}        => Replace;
    }
}

#[test]
fn a_keyword_for_every_extra_key_does_not_excuse_the_members_of_a_removed_block() {
    table! {
        rules {"a": "keyed(name)", "a[*]": "allow-extra", "a[*].name": "immutable"} for State
        {"a": [{"name": "x", "id": 1}, {"name": "y", "id": 2}]}, {"a": [{"name": "x"}]} => Replace;

        rules {"a": "keyed(name)", "a[*]": "allow-extra", "a[*].*": "immutable"} for State
        {"a": [{"name": "x", "id": 1}]}, {"a": [{"name": "x"}]} => NoOp;

        rules {"a": ["keyed(name)", "computed"], "a[*].name": "immutable"}
        {"a": [{"name": "x"}, {"name": "y"}]}, {"a": [{"name": "x"}]} => Replace;

        rules {"*": "allow-extra", "a.key": "immutable", "b": "ignore-keys(\"*\")", "b.key": "immutable"}
        {"a": {"key": 1}}, {} => Replace;
        {"b": {"key": 1}}, {} => Replace;
    }
}

#[test]
fn a_scope_that_a_member_inherits_does_not_excuse_it() {
    table! {
        rules {"a": "computed", "a.key": "immutable", "b": "write-only", "b.key": "immutable"}
        {"a": {"key": 1}}, {"a": null}       => Replace;
        {"b": null},       {"b": {"key": 1}} => Replace;

        rules {"a": ["one-or-many", "computed"], "a[*].kind": "immutable"} for State
        {"a": {"kind": 1}}, {"a": []} => Replace;
    }
}

#[test]
fn an_unset_block_counts_the_computed_members_that_it_sets() {
    table! {
        rules {"a.b": "optional({})", "a.b.zone": ["computed", "immutable"]}
        {},                        {"a": {"b": {"zone": 1}}} => Replace;
        {"a": {"b": {"zone": 1}}}, {}                        => Update;
    }
}

#[test]
fn the_members_of_a_parsed_string_count() {
    table! {
        rules {"a": ["json", "one-or-many"], "a[*].path": "immutable", "a[*].id": ["computed", "immutable"]}
        {},                     {"a": "{\"path\": 1}"}           => Replace;
        {"a": "{\"path\": 1}"}, {}                               => Replace;
        {"a": "{\"id\": 1}"},   {}                               => Update;
        {},                     {"a": {SECRET: "{\"path\": 1}"}} => Replace;

        rules {"a.config": ["json", "default(\"{}\")", "immutable"]}
        {}, {"a": {"config": "{\"mode\": 1}"}} => Replace;
        {}, {"a": {"config": "{ }"}}           => Update;

        // Between two secret strings, an unchanged immutable key does not force replacement.
        rules {"a": "json", "a.user": "immutable"}
        {"a": {SECRET: "{\"user\": 1, \"pin\": 1}"}}, {"a": {SECRET: "{\"user\": 1, \"pin\": 2}"}} => Update;
    }
}

#[test]
fn a_single_value_is_added_or_removed_as_an_element() {
    table! {
        rules {"a": "one-or-many", "a[*]": ["default(5)", "immutable"]}
        {}, {"a": 5}       => Replace;
        {}, {"a": ""}      => Update;
        {}, {"a": UNKNOWN} => NoOpOrUpdate;

        rules {"a": "one-or-many", "a[*].id": ["computed", "immutable"], "a[*].kind": "immutable", "a.kind": "mutable"}
        {"a": {"id": 1}},   {"a": {SECRET: []}} => Update;
        {"a": {"kind": 1}}, {}                  => Update;

        rules {"*.*": "string", "*.*.*": "string", "a": "one-or-many", "a[*].b": "one-or-many", "a[*].b[*].c": "immutable"}
        {}, {"a": {"b": {"c": 1}}} => Replace;
    }
}

#[test]
fn optional_excuses_no_element() {
    table! {
        rules {"a[*]": ["optional(7)", "immutable"]}
        {"a": [7]}, {"a": []}      => Replace;
        {"a": [7]}, {}             => Replace;
        {"a": [7]}, {"a": UNKNOWN} => NoOpOrReplace;
    }
}
