//! The tables in `data/sensitive/`.

use super::names::{fold_name, is_plural_of};
use super::type_names::short_type;
use json_diff::json::Document;
use json_diff::path::{Path, Step};
use resource_diff::normalize::is_empty;
use resource_diff::syntax::cursor::Cursor;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::LazyLock;

/// By type, secrets that older Terraform versions do not mark in the state, and unsalted hashes of secrets.
pub static UNMARKED_SECRETS: LazyLock<BTreeMap<String, Vec<String>>> = LazyLock::new(|| {
    serde_json::from_str(include_str!(concat!(env!("OUT_DIR"), "/sensitive/terraform.json")))
        .expect("embedded data is valid")
});

/// The attributes that providers mark as sensitive, unless their names suggest that. Sorted by `table_key`.
static PROVIDER_SECRETS: LazyLock<Vec<(&str, &str)>> = LazyLock::new(|| {
    include_str!("../../../data/sensitive/providers.tsv")
        .lines()
        .filter_map(|line| line.split_once('\t'))
        .collect()
});

/// The patterns of such attributes that are set in any of the documents. It needs no provider facts.
pub fn sensitive_attributes(r#type: &str, documents: &[&Document]) -> Vec<Path> {
    if r#type.is_empty() {
        return Vec::new();
    }
    let key = table_key(r#type);
    let Ok(row) = PROVIDER_SECRETS.binary_search_by_key(&key.as_str(), |(key, _)| key) else {
        return Vec::new();
    };

    let attributes = PROVIDER_SECRETS[row].1.split(' ');
    let attributes: Vec<Vec<String>> =
        attributes.map(|path| path.split('.').map(fold_name).collect()).collect();
    let attributes: Vec<&[String]> = attributes.iter().map(Vec::as_slice).collect();
    let mut paths = BTreeSet::new();
    for document in documents {
        collect(Cursor::root(document), &attributes, &[], &mut paths);
    }
    paths.into_iter().collect()
}

/// Makes `azurerm_cosmosdb_account` and `azure:cosmosdb/account:Account` the same key. Other Pulumi types have their own rows.
fn table_key(r#type: &str) -> String {
    let r#type = short_type(r#type);
    let (package, rest) = r#type.split_once([':', '_']).unwrap_or_default();
    let provider = match package {
        "azure" => "azurerm",
        "gcp" => "google",
        _ => package,
    };
    [provider, &fold_name(&rest.replace(':', ""))].concat()
}

/// Adds the pattern of each attribute that `value` sets. `attributes` are their remaining folded names, and `steps` lead to `value`.
fn collect(value: Cursor, attributes: &[&[String]], steps: &[Step], paths: &mut BTreeSet<Path>) {
    let (document, node) = value.location();
    if attributes.is_empty() || is_empty(document, node) {
        return;
    }
    if attributes.iter().any(|names| names.is_empty()) {
        paths.insert(Path(steps.to_vec()));
        return;
    }

    let below = |step| [steps, &[step]].concat();
    if steps.last() != Some(&Step::AnyElement) {
        for element in value.elements() {
            collect(element, attributes, &below(Step::AnyElement), paths);
        }
    }
    for (key, member) in value.members() {
        let folded = fold_name(&key);
        let matching =
            attributes.iter().filter(|names| names[0] == folded || is_plural_of(&names[0], &folded));
        let remaining: Vec<&[String]> = matching.map(|names| &names[1..]).collect();
        collect(member, &remaining, &below(Step::Key(key)), paths);
    }
}
