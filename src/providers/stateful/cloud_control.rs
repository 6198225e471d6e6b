//! Resolves the types of Pulumi's `aws-native` and Terraform's `awscc` to those of `CloudFormation`, from which they are generated.

use super::facts::{CATEGORIES, TYPES};
use crate::providers::quirks::TOOLS;
use std::collections::BTreeMap;
use std::sync::LazyLock;

pub const TOOL: &str = "cloudformation";

/// The services and types that the catalog names, such as `AWS:RDS` and `AWS:RDS:DBCluster`, by their lowercase spelling.
static SPELLINGS: LazyLock<BTreeMap<String, String>> = LazyLock::new(|| {
    let other_lists = [&TYPES.identifiers, &TYPES.opaque, &TYPES.stateless_families, &TYPES.stateless];
    let lists = CATEGORIES.iter().map(|category| &category.types).chain(other_lists);

    let mut names = Vec::new();
    for (prefix, members) in lists.flatten() {
        names.extend(members.split(' ').map(|member| format!("{prefix}:{member}")));
    }
    for category in CATEGORIES.iter() {
        names.extend(category.updates.iter().flat_map(|update| update.of.split(' ')).map(str::to_owned));
    }
    if let Some(tool) = TOOLS.get(TOOL) {
        names.extend(tool.aliases.keys().chain(tool.settings.keys()).cloned());
    }

    let mut spellings = BTreeMap::new();
    for name in names.iter().filter(|name| name.starts_with("AWS:")) {
        let service = name.rsplit_once(':').map_or("", |(service, _)| service);
        spellings.extend([name, service].map(|each| (each.to_ascii_lowercase(), each.to_owned())));
    }
    spellings
});

/// Converts `aws-native:rds:DbCluster` or `awscc_rds_db_cluster` to `AWS:RDS:DBCluster`. `None` for the types of other providers.
pub fn template_type(name: &str) -> Option<String> {
    let (service, resource) = match name.strip_prefix("awscc_") {
        Some(rest) => rest.split_once('_')?,
        None => name.strip_prefix("aws-native:")?.split_once(':')?,
    };

    let pascal_case: String = resource.split('_').map(capitalized).collect();
    let service = format!("aws:{service}");
    let spelled = format!("{service}:{pascal_case}");
    let lowercase = spelled.to_ascii_lowercase();
    if let Some(known) = SPELLINGS.get(&lowercase) {
        return Some(known.clone());
    }

    // The catalog may name only the start of a type, as in `DBProxy*`, so try each prefix with a `*`.
    for (end, _) in spelled.char_indices().skip(service.len() + 2).chain([(spelled.len(), '*')]) {
        if let Some(pattern) = SPELLINGS.get(&format!("{}*", &lowercase[..end])) {
            return Some(pattern.replace('*', &spelled[end..]));
        }
    }

    let known_service = SPELLINGS.get(&service).cloned();
    Some(format!("{}:{pascal_case}", known_service.unwrap_or_else(|| service.replacen("aws", "AWS", 1))))
}

fn capitalized(word: &str) -> String {
    let (first, rest) = word.split_at_checked(1).unwrap_or((word, ""));
    first.to_ascii_uppercase() + rest
}
