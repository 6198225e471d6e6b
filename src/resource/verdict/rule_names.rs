//! Lists the names under which a rule set may have the rules of one resource, most specific first.
//!
//! ```text
//! resource                        also selected by
//! module.a["eu"].aws_vpc.b[0]     module.a["eu"].aws_vpc.b, module.a.aws_vpc.b
//! aws:lambda/function:Function    aws:lambda:Function
//! kubernetes:apps/v1:Deployment   Deployment, and the token of any version
//! ```

use crate::model::address::{instance_keys, without_instances, without_outer_modules};
use crate::providers::quirks::short_type;
use resource_diff::rules::{ANY_TYPE, RuleTable, names};

/// The names in `set` that select a resource.
pub fn names_of<'s>(set: &'s RuleTable, address: Option<&str>, types: &[impl AsRef<str>]) -> Vec<&'s str> {
    let by_address = address.map_or_default(|address| address_names(set, address));
    let by_type = types.iter().flat_map(|r#type| type_names(set, r#type.as_ref()));

    let mut all = Vec::new();
    for name in by_address.into_iter().chain(by_type) {
        if !all.contains(&name) {
            all.push(name);
        }
    }
    all
}

pub fn address_names<'s>(set: &'s RuleTable, address: &str) -> Vec<&'s str> {
    if !address.contains('[') || set.types.is_empty() {
        return Vec::from_iter(listed(set, address));
    }

    let own_key = instance_keys(address).pop().filter(|key| key.end == address.len());
    let block = own_key.map_or(address, |key| &address[..key.start]);
    [address, block, &without_instances(address)].into_iter().filter_map(|name| listed(set, name)).collect()
}

/// The addresses that omit some outer modules of a resource. Only their `secret` rules apply to it.
pub fn relative_names<'s>(set: &'s RuleTable, address: &str) -> Vec<&'s str> {
    if set.types.is_empty() {
        return Vec::new();
    }
    without_outer_modules(address).iter().flat_map(|relative| address_names(set, relative)).collect()
}

pub fn type_names<'s>(set: &'s RuleTable, r#type: &str) -> Vec<&'s str> {
    let mut all = Vec::from_iter(listed(set, r#type));
    if !r#type.contains(':') {
        return all;
    }

    let short = short_type(r#type);
    all.extend(names(set).filter(|name| *name != r#type && short_type(name) == short));

    // Like kubectl, accept a kind in any letter case.
    if let Some((_, kind)) = r#type.strip_prefix("kubernetes:").and_then(|rest| rest.rsplit_once(':')) {
        all.extend(names(set).filter(|name| name.eq_ignore_ascii_case(kind)));
    }
    all
}

/// Whether a name that does not select a manifest was probably meant to: one of its words is nearly the kind, and each other
/// word fits the API version. `Service.serving.knative.dev` does not mean the built-in `Service`.
pub fn nearly_names(name: &str, token: &str) -> bool {
    let (name, token) = (name.to_lowercase(), token.to_lowercase());
    let Some((api, kind)) = token.rsplit_once(':') else { return false };

    let fits_api = |word: &str| {
        let is_version =
            word.strip_prefix('v').is_some_and(|rest| rest.starts_with(|first: char| first.is_ascii_digit()));
        is_version || words(api).chain(API_WORDS).any(|known| is_typo_of(word, known))
    };
    let is_kind = |word: &str| is_form_of(word, kind, is_typo_of);
    words(&name).any(is_kind) && words(&name).all(|word| is_kind(word) || fits_api(word))
}

/// Whether a word of a name is exactly the kind, or its plural.
pub fn spells_kind(name: &str, token: &str) -> bool {
    let (name, token) = (name.to_lowercase(), token.to_lowercase());
    let kind = token.rsplit(':').next().unwrap_or_default();
    words(&name).any(|word| is_form_of(word, kind, str::eq))
}

/// Whether a word or its singular is the kind, by a test.
fn is_form_of(word: &str, kind: &str, is_same: fn(&str, &str) -> bool) -> bool {
    let singulars = [word.strip_suffix('s'), word.strip_suffix("es")].into_iter().flatten();
    let ends_in_y = word.strip_suffix("ies").is_some_and(|stem| kind.strip_suffix('y') == Some(stem));
    ends_in_y || singulars.chain([word]).any(|form| is_same(form, kind))
}

/// They may accompany any kind.
const API_WORDS: [&str; 3] = ["k8s", "io", "api"];

fn words(name: &str) -> impl Iterator<Item = &str> {
    name.split(['/', ':', '.']).filter(|word| !word.is_empty())
}

/// Two edits in a short word often give another kind, as in `TCPRoute` and `UDPRoute`.
fn is_typo_of(word: &str, meant: &str) -> bool {
    let allowed = match meant.len() {
        0..4 => 0,
        4..10 => 1,
        _ => 2,
    };
    word.len().abs_diff(meant.len()) <= allowed && strsim::osa_distance(word, meant) <= allowed
}

fn listed<'s>(set: &'s RuleTable, name: &str) -> Option<&'s str> {
    set.named(name).next().map(|rules| rules.name.as_str()).filter(|name| *name != ANY_TYPE)
}
