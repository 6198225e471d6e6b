//! A misspelled rule that would force replacement must not let a change pass as an update.

const MISSPELLED: &str = "rule-misspelled";

#[test]
fn one_typo_in_a_key_is_refused() {
    table! {
        rules {"regoin": "immutable"}
        {"region": 1}, {"region": 2} => Refused(MISSPELLED), {"quotes": ["regoin", "region", "mutable"]};
        {"region": 1}, {"region": 1} => NoOp;
        {"other": 1},  {"other": 2}  => Update;

        rules {"node_pool": "immutable", "zone": "increase-only", "stage": "immutable", "ttl": "immutable"}
        {"nodePool": 1}, {"nodePool": 2} => Refused(MISSPELLED);
        {"zones": 1},    {"zones": 2}    => Refused(MISSPELLED);
        {"state": 1},    {"state": 2}    => Refused(MISSPELLED);
        {"tlt": 1},      {"tlt": 2}      => Refused(MISSPELLED);
    }
}

#[test]
fn short_and_numbered_keys_are_not_typos_of_each_other() {
    table! {
        rules {"min": "immutable", "ipv4": "immutable"}
        {"mix": 1},  {"mix": 2}  => Update;
        {"ipv6": 1}, {"ipv6": 2} => Update;
    }
}

#[test]
fn a_typo_is_found_at_any_depth() {
    table! {
        rules {"disks": "keyed(name)", "disks[*].szie": "immutable"}
        {"disks": [{"name": "a", "size": 1}]}, {"disks": [{"name": "a", "size": 2}]}
            => Refused(MISSPELLED), {"quotes": ["disks[*].szie", "disks[*].size", "mutable"]};
        {},                       {"disks": [{"size": 1}]}  => Refused(MISSPELLED);
        {"disks": [{"size": 1}]}, {}                        => Refused(MISSPELLED);
        {"other": [{"size": 1}]}, {"other": [{"size": 2}]}  => Update;

        rules {"dsik.size": "immutable"}
        {"disk": {"size": 1}}, {"disk": {"size": 2}} => Refused(MISSPELLED);
        {"disk": {"tag": 1}},  {"disk": {"tag": 2}}  => Update;

        // Only one key of the rule may have a typo.
        rules {"disk.zone": "immutable"}
        {"disk": {"name": 1}},  {"disk": {"name": 2}}  => Update;
        {"disks": {"zoen": 1}}, {"disks": {"zoen": 2}} => Update;
        {"name": {"disk": 1}},  {"name": {"disk": 2}}  => Update;
    }
}

#[test]
fn missing_quotes_are_refused() {
    table! {
        rules {"config.sasl.login": "immutable"}
        {"config": {"sasl.login": 1}}, {"config": {"sasl.login": 2}}
            => Refused(MISSPELLED), {"quotes": ["config.sasl.login", "config[\"sasl.login\"]", "mutable"]};
        {"config": {"sasl.user": 1}}, {"config": {"sasl.user": 2}}  => Update;
        {"other": {"sasl.login": 1}}, {"other": {"sasl.login": 2}}  => Update;
        {"config": {"sasl": {"login": {"a.login": 1}}}}, {"config": {"sasl": {"login": {"a.login": 2}}}}
            => Replace;

        rules {"config.sasl.*": "immutable"}
        {"config": {"sasl.login.class": 1}}, {"config": {"sasl.login.class": 2}}
            => Refused(MISSPELLED), {"quotes": ["config.sasl.*", "config[\"sasl.*\"]", "mutable"]};

        rules {"a.b.c.d.e": "immutable"}
        {"a.b": {"c.d": {"e": 1}}}, {"a.b": {"c.d": {"e": 2}}}
            => Refused(MISSPELLED), {"quotes": ["a.b.c.d.e", "[\"a.b\"][\"c.d\"].e", "mutable"]};

        rules {"set.hosts[0].name": "immutable"}
        {"set": {"hosts[0].name": 1}}, {"set": {"hosts[0].name": 2}} => Refused(MISSPELLED);

        rules {"config": "mutable", "config.sasl": "immutable"}
        {"config": {"sasl.login": 1}}, {"config": {"sasl.login": 2}} => Update;
    }
}

#[test]
fn a_similar_key_is_accepted_if_the_rule_hides_no_replacement() {
    table! {
        rules {"zone": "immutable", "zones": "mutable"}
        {"zones": 1}, {"zones": 2} => Update;

        rules {"zone": "immutable", "*": "immutable"}
        {"zones": 1}, {"zones": 2} => Replace;

        rules {"zone": "immutable", "zones": "ignore"}
        {"zones": 1, "tag": 1}, {"zones": 2, "tag": 2} => Update;

        rules {"zone": "integer"}
        {"zones": 1}, {"zones": 2} => Update;

        rules {"zone": "immutable", "*": "mutable"}
        {"zones": 1}, {"zones": 2} => Refused(MISSPELLED);
    }
}

#[test]
fn a_rule_that_matches_in_either_document_is_not_misspelled() {
    table! {
        rules {"zone": "immutable", "name": "immutable"}
        {"zone": 1, "zones": 1}, {"zone": 1, "zones": 2} => Update;
        {"zone": 1, "zones": 1}, {"zones": 2}            => Replace;

        rules {"disk.zone": "immutable"}
        {"disk": {"zone": 1}, "disks": {"zone": 1}}, {"disks": {"zone": 2}} => Replace;
    }
}

#[test]
fn a_typo_is_found_for_an_empty_value() {
    table! {
        rules {"zoens": "immutable"}
        {}, {"zones": []} => Refused(MISSPELLED);
    }
}
