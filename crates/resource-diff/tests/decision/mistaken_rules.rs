//! A replacement never rests on a mistaken rule, and a real edit is not refused.
//!
//! The tables of refusals also have the rules that result from the remedy in the message.

const FOR_MEMBERS: &str = "word-for-elements";
const BAD_KEYS: &str = "key-not-unique";
const MISSPELLED: &str = "rule-misspelled";

#[test]
fn a_keyword_for_scalars_on_a_container_is_refused() {
    table! {
        rules {"env": ["string", "immutable"]}
        {"env": {"A": "1"}}, {"env": {"A": 1}}
            => Refused(FOR_MEMBERS), {"quotes": ["string", "env", "env.*"]};
        {"env": {SECRET: {"A": "1"}}}, {"env": {SECRET: {"A": 1}}}
            => Refused(FOR_MEMBERS), {"quotes": ["string", "env", "env.*"]};
        {"env": ["1"], "tag": 1},      {"env": [1], "tag": 2}      => Refused(FOR_MEMBERS);
        {"env": [{"A": "1"}]}, {"env": [{"A": 1}]}
            => Refused(FOR_MEMBERS), {"quotes": ["string", "env", "env.*.*"]};
        {"env": ["1", ["2"]]}, {"env": [1, [2]]}
            => Refused(FOR_MEMBERS), {"quotes": ["string", "env", "env.*", "env.*.*"]};

        rules {"env": ["string", "immutable"], "env.*": "string", "env.*.*": "string"}
        {"env": {SECRET: {"A": "1"}}}, {"env": {SECRET: {"A": 1}}} => NoOp;
        {"env": ["1", ["2"]]},         {"env": [1, [2]]}           => NoOp;

        rules {"env": ["trim", "case-insensitive", "immutable"]}
        {"env": [" a"]}, {"env": ["A"]}
            => Refused(FOR_MEMBERS), {"quotes": ["trim", "case-insensitive", "env", "env.*"]};

        rules {"env": "immutable", "env.*": ["trim", "case-insensitive"]}
        {"env": [" a"]}, {"env": ["A"]} => NoOp;

        rules {"env": ["keys-case-insensitive", "string", "immutable"]}
        {"env": {"a": "1"}}, {"env": {"A": 1}}
            => Refused(FOR_MEMBERS), {"quotes": ["string", "env", "env.*"]};

        rules {"env": ["keys-case-insensitive", "immutable"], "env.*": "string"}
        {"env": {"a": "1"}}, {"env": {"A": 1}} => NoOp;

        rules {"*": ["string", "immutable"]}
        {"env": ["1"]}, {"env": [1]} => Refused(FOR_MEMBERS), {"quotes": ["string", "env", "*.*"]};
        {"a": ["1"], "b": [["2"]]}, {"a": [1], "b": [[2]]}
            => Refused(FOR_MEMBERS), {"quotes": ["string", "a", "*.*", "*.*.*"]};
        {"zones": [1], "env": ["1"]}, {"zones": UNKNOWN, "env": [1]}
            => Refused(FOR_MEMBERS), {"quotes": ["string", "env", "*.*"]};

        rules {"p": ["json", "immutable"], "p.env": "string"}
        {"p": "{\"env\": [\"1\"]}"}, {"p": "{\"env\": [1]}"}
            => Refused(FOR_MEMBERS), {"quotes": ["string", "p.env", "p.env.*"]};
    }
}

#[test]
fn a_real_edit_under_a_keyword_for_scalars_still_replaces() {
    table! {
        rules {"env": ["string", "immutable"], "zone": "immutable"}
        {"env": {"A": "1", "B": "x"}}, {"env": {"A": 1, "B": "y"}}   => Replace;
        {"env": {"A": "1"}},           {"env": {"A": "1", "B": "2"}} => Replace;
        {"env": {"A": "1"}},           {"env": {"A": UNKNOWN}}       => NoOpOrReplace;
        {"env": ["1"], "zone": 1},     {"env": [1], "zone": 2}       => Replace;

        // The members have a keyword of their own.
        rules {"env": ["string", "immutable"], "env.*": "trim"}
        {"env": ["1"]}, {"env": [1]} => Replace;

        // Under a wildcard, only a type conversion is repaired.
        rules {"*": ["case-insensitive", "immutable"]}
        {"env": ["abc"]}, {"env": ["ABC"]} => Replace;

        rules {"a": "immutable", "a[*]": "trim"}
        {"a": [{"b": " x"}]}, {"a": [{"b": "x"}]} => Replace;

        // `trim` is meant for the text of the JSON.
        rules {"a": ["trim", "json", "immutable"]}
        {"a": {"b": " x"}}, {"a": {"b": "x"}} => Replace;

        rules {"*": ["string", "immutable"], "chart.values": "yaml"}
        {"chart": {"values": "debug: 'false'"}}, {"chart": {"values": "debug: false"}} => Replace;
    }
}

