//! The provider knowledge base in `data/equivalence/`. `data/README.md` describes the format, and `tests/core/knowledge.rs` validates it.

use crate::rules::Term;
use crate::schema::{Cause, Evidence};
use json_diff::diff::DocumentRefs;
use json_diff::json::{Document, NodeKind};
use json_diff::path::{Path, Step};
use serde::Deserialize;
use std::cell::RefCell;
use std::collections::BTreeMap;
use std::sync::LazyLock;

const FILES: [&str; 5] = [
    include_str!("../../data/equivalence/aws.json"),
    include_str!("../../data/equivalence/azure.json"),
    include_str!("../../data/equivalence/google.json"),
    include_str!("../../data/equivalence/kubernetes.json"),
    include_str!("../../data/equivalence/other.json"),
];

/// Bridged Pulumi packages whose Terraform provider has another name.
const PULUMI_PACKAGES: [(&str, &str); 2] = [("gcp", "google"), ("azure", "azurerm")];

static FACTS: LazyLock<Vec<AttributeFact>> = LazyLock::new(|| {
    let parse = |file| serde_json::from_str::<Vec<KnowledgeEntry>>(file).expect("valid knowledge base");
    FILES.into_iter().flat_map(parse).filter_map(AttributeFact::new).collect()
});

thread_local! {
    static FACTS_BY_TYPE: RefCell<BTreeMap<String, Vec<&'static AttributeFact>>> = RefCell::default();
}

/// An entry as it is written in a data file.
#[derive(Default, Deserialize)]
#[serde(default, rename_all = "camelCase")]
struct KnowledgeEntry {
    types: Vec<String>,
    paths: Vec<String>,
    when: BTreeMap<String, Vec<String>>,
    equal: Vec<String>,
    matters: Vec<String>,
    added_by_service: bool,
    reason: String,
    source: Option<String>,
}

/// An entry with its names folded and its normalizers parsed.
pub struct AttributeFact {
    types: Vec<String>,
    paths: Vec<Vec<String>>,
    conditions: Vec<(String, Vec<String>)>,
    matters: Vec<String>,
    pub normalizers: Vec<Term>,
    pub is_added_by_service: bool,
    pub evidence: Evidence,
}

impl AttributeFact {
    fn new(entry: KnowledgeEntry) -> Option<AttributeFact> {
        Some(AttributeFact {
            types: entry.types.iter().map(|name| terraform_type_key(name)).collect(),
            paths: entry.paths.iter().map(|path| path.split('.').map(fold_name).collect()).collect(),
            conditions: entry.when.into_iter().map(|(name, values)| (fold_name(&name), values)).collect(),
            matters: entry.matters,
            normalizers: entry.equal.iter().map(|word| Term::parse(word).ok()).collect::<Option<_>>()?,
            is_added_by_service: entry.added_by_service,
            evidence: Evidence { reason: entry.reason, source: entry.source },
        })
    }

    /// Whether the entry says that a difference with this cause is a real change.
    pub fn matters(&self, cause: Cause) -> bool {
        let family = match cause {
            Cause::KeyedOrder => Cause::Order,
            Cause::NullMissing | Cause::Default => Cause::Empty,
            other => other,
        };
        self.matters.iter().any(|name| ["*", cause.as_str(), family.as_str()].contains(&name.as_str()))
    }

    fn conditions_hold(&self, document: &Document) -> bool {
        self.conditions.iter().all(|(name, values)| {
            let root = document.root();
            document.kind(root) == NodeKind::Map
                && document.members(root).any(|member| {
                    document.kind(member.value) == NodeKind::String
                        && values.iter().any(|value| document.is(member.value, value))
                        && fold_name(&document.str(member.key)) == *name
                })
        })
    }
}

/// The entries that apply to one resource.
#[derive(Default)]
pub struct ResourceKnowledge(Vec<&'static AttributeFact>);

impl ResourceKnowledge {
    pub fn new(resource_type: &str, documents: DocumentRefs) -> ResourceKnowledge {
        if resource_type.is_empty() {
            return ResourceKnowledge::default();
        }
        let mut facts = FACTS_BY_TYPE.with_borrow_mut(|cache| {
            cache.entry(resource_type.to_owned()).or_insert_with(|| facts_for(resource_type)).clone()
        });
        facts.retain(|fact| fact.conditions_hold(documents.old) && fact.conditions_hold(documents.new));
        ResourceKnowledge(facts)
    }

    pub fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// Returns the entries for an attribute, given its [`attribute_names`].
    pub fn at(&self, names: &[String]) -> Vec<&'static AttributeFact> {
        let applies = |fact: &&AttributeFact| fact.paths.iter().any(|pattern| matches_path(pattern, names));
        self.0.iter().copied().filter(applies).collect()
    }
}

fn facts_for(resource_type: &str) -> Vec<&'static AttributeFact> {
    let keys = type_keys(resource_type);
    let matches = |pattern: &String| keys.iter().any(|key| matches_glob(pattern, key));
    FACTS.iter().filter(|fact| fact.types.iter().any(matches)).collect()
}

/// `aws_route53_record` becomes `aws:route53record`.
fn terraform_type_key(name: &str) -> String {
    fold_name(&name.replacen('_', ":", 1))
}

/// A Pulumi type has two candidates, because Terraform names may omit the module: `aws:ec2/instance:Instance` is `aws_instance`.
fn type_keys(resource_type: &str) -> Vec<String> {
    let parts: Vec<&str> = resource_type.split(':').collect();
    let [package, module, name] = parts[..] else { return vec![terraform_type_key(resource_type)] };
    let provider =
        PULUMI_PACKAGES.iter().find(|(known, _)| *known == package).map_or(package, |(_, name)| name);
    let module = module.split('/').next().unwrap_or_default();
    vec![fold_name(&format!("{provider}:{module}{name}")), fold_name(&format!("{provider}:{name}"))]
}

/// Makes `cidr_blocks` and `cidrBlocks` the same name.
pub fn fold_name(name: &str) -> String {
    name.chars()
        .filter(|character| *character != '_')
        .map(|character| character.to_ascii_lowercase())
        .collect()
}

/// Returns the folded keys of a path, without list indexes.
pub fn attribute_names(path: &Path) -> Vec<String> {
    path.0
        .iter()
        .filter_map(|step| if let Step::Key(key) = step { Some(fold_name(key)) } else { None })
        .collect()
}

fn matches_path(pattern: &[String], names: &[String]) -> bool {
    match pattern.split_first() {
        None => names.is_empty(),
        Some((first, rest)) if first == "**" => {
            (0..=names.len()).any(|skip| matches_path(rest, &names[skip..]))
        }
        Some((first, rest)) => names
            .split_first()
            .is_some_and(|(name, tail)| matches_glob(first, name) && matches_path(rest, tail)),
    }
}

pub fn matches_glob(pattern: &str, name: &str) -> bool {
    let Some((prefix, rest)) = pattern.split_once('*') else { return pattern == name };
    let (middle, suffix) = rest.rsplit_once('*').unwrap_or(("", rest));
    let inner = name.strip_prefix(prefix).and_then(|name| name.strip_suffix(suffix));
    inner
        .and_then(|inner| middle.split('*').try_fold(inner, |text, part| Some(text.split_once(part)?.1)))
        .is_some()
}
