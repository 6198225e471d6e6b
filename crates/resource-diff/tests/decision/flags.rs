//! The keywords `unique`, `delete-first` and `stable`.

#[test]
fn delete_first_applies_only_if_that_property_forces_the_replacement() {
    table! {
        rules {"name": ["immutable", "delete-first"], "zone": "immutable", "label": "delete-first"}
        {"name": "a"},           {"name": "b"}           => Replace, {"deleteBeforeReplace": true};
        {"name": {"id": "a"}},   {"name": {"id": "b"}}   => Replace, {"deleteBeforeReplace": true};
        {"name": 1, "zone": 1},  {"name": 2, "zone": 2}  => Replace, {"deleteBeforeReplace": true};
        {"name": 1, "zone": 1},  {"name": 1, "zone": 2}  => Replace, {"deleteBeforeReplace": false};
        {"label": 1, "zone": 1}, {"label": 2, "zone": 2} => Replace, {"deleteBeforeReplace": false};
        {"label": 1},            {"label": 2}            => Update,  {"deleteBeforeReplace": false};
        {"name": "a"},           {"name": UNKNOWN}       => NoOpOrReplace, {"deleteBeforeReplace": true};

        rules {"a.name": ["immutable", "delete-first"], "a.zone": "immutable"}
        {"a": {SECRET: {"name": 1}}}, {"a": {SECRET: {"name": 2}}} => Replace, {"deleteBeforeReplace": true};
        {"a": {SECRET: {"zone": 1}}}, {"a": {SECRET: {"zone": 2}}} => Replace, {"deleteBeforeReplace": false};
        {},                           {"a": {"name": 1}}           => Replace, {"deleteBeforeReplace": true};
        {"a": {"name": 1}},           {}                           => Replace, {"deleteBeforeReplace": true};
        {"a": {"name": 1}},           {"a": UNKNOWN}               => NoOpOrReplace, {"deleteBeforeReplace": true};
        {"a": {"zone": 1}},           {}                           => Replace, {"deleteBeforeReplace": false};

        rules {"a": "keyed(id)", "a[*].id": "immutable", "a[*].ip": ["immutable", "delete-first"], "a[*].zone": "immutable"}
        {"a": [{"id": 1, "ip": 1}]}, {"a": [{"id": 2, "ip": 2}]}            => Replace, {"deleteBeforeReplace": true};
        {"a": [{"id": 1, "ip": 1}]}, {"a": [{"id": 2, "ip": 1, "zone": 1}]} => Replace, {"deleteBeforeReplace": false};
    }
}

#[test]
fn unique_deletes_first_if_the_new_inputs_set_it_or_it_forces_the_replacement() {
    table! {
        rules {"name": ["immutable", "unique"], "zone": "immutable", "label": "unique"}
        {"name": 1, "zone": 1},  {"name": 1, "zone": 2}        => Replace, {"deleteBeforeReplace": true};
        {"name": 1},             {}                            => Replace, {"deleteBeforeReplace": true};
        {"label": 1, "zone": 1}, {"label": 2, "zone": 2}       => Replace, {"deleteBeforeReplace": true};
        {"zone": 1},             {"label": UNKNOWN, "zone": 2} => Replace, {"deleteBeforeReplace": true};
        {"label": 1},            {"label": 2}                  => Update,  {"deleteBeforeReplace": false};
        {"zone": 1},             {"zone": 2}                   => Replace, {"deleteBeforeReplace": false};
        {"label": 1, "zone": 1}, {"zone": 2}                   => Replace, {"deleteBeforeReplace": false};
        {"zone": 1},             {"label": null, "zone": 2}    => Replace, {"deleteBeforeReplace": false};
        {"zone": 1},             {"label": [], "zone": 2}      => Replace, {"deleteBeforeReplace": false};

        rules {"zone": "immutable", "a": "json", "a.ips[*]": "unique", "b": "one-or-many", "b[*].id": "unique"}
        {"zone": 1}, {"zone": 2, "a": {"ips": [1]}}           => Replace, {"deleteBeforeReplace": true};
        {"zone": 1}, {"zone": 2, "a": {SECRET: {"ips": [1]}}} => Replace, {"deleteBeforeReplace": true};
        {"zone": 1}, {"zone": 2, "a": "{\"ips\": [1]}"}       => Replace, {"deleteBeforeReplace": true};
        {"zone": 1}, {"zone": 2, "b": {"id": 1}}              => Replace, {"deleteBeforeReplace": true};
        {"zone": 1}, {"zone": 2, "a": {"ips": [], "x": 1}}    => Replace, {"deleteBeforeReplace": false};
    }
}

#[test]
fn stables_are_the_stable_keys_that_do_not_change() {
    table! {
        rules {"name": "stable", "arn": "stable"}
        {"name": 1, "arn": 1, "a": 1}, {"name": 1, "arn": 1, "a": 2} => Update, {"stables": ["arn", "name"]};
        {"name": 1, "arn": 1},         {"name": 2, "arn": 1}         => Update, {"stables": ["arn"]};
        {"name": 1},                   {}                            => Update, {"stables": []};
        {},                            {"name": 1}                   => Update, {"stables": []};

        rules {"arn": "stable"} for State
        {"arn": 1, "url": 1}, {} => NoOp, {"stables": ["arn"]};

        rules {"*": "stable"}
        {"a": 1, "b": 1}, {"a": 1, "b": 2} => Update, {"stables": ["a"]};
    }
}

#[test]
fn a_computed_stable_key_is_listed_although_neither_document_has_it() {
    table! {
        rules {"id": ["computed", "stable"]}
        {},        {}        => NoOp,   {"stables": ["id"]};
        {"id": 1}, {}        => NoOp,   {"stables": ["id"]};
        {},        {"id": 1} => Update, {"stables": []};
        {"id": 1}, {"id": 2} => Update, {"stables": []};

        rules {"name": "stable", "url": "computed", "spec.id": ["computed", "stable"]}
        {}, {} => NoOp, {"stables": []};
    }
}