#[test]
fn a_reordered_list_with_absent_or_repeated_keys_is_refused() {
    table! {
        rules {"a": ["keyed(k)", "immutable"]}
        {"a": [{"k": 1, "v": 1}, {"k": 1, "v": 2}]}, {"a": [{"k": 1, "v": 2}, {"k": 1, "v": 1}]}
            => Refused(BAD_KEYS), {"quotes": ["a", "keyed", "set"]};
        {"a": [{"k": 1}, {"v": 1}, {"v": 2}]}, {"a": [{"k": 1}, {"v": 2}, {"v": 1}]} => Refused(BAD_KEYS);
        {"a": ["x", "y"]},                     {"a": ["y", "x"]}                     => Refused(BAD_KEYS);
        {"a": {SECRET: [{"v": 1}, {"v": 2}]}}, {"a": {SECRET: [{"v": 2}, {"v": 1}]}} => Refused(BAD_KEYS);

        rules {"a": ["set", "immutable"]}
        {"a": [{"k": 1, "v": 1}, {"k": 1, "v": 2}]}, {"a": [{"k": 1, "v": 2}, {"k": 1, "v": 1}]} => NoOp;

        // Only the old elements have the key.
        rules {"a": ["keyed(id)", "immutable"], "a[*].id": "computed"}
        {"a": [{"id": 1, "v": 1}, {"id": 2, "v": 2}]}, {"a": [{"v": 2}, {"v": 1}]} => Refused(BAD_KEYS);

        rules {"a": ["json", "keyed(k)", "immutable"]}
        {"a": "[{\"v\": 1}, {\"v\": 2}]"}, {"a": "[{\"v\": 2}, {\"v\": 1}]"} => Refused(BAD_KEYS);
    }
}

#[test]
fn a_real_edit_in_such_a_list_still_replaces() {
    table! {
        rules {"a": ["keyed(k)", "immutable"]}
        {"a": [{"k": 1, "v": 1}, {"k": 1, "v": 2}]}, {"a": [{"k": 1, "v": 2}, {"k": 1, "v": 1}, {"k": 2}]}
            => Replace;
        {"a": [{"k": 1}, {"v": 1}]}, {"a": [{"k": 1}, {"v": 2}]} => Replace;

        // Two elements with sound keys swap their values.
        rules {"a": "keyed(k)", "a[*].v": "immutable"}
        {"a": [{"k": 1, "v": 1}, {"k": 2, "v": 2}, {"v": 3}]},
        {"a": [{"k": 2, "v": 1}, {"k": 1, "v": 2}, {"v": 3}]} => Replace;

        // A wildcard also meets lists whose order matters.
        rules {"*": ["keyed(name)", "immutable"]}
        {"command": ["a", "b"]}, {"command": ["b", "a"]} => Replace;
    }
}

#[test]
fn an_unused_rule_that_misses_a_forcing_key_is_refused() {
    table! {
        rules {
            "*": "immutable", "partitons": "integer", "regioon": "mutable",
            "tgas": "mutable", "eTag": "ignore"
        }
        {"partitions": "3"}, {"partitions": 3}
            => Refused(MISSPELLED), {"quotes": ["partitons", "partitions", "immutable"]};
        {"region": 1}, {"region": 2} => Refused(MISSPELLED), {"quotes": ["regioon", "region", "immutable"]};
        {"tags": 1},   {"tags": 2}   => Refused(MISSPELLED), {"quotes": ["tgas", "tags", "immutable"]};
        {"etag": 1},   {"etag": 2}   => Refused(MISSPELLED), {"quotes": ["eTag", "etag", "immutable"]};

        rules {"*": "immutable", "zoen": "mutable", "max_node_count": "mutable"}
        {"zone": 1},         {"zone": 2}         => Refused(MISSPELLED);
        {"maxNodeCount": 1}, {"maxNodeCount": 2} => Refused(MISSPELLED);

        rules {"*": "immutable", "partitions": "integer", "tags": "mutable"}
        {"partitions": "3"}, {"partitions": 3} => NoOp;
        {"tags": 1},         {"tags": 2}       => Update;

        rules {"a": "immutable", "a.from": "integer", "a.env.*": "string", "a.ids[*]": "integer"}
        {"a": [{"from": "1"}]}, {"a": [{"from": 1}]}
            => Refused(MISSPELLED), {"quotes": ["a.from", "a[*].from", "immutable"]};
        {"a": [{"env": {"A": "1"}}]}, {"a": [{"env": {"A": 1}}]}
            => Refused(MISSPELLED), {"quotes": ["a.env.*", "a[*].env.*", "immutable"]};
        {"a": [{"ids": ["1"]}]}, {"a": [{"ids": [1]}]}
            => Refused(MISSPELLED), {"quotes": ["a.ids[*]", "a[*].ids[*]", "immutable"]};

        rules {"a": "immutable", "a[*].from": "integer", "a[*].env.*": "string", "a[*].ids[*]": "integer"}
        {"a": [{"from": "1", "env": {"A": "1"}, "ids": ["1"]}]},
        {"a": [{"from": 1,   "env": {"A": 1},   "ids": [1]}]} => NoOp;

        rules {"a": "immutable", "a.b.c": "mutable"}
        {"a": {"b.c": 1}}, {"a": {"b.c": 2}}
            => Refused(MISSPELLED), {"quotes": ["a.b.c", "a[\"b.c\"]", "immutable"]};

        rules {"a": "immutable", "a[\"b.c\"]": "mutable"}
        {"a": {"b.c": 1}}, {"a": {"b.c": 2}} => Update;
    }
}

#[test]
fn a_real_edit_beside_a_similar_rule_still_replaces() {
    table! {
        rules {"*": "immutable", "szie": "integer"}
        {"size": "3"}, {"size": 4} => Replace;

        // The changed key has a rule of its own, or the similar rule has a key of its own.
        rules {"*": "immutable", "form": "immutable", "from": "mutable"}
        {"form": 1}, {"form": 2} => Replace;

        rules {"*": "immutable", "httpPort": "mutable", "httpsPort": "integer"}
        {"httpsPort": 1}, {"httpsPort": 2} => Replace;

        rules {"a": "immutable", "a.log.*": "mutable", "a[\"log.*\"]": "immutable"}
        {"a": {"log.dir": 1}}, {"a": {"log.dir": 2}} => Replace;

        rules {"*": "immutable", "from": "mutable"}
        {"form": 1, "from": 1}, {"form": 2, "from": 1} => Replace;

        // These are different keys.
        rules {"*": "immutable", "tags": "mutable", "etag": "ignore", "state": "ignore", "s3key": "ignore"}
        {"tag": 1},   {"tag": 2}   => Replace;
        {"stage": 1}, {"stage": 2} => Replace;
        {"skey": 1},  {"skey": 2}  => Replace;

        // A correct rule for elements matches nothing while the list is empty.
        rules {"*": "immutable", "zones[*]": "mutable"}
        {"zones": []}, {} => Replace;
    }
}

#[test]
fn a_mistake_that_decides_the_certainty_or_order_of_a_replacement_is_refused() {
    table! {
        rules {"env": ["string", "immutable"], "zone": "immutable"}
        {"env": ["1"], "zone": "a"}, {"env": [1], "zone": UNKNOWN} => Refused(FOR_MEMBERS);

        rules {"env": ["string", "immutable", "delete-first"], "zone": "immutable"}
        {"env": ["1"], "zone": "a"}, {"env": [1], "zone": "b"} => Refused(FOR_MEMBERS);
        {"env": ["1"], "zone": "a"}, {"env": [2], "zone": "b"} => Replace, {"deleteBeforeReplace": true};

        rules {"env": ["string", "immutable"], "env.A": "delete-first"}
        {"env": {"A": "1", "B": [1]}}, {"env": {"A": 1, "B": [2]}}
            => Refused(FOR_MEMBERS), {"quotes": ["string", "env", "env.*", "env.*.*"]};

        rules {"env": "immutable", "env.A": "delete-first", "env.*": "string", "env.*.*": "string"}
        {"env": {"A": "1", "B": [1]}}, {"env": {"A": 1, "B": [2]}} => Replace, {"deleteBeforeReplace": false};
    }
}

#[test]
fn of_several_suspect_rules_the_error_names_the_one_that_matters() {
    table! {
        rules {"*": ["string", "immutable"], "tgas": "mutable"}
        {"tags": ["a"]}, {"tags": ["b"]} => Refused(MISSPELLED);

        rules {"*": "immutable", "a": ["string", "delete-first"], "b": "trim", "c": "integer"}
        {"a": ["1"], "b": ["x"], "c": [1]}, {"a": [1], "b": ["y"], "c": [2]}
            => Refused(FOR_MEMBERS), {"quotes": ["string", "a", "a.*"]};
    }
}

#[test]
fn a_mistake_that_forces_nothing_is_accepted() {
    table! {
        rules {"env": "string", "a": "keyed(k)", "szie": "integer"}
        {"env": ["1"]},              {"env": [1]}                => Update;
        {"a": [{"v": 1}, {"v": 2}]}, {"a": [{"v": 2}, {"v": 1}]} => Update;
        {"size": "3"},               {"size": 3}                 => Update;
    }
}
